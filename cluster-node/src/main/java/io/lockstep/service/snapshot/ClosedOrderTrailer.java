package io.lockstep.service.snapshot;

import io.lockstep.core.types.Quantities;
import io.lockstep.core.order.OrderState;
import io.lockstep.sbe.order.ChainRole;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/**
 * The bytes that follow the fields of a ClosedOrderRecord, inside its block. They are no fields of the schema, so that
 * the record of an order that closed below feature level 9 keeps its released length.
 */
final class ClosedOrderTrailer
{
    private static final int ROLE_OFFSET = 0;
    private static final int PLACE_OFFSET = 1;
    private static final int DISPLAY_LOTS_OFFSET = 2;
    private static final int SHORT_LENGTH = PLACE_OFFSET;
    private static final int FULL_LENGTH = DISPLAY_LOTS_OFFSET + Long.BYTES;

    private ClosedOrderTrailer()
    {
    }

    static int length(final OrderState order)
    {
        if (order.hasRareTerms())
        {
            return FULL_LENGTH;
        }
        return ChainRole.UNKNOWN == order.chainRole() ? 0 : SHORT_LENGTH;
    }

    static void write(final MutableDirectBuffer buffer, final int offset, final OrderState order)
    {
        final int length = length(order);
        if (length >= SHORT_LENGTH)
        {
            buffer.putByte(offset + ROLE_OFFSET, (byte)order.chainRole().code());
        }
        if (length >= FULL_LENGTH)
        {
            buffer.putByte(offset + PLACE_OFFSET, (byte)order.placeInList());
            buffer.putLong(offset + DISPLAY_LOTS_OFFSET, order.displayLots(), ByteOrder.LITTLE_ENDIAN);
        }
    }

    static ChainRole chainRole(final DirectBuffer buffer, final int offset, final int length)
    {
        return length < SHORT_LENGTH ? ChainRole.UNKNOWN : ChainRole.of(buffer.getByte(offset + ROLE_OFFSET));
    }

    static int placeInList(final DirectBuffer buffer, final int offset, final int length)
    {
        return length < FULL_LENGTH ? 0 : buffer.getByte(offset + PLACE_OFFSET);
    }

    static long displayLots(final DirectBuffer buffer, final int offset, final int length)
    {
        return length < FULL_LENGTH ?
            Quantities.NULL_VALUE : buffer.getLong(offset + DISPLAY_LOTS_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }
}
