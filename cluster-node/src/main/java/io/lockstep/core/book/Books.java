package io.lockstep.core.book;

import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.PegPriceType;
import io.lockstep.core.types.Side;

import java.util.Arrays;

/**
 * The order books of all instruments, with their stop order books and the queue of GTD expiries.
 * <p>
 * Each side of a book has a number that its orders store, so an order finds its side without a branch.
 */
public final class Books
{
    private final BookAllocator memory;
    private final ExpiryQueue expiry;
    private final PriceLevels levels;
    private BookSide[] sides = new BookSide[16];
    private StopOrderBook[] waiting = new StopOrderBook[8];

    public Books(final BookAllocator memory)
    {
        this.memory = memory;
        levels = memory.levels();
        expiry = new ExpiryQueue(memory);
    }

    /** Creates the books of a new instrument. */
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
        waiting[instrumentId] = new StopOrderBook(instrument, memory);
    }

    /** Returns the number of a book side: twice the instrument id for bids, and one more for asks. */
    static int sideNumber(final int instrumentId, final Side side)
    {
        return instrumentId << 1 | side.ordinal();
    }

    BookSide side(final int sideNumber)
    {
        return sides[sideNumber];
    }

    public BookSide side(final int instrumentId, final Side side)
    {
        return sides[sideNumber(instrumentId, side)];
    }

    /** Returns the side of the book that a taker trades with. */
    public BookSide opposite(final int instrumentId, final Side takerSide)
    {
        return sides[sideNumber(instrumentId, takerSide) ^ 1];
    }

    /** Returns the side of the book that a taker trades with. */
    public BookSide opposite(final Order taker)
    {
        return sides[taker.sideNumber() ^ 1];
    }

    /** Returns the price that a pegged order gets now, or {@link BookSide#NONE} if the book has no such level. */
    public long pegTicks(final int instrumentId, final Side side, final PegPriceType type, final int offset)
    {
        return (PegPriceType.PRIMARY_PEG == type ? side(instrumentId, side) : opposite(instrumentId, side))
            .ticksAtDepth(offset);
    }

    /** Returns the instrument's untriggered stops. */
    public StopOrderBook waiting(final int instrumentId)
    {
        return waiting[instrumentId];
    }

    public ExpiryQueue expiry()
    {
        return expiry;
    }

    /** Adds a limit order at the back of its price level. An iceberg displays its first slice. */
    public void add(final Order order)
    {
        order.showPart();
        restore(order);
    }

    /** Adds a limit order at the back of its price level, without changing its displayed quantity. */
    public void restore(final Order order)
    {
        sides[order.sideNumber()].add(order, order.priceTicks());
    }

    public void remove(final Order order)
    {
        sides[order.sideNumber()].remove(order, order.priceTicks());
    }

    /**
     * Fills from 1 lot up to the displayed quantity of a resting order. A filled order leaves the book. When an
     * iceberg's displayed slice is filled, the next slice goes to the back of the price level.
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

    /** Fills a resting order in an auction, hidden quantity included. The remainder keeps its time priority. */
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
     * Reduces an open order by less than its open quantity. It keeps its time priority, and an iceberg loses hidden
     * quantity first.
     */
    public void reduce(final Order order, final long lots, final long releasedAmount)
    {
        final boolean hasLevel =
            !order.isWaiting() || (!order.isPending() && !waiting[order.instrumentId()].isFollowing(order));
        if (hasLevel)
        {
            levels.addVolume(order.level(), -lots);
        }
        order.onReduce(lots, releasedAmount);
        final long hiddenLots = order.hiddenLots();
        if (hiddenLots > 0)
        {
            order.hiddenLots(Math.max(0, hiddenLots - lots));
        }
    }

    /**
     * Reduces the displayed quantity of a resting order, by less than its open quantity. An iceberg's next slice is
     * queued as after a fill.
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
