package io.lockstep.gateway.model.candle;

import io.lockstep.projection.Instrument;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/**
 * Trade statistics of one instrument over an inclusive range of epoch times. Prices and quantities are mantissas at the
 * instrument's scales; the quote amount is in minor units. Without trades, the ids are -1, the sums are 0, and only the
 * previous price is meaningful.
 *
 * @param previousPrice the last trade price before the range; 0 if there is none.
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

    /** Close price minus open price, as a mantissa; 0 without trades. */
    public long priceChange()
    {
        return count > 0 ? closePrice - openPrice : 0;
    }

    /** The price change in percent of the open price, as decimal text. */
    public String priceChangePercent()
    {
        return (0 == openPrice ? BigDecimal.ZERO.setScale(PERCENT_SCALE) : BigDecimal.valueOf(priceChange())
            .multiply(HUNDRED).divide(BigDecimal.valueOf(openPrice), PERCENT_SCALE, RoundingMode.HALF_EVEN))
            .toPlainString();
    }

    /** The volume-weighted average price as decimal text; the previous price if there were no trades. */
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
