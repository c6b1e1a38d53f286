package io.lockstep.core.instrument;

import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.Side;

import java.util.Arrays;

/**
 * A tradable pair and its rules.
 * <p>
 * The core counts prices in ticks and quantities in lots. The quote amount of a fill is ticks × lots ×
 * {@link #quotePerTickLot()}, so it is always a whole number.
 */
public final class Instrument
{
    private final int instrumentId;
    private final int baseAssetId;
    private final int quoteAssetId;
    /** The current steps, and earlier ones that closed orders may be counted in. */
    private Steps[] knownSteps = {};
    private InstrumentDefinition definition;
    private int stepsIndex;
    private long tickSize;
    private long lotSize;
    private long quotePerTickLot;
    private long basePerLot;
    private long minPriceTicks;
    private long maxPriceTicks;
    private long minQuantityLots;
    private long maxQuantityLots;
    private int revenueBaseHandle;
    private int revenueQuoteHandle;
    private InstrumentStatus status;
    private InstrumentStatus statusBeforeHalt;
    private int makerFeePpm;
    private int takerFeePpm;
    private long anchorPriceTicks;
    private boolean hasTraded;
    private long lowestBandTicks;
    private long highestBandTicks;
    private long belowRisingStopsTicks = Long.MAX_VALUE;
    private long highestFallingStopTicks;
    private PriceListener priceListener;

    Instrument(final InstrumentDefinition definition, final long quotePerTickLot, final long basePerLot)
    {
        this.instrumentId = definition.instrumentId();
        this.baseAssetId = definition.baseAssetId();
        this.quoteAssetId = definition.quoteAssetId();
        this.status = definition.status();
        this.makerFeePpm = definition.makerFeePpm();
        this.takerFeePpm = definition.takerFeePpm();
        define(definition, quotePerTickLot, basePerLot);
    }

    /** Sets the trading rules. The last trade price is fitted to them, and the price band is centred on it. */
    void define(final InstrumentDefinition definition, final long quotePerTickLot, final long basePerLot)
    {
        final long anchorPrice = hasTraded ? definition.fit(price(anchorPriceTicks)) : definition.referencePrice();
        this.definition = definition;
        this.quotePerTickLot = quotePerTickLot;
        this.basePerLot = basePerLot;
        stepsIndex = indexOf(definition.steps());
        tickSize = definition.tickSize();
        lotSize = definition.lotSize();
        minPriceTicks = definition.minPrice() / tickSize;
        maxPriceTicks = definition.maxPrice() / tickSize;
        minQuantityLots = definition.minQuantity() / lotSize;
        maxQuantityLots = definition.maxQuantity() / lotSize;
        if (Quantities.NULL_VALUE == anchorPrice)
        {
            lowestBandTicks = minPriceTicks;
            highestBandTicks = maxPriceTicks;
        }
        else
        {
            anchorBand(anchorPrice / tickSize);
        }
    }

    /** Returns the current trading rules. The status and fees in it are those at creation. */
    public InstrumentDefinition definition()
    {
        return definition;
    }

    public Steps steps()
    {
        return steps(stepsIndex);
    }

    /** Returns the steps that have this {@link #indexOf index}. */
    public Steps steps(final int index)
    {
        return knownSteps[index];
    }

    /** Returns the {@link #indexOf index} of the current steps. */
    public int stepsIndex()
    {
        return stepsIndex;
    }

    /** Returns a lasting number for these steps. It may differ between nodes, so it must reach no output. */
    public int indexOf(final Steps steps)
    {
        for (int index = 0; index < knownSteps.length; index++)
        {
            if (knownSteps[index].equals(steps))
            {
                return index;
            }
        }

        knownSteps = Arrays.copyOf(knownSteps, knownSteps.length + 1);
        knownSteps[knownSteps.length - 1] = steps;
        return knownSteps.length - 1;
    }

    public int instrumentId()
    {
        return instrumentId;
    }

    public int baseAssetId()
    {
        return baseAssetId;
    }

    public int quoteAssetId()
    {
        return quoteAssetId;
    }

    /** Returns the asset that an order of this side holds and pays with. */
    public int payAssetId(final Side side)
    {
        return Side.BUY == side ? quoteAssetId : baseAssetId;
    }

    /** Returns the asset that an order of this side receives. */
    public int receiveAssetId(final Side side)
    {
        return Side.BUY == side ? baseAssetId : quoteAssetId;
    }

    /** Sets the revenue account's balances that receive buyers' fees (base) and sellers' fees (quote). */
    public void revenueHandles(final int baseHandle, final int quoteHandle)
    {
        revenueBaseHandle = baseHandle;
        revenueQuoteHandle = quoteHandle;
    }

