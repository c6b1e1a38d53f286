package io.lockstep.market;

import io.lockstep.sbe.common.Side;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The generated orders, without an exchange: deterministic for a seed, and valid over long runs. */
class OrderFlowGeneratorTest
{
    private static final long RUN = 12;
    private static final int LEVELS = QuoteLadder.LEVELS;
    private static final double MINOR_UNITS = 1e8;

    private static List<OrderCommand> commands(final long seed, final long run, final int steps)
    {
        final List<OrderCommand> commands = new ArrayList<>();
        final OrderFlowGenerator flow = new OrderFlowGenerator(seed, run, Market.ALL, Map.of(), LEVELS);
        flow.quoteAll(commands::add);
        for (int i = 0; i < steps; i++)
        {
            flow.step(commands::add);
        }
        return commands;
    }

    @Test
    void dependsOnSeedAndRunAlone()
    {
        final List<OrderCommand> commands = commands(1, RUN, 2_000);

        assertEquals(commands, commands(1, RUN, 2_000));
        assertNotEquals(prices(commands), prices(commands(2, RUN, 2_000)));
        assertNotEquals(prices(commands), prices(commands(1, RUN + 1, 2_000)));
    }

    private static List<Long> prices(final List<OrderCommand> commands)
    {
        return commands.stream().map(OrderCommand::price).toList();
    }

    /** Twelve hours of trading. */
    @ParameterizedTest
    @Tag("system")
    @Tag("slow")
    @ValueSource(longs = {1, 2, Long.MIN_VALUE})
    void staysSaneForHours(final long seed)
    {
        final Map<Integer, QuotedBook> books = new HashMap<>();
        Market.ALL.forEach((market) -> books.put(market.instrumentId(), new QuotedBook(market)));
        final Set<String> quotes = new HashSet<>();
        final Consumer<OrderCommand> orders = (command) ->
        {
            final QuotedBook book = books.get(command.instrumentId());
            check(command, book.market, quotes);
            book.apply(command);
        };
        final OrderFlowGenerator flow = new OrderFlowGenerator(seed, RUN, Market.ALL, Map.of(), LEVELS);
        flow.quoteAll(orders);
        for (int i = 0; i < 350_000; i++)
        {
            flow.step(orders);
            assertEquals(2 * QuoteLadder.LEVELS * Market.ALL.size(), quotes.size(), "quotes that stand");
            books.get(i % books.size() + 1).check();
        }
    }

    /** What the maker's quotes make of a book when nobody trades: an old quote that is crossed gives way. */
    private static final class QuotedBook
    {
        private static final int MIN_LEVELS = 5;
        private static final double MAX_SPREAD = 0.0015;

        private final Market market;
        private final Map<String, OrderCommand> quotes = new HashMap<>();

        private QuotedBook(final Market market)
        {
            this.market = market;
        }

        private void apply(final OrderCommand command)
        {
            if (OrderCommand.Action.QUOTE == command.action())
            {
                final boolean isBuy = Side.BUY == command.side();
                quotes.values().removeIf((other) -> other.side() != command.side() &&
                    (isBuy ? other.price() <= command.price() : other.price() >= command.price()));
                quotes.put(command.clientOrderId(), command);
            }
            else if (OrderCommand.Action.CANCEL == command.action())
            {
                quotes.remove(command.clientOrderId());
            }
        }

        private void check()
        {
            long bestBid = 0;
            long bestAsk = Long.MAX_VALUE;
            int bids = 0;
            for (final OrderCommand quote : quotes.values())
            {
                if (Side.BUY == quote.side())
                {
                    bids++;
                    bestBid = Math.max(bestBid, quote.price());
                }
                else
                {
                    bestAsk = Math.min(bestAsk, quote.price());
                }
            }
            final int asks = quotes.size() - bids;
            assertTrue(
                bids >= MIN_LEVELS && asks >= MIN_LEVELS && bestAsk - bestBid <= bestBid * MAX_SPREAD,
                () -> "thin or wide: " + market.httpSymbol() + " " + quotes.values());
        }
    }

    private static void check(final OrderCommand command, final Market market, final Set<String> quotes)
    {
        switch (command.action())
        {
            case CANCEL -> assertTrue(quotes.remove(command.clientOrderId()), () -> "ends no quote: " + command);
            case QUOTE -> assertTrue(quotes.add(command.clientOrderId()), () -> "id used twice: " + command);
            default -> assertTrue(MarketAccounts.TAKERS.contains(command.accountId()), command::toString);
        }
        if (OrderCommand.Action.CANCEL != command.action())
        {
            final double start = market.base().startDollars() / market.quote().startDollars();
            final double price = command.price() / market.ticksPerCoin();
            final double coins = (double)command.quantity() / Market.powerOfTen(market.quantityScale());
            // The band of one coin over that of the other, and the furthest quote.
            final double furthest = StrictMath.exp(2 * PriceRandomWalk.BAND) * 1.01;
            assertTrue(price > start / furthest && price < start * furthest, () -> "out of the band: " + command);
            assertTrue(price * coins * MINOR_UNITS >= market.minNotional(), () -> "too small: " + command);
            assertTrue(command.quantity() <= market.maxQuantity(), () -> "too large: " + command);
        }
    }

