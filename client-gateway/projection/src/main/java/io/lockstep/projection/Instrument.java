package io.lockstep.projection;

import io.lockstep.sbe.common.InstrumentStatus;

/**
 * An instrument. Immutable. Prices and quantities are mantissas of its scales; notionals are minor units of the quote
 * asset.
 *
 * @param instrumentId  from 1.
 * @param symbol        as created, such as BTC_USDT.
 * @param base          asset that is bought and sold.
 * @param quote         asset that it is paid with.
 * @param priceScale    decimals of a price.
 * @param quantityScale decimals of a quantity.
 * @param tickSize      prices are multiples of it.
 * @param minPrice      lowest price.
 * @param maxPrice      highest price.
 * @param lotSize       quantities are multiples of it.
 * @param minQuantity   smallest quantity.
 * @param maxQuantity   largest quantity.
 * @param minNotional   smallest total.
 * @param maxNotional   largest total.
 * @param maxOpenOrders of one account.
 * @param makerFeePpm   its own rate, millionths; negative is a rebate.
 * @param takerFeePpm   its own rate, millionths.
 * @param priceBandBps  hundredths of a percent around the last price; 0 for none.
 * @param status        whether it trades.
 * @param compactSymbol as the dialect writes it, such as BTCUSDT; null for the symbol without its underscore.
 */
public record Instrument(
    int instrumentId,
    String symbol,
    Asset base,
    Asset quote,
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
    int maxOpenOrders,
    int makerFeePpm,
    int takerFeePpm,
    int priceBandBps,
    InstrumentStatus status,
    String compactSymbol)
{
    /** An instrument whose compact symbol is made of the symbol unless given. */
    public Instrument
    {
        compactSymbol = null == compactSymbol ? compact(symbol) : compactSymbol;
    }

    static String compact(final String symbol)
    {
        return symbol.replace("_", "");
    }

    Instrument with(final InstrumentStatus newStatus)
    {
        return with(newStatus, makerFeePpm, takerFeePpm, compactSymbol);
    }

    Instrument with(final int newMakerFeePpm, final int newTakerFeePpm)
    {
        return with(status, newMakerFeePpm, newTakerFeePpm, compactSymbol);
    }

    Instrument named(final String newCompactSymbol)
    {
        return with(status, makerFeePpm, takerFeePpm, newCompactSymbol);
    }

    private Instrument with(
        final InstrumentStatus newStatus,
        final int newMakerFeePpm,
        final int newTakerFeePpm,
        final String newCompactSymbol)
    {
        return new Instrument(instrumentId, symbol, base, quote, priceScale, quantityScale, tickSize, minPrice,
            maxPrice, lotSize, minQuantity, maxQuantity, minNotional, maxNotional, maxOpenOrders, newMakerFeePpm,
            newTakerFeePpm, priceBandBps, newStatus, newCompactSymbol);
    }
}
