package io.lockstep.market;

import io.lockstep.market.file.RowStatistics;
import io.lockstep.market.file.Symbol;
import io.lockstep.market.file.SymbolHistory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Chooses the assets and trading rules with which a replay's markets are created on an exchange that lacks them. */
final class ReplayPlanner
{
    private static final int MAX_SYMBOL_LENGTH = 16;
    /**
     * The minimum notional by quote asset, in minor units. Any other quote asset is assumed to have as many minor units
     * per dollar as USDT.
     */
    private static final Map<String, Long> MIN_NOTIONALS =
        Map.of("BTC", 10_000L, "XBT", 10_000L, "ETH", 100_000L, "BNB", 1_000_000L, "SOL", 1_000_000L);
    private static final long DEFAULT_MIN_NOTIONAL = 500_000_000;
    /** The scales for low-value currencies, chosen to give each about as many minor units per dollar as USDT has. */
    private static final Map<String, Integer> SMALL_UNIT_SCALES = Map.of(
        "IDR|VND", 4, "KRW|ARS|CLP|COP|NGN", 5, "JPY|INR|RUB|HUF|KZT|PKR", 6, "TRY|MXN|ZAR|THB|UAH|PHP|TWD|CZK", 7);
    /**
     * The value of 10,000 maximum-size orders in whole quote coins, if the quote asset has the full number of decimals.
     */
    private static final double MAX_WORTH_AT_FULL_SCALE = 1e4 * Market.MAX_NOTIONAL / Market.powerOfTen(Asset.SCALE);
    /** Funds, as multiples of the minimum notional. */
    private static final double HOUSE_ORDERS = 400_000_000;
    private static final double PERSON_ORDERS = 200_000;
    /** A house balance has at most this many digits in minor units, so that the sum of all balances fits a long. */
    private static final int MAX_BALANCE_DIGITS = 17;
    private static final double MIN_TICKS = 1_000;
    private static final double MIN_TICKS_AFTER_ROUNDING = 10_000;
    private static final double MIN_LOTS_PER_ORDER = 5;
    private static final double PRICE_HEADROOM = 1_000;
    private static final double MAX_MANTISSA = 1e17;

    private final Map<String, Coin> coins = new HashMap<>();
    /** The scales of the quote assets that get fewer than {@link Asset#SCALE} decimals. */
    private final Map<String, Integer> quoteScales = new HashMap<>();

    private ReplayPlanner()
    {
        Coin.ALL.forEach((coin) -> coins.put(coin.name(), coin));
    }

    /**
     * Returns a market for each history, in the same order.
     *
     * @throws io.lockstep.tools.ToolException that names a line which no market could trade.
     */
    static List<Market> plan(final List<SymbolHistory> histories)
    {
        final ReplayPlanner planner = new ReplayPlanner();
        histories.forEach(planner::chooseQuoteScale);
        // Quote assets come first, because they need their decimals even if they are also a base asset.
        histories.forEach((history) -> planner.addCoin(history.first().symbol().quote(), history, 1));
        final List<Market> markets = new ArrayList<>();
        for (final SymbolHistory history : histories)
        {
            planner.addCoin(history.first().symbol().base(), history, history.statistics().low().doubleValue());
            final Market market = planner.market(history);
            new ReplayRules(market, market.quote().scale()).requireFit(history);
            markets.add(market);
        }
        return markets;
    }

    /**
     * An order's maximum value is fixed in minor units, so with the full number of decimals a KRW order is worth at
     * most a few thousand dollars. Fewer decimals raise that limit but round quantities more, so the scale is reduced
     * only for a file with large rows.
     */
    private void chooseQuoteScale(final SymbolHistory history)
    {
        final String quote = history.first().symbol().quote();
        if (history.statistics().criticalRows().stream()
            .anyMatch((row) -> row.quantity().multiply(row.high()).doubleValue() > MAX_WORTH_AT_FULL_SCALE))
        {
            SMALL_UNIT_SCALES.entrySet().stream().filter((entry) -> quote.matches(entry.getKey()))
                .forEach((entry) -> quoteScales.put(quote, entry.getValue()));
        }
    }

    private int quoteScale(final Symbol symbol)
    {
        return quoteScales.getOrDefault(symbol.quote(), Asset.SCALE);
    }

