package io.lockstep.core.order;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.memory.OffHeapRecord;

/**
 * A Bloom filter over the client order ids in the window, which holds the most recently closed orders: see {@link
 * ClosedOrders}. It also stores the heads of the ids' hash chains. Nearly every new order queries the filter, and
 * nearly always misses.
 * <p>
 * Each group is one 64-byte cache line: four Bloom filter words and the heads of eight chains.
 * <p>
 * A Bloom filter cannot delete an id, so four filters are used in rotation. New ids go to the newest filter. Shortly
 * before that filter is full, the three newest cover the whole window. Each further id then clears a few groups of the
 * oldest filter, which becomes the newest when it is empty.
 */
final class ClosedOrderIdFilter
{
    private static final int FILTERS = 4;
    private static final int CHAINS = 8;
    private static final int GROUPS_CLEARED_PER_ID = 4;
    private static final long SPREAD = 0x9E37_79B9_7F4A_7C15L;

    private final OffHeapMemory groups;
    private final Group group;
    private final int groupMask;
    private final int clearingIds;
    private final int idsPerFilter;
    private int newestFilter;
    private int leftInFilter;

    /**
     * @param window number of latest ids that the filter must cover.
     * @param capacity size of the ring of closed orders, a power of two.
     */
    ClosedOrderIdFilter(final int window, final int capacity)
    {
        // With half as many groups, 3.5 % of new ids pass the filter, and each then takes several cache misses.
        final int groupCount = Math.max(1, capacity / CHAINS);
        groups = OffHeapMemory.forTable((long)groupCount * Group.LENGTH).preTouch();
        group = new Group(groups);
        groupMask = groupCount - 1;
        clearingIds = Math.max(1, groupCount / GROUPS_CLEARED_PER_ID);
        idsPerFilter = (window + clearingIds) / (FILTERS - 1) + 1;
        leftInFilter = idsPerFilter;
    }

    /**
     * Scrambles an id's hash. Different bits of the result select the id's group, its hash chain and its Bloom filter
     * bits.
     */
    private static long spread(final int idHash)
    {
        return idHash * SPREAD;
    }

    private static long bitsOf(final long spread)
    {
        return BloomMasks.longMask((int)spread);
    }

    private Group group(final long spread)
    {
        return group.at(groupNumber(spread));
    }

    private int groupNumber(final long spread)
    {
        return (int)(spread >>> 32) & groupMask;
    }

    private static int chain(final long spread)
    {
        return (int)(spread >>> 52) & CHAINS - 1;
    }

    /** Adds a closed order at a ring position, counted from 1. Returns the previous head of its chain, or 0. */
    int add(final int idHash, final int position)
    {
        if (--leftInFilter < clearingIds)
        {
            clearOldestFilter();
        }
        final long spread = spread(idHash);
        group(spread).addToFilter(newestFilter, bitsOf(spread));
        return group.latest(chain(spread), position);
    }

    /** Clears the next few groups, and rotates the filters after the last. */
    private void clearOldestFilter()
    {
        final int oldestFilter = newestFilter + 1 & FILTERS - 1;
        for (int i = 0; i < GROUPS_CLEARED_PER_ID; i++)
        {
            group.at(leftInFilter * GROUPS_CLEARED_PER_ID + i & groupMask).clearFilter(oldestFilter);
        }
        if (0 == leftInFilter)
        {
            leftInFilter = idsPerFilter;
            newestFilter = oldestFilter;
        }
    }

    /** Returns false if no recently closed order has this client order id. True means that one probably does. */
    boolean mightContain(final int idHash)
    {
        final long spread = spread(idHash);
        return group(spread).isInFilters(bitsOf(spread));
    }

    /**
     * Returns the head of the id's hash chain, or 0 if the Bloom filter shows that no recently closed order has this
     * id.
     */
    int latest(final int idHash)
    {
        return mightContain(idHash) ? group.latest(chain(spread(idHash))) : 0;
    }

    /** Prefetches the cache lines of these ids. Overwrites {@code scratch}. */
    void prefetch(final int[] idHashes, final int count, final int[] scratch)
    {
        for (int i = 0; i < count; i++)
        {
            scratch[i] = groupNumber(spread(idHashes[i]));
        }
        groups.prefetch(scratch, count, Group.LENGTH);
    }

    /** One cache line: four 64-bit Bloom filters, then the head of each hash chain. */
    private static final class Group extends OffHeapRecord
    {
        private static final int LENGTH = 64;
        private static final int FIRST_CHAIN = FILTERS * Long.BYTES;

        Group(final OffHeapMemory memory)
        {
            super(memory, LENGTH);
        }

        Group at(final int number)
        {
            moveTo(Integer.toUnsignedLong(number) * LENGTH);
            return this;
        }

        void addToFilter(final int filter, final long bits)
        {
            putLong(filter * Long.BYTES, getLong(filter * Long.BYTES) | bits);
        }

        void clearFilter(final int filter)
        {
            putLong(filter * Long.BYTES, 0);
        }

        boolean isInFilters(final long bits)
        {
            return (getLong(0) & bits) == bits || (getLong(8) & bits) == bits ||
                (getLong(16) & bits) == bits || (getLong(24) & bits) == bits;
        }

        int latest(final int chain)
        {
            return getInt(FIRST_CHAIN + chain * Integer.BYTES);
        }

        /** Sets the head of a chain and returns the previous head. */
        int latest(final int chain, final int position)
        {
            final int before = latest(chain);
            putInt(FIRST_CHAIN + chain * Integer.BYTES, position);
            return before;
        }
    }
}
