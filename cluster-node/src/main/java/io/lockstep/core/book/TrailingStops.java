package io.lockstep.core.book;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.memory.SortedLongPairs;
import io.lockstep.core.types.Quantities;

import java.util.Arrays;

/**
 * The active trailing stops of one instrument and side. A sell stop tracks the highest price since it started trailing,
 * and a buy stop the lowest. Each triggers when the price retraces from that best price by the order's trailing
 * distance.
 * <p>
 * The cost of a trade does not grow with the number of orders. An older order has seen every price that a newer one has
 * seen, so its best price is at least as good. Orders are therefore numbered as they start, and each best price is
 * stored once for the range of numbers that share it. Orders with the same distance form a queue, oldest first, so only
 * the head of each queue can trigger next.
 */
final class TrailingStops
{
    private static final int NO_ORDER = Order.NONE;
    /** Fields in an order's extension record: its sequence number (0 when not trailing), and its neighbours by age. */
    private static final int NUMBER = OrderExtensionCodec.TRAILING_STATE;
    private static final int OLDER = NUMBER + 8;
    private static final int YOUNGER = NUMBER + 12;

    private final boolean isSell;
    private final OffHeapMemory records;
    private final Order order;
    private final Order neighbour;
    /** Best prices as mantissas, the oldest order's first. Each applies to the orders numbered up to its key. */
    private final SortedLongPairs bests = new SortedLongPairs();
    /**
     * The trailing distances in use, in basis points, ascending. Each distance has a queue of orders; firsts and lasts
     * hold its head and tail at the same index.
     */
    private int[] distances = new int[4];
    private int[] firsts = new int[4];
    private int[] lasts = new int[4];
    private int queueCount;
    private int oldest;
    private int newest;
    private long lastNumber;
    /** A conservative bound: no order triggers before the price reaches this value. */
    private long nearestPrice;

    TrailingStops(final boolean isSell, final BookAllocator memory)
    {
        this.isSell = isSell;
        records = memory.records();
        order = memory.newView();
        neighbour = memory.newView();
        forgetAll();
    }

    private void forgetAll()
    {
        bests.truncate(0);
        lastNumber = 0;
        nearestPrice = isSell ? 0 : Long.MAX_VALUE;
    }

    /** Returns the trigger price of an order, given the best price since it started trailing. */
    private static long triggerPrice(final boolean isSell, final long bestPrice, final int distanceBps)
    {
        final long distance = distance(bestPrice, distanceBps);
        if (isSell)
        {
            return bestPrice - distance;
        }
        return distance > Long.MAX_VALUE - bestPrice ? Long.MAX_VALUE : bestPrice + distance;
    }

    /**
     * Whether a price triggers a trailing stop. Earlier releases capped a buy's trigger at 2^63 - 1 ticks, and their
     * logs must replay unchanged. A price can reach that cap only if the tick size is 1.
     */
    static boolean isReached(
        final boolean isSell, final long bestPrice, final int distanceBps, final long price, final long tickSize)
    {
        return (isSell ? bestPrice - price : price - bestPrice) >= distance(bestPrice, distanceBps) ||
            !isSell && Long.MAX_VALUE == price && 1 == tickSize;
    }

    /** Rounded up, so that the price must retrace the whole distance. */
    private static long distance(final long bestPrice, final int distanceBps)
    {
        final long ppm = (long)distanceBps * (Quantities.PPM / 10_000);
        return Quantities.shareRoundedUp(bestPrice, ppm);
    }

    private static long extension(final Order stop)
    {
        return BookAllocator.offset(stop.extension());
    }

    boolean has(final Order waiting)
    {
        return NO_ORDER != waiting.extension() && 0 != records.getLong(extension(waiting) + NUMBER);
    }

    /** Returns the order that started trailing next after this one, or 0. */
    int younger(final Order stop)
    {
        return records.getInt(extension(stop) + YOUNGER);
    }

    long nearestPrice()
    {
        return nearestPrice;
    }

    int oldest()
    {
        return oldest;
    }

    /**
     * Starts trailing for an order. {@code lastPrice} is the last trade price, or NULL_VALUE to start at the next.
     */
    void add(final Order added, final long lastPrice)
    {
        records.putLong(extension(added) + NUMBER, ++lastNumber);
        linkByAge(added);
        linkByDistance(added);
        if (Quantities.NULL_VALUE != lastPrice)
        {
            keepBest(lastPrice);
            comesNearer(triggerPrice(isSell, lastPrice, added.trailingBps()));
        }
    }

    /**
     * Whether any possible price triggers a buy stop. {@link #nearestPrice} is capped at 2^63 - 1, so at that value the
     * stops themselves must be checked.
     */
    boolean isWithinReach(final long tickSize)
    {
        boolean isWithinReach = NO_ORDER != oldest && nearestPrice < Long.MAX_VALUE;
        for (int queue = 0; !isWithinReach && queue < queueCount; queue++)
        {
            final long best = bestPrice(order.at(firsts[queue]));
            isWithinReach =
                Quantities.NULL_VALUE == best || isReached(false, best, distances[queue], Long.MAX_VALUE, tickSize);
        }
        return isWithinReach;
    }

    private void comesNearer(final long price)
    {
        nearestPrice = isSell ? Math.max(nearestPrice, price) : Math.min(nearestPrice, price);
    }

    private void linkByAge(final Order added)
    {
        records.putInt(extension(added) + OLDER, newest);
        records.putInt(extension(added) + YOUNGER, NO_ORDER);
        if (NO_ORDER == newest)
        {
            oldest = added.ref();
        }
        else
        {
            records.putInt(extension(neighbour.at(newest)) + YOUNGER, added.ref());
        }
        newest = added.ref();
    }

