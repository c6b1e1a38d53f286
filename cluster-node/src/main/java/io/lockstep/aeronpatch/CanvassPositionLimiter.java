package io.lockstep.aeronpatch;

import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.BitUtil;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;
import java.util.function.LongUnaryOperator;

/**
 * Caps the log position that a rejoining member reports in its canvass message. A crashed leader may hold log entries
 * that were never replicated. Until it truncates them, Aeron Cluster 1.51 counts them as acknowledgements of the new
 * leader's entries at the same positions (Aeron issue 2147). An entry that only the new leader holds is then committed,
 * and is lost if that leader fails.
 * <p>
 * The position is capped at the end of the member's last leadership term. Called by the media driver's thread.
 */
public final class CanvassPositionLimiter
{
    private static final int FRAME_ALIGNMENT = 32;

    private final LongUnaryOperator termEnd;

    /** @param termEnd maps a leadership term to its end position; {@link Long#MAX_VALUE} for the latest term. */
    public CanvassPositionLimiter(final LongUnaryOperator termEnd)
    {
        this.termEnd = termEnd;
    }

    /** Rewrites the canvass messages of a consensus datagram in place. */
    void correct(final MutableDirectBuffer datagram, final int length)
    {
        int frame = 0;
        while (frame + DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH +
            CanvassPositionDecoder.BLOCK_LENGTH <= length)
        {
            final int frameLength = datagram.getInt(frame, ByteOrder.LITTLE_ENDIAN);
            if (frameLength < DataHeaderFlyweight.HEADER_LENGTH)
            {
                return;
            }
            correctMessage(datagram, frame + DataHeaderFlyweight.HEADER_LENGTH);
            frame += BitUtil.align(frameLength, FRAME_ALIGNMENT);
        }
    }

    private void correctMessage(final MutableDirectBuffer datagram, final int message)
    {
        final int templateId =
            datagram.getShort(message + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        if (CanvassPositionDecoder.TEMPLATE_ID == templateId)
        {
            final int body = message + MessageHeaderDecoder.ENCODED_LENGTH;
            final int logPosition = body + CanvassPositionDecoder.logPositionEncodingOffset();
            final long end = termEnd.applyAsLong(datagram.getLong(
                body + CanvassPositionDecoder.logLeadershipTermIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN));
            if (datagram.getLong(logPosition, ByteOrder.LITTLE_ENDIAN) > end)
            {
                datagram.putLong(logPosition, end, ByteOrder.LITTLE_ENDIAN);
            }
        }
    }
}
