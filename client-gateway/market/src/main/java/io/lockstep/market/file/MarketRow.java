package io.lockstep.market.file;

import io.lockstep.tools.ToolException;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;

/**
 * A candle or a trade of a file. A trade's four prices are equal. Numbers have no trailing zeros.
 *
 * @param id of a trade; empty if the file has none.
 * @param timeUs epoch time of the trade, or of the candle's open. Until a {@link Segment} has converted it, a
 *     candle's time may be its end.
 * @param lengthUs of a candle; 0 for a trade, or if it is not known yet.
 * @param takerBuyQuantity null if the file does not name the taker's side.
 */
public record MarketRow(
    TextSource source,
    long line,
    String id,
    Symbol symbol,
    long timeUs,
    long lengthUs,
    BigDecimal open,
    BigDecimal high,
    BigDecimal low,
    BigDecimal close,
    BigDecimal quantity,
    BigDecimal takerBuyQuantity)
{
    private static final double OPEN_TOLERANCE = 0.001;

    /** The prices that trades must reach, in the likelier order: a rising candle has its low first. */
    public List<BigDecimal> turningPoints()
    {
        if (high.equals(low))
        {
            return List.of(open);
        }
        final boolean isRising = close.compareTo(open) >= 0;
        final BigDecimal first = isRising ? low : high;
        final BigDecimal second = isRising ? high : low;
        return List.of(open, first, second, close).subList(open.equals(first) ? 1 : 0, close.equals(second) ? 3 : 4);
    }

    /** Returns an exception that names this row's file and line. */
    public ToolException failure(final String cause)
    {
        return source.failure(line, cause);
    }

    /** Whether the other row has the same time, prices and quantities. */
    boolean hasValuesOf(final MarketRow other)
    {
        return timeUs == other.timeUs && open.equals(other.open) && high.equals(other.high) && low.equals(other.low) &&
            close.equals(other.close) && quantity.equals(other.quantity) &&
            Objects.equals(takerBuyQuantity, other.takerBuyQuantity);
    }

    /** Whether this candle can be a later version of the other, after more trades. */
    boolean completes(final MarketRow other)
    {
        final int growth = quantity.compareTo(other.quantity);
        // Until its first trade, a candle shows the previous close.
        if (growth > 0 && 0 == other.quantity.signum() && other.high.equals(other.low))
        {
            return true;
        }
        if (!open.equals(other.open))
        {
            // One download may open at the previous close, which then also widens its range.
            return growth > 0 && open.subtract(other.open).abs().doubleValue() <= OPEN_TOLERANCE * open.doubleValue() &&
                high.max(other.open).compareTo(other.high) >= 0 && low.min(other.open).compareTo(other.low) <= 0;
        }
        return high.compareTo(other.high) >= 0 && low.compareTo(other.low) <= 0 &&
            (growth > 0 || 0 == growth && !(high.equals(other.high) && low.equals(other.low)));
    }

    MarketRow withTime(final long otherTimeUs)
    {
        return new MarketRow(
            source, line, id, symbol, otherTimeUs, lengthUs, open, high, low, close, quantity, takerBuyQuantity);
    }

    MarketRow withLength(final long otherLengthUs)
    {
        return new MarketRow(
            source, line, id, symbol, timeUs, otherLengthUs, open, high, low, close, quantity, takerBuyQuantity);
    }
}
