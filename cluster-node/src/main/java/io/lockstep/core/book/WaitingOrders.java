package io.lockstep.core.book;

import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.PriceListener;
import io.lockstep.core.types.Side;

/**
 * The orders of one instrument that wait for their stop prices. They are sorted by stop price, then by age. Those that
 * follow the price are apart.
 * <p>
 * The instrument knows the nearest stop prices, so a trade can check them without reading this class.
 */
public final class WaitingOrders implements PriceListener
{
    private final BookSide rising;
    private final BookSide falling;
    private final Instrument instrument;
    private final BookMemory memory;
    /** Null until an order follows the price. */
    private PriceFollowers buyFollowers;
    private PriceFollowers sellFollowers;
    /** Pending orders whose working orders were filled, one of each list. The first is placed next. */
    private int firstDue = Order.NONE;
    private int lastDue = Order.NONE;
    private final Order neighbour;

    /**
     * @param instrument of the orders.
     * @param memory     records of orders and levels.
     */
    public WaitingOrders(final Instrument instrument, final BookMemory memory)
    {
        this.instrument = instrument;
        this.memory = memory;
        neighbour = memory.newView();
        rising = new BookSide(Side.SELL, memory);
        falling = new BookSide(Side.BUY, memory);
    }

    /**
     * Add an order behind all others at its stop price.
     *
     * @param order with a stop price.
     */
    public void add(final Order order)
    {
        side(order).add(order, order.stopPriceTicks());
        tellNearest();
    }

    /** @param order that waits here. */
    public void remove(final Order order)
    {
        if (order.isPending())
        {
            removePending(order);
        }
        else if (isFollowing(order))
        {
            followers(order.side()).remove(order);
        }
        else
        {
            side(order).remove(order, order.stopPriceTicks());
        }
        tellNearest();
    }

    private void removePending(final Order order)
    {
        if (order.place() == firstDue)
        {
            firstDue = order.next();
        }
        else if (Order.NONE != order.previous())
        {
            neighbour.at(order.previous()).next(order.next());
        }
        else
        {
            return;
        }
        if (order.place() == lastDue)
        {
            lastDue = order.previous();
        }
        else
        {
            neighbour.at(order.next()).link(order.previous(), neighbour.next());
        }
    }

    /**
     * Let the pending orders of a list be placed next, after those of other lists that are due.
     *
     * @param order first pending order of the list.
     */
    public void due(final Order order)
    {
        if (Order.NONE == firstDue)
        {
            firstDue = order.place();
        }
        else
        {
            neighbour.at(lastDue).next(order.place());
        }
        order.link(lastDue, Order.NONE);
        lastDue = order.place();
        tellNearest();
    }

    /** @return the pending order that is placed next, or 0. {@link Order#next} leads to the others that are due. */
    public int firstDue()
    {
        return firstDue;
    }

    /**
     * Let an order follow the price from the last trade on.
     *
     * @param order that is not here, or was removed.
     */
    public void follow(final Order order)
    {
        openFollowers();
        followers(order.side()).add(order, instrument.lastTradePriceTicks());
        tellNearest();
    }

    /**
     * Let an order of a snapshot follow the price again. Call it from the oldest of a side on.
     *
     * @param order     that is not here.
     * @param bestTicks the best price since it began to follow, or NULL_VALUE.
     */
    public void restoreFollower(final Order order, final long bestTicks)
    {
        openFollowers();
        followers(order.side()).restore(order, bestTicks);
        tellNearest();
    }

    /**
     * @param order that waits here.
     * @return whether it follows the price.
     */
    public boolean isFollowing(final Order order)
    {
        return null != buyFollowers && followers(order.side()).has(order);
    }

    private void openFollowers()
    {
        if (null == buyFollowers)
        {
            buyFollowers = new PriceFollowers(false, memory);
            sellFollowers = new PriceFollowers(true, memory);
            instrument.priceListener(this);
        }
    }

    private PriceFollowers followers(final Side side)
    {
        return Side.BUY == side ? buyFollowers : sellFollowers;
    }

    @Override
    public void onPrice(final long priceTicks)
    {
        buyFollowers.onPrice(priceTicks);
        sellFollowers.onPrice(priceTicks);
        tellNearest();
    }

    /**
     * @param side of orders that follow the price.
     * @return the one that began first, or 0.
     */
    public int firstFollower(final Side side)
    {
        return null == buyFollowers ? Order.NONE : followers(side).oldest();
    }

    /**
     * @param order that follows the price.
     * @return the next one of its side that began to, or 0.
     */
    public int nextFollower(final Order order)
    {
        return followers(order.side()).younger(order);
    }

    /**
     * @param order that follows the price.
     * @return the best price since it began to, or NULL_VALUE before the first trade.
     */
    public long bestTicks(final Order order)
    {
        return followers(order.side()).bestTicks(order);
    }

    private BookSide side(final Order order)
    {
        return order.isRising() ? rising : falling;
    }

    private void tellNearest()
    {
        if (Order.NONE != firstDue)
        {
            // Whatever the price, it has reached this one.
            instrument.nearestStops(0, Long.MAX_VALUE);
            return;
        }
        final long risingTicks = rising.isEmpty() ? Long.MAX_VALUE : rising.bestTicks();
        final long fallingTicks = falling.isEmpty() ? 0 : falling.bestTicks();
        if (null == buyFollowers)
        {
            instrument.nearestStops(risingTicks, fallingTicks);
        }
        else
        {
            instrument.nearestStops(
                Math.min(risingTicks, buyFollowers.nearestTicks()),
                Math.max(fallingTicks, sellFollowers.nearestTicks()));
        }
    }

    /**
     * @return the order to trigger first, or 0. Call it while {@link Instrument#isStopReached()}: an order that follows
     *         the price may turn out to be further away than that said.
     */
    public int firstReached()
    {
        if (Order.NONE != firstDue)
        {
            return firstDue;
        }
        final long lastTicks = instrument.lastTradePriceTicks();
        if (!rising.isEmpty() && rising.bestTicks() <= lastTicks)
        {
            return rising.firstOrder();
        }
        if (!falling.isEmpty() && falling.bestTicks() >= lastTicks)
        {
            return falling.firstOrder();
        }
        final int bought = buyFollowers.firstReached(lastTicks);
        final int reached = Order.NONE == bought ? sellFollowers.firstReached(lastTicks) : bought;
        tellNearest();
        return reached;
    }

    /**
     * @return the order with the lowest stop price that waits for a rise. Without one, the order with the highest stop
     *         price that waits for a fall, then the oldest buy order and the oldest sell order that follow the price,
     *         then a pending order that is due, or 0.
     */
    public int first()
    {
        if (!rising.isEmpty() || !falling.isEmpty())
        {
            return rising.isEmpty() ? falling.firstOrder() : rising.firstOrder();
        }
        final int bought = firstFollower(Side.BUY);
        final int follower = Order.NONE == bought ? firstFollower(Side.SELL) : bought;
        return Order.NONE == follower ? firstDue : follower;
    }

    /** @return orders that wait for a rise. */
    public BookSide rising()
    {
        return rising;
    }

    /** @return orders that wait for a fall. */
    public BookSide falling()
    {
        return falling;
    }
}
