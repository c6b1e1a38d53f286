package io.lockstep.core.instrument;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * New trading rules for an instrument. The fields mean the same as in {@link InstrumentDefinition}. One that is
 * NULL_VALUE, or {@link #UNCHANGED} if it is an int, keeps its value.
 */
public record InstrumentUpdate(
    int instrumentId,
    long tickSize,
    long minPrice,
    long maxPrice,
    long lotSize,
    long minQuantity,
    long maxQuantity,
    long minNotional,
    long maxNotional,
    int maxOpenOrders,
    int priceBandBps)
{
    public static final int UNCHANGED = Integer.MIN_VALUE;

    /**
     * Returns the updated definition, which may be invalid. A limit that is not given is rounded inwards to the new
     * step, so it admits the same multiples of that step as before.
     */
    public InstrumentDefinition applyTo(final InstrumentDefinition old)
    {
        final long tick = orElse(tickSize, old.tickSize());
        final long lot = orElse(lotSize, old.lotSize());
        final long lowest = orElse(minPrice, roundUp(old.minPrice(), tick));
        final long highest = orElse(maxPrice, roundDown(old.maxPrice(), tick));

        return new InstrumentDefinition(
            old.instrumentId(), old.symbol(), old.baseAssetId(), old.quoteAssetId(), old.priceScale(),
            old.quantityScale(), tick, lowest, highest, lot, orElse(minQuantity, roundUp(old.minQuantity(), lot)),
            orElse(maxQuantity, roundDown(old.maxQuantity(), lot)), orElse(minNotional, old.minNotional()),
            orElse(maxNotional, old.maxNotional()), fit(old.referencePrice(), tick, lowest, highest),
            UNCHANGED == maxOpenOrders ? old.maxOpenOrders() : maxOpenOrders, old.makerFeePpm(), old.takerFeePpm(),
            UNCHANGED == priceBandBps ? old.priceBandBps() : priceBandBps, old.status());
    }

    /** Rounds a price down to the tick size, and keeps it within the limits. NULL_VALUE stays NULL_VALUE. */
    static long fit(final long price, final long tickSize, final long minPrice, final long maxPrice)
    {
        return NULL_VALUE == price ? NULL_VALUE : Math.max(minPrice, Math.min(maxPrice, roundDown(price, tickSize)));
    }

    private static long orElse(final long value, final long otherwise)
    {
        return NULL_VALUE == value ? otherwise : value;
    }

    private static long roundDown(final long value, final long step)
    {
        return step <= 0 ? value : value - value % step;
    }

    /** An overflow gives a negative limit, which validation rejects. */
    private static long roundUp(final long value, final long step)
    {
        return roundDown(value - 1, step) + step;
    }
}
