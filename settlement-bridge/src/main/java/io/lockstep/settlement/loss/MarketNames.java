package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.TradeDecoder;

import java.math.BigDecimal;

/**
 * The names and scales of assets and markets. One that was created in events that no source has gets its id as its
 * name, and its amounts are shown in minor units. Single-threaded.
 */
final class MarketNames
{
    private ReferenceData known;

    MarketNames(final ReferenceData known)
    {
        this.known = known;
    }

    /** Returns an instrument that has only what the lists show of it. */
    static Instrument named(
        final int instrumentId,
        final String symbol,
        final Asset base,
        final Asset quote,
        final int priceScale,
        final int quantityScale)
    {
        return new Instrument(instrumentId, symbol, base, quote, priceScale, quantityScale,
            1, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, InstrumentStatus.HALT, null);
    }

    /** Whether the event creates an asset or a market that is known already. */
    boolean isRepeated(final EventView event)
    {
        return AssetCreatedDecoder.TEMPLATE_ID == event.templateId() && null != known.asset(event.asset().assetId()) ||
            InstrumentCreatedDecoder.TEMPLATE_ID == event.templateId() &&
            null != known.instrument(event.instrument().instrumentId());
    }

    void learn(final EventView event)
    {
        switch (event.templateId())
        {
            case AssetCreatedDecoder.TEMPLATE_ID -> known = known.with(event.asset());
            case InstrumentCreatedDecoder.TEMPLATE_ID ->
            {
                asset(event.instrument().baseAssetId());
                asset(event.instrument().quoteAssetId());
                known = known.with(event.instrument());
            }
            case TradeDecoder.TEMPLATE_ID ->
            {
                asset(event.trade().baseAssetId());
                asset(event.trade().quoteAssetId());
                instrument(event.trade().instrumentId());
            }
            default ->
            {
                // Other events get their names when their correction is planned.
            }
        }
    }

    ReferenceData referenceData()
    {
        return known;
    }

    Asset asset(final int assetId)
    {
        if (null == known.asset(assetId))
        {
            known = known.with(new Asset(assetId, "ASSET_" + assetId, 0));
        }
        return known.asset(assetId);
    }

    Instrument instrument(final int instrumentId)
    {
        if (null == known.instrument(instrumentId))
        {
            final Asset none = new Asset(0, "", 0);
            known = known.with(named(instrumentId, "MARKET_" + instrumentId, none, none, 0, 0));
        }
        return known.instrument(instrumentId);
    }

    /** Returns an empty string for 0, which stands for all markets. */
    String symbol(final int instrumentId)
    {
        return 0 == instrumentId ? "" : instrument(instrumentId).symbol();
    }

    String amount(final long units, final int assetId)
    {
        return BigDecimal.valueOf(units, asset(assetId).scale()).toPlainString();
    }
}
