package io.lockstep.sbe;

import io.lockstep.sbe.client.ExecutionReportDecoder;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/**
 * Ends the block of a new order's REPLACED report, and names the order that was replaced. It begins with an empty
 * {@link StatusTrailer}, because a gateway parses the extra bytes of any longer block as a StatusTrailer.
 */
public final class ReplacementTrailer
{
    public static final int LENGTH = StatusTrailer.LENGTH + Long.BYTES;

    private ReplacementTrailer()
    {
    }

    /** @param offset of the end of the report's fields. */
    public static void write(final MutableDirectBuffer buffer, final int offset, final long replacedOrderId)
    {
        buffer.putShort(offset, (short)0);
        buffer.putLong(offset + StatusTrailer.LENGTH, replacedOrderId, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the id of the order that the report's order has replaced, or {@link Long#MIN_VALUE}. */
    public static long replacedOrderId(final ExecutionReportDecoder report)
    {
        return report.encodedLength() < ExecutionReportDecoder.BLOCK_LENGTH + LENGTH ? Long.MIN_VALUE :
            report.buffer().getLong(
            report.offset() + ExecutionReportDecoder.BLOCK_LENGTH + StatusTrailer.LENGTH, ByteOrder.LITTLE_ENDIAN);
    }
}
