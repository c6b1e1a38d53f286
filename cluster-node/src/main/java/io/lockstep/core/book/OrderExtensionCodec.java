package io.lockstep.core.book;

import io.lockstep.core.instrument.Steps;
import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.types.RequestId;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Reads and writes an order's extension record, which holds the rarely used fields. Stateless. */
final class OrderExtensionCodec
{
    static final int ID_WORD_1 = 0;
    static final int ID_WORD_2 = 8;
    static final int ID_WORD_3 = 16;
    static final int ID_WORD_4 = 24;
    static final int EXPIRY_INDEX = 28;
    static final int QUOTE_QUANTITY = 32;
    static final int STOP_TICKS = 40;
    static final int DISPLAY_LOTS = 48;
    static final int HIDDEN_LOTS = 56;
    static final int EXPIRE_TIME_NS = 64;
    /** Start of the 16 bytes that {@link TrailingStops} uses. */
    static final int TRAILING_STATE = 72;
    static final int TRAILING_BPS = 88;
    static final int AMENDMENT_COUNT = 92;
    /** The strategy id of the short form, or else the reference to the record of the optional fields. */
    static final int FIELDS_ID = 96;
    static final int DECREMENTED_LOTS = 104;
    /** The rest of the short form, or {@link #IN_RECORD}. */
    static final int FIELDS_WORD = 112;
    static final int REACHED_PRICE = 120;
    /** In the record of the optional fields: the reference to a fourth record, which has the memo. */
    static final int MEMO_REF = 120;

    /** Optional fields that do not fit the short form take a third record. It has 8 bytes for each, by ordinal. */
    private static final long IN_RECORD = -1;

    private OrderExtensionCodec()
    {
    }

    static boolean isNeeded(final RequestId id)
    {
        return (id.word2() | id.word3() | id.word4()) != 0;
    }

    static boolean isNeeded(final OrderDraft draft)
    {
        return isNeeded(draft.clientOrderId) || NULL_VALUE != draft.quoteQuantity || NULL_VALUE != draft.stopTicks ||
            NULL_VALUE != draft.displayLots || NULL_VALUE != draft.expireTimeNs || 0 != draft.trailingBps ||
            null != draft.options;
    }

    static RequestId getId(final OffHeapMemory memory, final long offset, final long word0, final RequestId id)
    {
        return id.set(
            word0, memory.getLong(offset + ID_WORD_1), memory.getLong(offset + ID_WORD_2),
            memory.getLong(offset + ID_WORD_3), memory.getInt(offset + ID_WORD_4));
    }

    static void put(
        final OffHeapMemory memory,
        final long offset,
        final long quoteQuantity,
        final long stopTicks,
        final long displayLots,
        final long expireTimeNs,
        final int trailingBps)
    {
        memory.putInt(offset + EXPIRY_INDEX, ExpiryQueue.NOT_QUEUED);
        memory.putLong(offset + QUOTE_QUANTITY, quoteQuantity);
        memory.putLong(offset + STOP_TICKS, stopTicks);
        memory.putLong(offset + DISPLAY_LOTS, displayLots);
        memory.putLong(offset + HIDDEN_LOTS, 0);
        memory.putLong(offset + EXPIRE_TIME_NS, expireTimeNs);
        memory.putLong(offset + TRAILING_STATE, 0);
        memory.putInt(offset + TRAILING_BPS, trailingBps);
        clearFields(memory, offset);
        memory.putLong(offset + DECREMENTED_LOTS, 0);
        memory.putInt(offset + AMENDMENT_COUNT, 0);
        memory.putLong(offset + REACHED_PRICE, 0);
    }

    static void convert(final OffHeapMemory memory, final long offset, final Steps from, final Steps to)
    {
        memory.putLong(offset + STOP_TICKS, to.ticks(from.price(memory.getLong(offset + STOP_TICKS))));
        convertLots(memory, offset + DISPLAY_LOTS, from, to);
        convertLots(memory, offset + HIDDEN_LOTS, from, to);
        convertLots(memory, offset + DECREMENTED_LOTS, from, to);
    }

