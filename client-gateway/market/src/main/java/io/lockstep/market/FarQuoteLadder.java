package io.lockstep.market;

import io.lockstep.sbe.common.Side;

import java.util.function.Consumer;

/**
 * The small quotes that make one side of a book deep. They lie behind the {@link QuoteLadder}, on adjacent points of a
 * fixed price grid. When the price drifts, only the quote at one end moves to the other end. Single-threaded.
 */
final class FarQuoteLadder
{
    /** The grid's spacing, as a fraction of the first mid price. It is at least one tick. */
    private static final double SPACING = 0.00005;
    /**
     * The bounds on the innermost quote's distance from the mid price, as multiples of the near ladder's outermost
     * distance. While the distance is within them, no quote moves.
     */
    private static final double MIN_GAP = 1.2;
    private static final double MAX_GAP = 2;
    /** A quote's size, as a fraction of the best quote's size. */
    private static final double SIZE = 0.04;
    private static final double SIZE_SPREAD = 0.4;
    /** One quote is renewed after this many steps, to restore levels that a large order has taken. */
    private static final int STEPS_PER_RENEWAL = 16;

    private final Market market;
    private final Side side;
    private final SeededRandom random;
    private final ClientOrderIdGenerator orderIds;
    /** A ring: a grid point's slot is its number modulo the length. Null where the price would not be positive. */
    private final String[] ids;
    /**
     * The sign of the direction away from the mid price. A grid point's price is its number times this sign times the
     * spacing.
     */
    private final int outwards;
    private long spacingTicks;
    private long innermost;
    private long stepCount;

    FarQuoteLadder(
        final Market market,
        final Side side,
        final int levels,
        final SeededRandom random,
        final ClientOrderIdGenerator orderIds)
    {
        this.market = market;
        this.side = side;
        this.random = random;
        this.orderIds = orderIds;
        ids = new String[levels];
        outwards = Side.BUY == side ? -1 : 1;
    }

    /** Places a quote on every level. No earlier quote may be resting. */
    void build(final double dollarsPerBase, final double middleTicks, final Consumer<OrderCommand> orders)
    {
        spacingTicks = Math.max(1, Math.round(middleTicks * SPACING));
        innermost = pointAt((MIN_GAP + MAX_GAP) / 2, middleTicks);
        for (int level = 0; level < ids.length; level++)
        {
            place(innermost + level, dollarsPerBase, middleTicks, orders);
        }
    }

    /** Follows the mid price. Call it before the near ladders move, or they could trade with these quotes. */
    void refresh(final double dollarsPerBase, final double middleTicks, final Consumer<OrderCommand> orders)
    {
        if (0 == ids.length)
        {
            return;
        }
        while (innermost < pointAt(MIN_GAP, middleTicks))
        {
            replace(innermost++ + ids.length, dollarsPerBase, middleTicks, orders);
        }
        while (innermost > pointAt(MAX_GAP, middleTicks))
        {
            replace(--innermost, dollarsPerBase, middleTicks, orders);
        }
        if (0 == ++stepCount % STEPS_PER_RENEWAL)
        {
            // The inner levels are the likeliest to have been taken.
            final int level = (int)(ids.length * StrictMath.pow(random.fraction(), 3));
            replace(innermost + level, dollarsPerBase, middleTicks, orders);
        }
    }

    private long pointAt(final double gap, final double middleTicks)
    {
        return (long)Math.ceil((outwards * middleTicks + gap * QuoteLadder.reachTicks(middleTicks)) / spacingTicks);
    }

    /** Cancels first, because the slot's account may be at its limit of open orders. */
    private void replace(
        final long point, final double dollarsPerBase, final double middleTicks, final Consumer<OrderCommand> orders)
    {
        final int slot = Math.floorMod(point, ids.length);
        if (null != ids[slot])
        {
            orders.accept(new OrderCommand(
                OrderCommand.Action.CANCEL, MarketAccounts.farMaker(slot), market.instrumentId(), null, 0, 0,
                ids[slot]));
        }
        place(point, dollarsPerBase, middleTicks, orders);
    }

    private void place(
        final long point, final double dollarsPerBase, final double middleTicks, final Consumer<OrderCommand> orders)
    {
        final int slot = Math.floorMod(point, ids.length);
        final long ticks = outwards * point * spacingTicks;
        ids[slot] = ticks > 0 ? orderIds.next() : null;
        if (null != ids[slot])
        {
            final double dollars = market.quoteDollars() * SIZE * random.size(SIZE_SPREAD);
            orders.accept(new OrderCommand(
                OrderCommand.Action.QUOTE, MarketAccounts.farMaker(slot), market.instrumentId(), side,
                ticks * market.tickSize(), market.quantity(dollars / dollarsPerBase * middleTicks / ticks), ids[slot]));
        }
    }
}
