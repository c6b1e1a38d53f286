package io.lockstep.sbe;

import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.order.ChainRole;
import org.agrona.MutableDirectBuffer;

/**
 * The bytes that may follow the fields of a STATUS report to a gateway, inside its block. A query has no reply options,
 * and the schema has no such fields, so that every other report keeps its released length.
 */
public final class StatusTrailer
{
    public static final int LENGTH = 2;

    private static final int ROLE_OFFSET = 0;
    private static final int REASON_OFFSET = 1;

    private StatusTrailer()
    {
    }

    public static void write(
        final MutableDirectBuffer buffer, final int offset, final ChainRole role, final int exactReasonCode)
    {
        buffer.putByte(offset + ROLE_OFFSET, (byte)role.code());
        buffer.putByte(offset + REASON_OFFSET, (byte)exactReasonCode);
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
