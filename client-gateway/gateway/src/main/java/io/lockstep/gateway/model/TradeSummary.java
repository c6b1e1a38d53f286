package io.lockstep.gateway.model;

import io.lockstep.projection.Instrument;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/**
 * What the trades of one instrument come to over a span of time. Immutable. Without trades the ids are -1, the
 * sums are 0, and only the previous price has a meaning.
 *
 * @param openTimeMs    first moment of the span, milliseconds since the epoch.
 * @param closeTimeMs   last moment of the span.
 * @param count         trades.
 * @param firstTradeId  id of the first.
 * @param lastTradeId   id of the last.
 * @param previousPrice of the last trade before the span; 0 for none.
 * @param openPrice     of the first trade.
 * @param highPrice     the highest.
 * @param lowPrice      the lowest.
 * @param closePrice    of the last trade.
 * @param quantity      traded, mantissa of the instrument.
 * @param quoteAmount   paid, minor units of the quote asset.
 */
public record TradeSummary(
    long openTimeMs,
    long closeTimeMs,
    long count,
    long firstTradeId,
    long lastTradeId,
    long previousPrice,
    long openPrice,
    long highPrice,
    long lowPrice,
    long closePrice,
    BigInteger quantity,
    BigInteger quoteAmount)
{
    private static final int AVERAGE_SCALE = 8;
    private static final int PERCENT_SCALE = 3;
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    /**
     * From the first trade to the last.
     *
     * @return mantissa of the instrument; 0 without trades.
     */
    public long priceChange()
    {
        return count > 0 ? closePrice - openPrice : 0;
    }

    /**
     * From the first trade to the last, of the first price.
     *
     * @return decimal text.
     */
    public String priceChangePercent()
    {
        return (0 == openPrice ? BigDecimal.ZERO.setScale(PERCENT_SCALE) : BigDecimal.valueOf(priceChange())
            .multiply(HUNDRED).divide(BigDecimal.valueOf(openPrice), PERCENT_SCALE, RoundingMode.HALF_EVEN))
            .toPlainString();
    }

    /**
     * What a unit cost on average.
     *
     * @param instrument that was traded.
     * @return decimal text; the last price when nothing was traded.
     */
    public String averagePrice(final Instrument instrument)
    {
        final int scale = Math.max(AVERAGE_SCALE, instrument.priceScale());
        final BigDecimal average = 0 == count ?
            BigDecimal.valueOf(previousPrice, instrument.priceScale()).setScale(scale) :
            new BigDecimal(quoteAmount, instrument.quote().scale()).divide(
                new BigDecimal(quantity, instrument.quantityScale()), scale, RoundingMode.HALF_EVEN);
        return average.toPlainString();
    }
}
