package io.lockstep.aeronpatch;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteOrder;
import java.nio.file.Path;

/**
 * Reads the unfragmented messages of a recording straight from its segment files. A replay would cost the archive's
 * thread, which also records the Raft log.
 */
public final class SegmentFrameReader
{
    private static final int CHUNK_LENGTH = 256 * 1024;

    private SegmentFrameReader()
    {
    }

    /** Receives a message, which is valid only during the call. */
    @FunctionalInterface
    public interface MessageHandler
    {
        void onMessage(DirectBuffer buffer, int offset, int length);
    }

    /**
     * Delivers the messages whose frames begin in a range. The range must be recorded, and lie within one segment.
     *
     * @param from the position of a frame.
     * @param to exclusive.
     */
    public static void read(final SegmentFiles segments, final long from, final long to, final MessageHandler handler)
        throws IOException
    {
        final long base = segments.beginOfFile(from);
        final Path path = segments.file(base);
        final UnsafeBuffer chunk = new UnsafeBuffer(new byte[CHUNK_LENGTH]);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r"))
        {
            long position = from;
            while (position < to)
            {
                final int length = (int)Math.min(CHUNK_LENGTH, file.length() - (position - base));
                file.seek(position - base);
                file.readFully(chunk.byteArray(), 0, Math.max(0, length));
                final int consumed = deliver(chunk, length, to - position, handler);
                if (0 == consumed)
                {
                    throw new IOException(path + " has no valid frame at position " + position);
                }
                position += consumed;
            }
        }
    }

    /** Returns the length of the frames that were consumed. It stops at a frame that is invalid or not whole. */
    private static int deliver(
        final UnsafeBuffer chunk, final int length, final long wanted, final MessageHandler handler)
    {
        final int headerLength = DataHeaderFlyweight.HEADER_LENGTH;
        int offset = 0;
        while (offset < wanted && offset + headerLength <= length)
        {
            final int frameLength = chunk.getInt(offset, ByteOrder.LITTLE_ENDIAN);
            final boolean isPadding = FrameDescriptor.isPaddingFrame(chunk, offset);
            if (frameLength < headerLength || frameLength > length - offset)
            {
                break;
            }
            if (!isPadding)
            {
                handler.onMessage(chunk, offset + headerLength, frameLength - headerLength);
            }
            offset += BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
        }
        return offset;
    }
}