    private void linkByDistance(final Order added)
    {
        final int distance = added.trailingBps();
        int queue = Arrays.binarySearch(distances, 0, queueCount, distance);
        if (queue < 0)
        {
            queue = -queue - 1;
            openQueue(queue, distance);
            firsts[queue] = added.ref();
            added.link(NO_ORDER, NO_ORDER);
        }
        else
        {
            neighbour.at(lasts[queue]).next(added.ref());
            added.link(lasts[queue], NO_ORDER);
        }
        lasts[queue] = added.ref();
    }

    private void openQueue(final int queue, final int distance)
    {
        if (queueCount == distances.length)
        {
            distances = Arrays.copyOf(distances, 2 * queueCount);
            firsts = Arrays.copyOf(firsts, 2 * queueCount);
            lasts = Arrays.copyOf(lasts, 2 * queueCount);
        }
        shiftQueues(queue, queue + 1, queueCount - queue);
        queueCount++;
        distances[queue] = distance;
    }

    private void shiftQueues(final int from, final int to, final int count)
    {
        System.arraycopy(distances, from, distances, to, count);
        System.arraycopy(firsts, from, firsts, to, count);
        System.arraycopy(lasts, from, lasts, to, count);
    }

    void remove(final Order removed)
    {
        final int queue = Arrays.binarySearch(distances, 0, queueCount, removed.trailingBps());
        final int previous = removed.previous();
        final int next = removed.next();
        if (NO_ORDER == previous)
        {
            firsts[queue] = next;
        }
        else
        {
            neighbour.at(previous).next(next);
        }
        if (NO_ORDER == next)
        {
            lasts[queue] = previous;
        }
        else
        {
            neighbour.at(next).link(previous, neighbour.next());
        }
        if (NO_ORDER == firsts[queue])
        {
            queueCount--;
            shiftQueues(queue + 1, queue, queueCount - queue);
        }
        unlinkByAge(removed);
        records.putLong(extension(removed) + NUMBER, 0);
        if (NO_ORDER == oldest)
        {
            forgetAll();
        }
    }

    private void unlinkByAge(final Order removed)
    {
        final int older = records.getInt(extension(removed) + OLDER);
        final int younger = younger(removed);
        if (NO_ORDER == older)
        {
            oldest = younger;
        }
        else
        {
            records.putInt(extension(neighbour.at(older)) + YOUNGER, younger);
        }
        if (NO_ORDER == younger)
        {
            newest = older;
        }
        else
        {
            records.putInt(extension(neighbour.at(younger)) + OLDER, older);
        }
    }

    /** Updates the best prices with the price of a trade. */
    void onPrice(final long price)
    {
        if (NO_ORDER == oldest)
        {
            return;
        }
        final boolean isNewBest = !hasBest(lastNumber) || isBetter(price, newestBest());
        keepBest(price);
        if (isNewBest)
        {
            nearestPrice = triggerPrice(isSell, bests.value(0), distances[0]);
        }
    }

    /** Replaces all stored best prices that are no better than this price. */
    private void keepBest(final long price)
    {
        while (bests.size() > 0 && !isBetter(newestBest(), price))
        {
            bests.truncate(bests.size() - 1);
        }
        if (!hasBest(lastNumber))
        {
            bests.put(lastNumber, price);
        }
    }

    /**
     * Whether the order with this number has a best price. An order that started after an operator set the price has
     * none until the next trade, although older orders do.
     */
    private boolean hasBest(final long number)
    {
        return bests.size() > 0 && bests.key(bests.size() - 1) >= number;
    }

    private boolean isBetter(final long price, final long other)
    {
        return isSell ? price > other : price < other;
    }

    private long newestBest()
    {
        return bests.value(bests.size() - 1);
    }

    /** Returns the best price since an order started trailing, or NULL_VALUE if it has seen no trade. */
    long bestPrice(final Order stop)
    {
        final long number = records.getLong(extension(stop) + NUMBER);
        return hasBest(number) ? bests.value(bests.ceilingIndex(number)) : Quantities.NULL_VALUE;
    }

    /**
     * Returns the order to trigger at this price: the oldest among those with the smallest distance. If there is none,
     * returns 0 and leaves {@link #nearestPrice} short of the price.
     */
    int firstReached(final long price, final long tickSize)
    {
        if (isSell ? price > nearestPrice : price < nearestPrice)
        {
            return NO_ORDER;
        }

        long nearest = isSell ? 0 : Long.MAX_VALUE;
        for (int queue = 0; queue < queueCount; queue++)
        {
            final long best = bestPrice(order.at(firsts[queue]));
            final long trigger = triggerPrice(isSell, best, distances[queue]);
            if (isReached(isSell, best, distances[queue], price, tickSize))
            {
                return firsts[queue];
            }
            nearest = isSell ? Math.max(nearest, trigger) : Math.min(nearest, trigger);
        }
        nearestPrice = nearest;
        return NO_ORDER;
    }

    /** Adds an order from a snapshot. Orders must arrive oldest first. */
    void restore(final Order restored, final long best)
    {
        add(restored, Quantities.NULL_VALUE);
        if (Quantities.NULL_VALUE == best)
        {
            return;
        }
        if (bests.size() > 0 && newestBest() == best)
        {
            bests.truncate(bests.size() - 1);
        }
        bests.put(lastNumber, best);
        comesNearer(triggerPrice(isSell, best, restored.trailingBps()));
    }
}