    private static void convertLots(final OffHeapMemory memory, final long offset, final Steps from, final Steps to)
    {
        memory.putLong(offset, to.lots(from.quantity(memory.getLong(offset))));
    }

    static void clearFields(final OffHeapMemory memory, final long offset)
    {
        memory.putLong(offset + FIELDS_ID, NULL_VALUE);
        memory.putLong(offset + FIELDS_WORD, 0);
    }

    /** @param ref a free record, or 0 if the fields fit the short form. */
    static void putFields(final OffHeapMemory memory, final long offset, final int ref, final OrderFieldValues fields)
    {
        memory.putLong(offset + FIELDS_ID, Order.NONE == ref ? fields.shortFormStrategyId() : ref);
        memory.putLong(offset + FIELDS_WORD, Order.NONE == ref ? fields.pack() : IN_RECORD);
        for (int i = 0; Order.NONE != ref && i < OrderField.ALL.size(); i++)
        {
            memory.putLong(BookAllocator.offset(ref) + (long)i * Long.BYTES, fields.get(OrderField.ALL.get(i)));
        }
    }

    static OrderFieldValues getFields(final OffHeapMemory memory, final long offset, final OrderFieldValues fields)
    {
        final int ref = fieldsRef(memory, offset);
        if (Order.NONE == ref)
        {
            return fields.unpack(memory.getLong(offset + FIELDS_ID), memory.getLong(offset + FIELDS_WORD));
        }
        for (int i = 0; i < OrderField.ALL.size(); i++)
        {
            fields.set(OrderField.ALL.get(i), memory.getLong(BookAllocator.offset(ref) + (long)i * Long.BYTES));
        }
        for (int i = fields.memoSize() - 1; i >= 0; i--)
        {
            fields.memoByte(i, memory.getByte(BookAllocator.offset(memoRef(memory, ref)) + i));
        }
        return fields;
    }

    static void putMemo(final OffHeapMemory memory, final int fieldsRef, final int ref, final OrderFieldValues fields)
    {
        memory.putInt(BookAllocator.offset(fieldsRef) + MEMO_REF, ref);
        for (int i = fields.memoSize() - 1; i >= 0; i--)
        {
            memory.putByte(BookAllocator.offset(ref) + i, fields.memoByte(i));
        }
    }

    /** Returns the reference to the memo's record, or 0. */
    static int memoRef(final OffHeapMemory memory, final int fieldsRef)
    {
        final long offset = BookAllocator.offset(fieldsRef);
        return 0 == memory.getLong(offset + (long)OrderField.MEMO_SIZE.ordinal() * Long.BYTES) ?
            Order.NONE : memory.getInt(offset + MEMO_REF);
    }

    /** Returns the reference to the record of the optional fields, or 0. */
    static int fieldsRef(final OffHeapMemory memory, final long offset)
    {
        return IN_RECORD == memory.getLong(offset + FIELDS_WORD) ? (int)memory.getLong(offset + FIELDS_ID) : Order.NONE;
    }

    static void putId(final OffHeapMemory memory, final long offset, final RequestId id)
    {
        memory.putLong(offset + ID_WORD_1, id.word1());
        memory.putLong(offset + ID_WORD_2, id.word2());
        memory.putLong(offset + ID_WORD_3, id.word3());
        memory.putInt(offset + ID_WORD_4, id.word4());
    }

    static void addToCounters(final OffHeapMemory memory, final long offset, final long lots, final int amendments)
    {
        memory.putLong(offset + DECREMENTED_LOTS, memory.getLong(offset + DECREMENTED_LOTS) + lots);
        memory.putInt(offset + AMENDMENT_COUNT, memory.getInt(offset + AMENDMENT_COUNT) + amendments);
    }
}
