package io.lockstep.aeronpatch;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.RandomAccessFile;

/** Finds the end of the client sessions with which the service container begins a snapshot. Stateless. */
final class SnapshotSessionSkipper
{
    private SnapshotSessionSkipper()
    {
    }

    /** Returns the position of the container's closing marker, or NULL_POSITION if it cannot be read. */
    static long endOfSessions(final SegmentFiles files)
    {
        final int headerLength = DataHeaderFlyweight.HEADER_LENGTH;
        final byte[] bytes = new byte[headerLength + MessageHeaderDecoder.ENCODED_LENGTH];
        final DataHeaderFlyweight frame = new DataHeaderFlyweight(new UnsafeBuffer(bytes));
        final MessageHeaderDecoder message = new MessageHeaderDecoder().wrap(frame, headerLength);
        final long base = files.beginOfFile(files.startPosition());
        try (RandomAccessFile file = new RandomAccessFile(files.file(base).toFile(), "r"))
        {
            long position = files.startPosition();
            do
            {
                file.seek(position - base);
                file.readFully(bytes);
                if (position > files.startPosition() && DataHeaderFlyweight.HDR_TYPE_DATA == frame.headerType() &&
                    0 != (frame.flags() & DataHeaderFlyweight.BEGIN_FLAG) &&
                    SnapshotMarkerDecoder.TEMPLATE_ID == message.templateId())
                {
                    return position;
                }
                position += BitUtil.align(frame.frameLength(), FrameDescriptor.FRAME_ALIGNMENT);
            }
            while (frame.frameLength() > 0);
            return AeronArchive.NULL_POSITION;
        }
        catch (final IOException ex)
        {
            return AeronArchive.NULL_POSITION;
        }
    }
}
