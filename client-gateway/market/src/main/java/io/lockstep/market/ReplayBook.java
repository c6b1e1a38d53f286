package io.lockstep.market;

import io.lockstep.market.OrderCommand.Action;
import io.lockstep.sbe.common.Side;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Generates the commands that reproduce a file's trades in one market, and keeps quotes around the price. It never sees
 * a response: the commands are right whether or not a bot's orders are in the book. Single-threaded.
 */
final class ReplayBook
{
    private static final int LEVELS = 10;
    /** Distance of the best quote as a fraction of the price. It grows to 2 % at the last level. */
    private static final double FIRST_DISTANCE = 0.0001;
    private static final double GROWTH = 1.8;
    /**
     * The size of the best quote, as a multiple of the minimum order size. Each deeper level is larger by that amount.
     */
    private static final long QUOTE_ORDERS = 2_000;
    private static final long TAKER = MarketAccounts.TAKERS.get(0);

    private final ReplayRules rules;
    private final ClientOrderIdGenerator orderIds;
    private final Consumer<OrderCommand> commands;
    private final List<Quote> quotes = new ArrayList<>();
    private long lastTicks;
    private int refreshCount;

    /** One level of one side. It is resting, as far as the book knows, while it has an id. */
    private static final class Quote
    {
        private final Side side;
        private final int level;
        private final double distance;
        private String id;
        private long ticks;

        private Quote(final Side side, final int level)
        {
            this.side = side;
            this.level = level;
            distance = FIRST_DISTANCE * StrictMath.pow(GROWTH, level);
        }

        /** The wanted offset from a price; negative for a bid. */
        private long offset(final long priceTicks)
        {
            return (Side.BUY == side ? -1 : 1) * Math.max(level + 1, (long)(priceTicks * distance));
        }

        /** A quote may drift from half to twice its offset, so that the deep levels seldom move. */
        private boolean isInPlace(final long priceTicks)
        {
            final double ratio = (double)(ticks - priceTicks) / offset(priceTicks);
            return ratio >= 0.5 && ratio <= 2;
        }
    }

    ReplayBook(final ReplayRules rules, final ClientOrderIdGenerator orderIds, final Consumer<OrderCommand> commands)
    {
        this.rules = rules;
        this.orderIds = orderIds;
        this.commands = commands;
        for (int level = 0; level < LEVELS; level++)
        {
            quotes.add(new Quote(Side.BUY, level));
            quotes.add(new Quote(Side.SELL, level));
        }
    }

    /** Moves the market to a price and trades there. The quantity is at most {@link ReplayRules#maxLots}. */
    void trade(final long ticks, final long lots, final boolean isTakerBuy)
    {
        if (ticks != lastTicks)
        {
            moveTo(ticks);
        }
        cross(ticks, lots, isTakerBuy);
    }

    /** The quotes move before the trade, so that a stop order which it triggers finds liquidity near its price. */
    private void moveTo(final long ticks)
    {
        quotes.stream().filter((quote) -> !quote.isInPlace(ticks)).forEach(this::cancel);
        // Sweep all resting orders at the prices that the market has moved through, however small the trade is.
        if (ticks > lastTicks)
        {
            sweep(Side.BUY, ticks - 1);
        }
        if (ticks < lastTicks || 0 == lastTicks)
        {
            sweep(Side.SELL, ticks + 1);
        }
        lastTicks = ticks;
        placeMissingQuotes();
    }

    private void sweep(final Side side, final long ticks)
    {
        if (rules.isTradable(ticks))
        {
            send(Action.TAKE, MarketAccounts.MAKER, side, ticks, rules.maxLots(ticks), orderIds.next());
        }
    }

    private void cross(final long ticks, final long lots, final boolean isTakerBuy)
    {
        final long orderLots = Math.max(lots, rules.minLots(ticks));
        final String id = orderIds.next();
        send(Action.QUOTE, MarketAccounts.MAKER, isTakerBuy ? Side.SELL : Side.BUY, ticks, orderLots, id);
        if (lots < orderLots)
        {
            // A new order must meet the minimum notional, but an amended order and a fill need not. So the order was
            // placed at the minimum size, and is now reduced.
            send(Action.AMEND, MarketAccounts.MAKER, null, 0, lots, id);
        }
        send(Action.TAKE, TAKER, isTakerBuy ? Side.BUY : Side.SELL, ticks, orderLots, orderIds.next());
        // The maker's order is still open if a bot was ahead of it in the queue.
        send(Action.CANCEL, MarketAccounts.MAKER, null, 0, 0, id);
    }

    /** Replaces the best quotes and one deeper level, because bots may have taken them. */
    void refresh()
    {
        final int deeper = 1 + refreshCount++ % (LEVELS - 1);
        for (final Quote quote : quotes)
        {
            if (0 == quote.level || deeper == quote.level)
            {
                cancel(quote);
                place(quote);
            }
        }
    }

    /** Quotes all levels again after a mass cancel. */
    void requote()
    {
        quotes.forEach((quote) -> quote.id = null);
        placeMissingQuotes();
    }

    private void placeMissingQuotes()
    {
        quotes.stream().filter((quote) -> null == quote.id).forEach(this::place);
    }

    private void place(final Quote quote)
    {
        quote.ticks = lastTicks + quote.offset(lastTicks);
        if (rules.isTradable(quote.ticks))
        {
            final long minLots = rules.minLots(quote.ticks);
            final double lots = Math.min(
                (double)minLots * QUOTE_ORDERS * (quote.level + 1), (double)rules.maxLots(quote.ticks) / LEVELS);
            quote.id = orderIds.next();
            send(Action.QUOTE, MarketAccounts.MAKER, quote.side, quote.ticks, Math.max(minLots, (long)lots), quote.id);
        }
    }

    private void cancel(final Quote quote)
    {
        if (null != quote.id)
        {
            send(Action.CANCEL, MarketAccounts.MAKER, null, 0, 0, quote.id);
            quote.id = null;
        }
    }

    private void send(
        final Action action, final long accountId, final Side side, final long ticks, final long lots, final String id)
    {
        final Market market = rules.market();
        commands.accept(new OrderCommand(
            action, accountId, market.instrumentId(), side, ticks * market.tickSize(), lots * market.lotSize(), id));
    }
}
