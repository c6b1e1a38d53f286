package io.lockstep.core.book;

import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.PriceListener;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.Side;

/**
 * The orders of one instrument that wait outside the order book: untriggered stops, sorted by stop price and age;
 * trailing stops; and pending orders that are due for activation.
 * <p>
 * The instrument caches the nearest stop prices, so a trade can check them without reading this class.
 */
public final class StopOrderBook implements PriceListener
{
    private final BookSide rising;
    private final BookSide falling;
    private final Instrument instrument;
    private final BookAllocator memory;
    /** Null until the instrument's first trailing stop starts trailing. */
    private TrailingStops trailingBuys;
    private TrailingStops trailingSells;
    /** Queue of the lists whose working order has filled, each represented by its first pending order. */
    private final OrderQueue due;

    /** Queue of the stops that a trade has reached. It is empty between commands, so snapshots do not have it. */
    private final OrderQueue reached;

    public StopOrderBook(final Instrument instrument, final BookAllocator memory)
    {
        this.instrument = instrument;
        this.memory = memory;
        due = new OrderQueue(memory);
        reached = new OrderQueue(memory);
        rising = new BookSide(Side.SELL, memory);
        falling = new BookSide(Side.BUY, memory);
    }

    /** Adds a stop order behind all others with the same stop price. */
    public void add(final Order order)
    {
        side(order).add(order, order.stopPriceTicks());
        updateNearestStops();
    }

    public void remove(final Order order)
    {
        if (order.isPending())
        {
            due.remove(order);
        }
        else if (0 != order.reachedPrice())
        {
            reached.remove(order);
            order.reachedPrice(0);
        }
        else if (isFollowing(order))
        {
            trailing(order.side()).remove(order);
        }
        else
        {
            side(order).remove(order, order.stopPriceTicks());
        }
        updateNearestStops();
    }

    /** Queues a list for activation, given its first pending order. */
    public void due(final Order order)
    {
        due.add(order);
        updateNearestStops();
    }

    /** Queues a stop that the last trade has reached, so that it triggers wherever later trades take the price. */
    public void queueReached(final Order order)
    {
        remove(order);
        order.reachedPrice(instrument.triggerPrice());
        reached.add(order);
        updateNearestStops();
    }

    /** Returns the pending order to activate next, or 0. {@link Order#next} leads to the rest of the queue. */
    public int firstDue()
    {
        return due.first();
    }

    /** Starts trailing from the last trade price, for an order that is not in this book. */
    public void follow(final Order order)
    {
        openTrailing();
        trailing(order.side()).add(order, instrument.triggerPrice());
        updateNearestStops();
    }

    /**
     * Restores an active trailing stop from a snapshot. The orders of a side must arrive oldest first.
     *
     * @param bestPrice best price since the order started trailing, or NULL_VALUE.
     */
    public void restoreTrailing(final Order order, final long bestPrice)
    {
        openTrailing();
        trailing(order.side()).restore(order, bestPrice);
        updateNearestStops();
    }

    /** Whether an order in this book has started trailing. */
    public boolean isFollowing(final Order order)
    {
        return null != trailingBuys && trailing(order.side()).has(order);
    }

    private void openTrailing()
    {
        if (null == trailingBuys)
        {
            trailingBuys = new TrailingStops(false, memory);
            trailingSells = new TrailingStops(true, memory);
            instrument.priceListener(this);
        }
    }

    private TrailingStops trailing(final Side side)
    {
        return Side.BUY == side ? trailingBuys : trailingSells;
    }

    @Override
    public void onPrice(final long price)
    {
        trailingBuys.onPrice(price);
        trailingSells.onPrice(price);
        updateNearestStops();
    }

    /** Returns the oldest active trailing stop of a side, or 0. */
    public int firstTrailing(final Side side)
    {
        return null == trailingBuys ? Order.NONE : trailing(side).oldest();
    }

    /** Returns the next younger active trailing stop of the same side, or 0. */
    public int nextTrailing(final Order order)
    {
        return trailing(order.side()).younger(order);
    }

