package io.lockstep.core.instrument;

import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.Side;

import java.util.Arrays;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * A tradable pair and its rules.
 * <p>
 * The core counts prices in ticks and quantities in lots. The quote amount of a fill is ticks × lots ×
 * {@link #quotePerTickLot()}, so it is always a whole number. Remembered prices are mantissas instead, because a change
 * of the rules may leave them off the tick or outside the price limits.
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
    private StepDivider tickDivider;
    private StepDivider lotDivider;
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
    /** The last trade price. It is 0 before the first trade, and while an operator's price replaces it. */
    private long tradePrice;
    /** This field and the next apply only while {@link #tradePrice} is 0, so a trade need not reset them. */
    private long operatorPrice = NULL_VALUE;
    private long replacedTradePrice = NULL_VALUE;
    private long lowestBandTicks;
    private long highestBandTicks;
    private long belowRisingStopsPrice = Long.MAX_VALUE;
    private long highestFallingStopPrice;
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

    void define(final InstrumentDefinition definition, final long quotePerTickLot, final long basePerLot)
    {
        this.definition = definition;
        this.quotePerTickLot = quotePerTickLot;
        this.basePerLot = basePerLot;
        stepsIndex = indexOf(definition.steps());
        tickSize = definition.tickSize();
        lotSize = definition.lotSize();
        tickDivider = new StepDivider(tickSize);
        lotDivider = new StepDivider(lotSize);
        minPriceTicks = definition.minPrice() / tickSize;
        maxPriceTicks = definition.maxPrice() / tickSize;
        minQuantityLots = definition.minQuantity() / lotSize;
        maxQuantityLots = definition.maxQuantity() / lotSize;
        centreBand();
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

    /**
     * Returns a stable index for these steps. The index may differ between nodes, so it must not appear in any output.
     */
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

    /** Returns the price of the last trade, even if an operator has replaced it; NULL_VALUE before the first. */
    public long lastTradePrice()
    {
        return 0 == tradePrice ? replacedTradePrice : tradePrice;
    }

    /** Returns the price that an operator has set since the last trade, or NULL_VALUE. */
    public long operatorPrice()
    {
        return 0 == tradePrice ? operatorPrice : NULL_VALUE;
    }

    /** Returns the price that waiting stops see: the last trade's, or NULL_VALUE if an operator has replaced it. */
    public long triggerPrice()
    {
        return 0 == tradePrice ? NULL_VALUE : tradePrice;
    }

    /** Returns the price that new orders are checked against: the last trade's or an operator's, or NULL_VALUE. */
    public long lastPrice()
    {
        return 0 == tradePrice ? operatorPrice : tradePrice;
    }

    /** Returns the centre of the band: the last price, or else the definition's reference price, or NULL_VALUE. */
    public long anchorPrice()
    {
        return NULL_VALUE == lastPrice() ? definition.referencePrice() : lastPrice();
    }

    /**
     * Whether the last price is a trade price on the current tick, so that a number of ticks describes it fully. That
     * is always so below feature level 8.
     */
    public boolean isLastPriceInTicks()
    {
        return NULL_VALUE == operatorPrice() && 0 == tradePrice % tickSize;
    }

    /** Sets {@link #lastTradePrice} and {@link #operatorPrice}. Unlike a trade, this moves no trailing stop. */
    public void setPrices(final long lastTradePrice, final long operatorPrice)
    {
        this.operatorPrice = operatorPrice;
        replacedTradePrice = lastTradePrice;
        tradePrice = NULL_VALUE == operatorPrice && NULL_VALUE != lastTradePrice ? lastTradePrice : 0;
        centreBand();
    }

    /**
     * Caches the nearest stop prices for {@link #isStopReached}.
     *
     * @param belowRisingPrice highest price that reaches no rising stop. It is not the lowest such stop, because the
     *        last price can be Long.MAX_VALUE, which would leave no value for "none". A negative one counts as reached
     *        even without a trade.
     * @param highestFallingPrice highest stop that triggers on a fall; 0 for none.
     */
    public void nearestStops(final long belowRisingPrice, final long highestFallingPrice)
    {
        belowRisingStopsPrice = belowRisingPrice;
        highestFallingStopPrice = highestFallingPrice;
    }

    public void priceListener(final PriceListener priceListener)
    {
        this.priceListener = priceListener;
    }

    /** Whether the last trade price has reached the stop price of an untriggered order. */
    public boolean isStopReached()
    {
        return tradePrice > belowRisingStopsPrice || (tradePrice <= highestFallingStopPrice && 0 != tradePrice);
    }

    /** Records a trade price and centres the price band on it. */
    public void onTrade(final long priceTicks)
    {
        final long price = priceTicks * tickSize;
        if (price != tradePrice)
        {
            tradePrice = price;
            centreBandOnTrade(priceTicks);
            if (null != priceListener)
            {
                priceListener.onPrice(price);
            }
        }
    }

    /** A band that lies beyond a price limit shrinks to that limit, so that the market can still trade. */
    private void centreBand()
    {
        final long price = anchorPrice();
        lowestBandTicks = minPriceTicks;
        highestBandTicks = maxPriceTicks;
        if (NULL_VALUE != price && 0 != definition.priceBandBps())
        {
            final long distance = Math.max(tickSize,
                Quantities.shareRoundedDown(price, definition.priceBandBps() * (Quantities.PPM / 10_000)));
            lowestBandTicks = withinLimits(-Math.floorDiv(distance - price, tickSize));
            highestBandTicks = withinLimits((price + Math.min(distance, Long.MAX_VALUE - price)) / tickSize);
        }
    }

    /** Returns the nearest price, in ticks, that the price limits allow. */
    public long withinLimits(final long priceTicks)
    {
        return Math.max(minPriceTicks, Math.min(maxPriceTicks, priceTicks));
    }

    /** Equals {@link #centreBand} for a price that the rules allow, and saves its divisions. */
    private void centreBandOnTrade(final long priceTicks)
    {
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

    /** Converts a price's mantissa to ticks, rounding towards zero. */
    public long ticks(final long price)
    {
        return tickDivider.divide(price);
    }

    /** Converts a quantity's mantissa to lots, rounding towards zero. */
    public long lots(final long quantity)
    {
        return lotDivider.divide(quantity);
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
