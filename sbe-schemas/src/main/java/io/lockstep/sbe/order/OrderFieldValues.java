package io.lockstep.sbe.order;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.StringJoiner;

import static io.lockstep.sbe.order.OrderField.CHAIN_FILLED_QUANTITY;
import static io.lockstep.sbe.order.OrderField.PEG_OFFSET;
import static io.lockstep.sbe.order.OrderField.PEG_PRICE_TYPE;
import static io.lockstep.sbe.order.OrderField.STRATEGY_ID;
import static io.lockstep.sbe.order.OrderField.STRATEGY_TYPE;

/**
 * The optional fields of one order. Mutable and not thread-safe. Only {@link #toString}, {@link #memo()} and an
 * object's first memo allocate.
 * <p>
 * Messages and records of feature level 6 have the <i>short form</i>: two tags and a peg. It states a chain's filled
 * quantity as the strategy id, marked by {@link #CHAIN_STRATEGY_TYPE}. Only this class knows that convention.
 */
public final class OrderFieldValues
{
    private static final int CHAIN_STRATEGY_TYPE = -1000;
    private static final long SHORT_FORM = OrderField.presenceAt(6) | CHAIN_FILLED_QUANTITY.bit();
    private static final long TAGS = STRATEGY_ID.bit() | STRATEGY_TYPE.bit();
    private static final int PEG_TYPE_SHIFT = 32;
    private static final int PEG_OFFSET_SHIFT = 40;
    private static final long UNTAGGED_CHAIN = 1L << 48;

    /** By ordinal. An absent field has 0. */
    private final long[] values = new long[OrderField.ALL.size()];
    private long presence;
    /** Null until a byte is set. Only the first {@link #memoSize()} count. */
    private byte[] memo;

    public OrderFieldValues clear()
    {
        if (0 != presence)
        {
            Arrays.fill(values, 0);
            presence = 0;
        }
        return this;
    }

    public boolean isEmpty()
    {
        return 0 == presence;
    }

    /** The bits of the present fields. */
    public long presence()
    {
        return presence;
    }

    public boolean has(final OrderField field)
    {
        return 0 != (presence & field.bit());
    }

    /** Returns the field's value, or its {@link OrderField#absentValue}. */
    public long get(final OrderField field)
    {
        return has(field) ? values[field.ordinal()] : field.absentValue;
    }

    /** Sets a field. Its {@link OrderField#absentValue} removes it. */
    public OrderFieldValues set(final OrderField field, final long value)
    {
        final boolean isAbsent = field.absentValue == value;
        values[field.ordinal()] = isAbsent ? 0 : value;
        presence = isAbsent ? presence & ~field.bit() : presence | field.bit();
        return this;
    }

    /** Replaces all fields by those of another order. */
    public OrderFieldValues set(final OrderFieldValues other)
    {
        System.arraycopy(other.values, 0, values, 0, values.length);
        presence = other.presence;
        return copyMemo(other);
    }

    /** Sets the fields that another order has, and keeps the rest. */
    public OrderFieldValues addAll(final OrderFieldValues other)
    {
        for (long rest = other.presence; 0 != rest; rest &= rest - 1)
        {
            final int ordinal = Long.numberOfTrailingZeros(rest);
            values[ordinal] = other.values[ordinal];
        }
        presence |= other.presence;
        return copyMemo(other);
    }

    private OrderFieldValues copyMemo(final OrderFieldValues other)
    {
        for (int i = other.memoSize() - 1; i >= 0; i--)
        {
            memoByte(i, other.memoByte(i));
        }
        return this;
    }

    public int memoSize()
    {
        return (int)values[OrderField.MEMO_SIZE.ordinal()];
    }

    public byte memoByte(final int index)
    {
        return null == memo ? 0 : memo[index];
    }

    /** Sets one byte of the memo, but not its size. */
    public void memoByte(final int index, final byte value)
    {
        if (null == memo)
        {
            memo = new byte[(int)OrderField.MEMO_SIZE.maxValue];
        }
        memo[index] = value;
    }

    /** Returns a copy of the memo; empty if there is none. */
    public byte[] memo()
    {
        return null == memo ? new byte[memoSize()] : Arrays.copyOf(memo, memoSize());
    }