    @Test
    void quotesLeaveASpreadAndSeveralLevels()
    {
        for (final Market market : Market.ALL)
        {
            final Set<Long> bids = new HashSet<>();
            final Set<Long> asks = new HashSet<>();
            new OrderFlowGenerator(1, RUN, List.of(market), Map.of(), LEVELS).quoteAll((command) ->
                (Side.BUY == command.side() ? bids : asks).add(command.price()));

            final long bestBid = bids.stream().mapToLong(Long::longValue).max().orElseThrow();
            final long bestAsk = asks.stream().mapToLong(Long::longValue).min().orElseThrow();
            assertTrue(bestBid < bestAsk, () -> market + ": " + bids + " " + asks);
            assertTrue(bestAsk - bestBid <= Math.max(2, bestBid / 2_000), () -> market + ": " + bids + " " + asks);
            assertTrue(bids.size() > 10 && asks.size() > 10, () -> market + ": " + bids + " " + asks);
        }
    }

    @Test
    void goesOnFromWherePricesStood()
    {
        final double[] first = new double[1];
        new OrderFlowGenerator(1, RUN, List.of(Market.ALL.get(0)), Map.of(Coin.BTC, 101_000.0), LEVELS)
            .quoteAll((command) -> first[0] = 0 == first[0] ? command.price() : first[0]);
        assertEquals(10_100_000, first[0], 10_000);

        // Somebody traded a coin for next to nothing: the market begins at the edge of its band.
        first[0] = 0;
        new OrderFlowGenerator(1, RUN, List.of(Market.ALL.get(0)), Map.of(Coin.BTC, 0.01), LEVELS)
            .quoteAll((command) -> first[0] = 0 == first[0] ? command.price() : first[0]);
        assertEquals(9_500_000 * StrictMath.exp(-PriceRandomWalk.BAND), first[0], 10_000);
    }

    /** An hour of trading, from the start prices and from where ETHBTC has the fewest ticks. */
    @ParameterizedTest
    @CsvSource({"21, 95000, 3400", "1100, 95000, 3400", "2000, 1000000, 1"})
    void keepsADeepBookWithFewCommandsAndTheSameTrades(final int levels, final double btc, final double eth)
    {
        final int steps = 30_000;
        final Map<Coin, Double> dollars = Map.of(Coin.BTC, btc, Coin.ETH, eth);
        final OrderFlowGenerator deep = new OrderFlowGenerator(1, RUN, Market.ALL, dollars, levels);
        final OrderFlowGenerator plain = new OrderFlowGenerator(1, RUN, Market.ALL, dollars, LEVELS);
        final FarQuotes far = new FarQuotes(MarketAccounts.farMakers(levels));
        final List<OrderCommand> expected = new ArrayList<>();
        deep.quoteAll(far::apply);
        plain.quoteAll(expected::add);
        far.commandCount = 0;
        for (int i = 0; i < steps; i++)
        {
            deep.step(far::apply);
            plain.step(expected::add);
            assertEquals(2 * (levels - LEVELS) * Market.ALL.size(), far.quotes.size());
        }

        assertEquals(prices(expected), prices(far.others));
        assertTrue(far.commandCount < expected.size() / 8, far.commandCount + " beside " + expected.size());
    }

    /** Checks that each far quote has a price of its own and is within the market's rules, and that none is reached. */
    private static final class FarQuotes
    {
        private final List<Long> accounts;
        private final Map<String, OrderCommand> quotes = new HashMap<>();
        private final Map<List<Object>, TreeSet<Long>> prices = new HashMap<>();
        private final Map<List<Object>, Integer> openOrders = new HashMap<>();
        private final List<OrderCommand> others = new ArrayList<>();
        private int commandCount;

        private FarQuotes(final List<Long> accounts)
        {
            this.accounts = accounts;
        }

        private TreeSet<Long> prices(final OrderCommand command, final Side side)
        {
            return prices.computeIfAbsent(List.of(command.instrumentId(), side), (key) -> new TreeSet<>());
        }

        private void apply(final OrderCommand command)
        {
            final boolean isCancel = OrderCommand.Action.CANCEL == command.action();
            if (!isCancel)
            {
                assertNull(Side.BUY == command.side() ? prices(command, Side.SELL).floor(command.price()) :
                    prices(command, Side.BUY).ceiling(command.price()), command::toString);
            }
            if (!accounts.contains(command.accountId()))
            {
                others.add(command);
                return;
            }
            commandCount++;
            final List<Object> owner = List.of(command.accountId(), command.instrumentId());
            assertTrue(openOrders.merge(owner, isCancel ? -1 : 1, Integer::sum) <= Market.MAX_OPEN_ORDERS);
            if (isCancel)
            {
                final OrderCommand quote = quotes.remove(command.clientOrderId());
                assertEquals(quote.accountId(), command.accountId());
                prices(quote, quote.side()).remove(quote.price());
                return;
            }
            final Market market = Market.ALL.get(command.instrumentId() - 1);
            final double coins = (double)command.quantity() / Market.powerOfTen(market.quantityScale());
            assertTrue(command.price() / market.ticksPerCoin() * coins * MINOR_UNITS >= market.minNotional());
            assertTrue(prices(command, command.side()).add(command.price()), command::toString);
            quotes.put(command.clientOrderId(), command);
        }
    }
}
