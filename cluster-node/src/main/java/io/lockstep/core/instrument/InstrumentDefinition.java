package io.lockstep.core.instrument;

import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;

/**
 * An instrument as an administrator defines it. {@link ReferenceData#checkInstrument} validates the values. Prices and
 * quantities are mantissas at the given scales. Amounts are minor units of the quote asset.
 *
 * @param instrumentId from 1.
 * @param symbol unique among instruments.
 * @param baseAssetId the traded asset.
 * @param quoteAssetId the asset that prices are quoted in.
 * @param priceScale decimals of a price, 0 to 18.
 * @param quantityScale decimals of a quantity, 0 to 18, at most the base asset's.
 * @param tickSize smallest price step, positive.
 * @param minPrice a multiple of the tick size.
 * @param maxPrice a multiple of the tick size.
 * @param lotSize smallest quantity step, positive.
 * @param minQuantity a multiple of the lot size.
 * @param maxQuantity a multiple of the lot size.
 * @param minNotional smallest price × quantity, from 0.
 * @param maxNotional largest price × quantity.
 * @param referencePrice centre of the price band until the first trade; NULL_VALUE for none.
 * @param maxOpenOrders per account in this instrument, from 1.
 * @param makerFeePpm parts per million; negative for a rebate.
 * @param takerFeePpm parts per million, at least the rebate.
 * @param priceBandBps basis points on either side of the last trade price; 0 for no band.
 * @param status initial status.
 */
public record InstrumentDefinition(
    int instrumentId,
    Code16 symbol,
    int baseAssetId,
    int quoteAssetId,
    int priceScale,
    int quantityScale,
    long tickSize,
    long minPrice,
    long maxPrice,
    long lotSize,
    long minQuantity,
    long maxQuantity,
    long minNotional,
    long maxNotional,
    long referencePrice,
    int maxOpenOrders,
    int makerFeePpm,
    int takerFeePpm,
    int priceBandBps,
    InstrumentStatus status)
{
    public Steps steps()
    {
        return new Steps(tickSize, lotSize);
    }

    public InstrumentDefinition withReferencePrice(final long price)
    {
        return new InstrumentDefinition(
            instrumentId, symbol, baseAssetId, quoteAssetId, priceScale, quantityScale, tickSize, minPrice, maxPrice,
            lotSize, minQuantity, maxQuantity, minNotional, maxNotional, price, maxOpenOrders, makerFeePpm,
            takerFeePpm, priceBandBps, status);
    }

    /** Rounds a price down to the tick size, and keeps it within the price limits. NULL_VALUE stays NULL_VALUE. */
    public long fit(final long price)
    {
        return InstrumentUpdate.fit(price, tickSize, minPrice, maxPrice);
    }
}
