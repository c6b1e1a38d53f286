package io.lockstep.core.book;

import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.Side;

import java.util.Arrays;

/**
 * The order books of all instruments, in price-time priority. Beside them are the orders that wait for a stop price,
 * and the queue of expiries.
 * <p>
 * Each side of a book has a number, which its orders carry. So an order finds its side without a branch.
 */
public final class Books
{
    private final BookMemory memory;
    private final ExpiryQueue expiry;
    private final PriceLevels levels;
    private BookSide[] sides = new BookSide[16];
    private WaitingOrders[] waiting = new WaitingOrders[8];

    /** @param memory records of orders and levels. */
    public Books(final BookMemory memory)
    {
        this.memory = memory;
        levels = memory.levels();
        expiry = new ExpiryQueue(memory);
    }

    /**
     * Create the book of a new instrument.
     *
     * @param instrument new instrument.
     */
    public void open(final Instrument instrument)
    {
        final int instrumentId = instrument.instrumentId();
        if (instrumentId >= waiting.length)
        {
            waiting = Arrays.copyOf(waiting, Math.max(instrumentId + 1, waiting.length * 2));
            sides = Arrays.copyOf(sides, 2 * waiting.length);
        }
        sides[sideNumber(instrumentId, Side.BUY)] = new BookSide(Side.BUY, memory);
        sides[sideNumber(instrumentId, Side.SELL)] = new BookSide(Side.SELL, memory);
        waiting[instrumentId] = new WaitingOrders(instrument, memory);
    }

    /** Bids have an even number, and their asks the next one. */
    static int sideNumber(final int instrumentId, final Side side)
    {
        return instrumentId << 1 | side.ordinal();
    }

    BookSide side(final int sideNumber)
    {
        return sides[sideNumber];
    }

    /**
     * @param instrumentId of an instrument.
     * @param side         of the resting orders.
     * @return that side of its book.
     */
    public BookSide side(final int instrumentId, final Side side)
    {
        return sides[sideNumber(instrumentId, side)];
    }

    /**
     * @param instrumentId of an instrument.
     * @param takerSide    of an incoming order.
     * @return the side that it trades with.
     */
    public BookSide opposite(final int instrumentId, final Side takerSide)
    {
        return sides[sideNumber(instrumentId, takerSide) ^ 1];
    }

    /**
     * @param taker any order.
     * @return the side that it trades with.
     */
    public BookSide opposite(final Order taker)
    {
        return sides[taker.sideNumber() ^ 1];
    }

    /**
     * @param instrumentId of an instrument.
     * @return its orders that wait for a stop price.
     */
    public WaitingOrders waiting(final int instrumentId)
    {
        return waiting[instrumentId];
    }

    /** @return queue of the open orders that have an expiry time. */
    public ExpiryQueue expiry()
    {
        return expiry;
    }

    /**
     * Add an order behind all others at its price. An iceberg shows its first part.
     *
     * @param order with a limit price and an open quantity.
     */
    public void add(final Order order)
    {
        order.showPart();
        restore(order);
    }

    /**
     * Add an order behind all others at its price. An iceberg keeps the part that it shows.
     *
     * @param order with a limit price and an open quantity.
     */
    public void restore(final Order order)
    {
        sides[order.sideNumber()].add(order, order.priceTicks());
    }

    /**
     * Remove a resting order.
     *
     * @param order that rests.
     */
    public void remove(final Order order)
    {
        sides[order.sideNumber()].remove(order, order.priceTicks());
    }

    /**
     * Fill a resting order. A filled order leaves the book. When an iceberg's visible part is filled, its next part
     * queues behind all others at its price.
     *
     * @param order that rests.
     * @param lots  from 1 to its visible quantity.
     */
    public void fill(final Order order, final long lots)
    {
        take(order, lots);
        afterShown(order);
    }

    private void take(final Order order, final long lots)
    {
        levels.addVolume(order.level(), -lots);
        order.leavesLots(order.leavesLots() - lots);
    }

    /**
     * Fill a resting order in an auction, hidden quantity included. The rest keeps its place in the queue.
     *
     * @param order that rests.
     * @param lots  from 1 to its open quantity.
     */
    public void fillInPlace(final Order order, final long lots)
    {
        take(order, lots);
        order.showPart();
        if (0 == order.leavesLots())
        {
            remove(order);
        }
    }

    /**
     * Reduce a resting order. It keeps its priority, and an iceberg loses hidden quantity first.
     *
     * @param order          that rests.
     * @param lots           from 1, less than its open quantity.
     * @param releasedAmount reserved amount that becomes available.
     */
    public void reduce(final Order order, final long lots, final long releasedAmount)
    {
        levels.addVolume(order.level(), -lots);
        order.onReduce(lots, releasedAmount);
        final long hiddenLots = order.hiddenLots();
        if (hiddenLots > 0)
        {
            order.hiddenLots(Math.max(0, hiddenLots - lots));
        }
    }

    /**
     * Reduce the visible quantity of a resting order. An iceberg's next part queues as after a fill.
     *
     * @param order          that rests.
     * @param lots           from 1 to its visible quantity, less than its open quantity.
     * @param releasedAmount reserved amount that becomes available.
     */
    public void reduceShown(final Order order, final long lots, final long releasedAmount)
    {
        levels.addVolume(order.level(), -lots);
        order.onReduce(lots, releasedAmount);
        afterShown(order);
    }

    private void afterShown(final Order order)
    {
        final long leavesLots = order.leavesLots();
        if (0 == leavesLots)
        {
            remove(order);
        }
        else if (leavesLots == order.hiddenLots())
        {
            order.showPart();
            levels.requeue(order);
        }
    }
}
