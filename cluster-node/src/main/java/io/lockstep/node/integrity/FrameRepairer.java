package io.lockstep.node.integrity;

import io.aeron.Aeron;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.FrameScanner.FrameHandler;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.RecordingLogImage;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.node.integrity.FrameSource.Answer;
import io.lockstep.node.integrity.FrameSource.Outcome;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.util.UncheckedIo;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Verifies a range of the log or the events, and overwrites its damaged frames with those of another copy. It never
 * shortens a recording, and never touches an intact frame, so the archive may be running. Not thread-safe.
 */
final class FrameRepairer
{
    /** A link of this name in the data directory leads to a backup or a standby's copy, which is a source too. */
    static final String EXTRA_SOURCE = "repair-from";
    /** Divides a term, and is no longer than the padding that a replay can publish. */
    private static final int MAX_PADDING_LENGTH = 1024 * 1024;

    private final Path dataDir;
    private final List<FrameSource> sources;
    private final IntegrityStatus status;
    private final RecordingLogImage terms;
    private final long committedPosition;
    private final Set<FrameSource> silent = new HashSet<>();
    private long lastIntact;
    private int lastChecksum;
    private boolean isEverywhere;

    /** @param committedPosition up to where the log is known to be committed. */
    FrameRepairer(
        final Path dataDir,
        final List<FrameSource> peers,
        final IntegrityStatus status,
        final RecordingLogImage terms,
        final long committedPosition)
    {
        this.dataDir = dataDir;
        this.status = status;
        this.terms = terms;
        this.committedPosition = committedPosition;
        sources = new ArrayList<>(peers);
    }

    /**
     * @param end the end of the last frame; beyond the range if that frame is.
     * @param damage what remains damaged, in order.
     */
    record Result(long end, List<Damage> damage)
    {
    }

    /**
     * Repairs the frames that begin in a range.
     *
     * @param handler receives each frame that is intact or was repaired, in order.
     */
    Result repair(final StoredRecording recording, final long from, final long to, final FrameHandler handler)
    {
        final FrameScanner scanner = new FrameScanner(recording);
        final FrameHandler tracker = (position, buffer, frame) ->
        {
            if (!RecordedFrames.isPadding(buffer, frame))
            {
                lastIntact = position;
                lastChecksum = RecordedFrames.checksum(buffer, frame);
            }
            handler.onFrame(position, buffer, frame);
        };
        final List<Damage> damage = new ArrayList<>();
        lastIntact = Aeron.NULL_VALUE;
        long position = scanner.scan(from, to, tracker);
        while (position < to)
        {
            final long next = scanner.nextIntact(position + RecordedFrames.HEADER_LENGTH, to);
            position = refill(recording, position, next, next < to, tracker);
            if (position < next)
            {
                damage.add(new Damage(recording, position, next, isEverywhere));
                position = next;
            }
            position = scanner.scan(position, to, tracker);
        }
        return new Result(position, damage);
    }

    /** Returns how far the range is intact afterwards. */
    private long refill(
        final StoredRecording recording, final long from, final long to, final boolean isFollowed,
        final FrameHandler tracker)
    {
        final Set<String> used = new TreeSet<>();
        long position = from;
        for (long before = Aeron.NULL_VALUE; position < to && position != before;)
        {
            before = position;
            isEverywhere = true;
            for (final FrameSource source : sources())
            {
                final byte[] frames = position == before ? fetch(source, recording, position, to, isFollowed) : null;
                if (null != frames)
                {
                    overwrite(recording, position, frames);
                    position = new FrameScanner(recording).scan(position, position + frames.length, tracker);
                    used.add(source.name());
                }
            }
        }

        if (position > from)
        {
            status.onRepair(new Damage(recording, from, position, false).describe() + ", from " +
                String.join(" and ", used));
        }
        return position;
    }

    private List<FrameSource> sources()
    {
        return withExtra(dataDir, sources);
    }

    /** Appends the folder to which the directory's {@link #EXTRA_SOURCE} leads, if there is one. */
    static List<FrameSource> withExtra(final Path dataDir, final List<FrameSource> sources)
    {
        final Path extra = dataDir.resolve(EXTRA_SOURCE);
        if (!Files.isDirectory(extra))
        {
            return sources;
        }
        final long commonPosition = RestoreManifest.read(dataDir).map(RestoreManifest::lastCommonEventPosition)
            .orElse(0L);
        return Stream.concat(sources.stream(), Stream.of(new FolderFrameSource(extra, (segment) -> {}, commonPosition)))
            .toList();
    }

