package io.lockstep.aeronpatch;

import io.aeron.cluster.RecordingLog;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Maps a leadership term to the log position at which it ended. The media driver's thread asks for each canvass
 * message, so each entry of the recording log is read once. While a driver gets such messages, that file only grows,
 * and no term's base changes. Not thread-safe.
 */
public final class TermEndCache implements LongUnaryOperator
{
    private final NavigableMap<Long, Long> bases = new TreeMap<>();
    private final File file;
    private long readLength;

    public TermEndCache(final File clusterDir)
    {
        file = new File(clusterDir, RecordingLogImage.FILE);
    }

    /** Returns {@link Long#MAX_VALUE} if there is no later term. */
    @Override
    public long applyAsLong(final long termId)
    {
        final long length = file.length() & -RecordingLogImage.ENTRY_LENGTH;
        if (length > readLength)
        {
            readUpTo(length);
        }
        return UncommittedLogTruncator.end(bases.tailMap(termId, false), termId);
    }

    private void readUpTo(final long length)
    {
        final UnsafeBuffer entries = new UnsafeBuffer(new byte[(int)(length - readLength)]);
        try (RandomAccessFile in = new RandomAccessFile(file, "r"))
        {
            in.seek(readLength);
            in.readFully(entries.byteArray());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }

        for (int at = 0; at < entries.capacity(); at += RecordingLogImage.ENTRY_LENGTH)
        {
            if (RecordingLog.ENTRY_TYPE_TERM == entries.getInt(at + RecordingLog.ENTRY_TYPE_OFFSET, LITTLE_ENDIAN))
            {
                bases.put(entries.getLong(at + RecordingLog.LEADERSHIP_TERM_ID_OFFSET, LITTLE_ENDIAN),
                    entries.getLong(at + RecordingLog.TERM_BASE_LOG_POSITION_OFFSET, LITTLE_ENDIAN));
            }
        }
        readLength = length;
    }
}
