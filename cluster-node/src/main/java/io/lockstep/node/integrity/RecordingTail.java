package io.lockstep.node.integrity;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.aeronpatch.StoredRecording;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;

/** Distinguishes the torn end of a recording from damage, and truncates it. The archive must be stopped. */
final class RecordingTail
{
    /** The archive writes the log in blocks of at most this length, and fsyncs each before it writes the next. */
    private static final int MAX_WRITE_LENGTH = Archive.Configuration.FILE_IO_MAX_LENGTH_DEFAULT;

    private final StoredRecording recording;
    private final SegmentFiles files;
    private final FrameScanner scanner;
    private final long lastSegment;
    /** No byte follows this position; -1 until it is known. Finding it means reading the rest of a segment. */
    private long dataEnd = Aeron.NULL_VALUE;

    /** @param lastSegment the base position of the recording's last file. */
    RecordingTail(final StoredRecording recording, final long lastSegment)
    {
        this.recording = recording;
        this.lastSegment = lastSegment;
        files = recording.files();
        scanner = new FrameScanner(recording);
    }

    long lastSegment()
    {
        return lastSegment;
    }

    /**
     * Finds how far the recording was written, up to a write that a crash may have interrupted. Any fault before that
     * position is damage.
     *
     * @param knownEnd a position up to which the recording is known to have been written.
     */
    long writtenEnd(final long knownEnd)
    {
        long end = scanner.scan(knownEnd, Long.MAX_VALUE, FrameScanner.FrameHandler.NONE);
        if (end == recording.stopPosition())
        {
            return end;
        }

        dataEnd = scanner.endOfData(end, lastSegment + files.fileLength());
        while (end < dataEnd && !isTorn(end))
        {
            final long next = scanner.nextIntact(end + RecordedFrames.HEADER_LENGTH, dataEnd);
            if (next == dataEnd)
            {
                return end + RecordedFrames.HEADER_LENGTH;
            }
            end = scanner.scan(next, Long.MAX_VALUE, FrameScanner.FrameHandler.NONE);
        }
        return end;
    }

    private boolean isTorn(final long position)
    {
        // Events are fsynced in the background, so a power loss can leave holes in many writes.
        return scanner.isTorn(position) &&
            (recording.isEvents() || dataEnd == scanner.nextIntact(position + MAX_WRITE_LENGTH, dataEnd));
    }

    /**
     * Sets aside all that follows a position, and erases it.
     *
     * @return the number of bytes that were there.
     */
    long cut(final long position, final SetAsideStore setAside) throws IOException
    {
        dataEnd = Aeron.NULL_VALUE == dataEnd ?
            scanner.endOfData(position, lastSegment + files.fileLength()) : Math.max(position, dataEnd);
        setAside.keep(recording, position, dataEnd);

        // The archive fails if the next segment exists when it rolls over.
        final long base = files.beginOfFile(position);
        for (long later = lastSegment; later > base; later -= files.fileLength())
        {
            Files.deleteIfExists(files.file(later));
        }
        if (dataEnd > position && Files.exists(files.file(base)))
        {
            try (RandomAccessFile file = new RandomAccessFile(files.file(base).toFile(), "rw"))
            {
                file.setLength(position - base);
                file.setLength(files.fileLength());
            }
        }
        return dataEnd - position;
    }
}
