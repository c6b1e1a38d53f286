package io.lockstep.client.feed;

import io.lockstep.sbe.common.Side;

import java.util.Arrays;

/** The levels of one side, in a sorted array. The best comes last, so that the frequent changes move few elements. */
final class PriceLadder
{
    private static final int INITIAL_CAPACITY = 16;

    private final Side side;
    private final BookPool pool;
    private BookLevel[] levels = new BookLevel[INITIAL_CAPACITY];
    /** The levels' prices, negated for asks, so that both sides ascend. */
    private long[] ranks = new long[INITIAL_CAPACITY];
    private int size;

    PriceLadder(final Side side, final BookPool pool)
    {
        this.side = side;
        this.pool = pool;
    }

    BookLevel best()
    {
        return 0 == size ? null : levels[size - 1];
    }

    /** Returns the level of a price, and inserts an empty one if there is none. */
    BookLevel levelAt(final long price)
    {
        final int found = Arrays.binarySearch(ranks, 0, size, rank(price));
        if (found >= 0)
        {
            return levels[found];
        }
        if (size == levels.length)
        {
            levels = Arrays.copyOf(levels, 2 * size);
            ranks = Arrays.copyOf(ranks, 2 * size);
        }
        final int index = -found - 1;
        final BookLevel level = pool.acquireLevel();
        level.side = side;
        level.price = price;
        level.next = 0 == index ? null : levels[index - 1];
        if (index < size)
        {
            levels[index].next = level;
        }
        shift(index, index + 1);
        levels[index] = level;
        ranks[index] = rank(price);
        return level;
    }

    void remove(final BookLevel level)
    {
        final int index = Arrays.binarySearch(ranks, 0, size, rank(level.price));
        if (index + 1 < size)
        {
            levels[index + 1].next = level.next;
        }
        shift(index + 1, index);
        pool.release(level);
    }

    private void shift(final int from, final int to)
    {
        System.arraycopy(levels, from, levels, to, size - from);
        System.arraycopy(ranks, from, ranks, to, size - from);
        size += to - from;
    }

    private long rank(final long price)
    {
        return Side.BUY == side ? price : -price;
    }
}
