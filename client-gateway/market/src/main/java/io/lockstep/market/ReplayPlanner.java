package io.lockstep.market;

import io.lockstep.market.file.MarketRow;
import io.lockstep.market.file.RowStatistics;
import io.lockstep.market.file.Symbol;
import io.lockstep.market.file.SymbolHistory;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Chooses the assets and trading rules with which a replay's markets are created on an exchange that lacks them. */
final class ReplayPlanner
{
    private static final int MAX_SYMBOL_LENGTH = 16;
    /** In minor units. Any other quote asset is taken to be worth about a dollar. */
    private static final Map<String, Long> MIN_NOTIONALS =
        Map.of("BTC", 10_000L, "ETH", 100_000L, "BNB", 1_000_000L, "SOL", 1_000_000L);
    private static final long DEFAULT_MIN_NOTIONAL = 500_000_000;
    /** Funds, as multiples of the minimum notional. */
    private static final double HOUSE_ORDERS = 400_000_000;
    private static final double PERSON_ORDERS = 200_000;
    /** A house balance has at most this many digits in minor units, so that the sum of all balances fits a long. */
    private static final int MAX_BALANCE_DIGITS = 17;
    private static final double MIN_TICKS = 1_000;
    private static final double MIN_LOTS_PER_ORDER = 5;
    private static final double PRICE_HEADROOM = 1_000;
    private static final double MAX_MANTISSA = 1e17;

    private final Map<String, Coin> coins = new HashMap<>();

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
        // Quote assets come first, because they need all decimals even if they are also a base asset.
        histories.forEach((history) -> planner.addCoin(history.first().symbol().quote(), history, 1));
        final List<Market> markets = new ArrayList<>();
        for (final SymbolHistory history : histories)
        {
            planner.addCoin(history.first().symbol().base(), history, history.statistics().low().doubleValue());
            final Market market = planner.market(history);
            new ReplayRules(market, Asset.SCALE).requireFit(history);
            markets.add(market);
        }
        return markets;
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
    private static double smallestOrder(final Symbol symbol)
    {
        return (double)minNotional(symbol) / Market.powerOfTen(Asset.SCALE);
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
            if (usual.httpSymbol().equals(symbol.toString()) && new ReplayRules(usual, Asset.SCALE).fits(history))
            {
                return usual;
            }
        }
        final RowStatistics statistics = history.statistics();
        final Coin base = coins.get(symbol.base());
        requireDecimals(statistics, base);
        final double low = statistics.low().doubleValue();
        final double high = statistics.high().doubleValue();
        int priceScale = statistics.priceDecimals();
        int quantityScale = statistics.quantityDecimals();
        // A file of round numbers does not mean that bots should get a coarse tick or lot.
        while (priceScale + quantityScale < Asset.SCALE && low * Market.powerOfTen(priceScale) < MIN_TICKS)
        {
            priceScale++;
        }
        while (priceScale + quantityScale < Asset.SCALE && quantityScale < base.scale() &&
            smallestOrder(symbol) / high * Market.powerOfTen(quantityScale) < MIN_LOTS_PER_ORDER)
        {
            quantityScale++;
        }
        return new Market(
            Coin.ANY_ID, base, coins.get(symbol.quote()), priceScale, quantityScale, 1, 1,
            limit(high * PRICE_HEADROOM, priceScale), limit(base.houseCoins() / 100.0, quantityScale),
            minNotional(symbol), Market.ALL.get(0).quoteDollars());
    }

    /** A trade's quote amount must be a whole number of minor units, and so must its quantity. */
    private static void requireDecimals(final RowStatistics statistics, final Coin base)
    {
        int priceDecimals = 0;
        int quantityDecimals = 0;
        for (final MarketRow row : statistics.criticalRows())
        {
            priceDecimals = Math.max(
                priceDecimals, row.turningPoints().stream().mapToInt(BigDecimal::scale).max().orElseThrow());
            quantityDecimals = Math.max(quantityDecimals, row.quantity().scale());
            if (priceDecimals + quantityDecimals > Asset.SCALE || quantityDecimals > base.scale())
            {
                throw row.failure("prices have " + priceDecimals + " decimals and quantities " + quantityDecimals +
                    ", but the limit is " + Asset.SCALE + " for both together and " + base.scale() + " for a " +
                    "quantity; round them with --price-decimals and --quantity-decimals");
            }
        }
    }

    /** Rounds up to a power of ten, as a mantissa. */
    private static long limit(final double value, final int scale)
    {
        return Market.powerOfTen((int)Math.min(MAX_BALANCE_DIGITS, Math.ceil(Math.log10(value)) + scale));
    }
}