    /** Sets the bytes that the exchange keeps with the order. An empty array removes them. */
    public OrderFieldValues memo(final byte[] bytes)
    {
        if (bytes.length > OrderField.MEMO_SIZE.maxValue)
        {
            throw new IllegalArgumentException(
                "memo must be at most " + OrderField.MEMO_SIZE.maxValue + " bytes: " + bytes.length);
        }
        for (int i = 0; i < bytes.length; i++)
        {
            memoByte(i, bytes[i]);
        }
        return set(OrderField.MEMO_SIZE, bytes.length);
    }

    /** Replaces all fields by those of the short form. */
    public OrderFieldValues setShortForm(
        final long strategyId, final int strategyType, final int pegPriceType, final int pegOffset)
    {
        return clear().set(STRATEGY_ID, strategyId).set(STRATEGY_TYPE, strategyType).set(PEG_PRICE_TYPE, pegPriceType)
            .set(PEG_OFFSET, pegOffset).addImpliedChain();
    }

    /** Adds the chain's filled quantity, if it is absent and the tags state it. */
    public OrderFieldValues addImpliedChain()
    {
        // All negative quantities are equivalent, so clamp them to -1. SBE's null would make the field absent, and so
        // skip the check of the filled quantity.
        return CHAIN_STRATEGY_TYPE != get(STRATEGY_TYPE) || has(CHAIN_FILLED_QUANTITY) ?
            this : set(CHAIN_FILLED_QUANTITY, Math.max(-1, get(STRATEGY_ID)));
    }

    /** Removes the tags if they are those of a chain. From feature level 8 on, no new order has them. */
    public OrderFieldValues dropChainTags()
    {
        return CHAIN_STRATEGY_TYPE == get(STRATEGY_TYPE) ?
            set(STRATEGY_ID, STRATEGY_ID.absentValue).set(STRATEGY_TYPE, STRATEGY_TYPE.absentValue) : this;
    }

    /** Whether the short form holds every value. */
    public boolean fitsShortForm()
    {
        return 0 == (presence & ~SHORT_FORM) && (!has(CHAIN_FILLED_QUANTITY) ||
            (CHAIN_STRATEGY_TYPE == shortFormStrategyType() &&
            get(CHAIN_FILLED_QUANTITY) == Math.max(-1, shortFormStrategyId())));
    }

    /** Whether {@link #setShortForm} cannot give these fields. Never true in a cluster below feature level 8. */
    public boolean isExtended()
    {
        return !fitsShortForm() || isUntaggedChain();
    }

    /** A word that holds, with {@link #shortFormStrategyId}, fields that fit the short form. It is never negative. */
    public long pack()
    {
        return Integer.toUnsignedLong(shortFormStrategyType()) | get(PEG_PRICE_TYPE) << PEG_TYPE_SHIFT |
            get(PEG_OFFSET) << PEG_OFFSET_SHIFT | (isUntaggedChain() ? UNTAGGED_CHAIN : 0);
    }

    /** Replaces all fields by those that {@link #pack} describes. */
    public OrderFieldValues unpack(final long strategyId, final long word)
    {
        setShortForm(
            strategyId, (int)word, (int)(word >> PEG_TYPE_SHIFT) & 0xFF, (int)(word >> PEG_OFFSET_SHIFT) & 0xFF);
        return 0 == (word & UNTAGGED_CHAIN) ? this : dropChainTags();
    }

    /** The strategy id for a reader of the short form. It has the chain's filled quantity, if there are no tags. */
    public long shortFormStrategyId()
    {
        return get(isUntaggedChain() ? CHAIN_FILLED_QUANTITY : STRATEGY_ID);
    }

    /** The strategy type that goes with {@link #shortFormStrategyId}. */
    public int shortFormStrategyType()
    {
        return isUntaggedChain() ? CHAIN_STRATEGY_TYPE : (int)get(STRATEGY_TYPE);
    }

    private boolean isUntaggedChain()
    {
        return has(CHAIN_FILLED_QUANTITY) && 0 == (presence & TAGS);
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof OrderFieldValues that && presence == that.presence &&
            Arrays.equals(values, that.values) && (0 == memoSize() || Arrays.equals(memo(), that.memo()));
    }

    @Override
    public int hashCode()
    {
        return Arrays.hashCode(values);
    }

    @Override
    public String toString()
    {
        final StringJoiner text = new StringJoiner(",", "{", "}");
        OrderField.ALL.stream().filter(this::has).forEach((field) -> text.add(field + "=" + get(field)));
        return text + HexFormat.of().formatHex(memo());
    }
}
