package io.lockstep.sbe.order;

import io.lockstep.sbe.common.OrderFieldsDecoder;
import io.lockstep.sbe.common.OrderFieldsEncoder;
import io.lockstep.sbe.event.OrderOptionsSetDecoder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Reads and writes the composite {@code OrderFields} by the table of {@link OrderField}. Allocates nothing. */
public final class OrderFieldsCodec
{
    private static final int MEMO_OFFSET = OrderFieldsDecoder.memoEncodingOffset();

    private OrderFieldsCodec()
    {
    }

    /** Writes the whole composite. Absent fields are zeros. */
    public static void put(final OrderFieldsEncoder composite, final OrderFieldValues fields)
    {
        composite.buffer().setMemory(composite.offset(), OrderFieldsEncoder.ENCODED_LENGTH, (byte)0);
        putPresent(composite, fields);
    }

    /** Writes the presence bits and the present fields, and no other byte. */
    public static void putPresent(final OrderFieldsEncoder composite, final OrderFieldValues fields)
    {
        final MutableDirectBuffer buffer = composite.buffer();
        buffer.putLong(composite.offset(), fields.presence(), LITTLE_ENDIAN);
        for (long rest = fields.presence(); 0 != rest; rest &= rest - 1)
        {
            final OrderField field = OrderField.ALL.get(Long.numberOfTrailingZeros(rest));
            final int at = composite.offset() + field.offset;
            switch (field.lengthBytes)
            {
                case Long.BYTES -> buffer.putLong(at, fields.get(field), LITTLE_ENDIAN);
                case Integer.BYTES -> buffer.putInt(at, (int)fields.get(field), LITTLE_ENDIAN);
                default -> buffer.putByte(at, (byte)fields.get(field));
            }
        }
        for (int i = fields.memoSize() - 1; i >= 0; i--)
        {
            buffer.putByte(composite.offset() + MEMO_OFFSET + i, fields.memoByte(i));
        }
    }

    /** Returns the composite's length through the last present field. There must be one. */
    public static int presentLength(final OrderFieldValues fields)
    {
        final OrderField last = OrderField.ALL.get(Long.SIZE - 1 - Long.numberOfLeadingZeros(fields.presence()));
        final int memoEnd = 0 == fields.memoSize() ? 0 : BitUtil.align(MEMO_OFFSET + fields.memoSize(), Long.BYTES);
        return Math.max(last.offset + last.lengthBytes, memoEnd);
    }

    /** Returns the presence bits of the composite at an offset, unknown ones included. */
    public static long presence(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset, LITTLE_ENDIAN);
    }

    /**
     * Reads a composite of any release, and skips the fields that this one does not know.
     *
     * @param length of the composite as its writer knew it; at least that of the presence bits.
     * @return false if a present field lies beyond that length, or the memo is too long.
     */
    public static boolean get(
        final DirectBuffer buffer, final int offset, final int length, final OrderFieldValues fields)
    {
        final long presence = presence(buffer, offset);
        fields.clear();
        for (int i = 0; i < OrderField.ALL.size(); i++)
        {
            final OrderField field = OrderField.ALL.get(i);
            if (0 != (presence & field.bit()))
            {
                if (field.offset + field.lengthBytes > length)
                {
                    return false;
                }
                fields.set(field, value(buffer, offset + field.offset, field.lengthBytes));
            }
        }
        if (0 != fields.memoSize() &&
            fields.memoSize() > Math.min(length - MEMO_OFFSET, OrderField.MEMO_SIZE.maxValue))
        {
            fields.clear();
            return false;
        }
        for (int i = fields.memoSize() - 1; i >= 0; i--)
        {
            fields.memoByte(i, buffer.getByte(offset + MEMO_OFFSET + i));
        }
        return true;
    }

    /** Reads the fields of an event, and returns them. */
    public static OrderFieldValues get(final OrderOptionsSetDecoder event, final OrderFieldValues fields)
    {
        final OrderFieldsDecoder composite = event.fields();
        if (null == composite)
        {
            return fields.setShortForm(
                event.strategyId(), event.strategyType(), event.pegPriceTypeRaw(), event.pegOffset());
        }
        get(event.buffer(), composite.offset(), event.limit() - composite.offset(), fields);
        return fields;
    }

    private static long value(final DirectBuffer buffer, final int at, final int lengthBytes)
    {
        return switch (lengthBytes)
        {
            case Long.BYTES -> buffer.getLong(at, LITTLE_ENDIAN);
            case Integer.BYTES -> buffer.getInt(at, LITTLE_ENDIAN);
            default -> buffer.getByte(at) & 0xFF;
        };
    }
}
