package io.lockstep.core.instrument;

import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.Side;

/**
 * A tradable pair and its rules.
 * <p>
 * The core counts prices in ticks and quantities in lots. The quote amount of a fill is ticks × lots × {@link
 * #quotePerTickLot()}, so it is always a whole number.
 */
public final class Instrument
{
    private final InstrumentDefinition definition;
    private final int instrumentId;
    private final int baseAssetId;
    private final int quoteAssetId;
    private final long tickSize;
    private final long lotSize;
    private final long quotePerTickLot;
    private final long basePerLot;
    private final long minPriceTicks;
    private final long maxPriceTicks;
    private final long minQuantityLots;
    private final long maxQuantityLots;
    private int revenueBaseHandle;
    private int revenueQuoteHandle;
    private InstrumentStatus status;
    private int makerFeePpm;
    private int takerFeePpm;
    private long anchorPriceTicks;
    private boolean hasTraded;
    private long lowestBandTicks;
    private long highestBandTicks;
    private long lowestRisingStopTicks = Long.MAX_VALUE;
    private long highestFallingStopTicks;
    private PriceListener priceListener;

    Instrument(final InstrumentDefinition definition, final long quotePerTickLot, final long basePerLot)
    {
        this.definition = definition;
        this.instrumentId = definition.instrumentId();
        this.baseAssetId = definition.baseAssetId();
        this.quoteAssetId = definition.quoteAssetId();
        this.tickSize = definition.tickSize();
        this.lotSize = definition.lotSize();
        this.quotePerTickLot = quotePerTickLot;
        this.basePerLot = basePerLot;
        this.minPriceTicks = definition.minPrice() / definition.tickSize();
        this.maxPriceTicks = definition.maxPrice() / definition.tickSize();
        this.minQuantityLots = definition.minQuantity() / definition.lotSize();
        this.maxQuantityLots = definition.maxQuantity() / definition.lotSize();
        this.status = definition.status();
        this.makerFeePpm = definition.makerFeePpm();
        this.takerFeePpm = definition.takerFeePpm();
        if (Quantities.NULL_VALUE == definition.referencePrice())
        {
            lowestBandTicks = minPriceTicks;
            highestBandTicks = maxPriceTicks;
        }
        else
        {
            anchorBand(definition.referencePrice() / definition.tickSize());
        }
    }

    /** @return the definition that it was created from. Its status and fees may have changed since. */
    public InstrumentDefinition definition()
    {
        return definition;
    }

    /** @return id, from 1. */
    public int instrumentId()
    {
        return instrumentId;
    }

    /** @return asset that is traded. */
    public int baseAssetId()
    {
        return baseAssetId;
    }

    /** @return asset that prices are in. */
    public int quoteAssetId()
    {
        return quoteAssetId;
    }

    /**
     * @param side of an order.
     * @return asset that the order pays with, and holds.
     */
    public int payAssetId(final Side side)
    {
        return Side.BUY == side ? quoteAssetId : baseAssetId;
    }

    /**
     * @param side of an order.
     * @return asset that the order is paid in.
     */
    public int receiveAssetId(final Side side)
    {
        return Side.BUY == side ? baseAssetId : quoteAssetId;
    }

    /**
     * Set the balances that receive its fees.
     *
     * @param baseHandle  handle of the balance that buyers' fees are paid into.
     * @param quoteHandle handle of the balance that sellers' fees are paid into.
     */
    public void revenueHandles(final int baseHandle, final int quoteHandle)
    {
        revenueBaseHandle = baseHandle;
        revenueQuoteHandle = quoteHandle;
    }

    /** @return handle of the balance that buyers' fees are paid into. */
    public int revenueBaseHandle()
    {
        return revenueBaseHandle;
    }

    /** @return handle of the balance that sellers' fees are paid into. */
    public int revenueQuoteHandle()
    {
        return revenueQuoteHandle;
    }

    /** @return price step, mantissa. */
    public long tickSize()
    {
        return tickSize;
    }

    /** @return quantity step, mantissa. */
    public long lotSize()
    {
        return lotSize;
    }

    /** @return what it allows now. */
    public InstrumentStatus status()
    {
        return status;
    }

    /** @param status new status. */
    public void status(final InstrumentStatus status)
    {
        this.status = status;
    }

