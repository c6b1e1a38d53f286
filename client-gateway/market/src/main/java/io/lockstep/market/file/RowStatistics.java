package io.lockstep.market.file;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Totals and extremes of one symbol's rows, in bounded memory. Single-threaded. */
public final class RowStatistics
{
    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final List<MarketRow> stepRows = new ArrayList<>();
    /** The row with the least volume, for each number of turning points. */
    private final MarketRow[] thinnest = new MarketRow[4];
    private MarketRow highest;
    private MarketRow lowest;
    private MarketRow largest;
    private BigDecimal priceStep = BigDecimal.ZERO;
    private BigDecimal quantityStep = BigDecimal.ZERO;
    private BigDecimal volume = BigDecimal.ZERO;
    private long count;
    private long checksum;

    RowStatistics()
    {
    }

    void add(final MarketRow row)
    {
        final List<BigDecimal> prices = row.turningPoints();
        addExtremes(row, prices);
        volume = volume.add(row.quantity());
        count++;
        long hash = row.timeUs() / 1_000;
        for (final Object value : Arrays.asList(prices, row.quantity(), row.takerBuyQuantity()))
        {
            hash = Long.rotateLeft(hash * HASH_MULTIPLIER, 29) + (null == value ? -1 : value.hashCode());
        }
        checksum += Long.rotateLeft(hash * HASH_MULTIPLIER, 29);
    }

    void addAll(final RowStatistics other)
    {
        other.criticalRows().forEach((row) -> addExtremes(row, row.turningPoints()));
        volume = volume.add(other.volume);
        count += other.count;
        checksum += other.checksum;
    }

    private void addExtremes(final MarketRow row, final List<BigDecimal> prices)
    {
        final BigDecimal oldPriceStep = priceStep;
        final BigDecimal oldQuantityStep = quantityStep;
        prices.forEach((price) -> priceStep = gcd(priceStep, price));
        quantityStep = gcd(quantityStep, row.quantity());
        if (!priceStep.equals(oldPriceStep) || !quantityStep.equals(oldQuantityStep))
        {
            stepRows.add(row);
        }
        highest = null == highest || row.high().compareTo(highest.high()) > 0 ? row : highest;
        lowest = null == lowest || row.low().compareTo(lowest.low()) < 0 ? row : lowest;
        largest = null == largest || row.quantity().compareTo(largest.quantity()) > 0 ? row : largest;
        final MarketRow thin = thinnest[prices.size() - 1];
        thinnest[prices.size() - 1] = null == thin || row.quantity().compareTo(thin.quantity()) < 0 ? row : thin;
    }

    private static BigDecimal gcd(final BigDecimal step, final BigDecimal value)
    {
        if (value.scale() <= step.scale() && BigInteger.ONE.equals(step.unscaledValue()))
        {
            return step;
        }
        final int scale = Math.max(step.scale(), value.scale());
        return new BigDecimal(step.setScale(scale).unscaledValue().gcd(value.setScale(scale).unscaledValue()), scale)
            .stripTrailingZeros();
    }

    /**
     * The rows that set an extreme, or that lowered the common divisor of the prices or the quantities. Trading rules
     * that admit these rows admit all, so no second pass is needed to find a line that breaks them.
     */
    public List<MarketRow> criticalRows()
    {
        final List<MarketRow> rows = new ArrayList<>(stepRows);
        rows.addAll(List.of(highest, lowest, largest));
        Arrays.stream(thinnest).filter((row) -> null != row).forEach(rows::add);
        return rows;
    }

    long count()
    {
        return count;
    }

    public boolean hasVolume()
    {
        return volume.signum() > 0;
    }

    public int priceDecimals()
    {
        return Math.max(0, priceStep.scale());
    }

    public int quantityDecimals()
    {
        return Math.max(0, quantityStep.scale());
    }

    public BigDecimal high()
    {
        return highest.high();
    }

    public BigDecimal low()
    {
        return lowest.low();
    }

    /** One line for the user. Its checksum covers times to the millisecond, prices, quantities and sides. */
    String describe()
    {
        return "%s, prices %s to %s, volume %s, checksum %016x".formatted(
            FileReport.plural(count, "row"), low().toPlainString(), high().toPlainString(),
            volume.stripTrailingZeros().toPlainString(), checksum);
    }
}