    /** Returns frames that fit between the intact neighbours of the range, or null. */
    private byte[] fetch(
        final FrameSource source, final StoredRecording recording, final long from, final long to,
        final boolean isFollowed)
    {
        final Answer answer = ask(source, recording, from, to);
        // Only the nodes count here: an extra source that lacks the range says nothing about their copies.
        isEverywhere &= Outcome.DAMAGED == answer.outcome() || !sources.contains(source);
        if (Outcome.FOUND != answer.outcome() || isFollowed && from + answer.frames().length > to)
        {
            return null;
        }

        // Compare the last intact frame too, to detect another history. A recreated cluster reuses terms and positions,
        // but its entries differ in their timestamps.
        final Answer previous =
            Aeron.NULL_VALUE == lastIntact ? null : ask(source, recording, lastIntact, lastIntact + 1);
        final boolean isOtherHistory = null != previous && Outcome.FOUND == previous.outcome() &&
            lastChecksum != RecordedFrames.checksum(new UnsafeBuffer(previous.frames()), 0);
        return isOtherHistory || !sources.contains(source) && contradictsNextEvent(source, recording, to) ?
            null : answer.frames();
    }

    /**
     * Whether a source differs at the first event after the damage. A folder that an operator links may be of any
     * history, and an equal chain hash in that event proves that all earlier events are equal.
     */
    private boolean contradictsNextEvent(final FrameSource source, final StoredRecording recording, final long position)
    {
        final MutableLong checksum = new MutableLong(Long.MIN_VALUE);
        new FrameScanner(recording).scan(position, position + 1, (at, buffer, frame) -> checksum.set(
            RecordedFrames.isPadding(buffer, frame) ? Long.MIN_VALUE : RecordedFrames.checksum(buffer, frame)));
        if (!recording.isEvents() || Long.MIN_VALUE == checksum.get())
        {
            return false;
        }
        final Answer next = ask(source, recording, position, position + 1);
        return Outcome.DAMAGED == next.outcome() || Outcome.FOUND == next.outcome() &&
            checksum.get() != RecordedFrames.checksum(new UnsafeBuffer(next.frames()), 0);
    }

    private Answer ask(final FrameSource source, final StoredRecording recording, final long from, final long to)
    {
        if (silent.contains(source))
        {
            return Answer.of(Outcome.SILENT);
        }

        final RecordingLogImage.Entry term = recording.isLog() ? terms.termAt(from) : null;
        long end = Math.min(to, recording.files().endOfFile(from));
        if (null != term)
        {
            end = Math.min(end, terms.endOfTerm(term.termId(), term.termBase()));
        }
        if (recording.isLog() && from < committedPosition)
        {
            end = Math.min(end, committedPosition);
        }

        final Answer answer = source.read(new FrameSource.Request(
            RestoreManifest.read(dataDir).map(RestoreManifest::id).orElse(""), recording.streamId(), from, end,
            null == term ? Aeron.NULL_VALUE : term.termId(), null == term ? 0 : term.termBase(),
            from < committedPosition));
        if (Outcome.SILENT == answer.outcome())
        {
            // Each further request to a lost host would wait for its timeout.
            silent.add(source);
        }
        return answer;
    }

    /** Gives up a range of events. A backup or a rebuild can copy padding, and a reader still finds the gap. */
    void pad(final Damage damage)
    {
        for (long position = damage.from(); position < damage.to();)
        {
            final long end = Math.min(damage.to(), (position | MAX_PADDING_LENGTH - 1) + 1);
            overwrite(damage.recording(), position, RecordedFrames.padding(damage.recording(), position, end));
            position = end;
        }
        status.onIntact(damage.segmentName());
        status.onRepair(damage.describe() + " are given up, as the operator has asked");
    }

    private void overwrite(final StoredRecording recording, final long position, final byte[] frames)
    {
        new SetAsideStore(dataDir).keep(recording, position, position + frames.length);
        final SegmentFiles files = recording.files();
        final Path path = files.file(files.beginOfFile(position));
        UncheckedIo.run(() ->
        {
            // The retention of events goes by this time.
            final FileTime modified = Files.exists(path) ? Files.getLastModifiedTime(path) : null;
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw"))
            {
                file.setLength(files.fileLength());
                file.seek(position - files.beginOfFile(position));
                file.write(frames);
                file.getFD().sync();
            }
            DurableFiles.sync(files.archiveDir());
            if (null != modified)
            {
                Files.setLastModifiedTime(path, modified);
            }
        });
    }
}
