package io.lockstep.core.instrument;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Invariants;
import org.agrona.collections.Long2LongHashMap;

import java.util.Arrays;

/**
 * Fee rates by the fee group of an account.
 * <p>
 * The group's rates in the instrument come first, then its rates {@link #EVERYWHERE}, then the instrument's own. Group
 * 0 always pays the instrument's own. Iteration follows the sorted keys, so it has the same order on every node.
 */
public final class FeeTable
{
    /** Stands in place of an instrument id for the rates of a group in all other instruments. */
    public static final int EVERYWHERE = 0;

    /** No packed pair of rates equals this, because a taker rate is never negative. */
    private static final long NO_RATES = -1L;

    private final Long2LongHashMap ratesByKey = new Long2LongHashMap(NO_RATES);
    private final int maxSize;
    private long[] keys = new long[16];
    private int size;

    FeeTable(final int maxSize)
    {
        this.maxSize = maxSize;
    }

    /**
     * @param makerFeePpm millionths.
     * @param takerFeePpm millionths.
     * @return whether both are within bounds and no rebate exceeds the taker's fee.
     */
    public static boolean areRates(final int makerFeePpm, final int takerFeePpm)
    {
        return makerFeePpm >= -ExchangeLimits.MAX_FEE_PPM && makerFeePpm <= ExchangeLimits.MAX_FEE_PPM &&
            takerFeePpm >= 0 && takerFeePpm <= ExchangeLimits.MAX_FEE_PPM && makerFeePpm + takerFeePpm >= 0;
    }

    /**
     * @param instrument traded.
     * @param feeGroupId of the account.
     * @return millionths; negative is a rebate.
     */
    public int makerFeePpm(final Instrument instrument, final int feeGroupId)
    {
        return 0 == feeGroupId ? instrument.makerFeePpm() : maker(inForce(instrument, feeGroupId));
    }

    /**
     * @param instrument traded.
     * @param feeGroupId of the account.
     * @return millionths.
     */
    public int takerFeePpm(final Instrument instrument, final int feeGroupId)
    {
        return 0 == feeGroupId ? instrument.takerFeePpm() : taker(inForce(instrument, feeGroupId));
    }

    private long inForce(final Instrument instrument, final int feeGroupId)
    {
        final long here = ratesByKey.get(key(feeGroupId, instrument.instrumentId()));
        if (NO_RATES != here)
        {
            return here;
        }
        final long everywhere = ratesByKey.get(key(feeGroupId, EVERYWHERE));
        return NO_RATES != everywhere ? everywhere : pack(instrument.makerFeePpm(), instrument.takerFeePpm());
    }

    /**
     * @param feeGroupId   from 1.
     * @param instrumentId of an instrument, or {@link #EVERYWHERE}.
     * @param makerFeePpm  millionths.
     * @param takerFeePpm  millionths.
     * @return whether exactly these rates are set under this id. Rates that apply from elsewhere do not count.
     */
    public boolean isSet(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        return pack(makerFeePpm, takerFeePpm) == ratesByKey.get(key(feeGroupId, instrumentId));
    }

    /**
     * @param feeGroupId   from 1.
     * @param instrumentId of an instrument, or {@link #EVERYWHERE}.
     * @return whether rates can be set there.
     */
    public boolean hasRoom(final int feeGroupId, final int instrumentId)
    {
        return size < maxSize || NO_RATES != ratesByKey.get(key(feeGroupId, instrumentId));
    }

    /**
     * @param feeGroupId   from 1.
     * @param instrumentId of an instrument, or {@link #EVERYWHERE}.
     * @param makerFeePpm  millionths. {@link #areRates} must allow both.
     * @param takerFeePpm  millionths.
     */
    public void set(final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        Invariants.require(feeGroupId > 0 && areRates(makerFeePpm, takerFeePpm), "rates were checked");
        Invariants.require(hasRoom(feeGroupId, instrumentId), "room for rates was checked");
        final long key = key(feeGroupId, instrumentId);
        if (NO_RATES == ratesByKey.put(key, pack(makerFeePpm, takerFeePpm)))
        {
            insert(key);
        }
    }

    private void insert(final long key)
    {
        if (size == keys.length)
        {
            keys = Arrays.copyOf(keys, size * 2);
        }
        final int place = -1 - Arrays.binarySearch(keys, 0, size, key);
        System.arraycopy(keys, place, keys, place + 1, size - place);
        keys[place] = key;
        size++;
    }

    /** @return number of rates. */
    public int size()
    {
        return size;
    }

    /**
     * @param place from 0, sorted by group, then by instrument id.
     * @return group of these rates.
     */
    public int feeGroupId(final int place)
    {
        return (int)(keys[place] >>> 32);
    }

    /**
     * @param place from 0.
     * @return instrument of these rates, or {@link #EVERYWHERE}.
     */
    public int instrumentId(final int place)
    {
        return (int)keys[place];
    }

    /**
     * @param place from 0.
     * @return millionths.
     */
    public int makerFeePpm(final int place)
    {
        return maker(ratesByKey.get(keys[place]));
    }

    /**
     * @param place from 0.
     * @return millionths.
     */
    public int takerFeePpm(final int place)
    {
        return taker(ratesByKey.get(keys[place]));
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
