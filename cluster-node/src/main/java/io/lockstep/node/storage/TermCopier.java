package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.sbe.archive.EventFileName;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Copies the terms of one recording into the event archive. Every method blocks for as long as the store does. */
final class TermCopier
{
    private final EventArchive archive;
    private final boolean compresses;
    private final RecordedRange range;
    private final SegmentFiles segments;
    private final StoredRecording recording;

    private interface EventHandler
    {
        void onEvent(long position, DirectBuffer buffer, int offset, int length);
    }

    TermCopier(
        final EventArchive archive, final boolean compresses, final RecordedRange range, final Path recordingsDir)
    {
        this.compresses = compresses;
        this.archive = archive;
        this.range = range;
        segments = new SegmentFiles(
            recordingsDir, range.recordingId(), range.startPosition(), range.segmentLength(), EventStream.TERM_LENGTH);
        recording = new StoredRecording(segments, range.isActive() ? AeronArchive.NULL_POSITION : range.endPosition(),
            EventStream.STREAM_ID, EventStream.INITIAL_TERM_ID, EventStream.MTU_LENGTH);
    }

    static long endOfTerm(final long position)
    {
        return (position | EventStream.TERM_LENGTH - 1) + 1;
    }

    /** Whether the recording has the first event of the term after this position. The term's file ends with it. */
    boolean isComplete(final long position)
    {
        return range.endPosition() > endOfTerm(position);
    }

    /**
     * Writes the file with the events from a position to the end of its term, unless the archive has it.
     *
     * @param from the start of a term or of the recording.
     * @param isReadBack whether a file that exists is verified too.
     */
    void copy(final long from, final boolean isReadBack) throws IOException
    {
        final EventFileName name = findCopy(from, boundary(from));
        if (null == name)
        {
            for (final EventFile file : collect(from))
            {
                write(file);
            }
        }
        else if (isReadBack)
        {
            archive.confirm(name);
        }
    }

    private void write(final EventFile file) throws IOException
    {
        if (compresses)
        {
            archive.writeCompressed(file);
        }
        else
        {
            archive.write(file);
        }
    }

    /** Whether the archive has the file that {@link #copy} would write for a complete term. */
    boolean isCopied(final long from) throws IOException
    {
        return isComplete(from) && null != findCopy(from, boundary(from));
    }

    private EventFileName findCopy(final long from, final long[] first) throws IOException
    {
        final long[] last = null != first && isComplete(from) ? boundary(endOfTerm(from)) : null;
        final EventFileName name =
            null == last ? null : new EventFileName(from / EventStream.TERM_LENGTH, first[0], first[1], last[1]);
        return null != name && Files.exists(archive.path(name)) ? name : null;
    }

    /** Returns the eventSeq and the hash of the event at a position, or null if padding is there. */
    private long[] boundary(final long position) throws IOException
    {
        final long[] event = new long[2];
        read(position, position + 1, (at, buffer, offset, length) ->
        {
            event[0] = EventFile.eventSeqOf(buffer, offset);
            event[1] = EventFile.hashOf(buffer, offset, length);
        });
        return 0 == event[0] ? null : event;
    }

    /** Returns one file, or one for each side of the padding that stands for an accepted loss of events. */
    private List<EventFile> collect(final long from) throws IOException
    {
        final long end = endOfTerm(from);
        final List<EventFile.Builder> runs = new ArrayList<>();
        final long[] next = {-1, -1};
        final EventHandler handler = (position, buffer, offset, length) ->
        {
            final long eventSeq = EventFile.eventSeqOf(buffer, offset);
            final boolean followsLoss = position != next[0] && eventSeq > next[1];
            if (followsLoss && position < end)
            {
                runs.add(new EventFile.Builder(position));
            }
            if (!followsLoss || position < end)
            {
                runs.getLast().add(buffer, offset, length);
            }
            next[0] = EventStream.positionAfter(position, length);
            next[1] = eventSeq + 1;
        };
        read(from, Math.min(end, range.endPosition()), handler);
        if (isComplete(from))
        {
            read(end, end + 1, handler);
        }
        final List<EventFile> files = new ArrayList<>();
        for (final EventFile.Builder run : runs)
        {
            files.add(run.build(segments.file(segments.beginOfFile(from))));
        }
        return files;
    }

    /** Reads the files, because a replay would cost the archive's thread, which also records the Raft log. */
    private void read(final long from, final long to, final EventHandler handler) throws IOException
    {
        final long end = new FrameScanner(recording).scan(from, to, (position, buffer, frame) ->
        {
            if (!RecordedFrames.isPadding(buffer, frame))
            {
                handler.onEvent(position, buffer, frame + RecordedFrames.HEADER_LENGTH,
                    RecordedFrames.length(buffer, frame) - RecordedFrames.HEADER_LENGTH);
            }
        });
        if (end < to)
        {
            throw new IOException(segments.file(segments.beginOfFile(end)) + " has no valid frame at position " + end);
        }
    }
}