    /** Returns the handle of the balance that receives buyers' fees. */
    public int revenueBaseHandle()
    {
        return revenueBaseHandle;
    }

    /** Returns the handle of the balance that receives sellers' fees. */
    public int revenueQuoteHandle()
    {
        return revenueQuoteHandle;
    }

    /** Returns the price step as a mantissa. */
    public long tickSize()
    {
        return tickSize;
    }

    /** Returns the quantity step as a mantissa. */
    public long lotSize()
    {
        return lotSize;
    }

    public InstrumentStatus status()
    {
        return status;
    }

    public void status(final InstrumentStatus status)
    {
        this.status = status;
    }

    /** Returns the status that a resume returns to, or null unless a halt of all trading set the current status. */
    public InstrumentStatus statusBeforeHalt()
    {
        return statusBeforeHalt;
    }

    public void statusBeforeHalt(final InstrumentStatus statusBeforeHalt)
    {
        this.statusBeforeHalt = statusBeforeHalt;
    }

    /** Returns the instrument's own maker rate; negative for a rebate. {@link FeeTable} has the rates of fee groups. */
    public int makerFeePpm()
    {
        return makerFeePpm;
    }

    public int takerFeePpm()
    {
        return takerFeePpm;
    }

    void fees(final int makerFeePpm, final int takerFeePpm)
    {
        this.makerFeePpm = makerFeePpm;
        this.takerFeePpm = takerFeePpm;
    }

    /** Returns the value of one lot at a price of one tick, in minor units of the quote asset. */
    public long quotePerTickLot()
    {
        return quotePerTickLot;
    }

    /** Returns the size of one lot in minor units of the base asset. */
    public long basePerLot()
    {
        return basePerLot;
    }

    public long minPriceTicks()
    {
        return minPriceTicks;
    }

    public long maxPriceTicks()
    {
        return maxPriceTicks;
    }

    public long minQuantityLots()
    {
        return minQuantityLots;
    }

    public long maxQuantityLots()
    {
        return maxQuantityLots;
    }

    /** Returns the lowest price that the price band currently allows. */
    public long lowestBandTicks()
    {
        return lowestBandTicks;
    }

    /** Returns the highest price that the price band currently allows. */
    public long highestBandTicks()
    {
        return highestBandTicks;
    }

    public boolean isInBand(final long priceTicks)
    {
        return priceTicks >= lowestBandTicks && priceTicks <= highestBandTicks;
    }

    /** Returns the last trade price, NULL_VALUE before the first trade. */
    public long lastTradePriceTicks()
    {
        return hasTraded ? anchorPriceTicks : Quantities.NULL_VALUE;
    }

    /** Returns the last trade price. Before the first trade, returns the reference price, or NULL_VALUE without one. */
    public long anchorPriceTicks()
    {
        return 0 == anchorPriceTicks ? Quantities.NULL_VALUE : anchorPriceTicks;
    }

    /**
     * Caches the nearest stop prices for {@link #isStopReached}.
     *
     * @param belowRisingTicks highest price that reaches no rising stop. It is not the lowest such stop, because the
     *        last price can be Long.MAX_VALUE, which would leave no value for "none".
     * @param highestFallingTicks highest stop that triggers on a fall; 0 for none.
     */
    public void nearestStops(final long belowRisingTicks, final long highestFallingTicks)
    {
        belowRisingStopsTicks = belowRisingTicks;
        highestFallingStopTicks = highestFallingTicks;
    }

    public void priceListener(final PriceListener priceListener)
    {
        this.priceListener = priceListener;
    }

    /** Whether the last trade price has reached the stop price of an untriggered order. */
    public boolean isStopReached()
    {
        return hasTraded &&
            (anchorPriceTicks > belowRisingStopsTicks || anchorPriceTicks <= highestFallingStopTicks);
    }

    /** Records a trade price and centres the price band on it. */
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
            // At least one tick: otherwise a price of a few ticks would get a band of zero width and never move again.
            final long distanceTicks = Math.max(1,
                Quantities.shareRoundedDown(priceTicks, definition.priceBandBps() * (Quantities.PPM / 10_000)));
            lowestBandTicks = Math.max(minPriceTicks, priceTicks - distanceTicks);
            // The sum of price and distance could overflow, so the comparison subtracts.
            highestBandTicks = distanceTicks < maxPriceTicks - priceTicks ? priceTicks + distanceTicks : maxPriceTicks;
        }
    }

    public long price(final long priceTicks)
    {
        return priceTicks * tickSize;
    }

    public long quantity(final long quantityLots)
    {
        return quantityLots * lotSize;
    }
}
