package io.lockstep.market;

import io.lockstep.market.file.MarketRow;
import io.lockstep.market.file.SymbolHistory;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rounds a file's numbers to a market's ticks and lots, and gives the smallest and largest order size. Immutable. */
final class ReplayRules
{
    /** A row that is larger than the largest order is traded in at most this many parts. */
    private static final long MAX_PARTS = 100_000;
    /** A price is rounded only if it has this many ticks, so that it changes by 0.5 % at most. */
    private static final BigDecimal MIN_ROUNDED_TICKS = BigDecimal.valueOf(100);
    /** One order holds at most this fraction of a house account's funds. */
    private static final double FUNDS_PER_ORDER = 1 / 16.0;
    /** A lot that is worth more than this many of the smallest orders is too coarse for bots. */
    private static final double MAX_ORDERS_PER_LOT = 10;

    private final Market market;
    private final int quoteScale;
    private final BigDecimal tick;
    private final BigDecimal lot;
    private final long quotePerTickLot;
    private final long maxNotional;
    private final long maxLots;

    /** @param quoteScale decimals of the quote asset on the exchange. */
    ReplayRules(final Market market, final int quoteScale)
    {
        this.market = market;
        this.quoteScale = quoteScale;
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
        return price.divide(tick, 0, RoundingMode.HALF_EVEN).longValueExact();
    }

    /** A row's quantity, with at least one lot for each price that it must trade. */
    long lots(final MarketRow row)
    {
        final boolean isIdle = 0 == row.quantity().signum() && row.high().equals(row.low());
        return isIdle ? 0 : Math.max(
            row.turningPoints().size(), row.quantity().divide(lot, 0, RoundingMode.HALF_EVEN).longValueExact());
    }

    long wholeLots(final BigDecimal quantity)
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

    /** Whether the market trades every row without rounding. */
    boolean fitsExactly(final SymbolHistory history)
    {
        return history.statistics().criticalRows().stream().allMatch((row) -> null == problem(history, row)) &&
            roundings(history).isEmpty();
    }

    /** @throws io.lockstep.tools.ToolException that names a line which the market cannot trade. */
    void requireFit(final SymbolHistory history)
    {
        for (final MarketRow row : history.statistics().criticalRows())
        {
            if (null != problem(history, row))
            {
                throw row.failure(problem(history, row));
            }
        }
    }

    private String problem(final SymbolHistory history, final MarketRow row)
    {
        final String symbol = market.httpSymbol();
        final BigDecimal maxPrice = BigDecimal.valueOf(market.maxPrice(), market.priceScale());
        final BigDecimal low = history.statistics().low();
        for (final BigDecimal price : row.turningPoints())
        {
            if (isOffStep(price, tick) && low.compareTo(tick.multiply(MIN_ROUNDED_TICKS)) < 0)
            {
                return "price " + price.toPlainString() + " is not a multiple of the tick of " + symbol + ", " +
                    tick.toPlainString() + ", which is too coarse for the lowest price, " + low.toPlainString() +
                    "; round anyway with --price-decimals " + market.priceScale() +
                    (market.priceScale() < market.quote().scale() ?
                    ", or use a new --dir, where the market is created to fit" : "");
            }
            if (price.compareTo(maxPrice) > 0 || !isTradable(ticks(price)))
            {
                final boolean mayBeReversed = history.statistics().high().compareTo(BigDecimal.ONE) < 0;
                return "price " + price.toPlainString() + (mayBeReversed && price.compareTo(maxPrice) <= 0 ?
                    " is too low for one " + market.base() + " in " + market.quote() + "; if the file writes the " +
                    "quote asset first, say --symbol " + market.quote() + "/" + market.base() :
                    " is outside the range of " + symbol);
            }
        }
        final long partLots = Math.min(Long.MAX_VALUE / MAX_PARTS, maxLots(ticks(row.high())));
        final BigDecimal most = lot.multiply(BigDecimal.valueOf(MAX_PARTS * partLots));
        if (row.quantity().compareTo(most) <= 0)
        {
            return null;
        }
        return "quantity " + row.quantity().toPlainString() + " is above the limit of " + symbol + ", " +
            most.stripTrailingZeros().toPlainString() + ", which is " + MAX_PARTS + " of its largest orders; " +
            sizeAdvice(row, most);
    }

    private String sizeAdvice(final MarketRow row, final BigDecimal most)
    {
        if (quoteScale > market.quote().scale())
        {
            return "use a new --dir, where " + market.quote() + " is created with fewer decimals and larger orders";
        }
        final int digits = (int)Math.ceil(Math.log10(row.quantity().doubleValue() / most.doubleValue()));
        // The volume may be in the quote asset only if it exceeds the price. Otherwise it would buy less than one coin.
        final boolean mayCountQuote = row.quantity().compareTo(row.high()) > 0;
        final String part = "--contract-size " + BigDecimal.ONE.movePointLeft(Math.max(1, digits)).toPlainString();
        return mayCountQuote ?
            "if the file counts " + market.quote() + ", say --volume-in quote; if the row is still too large, add " +
            part + " to play a part of each volume" :
            "play a part of each volume with " + part + " and the file's --volume-in";
    }

    private static boolean isOffStep(final BigDecimal value, final BigDecimal step)
    {
        return 0 != value.remainder(step).signum();
    }

    /** Says how the trades will differ from the rows, each time with an example. */
    List<String> roundings(final SymbolHistory history)
    {
        final List<MarketRow> rows = history.statistics().criticalRows();
        final List<String> lines = new ArrayList<>();
        rows.stream().flatMap((row) -> row.turningPoints().stream()).filter((price) -> isOffStep(price, tick))
            .findFirst().ifPresent((price) -> lines.add("prices are rounded to the tick: " + price.toPlainString() +
            " becomes " + tick.multiply(BigDecimal.valueOf(ticks(price))).toPlainString()));
        rows.stream().filter((row) -> isOffStep(row.quantity(), lot)).findFirst().ifPresent((row) ->
            lines.add("quantities are rounded to the lot, but never to 0: " + quantityChange(row)));
        rows.stream().filter((row) -> row.turningPoints().size() > Math.max(1, wholeLots(row.quantity())))
            .findFirst().ifPresent((row) ->
            lines.add("a thin candle gets one lot for each of its prices: " + quantityChange(row)));
        return lines;
    }

    /** Says how a new market gets a finer lot, if its tick is the reason for rounded quantities or a coarse lot. */
    Optional<String> adviceOnLot(final SymbolHistory history)
    {
        final int wanted = Math.min(history.statistics().quantityDecimals(), market.base().scale());
        final boolean isCoarse =
            ticks(history.statistics().high()) * quotePerTickLot > MAX_ORDERS_PER_LOT * market.minNotional();
        final boolean isTickTheLimit = (market.quantityScale() < wanted || isCoarse) && market.priceScale() > 0 &&
            market.priceScale() + market.quantityScale() == quoteScale;
        return Optional.of("tick and lot have " + quoteScale + " decimals together; --price-decimals " +
            (market.priceScale() - 1) + " gives the lot one more").filter((advice) -> isTickTheLimit);
    }

    private String quantityChange(final MarketRow row)
    {
        return row.quantity().toPlainString() + " becomes " +
            lot.multiply(BigDecimal.valueOf(lots(row))).toPlainString();
    }

    String describe()
    {
        return market.base() + "/" + market.quote() + " has tick " + tick.toPlainString() + " and lot " +
            lot.toPlainString();
    }
}