    /** Returns the best price since an order started trailing, or NULL_VALUE if it has seen no trade. */
    public long bestPrice(final Order order)
    {
        return trailing(order.side()).bestPrice(order);
    }

    /**
     * Whether a last trade price would reach a stop of this book.
     *
     * @param fromPrice the best price for an order that has started trailing, and the stop price for any other.
     */
    public boolean isReached(final Order order, final long fromPrice, final long lastPrice, final long tickSize)
    {
        if (!isFollowing(order))
        {
            return order.isRising() ? lastPrice >= fromPrice : lastPrice <= fromPrice;
        }

        return TrailingStops.isReached(Side.SELL == order.side(), fromPrice, order.trailingBps(), lastPrice, tickSize);
    }

    private BookSide side(final Order order)
    {
        return order.isRising() ? rising : falling;
    }

    private void updateNearestStops()
    {
        if (!due.isEmpty() || !reached.isEmpty())
        {
            // A bound of -1 always counts as reached, so the engine goes on to drain the queues.
            instrument.nearestStops(-1, Long.MAX_VALUE);
            return;
        }
        final long belowRisingPrice = rising.isEmpty() ? Long.MAX_VALUE : instrument.price(rising.bestTicks()) - 1;
        final long fallingPrice = falling.isEmpty() ? 0 : instrument.price(falling.bestTicks());
        if (null == trailingBuys)
        {
            instrument.nearestStops(belowRisingPrice, fallingPrice);
        }
        else
        {
            final boolean hasTrailingBuys = trailingBuys.isWithinReach(instrument.price(1));
            instrument.nearestStops(
                hasTrailingBuys ? Math.min(belowRisingPrice, trailingBuys.nearestPrice() - 1) : belowRisingPrice,
                Math.max(fallingPrice, trailingSells.nearestPrice()));
        }
    }

    /**
     * Returns the order to trigger or activate next. Call it while {@link Instrument#isStopReached()} is true. It may
     * still return 0, because the cached price of the nearest trailing stop is only a bound.
     */
    public int firstReached()
    {
        if (!due.isEmpty())
        {
            return due.first();
        }
        return reached.isEmpty() ? firstAtLastPrice() : reached.first();
    }

    /** Returns the first stop that the last trade price has reached and that is not yet queued, or 0. */
    public int firstAtLastPrice()
    {
        final long lastPrice = instrument.triggerPrice();
        if (Quantities.NULL_VALUE == lastPrice)
        {
            return Order.NONE;
        }
        if (!rising.isEmpty() && instrument.price(rising.bestTicks()) <= lastPrice)
        {
            return rising.firstOrder();
        }
        if (!falling.isEmpty() && instrument.price(falling.bestTicks()) >= lastPrice)
        {
            return falling.firstOrder();
        }
        if (null == trailingBuys)
        {
            return Order.NONE;
        }

        final long tickSize = instrument.price(1);
        final int bought = trailingBuys.firstReached(lastPrice, tickSize);
        final int first = Order.NONE == bought ? trailingSells.firstReached(lastPrice, tickSize) : bought;
        updateNearestStops();
        return first;
    }

    /**
     * Returns the first order in this sequence, or 0: stops that trigger on a rise, lowest price first; stops that
     * trigger on a fall, highest price first; trailing buys, then trailing sells, oldest first; due pending orders.
     */
    public int first()
    {
        if (!rising.isEmpty() || !falling.isEmpty())
        {
            return rising.isEmpty() ? falling.firstOrder() : rising.firstOrder();
        }
        final int bought = firstTrailing(Side.BUY);
        final int follower = Order.NONE == bought ? firstTrailing(Side.SELL) : bought;
        return Order.NONE == follower ? due.first() : follower;
    }

    /** Returns the stops that trigger on a rising price. */
    public BookSide rising()
    {
        return rising;
    }

    /** Returns the stops that trigger on a falling price. */
    public BookSide falling()
    {
        return falling;
    }
}
