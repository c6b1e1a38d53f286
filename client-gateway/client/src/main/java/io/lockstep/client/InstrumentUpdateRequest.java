package io.lockstep.client;

import io.lockstep.sbe.client.UpdateInstrumentEncoder;

/**
 * The fields for {@link ExchangeClient#updateInstrument(InstrumentUpdateRequest)}. A rule that is not set keeps its
 * value, except that a limit is rounded inwards to a new tick or lot size. A request is mutable, and is not retained
 * after the call. Setters return {@code this}. Not thread-safe.
 * <p>
 * Prices and quantities are mantissas at the instrument's scales. Notionals are minor units of the quote asset.
 */
public final class InstrumentUpdateRequest
{
    int instrumentId;
    long tickSize = OrderRequest.NULL_VALUE;
    long minPrice = OrderRequest.NULL_VALUE;
    long maxPrice = OrderRequest.NULL_VALUE;
    long lotSize = OrderRequest.NULL_VALUE;
    long minQuantity = OrderRequest.NULL_VALUE;
    long maxQuantity = OrderRequest.NULL_VALUE;
    long minNotional = OrderRequest.NULL_VALUE;
    long maxNotional = OrderRequest.NULL_VALUE;
    int maxOpenOrders = UpdateInstrumentEncoder.maxOpenOrdersNullValue();
    int priceBandBps = UpdateInstrumentEncoder.priceBandBpsNullValue();

    /** Creates a request that changes nothing. */
    public InstrumentUpdateRequest()
    {
    }

    /** Sets the instrument to change. */
    public InstrumentUpdateRequest instrumentId(final int instrumentId)
    {
        this.instrumentId = instrumentId;
        return this;
    }

    /** Sets the price step. */
    public InstrumentUpdateRequest tickSize(final long tickSize)
    {
        this.tickSize = tickSize;
        return this;
    }

    /** Sets the lowest price: a multiple of the tick size. */
    public InstrumentUpdateRequest minPrice(final long minPrice)
    {
        this.minPrice = minPrice;
        return this;
    }

    /** Sets the highest price: a multiple of the tick size. */
    public InstrumentUpdateRequest maxPrice(final long maxPrice)
    {
        this.maxPrice = maxPrice;
        return this;
    }

    /** Sets the quantity step. */
    public InstrumentUpdateRequest lotSize(final long lotSize)
    {
        this.lotSize = lotSize;
        return this;
    }

    /** Sets the smallest quantity: a multiple of the lot size. */
    public InstrumentUpdateRequest minQuantity(final long minQuantity)
    {
        this.minQuantity = minQuantity;
        return this;
    }

    /** Sets the largest quantity: a multiple of the lot size. */
    public InstrumentUpdateRequest maxQuantity(final long maxQuantity)
    {
        this.maxQuantity = maxQuantity;
        return this;
    }

    /** Sets the smallest value of an order. */
    public InstrumentUpdateRequest minNotional(final long minNotional)
    {
        this.minNotional = minNotional;
        return this;
    }

    /** Sets the largest value of an order. */
    public InstrumentUpdateRequest maxNotional(final long maxNotional)
    {
        this.maxNotional = maxNotional;
        return this;
    }

    /** Sets the number of open orders that each account may have in the instrument. */
    public InstrumentUpdateRequest maxOpenOrders(final int maxOpenOrders)
    {
        this.maxOpenOrders = maxOpenOrders;
        return this;
    }

    /** Sets the price band in basis points; 0 for none. */
    public InstrumentUpdateRequest priceBandBps(final int priceBandBps)
    {
        this.priceBandBps = priceBandBps;
        return this;
    }
}
