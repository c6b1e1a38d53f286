package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.StoredRecording;

import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The segment files that an archive's folder had at one time. */
final class SegmentIndex
{
    static final Pattern NAME = Pattern.compile("(\\d{1,18})-(\\d{1,18})\\.rec");

    private final Map<Long, NavigableSet<Long>> basesByRecording = new TreeMap<>();
    private final Map<Long, RecordingTail> tails = new HashMap<>();

    SegmentIndex(final Path archiveDir)
    {
        for (final String name : Objects.requireNonNullElse(archiveDir.toFile().list(), new String[0]))
        {
            final Matcher segment = NAME.matcher(name);
            if (segment.matches())
            {
                basesByRecording.computeIfAbsent(Long.valueOf(segment.group(1)), (id) -> new TreeSet<>())
                    .add(Long.valueOf(segment.group(2)));
            }
        }
    }

    Set<Long> recordingIds()
    {
        return basesByRecording.keySet();
    }

    NavigableSet<Long> bases(final long recordingId)
    {
        return basesByRecording.getOrDefault(recordingId, Collections.emptyNavigableSet());
    }

    RecordingTail tail(final StoredRecording recording)
    {
        final long first = recording.files().beginOfFile(recording.startPosition());
        final NavigableSet<Long> bases = bases(recording.id());
        return tails.computeIfAbsent(recording.id(),
            (id) -> new RecordingTail(recording, bases.isEmpty() ? first : Math.max(first, bases.last())));
    }
}
