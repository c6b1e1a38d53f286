package io.lockstep.core.book;

import io.lockstep.core.instrument.Steps;
import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.types.OrderOptions;
import io.lockstep.core.types.RequestId;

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

    /** The code of the peg price type in the low byte, and the peg offset above it. */
    static final int PEG = 92;
    static final int STRATEGY_ID = 96;
    static final int DECREMENTED_LOTS = 104;
    static final int STRATEGY_TYPE = 112;
    static final int AMENDMENT_COUNT = 116;
    static final int REACHED_TICKS = 120;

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
        memory.putInt(offset + PEG, 0);
        memory.putLong(offset + STRATEGY_ID, NULL_VALUE);
        memory.putLong(offset + DECREMENTED_LOTS, 0);
        memory.putInt(offset + STRATEGY_TYPE, 0);
        memory.putInt(offset + AMENDMENT_COUNT, 0);
        memory.putLong(offset + REACHED_TICKS, 0);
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

    static void putOptions(final OffHeapMemory memory, final long offset, final OrderOptions options)
    {
        memory.putInt(offset + PEG, options.pegPriceType.code() | options.pegOffset << Byte.SIZE);
        memory.putLong(offset + STRATEGY_ID, options.strategyId);
        memory.putInt(offset + STRATEGY_TYPE, options.strategyType);
    }

    static void putId(final OffHeapMemory memory, final long offset, final RequestId id)
    {
        memory.putLong(offset + ID_WORD_1, id.word1());
        memory.putLong(offset + ID_WORD_2, id.word2());
        memory.putLong(offset + ID_WORD_3, id.word3());
        memory.putInt(offset + ID_WORD_4, id.word4());
    }
}
