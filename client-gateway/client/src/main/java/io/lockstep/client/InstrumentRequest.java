package io.lockstep.client;

import io.lockstep.sbe.common.InstrumentStatus;

/**
 * The fields for {@link ExchangeClient#createInstrument(InstrumentRequest)}. A request is mutable, and is not retained
 * after the call, so it can be reused. Setters return {@code this}. Not thread-safe.
 * <p>
 * Prices and quantities are mantissas at the scales set here. Notionals are minor units of the quote asset.
 */
public final class InstrumentRequest
{
    int instrumentId;
    CharSequence symbol;
    int baseAssetId;
    int quoteAssetId;
    int priceScale;
    int quantityScale;
    long tickSize;
    long minPrice;
    long maxPrice;
    long lotSize;
    long minQuantity;
    long maxQuantity;
    long minNotional;
    long maxNotional;
    long referencePrice;
    int maxOpenOrders;
    int makerFeePpm;
    int takerFeePpm;
    int priceBandBps;
    InstrumentStatus instrumentStatus;

    /** Creates an empty request; see {@link #reset()}. */
    public InstrumentRequest()
    {
        reset();
    }

    /** Resets the status to TRADING, the reference price and symbol to absent, and all other fields to 0. */
    public InstrumentRequest reset()
    {
        instrumentId = 0;
        symbol = null;
        baseAssetId = 0;
        quoteAssetId = 0;
        priceScale = 0;
        quantityScale = 0;
        tickSize = 0;
        minPrice = 0;
        maxPrice = 0;
        lotSize = 0;
        minQuantity = 0;
        maxQuantity = 0;
        minNotional = 0;
        maxNotional = 0;
        referencePrice = OrderRequest.NULL_VALUE;
        maxOpenOrders = 0;
        makerFeePpm = 0;
        takerFeePpm = 0;
        priceBandBps = 0;
        instrumentStatus = InstrumentStatus.TRADING;
        return this;
    }

    /** Sets the instrument id: 1 or greater. */
    public InstrumentRequest instrumentId(final int instrumentId)
    {
        this.instrumentId = instrumentId;
        return this;
    }

    /** Sets the symbol: 1 to 16 characters of {@code A-Z 0-9 _}. */
    public InstrumentRequest symbol(final CharSequence symbol)
    {
        this.symbol = symbol;
        return this;
    }

    /** Sets the asset that is bought and sold: 1 or greater. */
    public InstrumentRequest baseAssetId(final int baseAssetId)
    {
        this.baseAssetId = baseAssetId;
        return this;
    }

    /** Sets the asset in which prices are quoted: 1 or greater. */
    public InstrumentRequest quoteAssetId(final int quoteAssetId)
    {
        this.quoteAssetId = quoteAssetId;
        return this;
    }

    /** Sets the decimal places of a price mantissa: 0 to 18. */
    public InstrumentRequest priceScale(final int priceScale)
    {
        this.priceScale = priceScale;
        return this;
    }

    /** Sets the decimal places of a quantity mantissa: 0 to 18. */
    public InstrumentRequest quantityScale(final int quantityScale)
    {
        this.quantityScale = quantityScale;
        return this;
    }

    /** Sets the price increment, as a mantissa. */
    public InstrumentRequest tickSize(final long tickSize)
    {
        this.tickSize = tickSize;
        return this;
    }

    /** Sets the lowest order price, as a mantissa. */
    public InstrumentRequest minPrice(final long minPrice)
    {
        this.minPrice = minPrice;
        return this;
    }

    /** Sets the highest order price, as a mantissa. */
    public InstrumentRequest maxPrice(final long maxPrice)
    {
        this.maxPrice = maxPrice;
        return this;
    }

    /** Sets the quantity increment, as a mantissa. */
    public InstrumentRequest lotSize(final long lotSize)
    {
        this.lotSize = lotSize;
        return this;
    }

    /** Sets the smallest order quantity, as a mantissa. */
    public InstrumentRequest minQuantity(final long minQuantity)
    {
        this.minQuantity = minQuantity;
        return this;
    }

    /** Sets the largest order quantity, as a mantissa. */
    public InstrumentRequest maxQuantity(final long maxQuantity)
    {
        this.maxQuantity = maxQuantity;
        return this;
    }

    /** Sets the smallest order value, price times quantity, in minor units of the quote asset. */
    public InstrumentRequest minNotional(final long minNotional)
    {
        this.minNotional = minNotional;
        return this;
    }

    /** Sets the largest order value, price times quantity, in minor units of the quote asset. */
    public InstrumentRequest maxNotional(final long maxNotional)
    {
        this.maxNotional = maxNotional;
        return this;
    }

    /** Sets the centre of the price band until the first trade, as a mantissa. Absent by default. */
    public InstrumentRequest referencePrice(final long referencePrice)
    {
        this.referencePrice = referencePrice;
        return this;
    }

    /** Sets the maximum number of open orders per account in this instrument. */
    public InstrumentRequest maxOpenOrders(final int maxOpenOrders)
    {
        this.maxOpenOrders = maxOpenOrders;
        return this;
    }

    /** Sets the maker fee in parts per million; negative for a rebate. */
    public InstrumentRequest makerFeePpm(final int makerFeePpm)
    {
        this.makerFeePpm = makerFeePpm;
        return this;
    }

    /** Sets the taker fee in parts per million. */
    public InstrumentRequest takerFeePpm(final int takerFeePpm)
    {
        this.takerFeePpm = takerFeePpm;
        return this;
    }

    /** Sets the width of the price band in basis points; 0 for no band. */
    public InstrumentRequest priceBandBps(final int priceBandBps)
    {
        this.priceBandBps = priceBandBps;
        return this;
    }

    /** Sets the initial status. Default: TRADING. */
    public InstrumentRequest instrumentStatus(final InstrumentStatus instrumentStatus)
    {
        this.instrumentStatus = instrumentStatus;
        return this;
    }

    public int instrumentId()
    {
        return instrumentId;
    }

    public CharSequence symbol()
    {
        return symbol;
    }
}
