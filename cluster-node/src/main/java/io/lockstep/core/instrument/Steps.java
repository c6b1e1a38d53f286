package io.lockstep.core.instrument;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** A tick size and a lot size, as mantissas: the units of an order's prices and quantities. */
public record Steps(long tickSize, long lotSize)
{
    /** Converts ticks to a mantissa. NULL_VALUE stays NULL_VALUE. */
    public long price(final long priceTicks)
    {
        return NULL_VALUE == priceTicks ? NULL_VALUE : priceTicks * tickSize;
    }

    /** Converts lots to a mantissa. NULL_VALUE stays NULL_VALUE. */
    public long quantity(final long quantityLots)
    {
        return NULL_VALUE == quantityLots ? NULL_VALUE : quantityLots * lotSize;
    }

    /** Converts a mantissa to ticks, rounding down. NULL_VALUE stays NULL_VALUE. */
    public long ticks(final long price)
    {
        return NULL_VALUE == price ? NULL_VALUE : price / tickSize;
    }

    /** Converts a mantissa to lots, rounding down. NULL_VALUE stays NULL_VALUE. */
    public long lots(final long quantity)
    {
        return NULL_VALUE == quantity ? NULL_VALUE : quantity / lotSize;
    }
}
