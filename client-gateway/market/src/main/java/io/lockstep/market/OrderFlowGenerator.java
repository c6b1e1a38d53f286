package io.lockstep.market;

import io.lockstep.sbe.common.Side;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Generates the house accounts' orders, step by step, from the seed, the run number and the start prices alone. It
 * never sees a response, so two runs with the same inputs send the same commands. Single-threaded.
 */
final class OrderFlowGenerator
{
    private static final double TAKER_CHANCE = 0.6;
    /** Momentum: added to the probability that a taker trades in the direction of the last price move. */
    private static final double MOMENTUM = 0.12;
    private static final double TAKER_DOLLARS = 900;
    private static final double TAKER_SPREAD = 1.2;
    private static final double MAX_TAKER_DOLLARS = 40_000;
    /** Above the minimum notional, with a margin for price moves. */
    private static final double MIN_TAKER_DOLLARS = 15;
    /** A taker's limit, as a fraction of the mid price. It bounds the price paid in an emptied book. */
    private static final double MAX_SLIPPAGE = 0.003;

    private final List<Book> books;
    private final PriceRandomWalk walk;
    private final ClientOrderIdGenerator orderIds;
    private long stepCount;

    /**
     * @param run number of this run on its exchange.
     * @param dollars current price of each coin; a missing coin begins at its start price.
     * @param levels on each side of a book.
     */
    OrderFlowGenerator(
        final long seed, final long run, final List<Market> markets, final Map<Coin, Double> dollars, final int levels)
    {
        walk = new PriceRandomWalk(new SeededRandom(seed, run, 0), dollars);
        orderIds = new ClientOrderIdGenerator(run);
        // The far levels have random numbers of their own, so that the depth does not change the trades.
        books = markets.stream().map((market) -> new Book(
            market, new SeededRandom(seed, run, market.instrumentId()), levels - QuoteLadder.LEVELS,
            new SeededRandom(seed, run, -market.instrumentId()))).toList();
    }

    /** Places the initial quotes in all books. No earlier quote may be resting. */
    void quoteAll(final Consumer<OrderCommand> orders)
    {
        books.forEach((book) -> book.build(orders));
    }

    /**
     * Makes one trade in a market that has quotes. A market's first trade marks the end of its synthetic candle
     * history.
     */
    void open(final Market market, final Consumer<OrderCommand> orders)
    {
        books.stream().filter((book) -> book.market.equals(market))
            .forEach((book) -> book.take(book.middleTicks(), orders));
    }

    /** Advances one market, round robin. Prices move once per round. */
    void step(final Consumer<OrderCommand> orders)
    {
        final int turn = (int)(stepCount++ % books.size());
        if (0 == turn)
        {
            walk.step();
        }
        books.get(turn).step(orders);
    }

    private final class Book
    {
        private final Market market;
        private final SeededRandom random;
        private final QuoteLadder bids;
        private final QuoteLadder asks;
        private final List<FarQuoteLadder> farLadders;
        private double lastMiddle;

        private Book(final Market market, final SeededRandom random, final int farLevels, final SeededRandom farRandom)
        {
            this.market = market;
            this.random = random;
            bids = new QuoteLadder(market, Side.BUY, random, orderIds);
            asks = new QuoteLadder(market, Side.SELL, random, orderIds);
            farLadders = List.of(
                new FarQuoteLadder(market, Side.BUY, farLevels, farRandom, orderIds),
                new FarQuoteLadder(market, Side.SELL, farLevels, farRandom, orderIds));
            lastMiddle = middleTicks();
        }

        private double dollars()
        {
            return walk.dollars(market.base());
        }

        private double middleTicks()
        {
            return dollars() / walk.dollars(market.quote()) * market.ticksPerCoin();
        }

        private void build(final Consumer<OrderCommand> orders)
        {
            bids.build(dollars(), middleTicks(), orders);
            asks.build(dollars(), middleTicks(), orders);
            farLadders.forEach((ladder) -> ladder.build(dollars(), middleTicks(), orders));
        }

        private void step(final Consumer<OrderCommand> orders)
        {
            final double middle = middleTicks();
            farLadders.forEach((ladder) -> ladder.refresh(dollars(), middle, orders));
            bids.refresh(dollars(), middle, orders);
            asks.refresh(dollars(), middle, orders);
            if (random.fraction() < TAKER_CHANCE)
            {
                take(middle, orders);
            }
            lastMiddle = middle;
        }

        private void take(final double middle, final Consumer<OrderCommand> orders)
        {
            final boolean isBuy = random.fraction() < 0.5 + MOMENTUM * Math.signum(middle - lastMiddle);
            final double dollars = Math.max(
                MIN_TAKER_DOLLARS, Math.min(MAX_TAKER_DOLLARS, TAKER_DOLLARS * random.size(TAKER_SPREAD)));
            final double limit = middle * (isBuy ? 1 + MAX_SLIPPAGE : 1 - MAX_SLIPPAGE);
            final int taker = (int)(random.fraction() * MarketAccounts.TAKERS.size());
            orders.accept(new OrderCommand(
                OrderCommand.Action.TAKE,
                MarketAccounts.TAKERS.get(taker),
                market.instrumentId(),
                isBuy ? Side.BUY : Side.SELL,
                Math.round(limit) * market.tickSize(),
                market.quantity(dollars / dollars()),
                orderIds.next()));
        }
    }
}
