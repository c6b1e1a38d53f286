package io.lockstep.gateway.model.candle;

import io.lockstep.gateway.model.history.TradeView;

import java.math.BigInteger;
import java.util.concurrent.TimeUnit;

/**
 * An OHLCV candle (kline) of one instrument. Times are inclusive epoch times. Prices and quantities are mantissas at
 * the instrument's scales; quote amounts are minor units. In a candle without trades, the trade ids are -1 and all
 * prices equal the previous close.
 */
public record Candle(
    long openTimeMs,
    long closeTimeMs,
    long openPrice,
    long highPrice,
    long lowPrice,
    long closePrice,
    BigInteger quantity,
    BigInteger quoteAmount,
    BigInteger takerBuyQuantity,
    BigInteger takerBuyQuoteAmount,
    long count,
    long firstTradeId,
    long lastTradeId)
{
    public static Candle of(final TradeView trade)
    {
        final long timeMs = TimeUnit.NANOSECONDS.toMillis(trade.timeNs());
        final CandleAccumulator sums = new CandleAccumulator(timeMs, 0);
        sums.add(trade);
        return sums.toCandle(timeMs);
    }

    /** Adds a later part of this candle. The part must have trades. */
    Candle plus(final Candle part)
    {
        final Candle first = 0 == count ? part : this;
        return new Candle(
            openTimeMs, closeTimeMs, first.openPrice, Math.max(first.highPrice, part.highPrice),
            Math.min(first.lowPrice, part.lowPrice), part.closePrice, quantity.add(part.quantity),
            quoteAmount.add(part.quoteAmount), takerBuyQuantity.add(part.takerBuyQuantity),
            takerBuyQuoteAmount.add(part.takerBuyQuoteAmount), count + part.count, first.firstTradeId,
            part.lastTradeId);
    }
}
