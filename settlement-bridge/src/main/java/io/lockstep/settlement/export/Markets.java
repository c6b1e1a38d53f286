package io.lockstep.settlement.export;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.ReferenceData;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;

/**
 * What the numbers of events mean: names and decimals of assets and instruments. Single-threaded.
 */
final class Markets
{
    private final ReferenceData assets = new ReferenceData();
    private final Map<Integer, Instrument> instruments = new HashMap<>();

    /**
     * A market.
     *
     * @param symbol        of it.
     * @param priceScale    decimals of its prices.
     * @param quantityScale decimals of its quantities.
     * @param quote         code of the asset that prices are in.
     * @param quoteScale    decimals of that asset.
     * @param base          code of the asset that is traded.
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
