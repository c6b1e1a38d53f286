package io.lockstep.gateway.model;

import java.math.BigInteger;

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
}
