package io.lockstep.settlement.export;

import io.lockstep.client.event.Decimals;
import io.lockstep.client.event.EventView;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;

/** Formats ids as names and amounts as decimals, using the shared {@link ReferenceData}. Single-threaded. */
final class MarketFormatter
{
    private ReferenceData referenceData;

    MarketFormatter()
    {
        this(ReferenceData.EMPTY);
    }

    MarketFormatter(final ReferenceData referenceData)
    {
        this.referenceData = referenceData;
    }

    /** Applies only creations, because names and scales never change. */
    void learn(final EventView event)
    {
        if (AssetCreatedDecoder.TEMPLATE_ID == event.templateId())
        {
            referenceData = referenceData.with(event.asset());
        }
        else if (InstrumentCreatedDecoder.TEMPLATE_ID == event.templateId())
        {
            referenceData = referenceData.with(event.instrument());
        }
    }

    ReferenceData referenceData()
    {
        return referenceData;
    }

    /** Returns null for an unknown instrument. */
    Instrument instrument(final int instrumentId)
    {
        return referenceData.instrument(instrumentId);
    }

    String asset(final int assetId)
    {
        return referenceData.asset(assetId).code();
    }

    String amount(final long minorUnits, final int assetId)
    {
        return Decimals.format(minorUnits, referenceData.asset(assetId).scale());
    }

    static String quoteAmount(final Instrument instrument, final long minorUnits)
    {
        return Decimals.format(minorUnits, instrument.quote().scale());
    }

    static String price(final Instrument instrument, final long mantissa)
    {
        return Decimals.format(mantissa, instrument.priceScale());
    }

    static String quantity(final Instrument instrument, final long mantissa)
    {
        return Decimals.format(mantissa, instrument.quantityScale());
    }
}
