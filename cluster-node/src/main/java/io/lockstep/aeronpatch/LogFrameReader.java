package io.lockstep.aeronpatch;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Reads frames directly from a term buffer of the cluster log, beyond the one that Aeron has delivered. Such frames may
 * be partly written or stale, so the results are only hints. All reads stay within the buffer.
 */
public final class LogFrameReader
{
    /** The offset of a client's message within its frame. */
    public static final int MESSAGE_OFFSET = DataHeaderFlyweight.HEADER_LENGTH + AeronCluster.SESSION_HEADER_LENGTH;

    private LogFrameReader()
    {
    }

    /** Length of the frame at this offset, or 0 when there is no complete frame. */
    public static int frameLength(final DirectBuffer buffer, final int offset)
    {
        final int room = buffer.capacity() - offset;
        if (room < DataHeaderFlyweight.HEADER_LENGTH)
        {
            return 0;
        }
        final int length = buffer.getInt(offset, LITTLE_ENDIAN);
        return length < DataHeaderFlyweight.HEADER_LENGTH || length > room ? 0 : length;
    }

    /** Returns the offset of the frame that follows this one. */
    public static int nextFrame(final int offset, final int frameLength)
    {
        return offset + BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
    }

    /** Whether the frame holds a client's message, as opposed to a timer, session or term event. */
    public static boolean isSessionMessage(final DirectBuffer buffer, final int offset, final int frameLength)
    {
        return frameLength >= MESSAGE_OFFSET && SessionMessageHeaderDecoder.TEMPLATE_ID == buffer.getShort(
            offset + DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.templateIdEncodingOffset(),
            LITTLE_ENDIAN);
    }
}
