package io.lockstep.service.codec;

import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.Quantities;

/**
 * Converts ticks and lots to the mantissas of the wire. NULL_VALUE stays NULL_VALUE.
 */
public final class WireValues
{
    private WireValues()
    {
    }

    public static long price(final Instrument instrument, final long priceTicks)
    {
        return Quantities.NULL_VALUE == priceTicks ? Quantities.NULL_VALUE : instrument.price(priceTicks);
    }

    public static long quantity(final Instrument instrument, final long quantityLots)
    {
        return Quantities.NULL_VALUE == quantityLots ? Quantities.NULL_VALUE : instrument.quantity(quantityLots);
    }
}
