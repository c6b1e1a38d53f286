package io.lockstep.core.instrument;

import io.lockstep.core.memory.SortedLongPairs;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Invariants;

/**
 * Maker and taker fee rates by fee group, in parts per million.
 * <p>
 * A look-up tries the group's rates for the instrument, then the group's default ({@link #EVERYWHERE}), then the
 * instrument's own rates. Group 0 always pays the instrument's own rates and has no entries. Iteration follows the
 * sorted keys, so it has the same order on every node.
 */
public final class FeeTable
{
    /** Sentinel instrument id: a group's default rates, for instruments in which it has no others. */
    public static final int EVERYWHERE = 0;

    /** No packed pair of rates equals this, because a taker rate is never negative. */
    private static final long NO_RATES = -1L;

    private final SortedLongPairs ratesByKey = new SortedLongPairs();
    private final int maxSize;

    FeeTable(final int maxSize)
    {
        this.maxSize = maxSize;
    }

    /** Whether both rates are within bounds and the maker's rebate does not exceed the taker's fee. */
    public static boolean areRates(final int makerFeePpm, final int takerFeePpm)
    {
        return makerFeePpm >= -ExchangeLimits.MAX_FEE_PPM && makerFeePpm <= ExchangeLimits.MAX_FEE_PPM &&
            takerFeePpm >= 0 && takerFeePpm <= ExchangeLimits.MAX_FEE_PPM && makerFeePpm + takerFeePpm >= 0;
    }

    /** Returns the effective maker rate; negative for a rebate. */
    public int makerFeePpm(final Instrument instrument, final int feeGroupId)
    {
        return 0 == feeGroupId ? instrument.makerFeePpm() : maker(inForce(instrument, feeGroupId));
    }

    public int takerFeePpm(final Instrument instrument, final int feeGroupId)
    {
        return 0 == feeGroupId ? instrument.takerFeePpm() : taker(inForce(instrument, feeGroupId));
    }

    private long stored(final int feeGroupId, final int instrumentId)
    {
        return ratesByKey.get(key(feeGroupId, instrumentId), NO_RATES);
    }

    private long inForce(final Instrument instrument, final int feeGroupId)
    {
        final long here = stored(feeGroupId, instrument.instrumentId());
        if (NO_RATES != here)
        {
            return here;
        }
        final long everywhere = stored(feeGroupId, EVERYWHERE);
        return NO_RATES != everywhere ? everywhere : pack(instrument.makerFeePpm(), instrument.takerFeePpm());
    }

    /** Whether exactly these rates are stored for this group and instrument id. Fallback rates do not count. */
    public boolean isSet(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        return pack(makerFeePpm, takerFeePpm) == stored(feeGroupId, instrumentId);
    }

    /** Whether {@link #set} would fit: the table has room, or the entry exists. */
    public boolean hasRoom(final int feeGroupId, final int instrumentId)
    {
        return size() < maxSize || NO_RATES != stored(feeGroupId, instrumentId);
    }

    /**
     * Sets the rates of a fee group, for one instrument or {@link #EVERYWHERE}. The group id must be at least 1, and
     * {@link #areRates} must accept the rates.
     */
    public void set(final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        Invariants.require(feeGroupId > 0 && areRates(makerFeePpm, takerFeePpm), "rates were checked");
        Invariants.require(hasRoom(feeGroupId, instrumentId), "room for rates was checked");
        ratesByKey.put(key(feeGroupId, instrumentId), pack(makerFeePpm, takerFeePpm));
    }

    public int size()
    {
        return ratesByKey.size();
    }

    /** Returns the group of the entry at an index. Entries are sorted by group, then by instrument id. */
    public int feeGroupId(final int index)
    {
        return (int)(ratesByKey.key(index) >>> 32);
    }

    /** Returns the instrument id of the entry at an index, or {@link #EVERYWHERE}. */
    public int instrumentId(final int index)
    {
        return (int)ratesByKey.key(index);
    }

    public int makerFeePpm(final int index)
    {
        return maker(ratesByKey.value(index));
    }

    public int takerFeePpm(final int index)
    {
        return taker(ratesByKey.value(index));
    }

    private static long key(final int feeGroupId, final int instrumentId)
    {
        return (long)feeGroupId << 32 | instrumentId;
    }

    private static long pack(final int makerFeePpm, final int takerFeePpm)
    {
        return (long)makerFeePpm << 32 | takerFeePpm;
    }

    private static int maker(final long rates)
    {
        return (int)(rates >> 32);
    }

    private static int taker(final long rates)
    {
        return (int)rates;
    }
}