    private void addCoin(final String name, final SymbolHistory history, final double price)
    {
        final double coinsPerOrder = smallestOrder(history.first().symbol()) / price;
        final double houseCoins = Math.min(MAX_MANTISSA, Math.ceil(HOUSE_ORDERS * coinsPerOrder));
        final int scale = Math.min(Asset.SCALE, MAX_BALANCE_DIGITS - (int)Math.log10(houseCoins));
        coins.putIfAbsent(name, new Coin(
            name, Coin.ANY_ID, scale, 0, (long)houseCoins, (long)Math.ceil(PERSON_ORDERS * coinsPerOrder)));
    }

    private static long minNotional(final Symbol symbol)
    {
        return MIN_NOTIONALS.getOrDefault(symbol.quote(), DEFAULT_MIN_NOTIONAL);
    }

    /** In whole quote coins. */
    private double smallestOrder(final Symbol symbol)
    {
        return (double)minNotional(symbol) / Market.powerOfTen(quoteScale(symbol));
    }

    private Market market(final SymbolHistory history)
    {
        final Symbol symbol = history.first().symbol();
        if (symbol.toString().length() >= MAX_SYMBOL_LENGTH)
        {
            throw history.first().failure("symbol " + symbol + " is longer than " + (MAX_SYMBOL_LENGTH - 1) +
                " characters; choose another with --symbol");
        }
        for (final Market usual : Market.ALL)
        {
            if (usual.httpSymbol().equals(symbol.toString()) &&
                new ReplayRules(usual, Asset.SCALE).fitsExactly(history))
            {
                return usual;
            }
        }
        final RowStatistics statistics = history.statistics();
        final Coin base = coins.get(symbol.base());
        final double low = statistics.low().doubleValue();
        final double high = statistics.high().doubleValue();
        final int quoteScale = quoteScale(symbol);
        int priceScale = priceDecimals(symbol, statistics);
        int quantityScale = Math.min(Math.min(statistics.quantityDecimals(), base.scale()), quoteScale - priceScale);
        // Add decimals if the file has only round numbers, so that bots do not get a coarse tick or lot.
        while (priceScale + quantityScale < quoteScale && low * Market.powerOfTen(priceScale) < MIN_TICKS)
        {
            priceScale++;
        }
        while (priceScale + quantityScale < quoteScale && quantityScale < base.scale() &&
            smallestOrder(symbol) / high * Market.powerOfTen(quantityScale) < MIN_LOTS_PER_ORDER)
        {
            quantityScale++;
        }
        return new Market(
            Coin.ANY_ID, base, coins.get(symbol.quote()), priceScale, quantityScale, 1, 1,
            limit(high * PRICE_HEADROOM, priceScale), limit(base.houseCoins() / 100.0, quantityScale),
            minNotional(symbol), Market.ALL.get(0).quoteDollars());
    }

    /**
     * A trade's quote amount must be a whole number of minor units, which limits the decimals of price and quantity
     * together. Where a file has more, the quantities are rounded. The prices give up decimals only while the lot would
     * be too large for the smallest order, and they keep five digits.
     * This also applies to a file without volume, so that bots get a usable lot.
     */
    private int priceDecimals(final Symbol symbol, final RowStatistics statistics)
    {
        final int quoteScale = quoteScale(symbol);
        if (statistics.hasVolume() && statistics.priceDecimals() + statistics.quantityDecimals() <= quoteScale)
        {
            return statistics.priceDecimals();
        }
        final double maxLot = smallestOrder(symbol) / MIN_LOTS_PER_ORDER / statistics.high().doubleValue();
        int decimals = Math.min(quoteScale, statistics.priceDecimals());
        while (decimals > 0 && maxLot * Market.powerOfTen(quoteScale - decimals) < 1 &&
            statistics.low().doubleValue() * Market.powerOfTen(decimals - 1) >= MIN_TICKS_AFTER_ROUNDING)
        {
            decimals--;
        }
        return decimals;
    }

    /** Rounds up to a power of ten, as a mantissa. */
    private static long limit(final double value, final int scale)
    {
        return Market.powerOfTen((int)Math.min(MAX_BALANCE_DIGITS, Math.ceil(Math.log10(value)) + scale));
    }
}
