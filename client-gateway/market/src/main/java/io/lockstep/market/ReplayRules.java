package io.lockstep.market;

import io.lockstep.market.file.MarketRow;
import io.lockstep.market.file.SymbolHistory;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Converts a file's numbers to a market's ticks and lots, and gives the limits of an order. Immutable. */
final class ReplayRules
{
    /** A row that is larger than the largest order is traded in at most this many parts. */
    private static final long MAX_PARTS = 10_000;
    /** One order holds at most this fraction of a house account's funds. */
    private static final double FUNDS_PER_ORDER = 1 / 16.0;

    private final Market market;
    private final BigDecimal tick;
    private final BigDecimal lot;
    private final long quotePerTickLot;
    private final long maxNotional;
    private final long maxLots;

    /** @param quoteScale decimals of the quote asset on the exchange. */
    ReplayRules(final Market market, final int quoteScale)
    {
        this.market = market;
        tick = BigDecimal.valueOf(market.tickSize(), market.priceScale());
        lot = BigDecimal.valueOf(market.lotSize(), market.quantityScale());
        quotePerTickLot = tick.multiply(lot).movePointRight(quoteScale).longValueExact();
        maxNotional = Math.min(
            Market.MAX_NOTIONAL, (long)(FUNDS_PER_ORDER * market.quote().houseCoins() * Market.powerOfTen(quoteScale)));
        maxLots = Math.min(market.maxQuantity() / market.lotSize(),
            (long)(FUNDS_PER_ORDER * market.base().houseCoins() / lot.doubleValue()));
    }

    Market market()
    {
        return market;
    }

    long ticks(final BigDecimal price)
    {
        return price.divide(tick, 0, RoundingMode.DOWN).longValueExact();
    }

    long lots(final BigDecimal quantity)
    {
        return quantity.divide(lot, 0, RoundingMode.DOWN).longValueExact();
    }

    /** The smallest order at a price. */
    long minLots(final long ticks)
    {
        return Math.max(1, -Math.floorDiv(-market.minNotional(), ticks * quotePerTickLot));
    }

    /** The largest order of a house account at a price. */
    long maxLots(final long ticks)
    {
        return Math.min(maxLots, maxNotional / quotePerTickLot / ticks);
    }

    boolean isTradable(final long ticks)
    {
        return ticks > 0 && ticks <= market.maxPrice() / market.tickSize() && maxLots(ticks) > 0 &&
            minLots(ticks) <= maxLots(ticks);
    }

    boolean fits(final SymbolHistory history)
    {
        return history.statistics().criticalRows().stream().allMatch((row) -> null == problem(row));
    }

    /** @throws io.lockstep.tools.ToolException that names a line which the market cannot trade. */
    void requireFit(final SymbolHistory history)
    {
        for (final MarketRow row : history.statistics().criticalRows())
        {
            if (null != problem(row))
            {
                throw row.failure(problem(row));
            }
        }
    }

    private String problem(final MarketRow row)
    {
        final String symbol = market.httpSymbol();
        final BigDecimal maxPrice = BigDecimal.valueOf(market.maxPrice(), market.priceScale());
        for (final BigDecimal price : row.turningPoints())
        {
            if (0 != price.remainder(tick).signum())
            {
                return offStep("price", price, "tick", tick);
            }
            if (price.compareTo(maxPrice) > 0 || !isTradable(ticks(price)))
            {
                return "price " + price.toPlainString() + " is outside the range of " + symbol;
            }
        }
        if (0 != row.quantity().remainder(lot).signum())
        {
            return offStep("quantity", row.quantity(), "lot", lot);
        }
        final long partLots = Math.min(Long.MAX_VALUE / MAX_PARTS, maxLots(ticks(row.high())));
        final BigDecimal most = lot.multiply(BigDecimal.valueOf(MAX_PARTS * partLots));
        if (row.quantity().compareTo(most) > 0)
        {
            return "quantity " + row.quantity().toPlainString() + " is above the limit of " + symbol + ", " +
                most.stripTrailingZeros().toPlainString();
        }
        final int prices = row.turningPoints().size();
        return 1 == prices || lots(row.quantity()) >= prices ? null : "volume " + row.quantity().toPlainString() +
            " is too small to trade " + prices + " prices with a lot of " + lot.toPlainString();
    }

    private String offStep(final String field, final BigDecimal value, final String stepName, final BigDecimal step)
    {
        return field + " " + value.toPlainString() + " is not a multiple of the " + stepName + " of " +
            market.httpSymbol() + ", " + step.toPlainString() + "; round it with --" + field +
            "-decimals, or use a new --dir, where the market is created to fit";
    }

    String describe()
    {
        return market.base() + "/" + market.quote() + " has tick " + tick.toPlainString() + " and lot " +
            lot.toPlainString();
    }
}
