package io.lockstep.sbe;

import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.order.ChainRole;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes a known {@link ChainRole} as one byte after a message's fields, inside its block. The schemas have no such
 * field, so that a message without a role keeps its released length.
 */
public final class ChainRoles
{
    private ChainRoles()
    {
    }

    public static ChainRole of(final ExecutionReportDecoder report)
    {
        return read(report.buffer(), report.offset() + ExecutionReportDecoder.BLOCK_LENGTH, report.limit());
    }

    public static ChainRole read(final DirectBuffer buffer, final int fieldsEnd, final int blockEnd)
    {
        return blockEnd > fieldsEnd ? ChainRole.of(buffer.getByte(fieldsEnd)) : ChainRole.UNKNOWN;
    }

    /** Returns the number of bytes that the role adds to a block. */
    public static int encodedLength(final ChainRole role)
    {
        return ChainRole.UNKNOWN == role ? 0 : 1;
    }

    public static void write(final ChainRole role, final MutableDirectBuffer buffer, final int fieldsEnd)
    {
        if (ChainRole.UNKNOWN != role)
        {
            buffer.putByte(fieldsEnd, (byte)role.code());
        }
    }
}
