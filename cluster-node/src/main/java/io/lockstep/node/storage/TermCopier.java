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
        void onEvent(DirectBuffer buffer, int offset, int length);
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
        final long[] first = boundary(from);
        if (null == first)
        {
            return;
        }
        final EventFileName name = findCopy(from, first);
        if (null == name && compresses)
        {
            archive.writeCompressed(collect(from));
        }
        else if (null == name)
        {
            archive.write(collect(from));
        }
        else if (isReadBack)
        {
            archive.confirm(name);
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
        read(position, position + 1, (buffer, offset, length) ->
        {
            event[0] = EventFile.eventSeqOf(buffer, offset);
            event[1] = EventFile.hashOf(buffer, offset, length);
        });
        return 0 == event[0] ? null : event;
    }

    private EventFile collect(final long from) throws IOException
    {
        final EventFile.Builder builder = new EventFile.Builder(from);
        final long end = endOfTerm(from);
        read(from, Math.min(end, range.endPosition()), builder::add);
        if (isComplete(from))
        {
            read(end, end + 1, builder::add);
        }
        return builder.build(segments.file(segments.beginOfFile(from)));
    }

    /** Reads the files, because a replay would cost the archive's thread, which also records the Raft log. */
    private void read(final long from, final long to, final EventHandler handler) throws IOException
    {
        final long end = new FrameScanner(recording).scan(from, to, (position, buffer, frame) ->
        {
            if (!RecordedFrames.isPadding(buffer, frame))
            {
                handler.onEvent(buffer, frame + RecordedFrames.HEADER_LENGTH,
                    RecordedFrames.length(buffer, frame) - RecordedFrames.HEADER_LENGTH);
            }
        });
        if (end < to)
        {
            throw new IOException(segments.file(segments.beginOfFile(end)) + " has no valid frame at position " + end);
        }
    }
}
