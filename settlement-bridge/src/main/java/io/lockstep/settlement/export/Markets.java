package io.lockstep.settlement.export;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.ReferenceData;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;

/** Resolves asset and instrument ids to names, and formats their amounts as decimals. Single-threaded. */
final class Markets
{
    private final ReferenceData assets = new ReferenceData();
    private final Map<Integer, Instrument> instruments = new HashMap<>();

    /**
     * An instrument's names and scales. {@code base} and {@code quote} are asset codes; a scale is a number of
     * decimals.
     */
    record Instrument(String symbol, int priceScale, int quantityScale, String quote, int quoteScale, String base)
    {
        String quoteAmount(final long minorUnits)
        {
            return decimal(minorUnits, quoteScale);
        }

        String price(final long mantissa)
        {
            return decimal(mantissa, priceScale);
        }

        String quantity(final long mantissa)
        {
            return decimal(mantissa, quantityScale);
        }
    }

    void learn(final EventView event)
    {
        assets.learn(event);
        if (InstrumentCreatedDecoder.TEMPLATE_ID == event.templateId())
        {
            final InstrumentCreatedDecoder created = event.instrument();
            instruments.put(created.instrumentId(), new Instrument(created.symbol(), created.priceScale(),
                created.quantityScale(), asset(created.quoteAssetId()), assets.asset(created.quoteAssetId()).scale(),
                asset(created.baseAssetId())));
        }
    }

    Instrument instrument(final int instrumentId)
    {
        return instruments.get(instrumentId);
    }

    String asset(final int assetId)
    {
        return assets.asset(assetId).code();
    }

    String amount(final long minorUnits, final int assetId)
    {
        return decimal(minorUnits, assets.asset(assetId).scale());
    }

    private static String decimal(final long mantissa, final int scale)
    {
        return BigDecimal.valueOf(mantissa, scale).toPlainString();
    }
}