    /** @return its own maker rate in millionths; negative is a rebate. {@link FeeTable} has the rates of fee groups. */
    public int makerFeePpm()
    {
        return makerFeePpm;
    }

    /** @return its own taker rate in millionths. */
    public int takerFeePpm()
    {
        return takerFeePpm;
    }

    void fees(final int makerFeePpm, final int takerFeePpm)
    {
        this.makerFeePpm = makerFeePpm;
        this.takerFeePpm = takerFeePpm;
    }

    /** @return minor quote units of one lot at a price of one tick. */
    public long quotePerTickLot()
    {
        return quotePerTickLot;
    }

    /** @return minor base units of one lot. */
    public long basePerLot()
    {
        return basePerLot;
    }

    /** @return lowest price of an order. */
    public long minPriceTicks()
    {
        return minPriceTicks;
    }

    /** @return highest price of an order. */
    public long maxPriceTicks()
    {
        return maxPriceTicks;
    }

    /** @return smallest order. */
    public long minQuantityLots()
    {
        return minQuantityLots;
    }

    /** @return largest order. */
    public long maxQuantityLots()
    {
        return maxQuantityLots;
    }

    /** @return lowest price the band allows now. */
    public long lowestBandTicks()
    {
        return lowestBandTicks;
    }

    /** @return highest price the band allows now. */
    public long highestBandTicks()
    {
        return highestBandTicks;
    }

    /** @return price of the last trade, NULL_VALUE before the first. */
    public long lastTradePriceTicks()
    {
        return hasTraded ? anchorPriceTicks : Quantities.NULL_VALUE;
    }

    /** @return price of the last trade. Before the first trade it is the reference price, or NULL_VALUE without one. */
    public long anchorPriceTicks()
    {
        return 0 == anchorPriceTicks ? Quantities.NULL_VALUE : anchorPriceTicks;
    }

    /**
     * @param lowestRisingTicks   lowest stop price of an order that waits for a rise; Long.MAX_VALUE for none.
     * @param highestFallingTicks highest stop price of an order that waits for a fall; 0 for none.
     */
    public void nearestStops(final long lowestRisingTicks, final long highestFallingTicks)
    {
        lowestRisingStopTicks = lowestRisingTicks;
        highestFallingStopTicks = highestFallingTicks;
    }

    /** @param priceListener to tell every change of the last price from now on. */
    public void priceListener(final PriceListener priceListener)
    {
        this.priceListener = priceListener;
    }

    /** @return whether the last trade price has reached the stop price of an order that waits. */
    public boolean isStopReached()
    {
        return hasTraded &&
            (anchorPriceTicks >= lowestRisingStopTicks || anchorPriceTicks <= highestFallingStopTicks);
    }

    /**
     * Record the price of a trade and move the price band to it.
     *
     * @param priceTicks of the trade.
     */
    public void onTrade(final long priceTicks)
    {
        if (priceTicks != anchorPriceTicks || !hasTraded)
        {
            hasTraded = true;
            anchorBand(priceTicks);
            if (null != priceListener)
            {
                priceListener.onPrice(priceTicks);
            }
        }
    }

    private void anchorBand(final long priceTicks)
    {
        anchorPriceTicks = priceTicks;
        if (0 == definition.priceBandBps())
        {
            lowestBandTicks = minPriceTicks;
            highestBandTicks = maxPriceTicks;
        }
        else
        {
            // At least one tick. A price of a few ticks would otherwise get a band without width and never move again.
            final long distanceTicks = Math.max(1,
                Quantities.shareRoundedDown(priceTicks, definition.priceBandBps() * (Quantities.PPM / 10_000)));
            lowestBandTicks = Math.max(minPriceTicks, priceTicks - distanceTicks);
            // The sum of price and distance could overflow, so the comparison subtracts.
            highestBandTicks = distanceTicks < maxPriceTicks - priceTicks ? priceTicks + distanceTicks : maxPriceTicks;
        }
    }

    /**
     * @param priceTicks price in ticks.
     * @return its mantissa on the wire.
     */
    public long price(final long priceTicks)
    {
        return priceTicks * tickSize;
    }

    /**
     * @param quantityLots quantity in lots.
     * @return its mantissa on the wire.
     */
    public long quantity(final long quantityLots)
    {
        return quantityLots * lotSize;
    }
}
