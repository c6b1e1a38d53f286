package io.lockstep.sbe;

import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.order.ChainRole;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/**
 * The bytes that may follow the fields of a STATUS report to a gateway, inside its block. A query has no reply options,
 * and the schema has no such fields, so that every other report keeps its released length.
 */
public final class StatusTrailer
{
    public static final int LENGTH = 2;

    /** The length for an iceberg or an order of a list. It has room for an empty {@link ReplacementTrailer}. */
    public static final int LENGTH_WITH_TERMS = LENGTH + 3 * Long.BYTES;

    private static final int ROLE_OFFSET = 0;
    private static final int REASON_OFFSET = 1;
    private static final int REPLACED_ORDER_ID_OFFSET = LENGTH;
    private static final int DISPLAY_QUANTITY_OFFSET = REPLACED_ORDER_ID_OFFSET + Long.BYTES;
    private static final int ORDER_LIST_ID_OFFSET = DISPLAY_QUANTITY_OFFSET + Long.BYTES;

    private StatusTrailer()
    {
    }

    public static void write(
        final MutableDirectBuffer buffer, final int offset, final ChainRole role, final int exactReasonCode)
    {
        buffer.putByte(offset + ROLE_OFFSET, (byte)role.code());
        buffer.putByte(offset + REASON_OFFSET, (byte)exactReasonCode);
    }

    /** Extends the trailer at the offset to {@link #LENGTH_WITH_TERMS}. An absent term is {@link Long#MIN_VALUE}. */
    public static void writeTerms(
        final MutableDirectBuffer buffer, final int offset, final long displayQuantity, final long orderListId)
    {
        buffer.putLong(offset + REPLACED_ORDER_ID_OFFSET, Long.MIN_VALUE, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(offset + DISPLAY_QUANTITY_OFFSET, displayQuantity, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(offset + ORDER_LIST_ID_OFFSET, orderListId, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns {@link Long#MIN_VALUE} if the report has none. */
    public static long displayQuantity(final ExecutionReportDecoder report)
    {
        return term(report, DISPLAY_QUANTITY_OFFSET);
    }

    /** Returns {@link Long#MIN_VALUE} if the report has none. */
    public static long orderListId(final ExecutionReportDecoder report)
    {
        return term(report, ORDER_LIST_ID_OFFSET);
    }

    private static long term(final ExecutionReportDecoder report, final int offset)
    {
        if (report.encodedLength() < ExecutionReportDecoder.BLOCK_LENGTH + LENGTH_WITH_TERMS)
        {
            return Long.MIN_VALUE;
        }
        return report.buffer().getLong(
            report.offset() + ExecutionReportDecoder.BLOCK_LENGTH + offset, ByteOrder.LITTLE_ENDIAN);
    }

    public static ChainRole chainRole(final ExecutionReportDecoder report)
    {
        return isIn(report) ? ChainRole.of(byteOf(report, ROLE_OFFSET)) : ChainRole.UNKNOWN;
    }

    /** Returns the most exact reason that the report has. */
    public static CloseReason closeReason(final ExecutionReportDecoder report)
    {
        final CloseReason exact = isIn(report) ? CloseReason.get(byteOf(report, REASON_OFFSET)) : null;
        return null == exact || CloseReason.SBE_UNKNOWN == exact ? report.closeReason() : exact;
    }

    private static boolean isIn(final ExecutionReportDecoder report)
    {
        return report.encodedLength() >= ExecutionReportDecoder.BLOCK_LENGTH + LENGTH;
    }

    private static byte byteOf(final ExecutionReportDecoder report, final int offset)
    {
        return report.buffer().getByte(report.offset() + ExecutionReportDecoder.BLOCK_LENGTH + offset);
    }
}
