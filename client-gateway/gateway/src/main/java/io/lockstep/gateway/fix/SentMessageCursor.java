package io.lockstep.gateway.fix;

import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads a session's sent messages from mapped files, so that a slow resend holds no heap. Not thread-safe. */
final class SentMessageCursor implements AutoCloseable
{
    private final List<MappedByteBuffer> generations = new ArrayList<>();
    private long nextSeqNum;

    /** @param files oldest first. One that cannot be read counts as lost. */
    SentMessageCursor(final List<Path> files)
    {
        for (final Path file : files)
        {
            try (FileChannel channel = FileChannel.open(file))
            {
                generations.add(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()));
            }
            catch (final IOException ex)
            {
                close();
            }
        }
    }

    /** Walks back from the end, so a recent message is cheap to find. It may wait for the disk. */
    void seek(final long seqNum)
    {
        nextSeqNum = seqNum;
        for (final ByteBuffer bytes : generations)
        {
            int end = bytes.limit();
            while (end > SessionJournal.FRAMING_LENGTH)
            {
                final int length = bytes.getInt(end - Integer.BYTES);
                final int start = end - SessionJournal.FRAMING_LENGTH - length;
                if (length <= 0 || start < 0 || bytes.getLong(start + SessionJournal.SEQ_NUM_OFFSET) < seqNum)
                {
                    break;
                }
                end = start;
            }
            bytes.position(end);
        }
    }

    long nextSeqNum()
    {
        return nextSeqNum;
    }

    /** Returns null if the next message is not stored. */
    SessionJournal.Entry next()
    {
        for (final ByteBuffer bytes : generations)
        {
            SessionJournal.Entry entry = SessionJournal.next(bytes);
            // A record without a time has only the session's state.
            while (null != entry && 0 == entry.timeUs())
            {
                entry = SessionJournal.next(bytes);
            }
            if (null != entry)
            {
                return nextSeqNum++ == entry.seqNum() ? entry : null;
            }
        }
        return null;
    }

    @Override
    public void close()
    {
        generations.forEach(IoUtil::unmap);
        generations.clear();
    }
}
