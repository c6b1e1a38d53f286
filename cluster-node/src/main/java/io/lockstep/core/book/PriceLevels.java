package io.lockstep.core.book;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.memory.OffHeapRecord;

/**
 * Reads and writes price levels. A level has the orders at one price, sorted by time. Its record takes 16 bytes.
 * <p>
 * The orders form a circular list, and the level itself is its sentinel. An empty level links to itself. Removing an
 * order thus writes to its two neighbours without a branch.
 */
final class PriceLevels
{
    private final Level view;
    private final Links neighbour;

    PriceLevels(final OffHeapMemory memory)
    {
        view = new Level(memory);
        neighbour = new Links(memory);
    }

    /** Writes the record of an empty level. */
    void create(final int level)
    {
        view.at(level).create(level);
    }

    /** Returns the order with the highest time priority. */
    int first(final int level)
    {
        return neighbour.at(level).next();
    }

    /** Returns the order with the lowest time priority. */
    int last(final int level)
    {
        return neighbour.at(level).previous();
    }

    /** Returns the open quantity at a level, hidden iceberg quantity included. */
    long volumeLots(final int level)
    {
        return view.at(level).volumeLots();
    }

    void addVolume(final int level, final long lots)
    {
        view.at(level).add(lots);
    }

    void append(final int level, final Order order)
    {
        view.at(level).add(order.leavesLots());
        order.level(level);
        link(order);
    }

    /** Appends an order to the level that {@link #view} is positioned on. */
    private void link(final Order order)
    {
        final int last = view.last();
        view.last(order.ref());
        order.link(last, order.level());
        neighbour.at(last).next(order.ref());
    }

    /** Returns whether the level is empty afterwards. */
    boolean remove(final Order order)
    {
        view.at(order.level()).add(-order.leavesLots());
        unlink(order);
        // An order's two neighbours are the same only when both are the level's sentinel.
        return order.next() == order.previous();
    }

    private void unlink(final Order order)
    {
        final int next = order.next();
        final int previous = order.previous();
        neighbour.at(previous).next(next);
        neighbour.at(next).previous(previous);
    }

    /** Moves an order to the back of its level. */
    void requeue(final Order order)
    {
        unlink(order);
        view.at(order.level());
        link(order);
    }

    /** The two links that order records and level records both begin with, so that one list can hold both. */
    private static final class Links extends OffHeapRecord
    {
        private static final int LENGTH = 8;

        Links(final OffHeapMemory memory)
        {
            super(memory, LENGTH);
        }

        Links at(final int ref)
        {
            moveTo(BookAllocator.offset(ref));
            return this;
        }

        int next()
        {
            return getInt(Order.NEXT);
        }

        void next(final int next)
        {
            putInt(Order.NEXT, next);
        }

        int previous()
        {
            return getInt(Order.PREVIOUS);
        }

        void previous(final int previous)
        {
            putInt(Order.PREVIOUS, previous);
        }
    }

    private static final class Level extends OffHeapRecord
    {
        private static final int VOLUME_LOTS = 8;
        private static final int LENGTH = 16;

        Level(final OffHeapMemory memory)
        {
            super(memory, LENGTH);
        }

        Level at(final int ref)
        {
            moveTo(BookAllocator.offset(ref));
            return this;
        }

        void create(final int ref)
        {
            putInt(Order.NEXT, ref);
            putInt(Order.PREVIOUS, ref);
            putLong(VOLUME_LOTS, 0);
        }

        int last()
        {
            return getInt(Order.PREVIOUS);
        }

        void last(final int order)
        {
            putInt(Order.PREVIOUS, order);
        }

        long volumeLots()
        {
            return getLong(VOLUME_LOTS);
        }

        void add(final long lots)
        {
            putLong(VOLUME_LOTS, volumeLots() + lots);
        }
    }
}
