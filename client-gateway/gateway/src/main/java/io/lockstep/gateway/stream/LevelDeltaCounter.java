package io.lockstep.gateway.stream;

import io.lockstep.sbe.common.Side;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.LongLongConsumer;

/**
 * Sums one command's changes of the price levels on one side of a book. A fully filled taker order briefly occupies its
 * own price level, and that transient change must not be published. Not thread-safe.
 */
final class LevelDeltaCounter
{
    /** Clearing takes time in proportion to the capacity, so the map of a large command is not kept. */
    private static final int MAX_KEPT_CAPACITY = 128;

    private final Side side;
    private final LevelChanges changes;
    private final LongLongConsumer mover = this::move;
    /** It drops a price whose sum returns to 0. */
    private Long2LongCounterMap deltas = new Long2LongCounterMap(0);
    private boolean hasMoved;

    LevelDeltaCounter(final Side side, final LevelChanges changes)
    {
        this.side = side;
        this.changes = changes;
    }

    void add(final long price, final long quantityDelta)
    {
        final long before = deltas.getAndAdd(price, quantityDelta);
        final long after = before + quantityDelta;
        if (((before ^ after) & (quantityDelta ^ after)) < 0)
        {
            // On overflow, record the change now, because the wrapped sum could return to 0 although the level has
            // changed.
            move(price, after);
        }
    }

    /** At the end of a command, adds the levels that differ to the changes. Returns whether there were any. */
    boolean flush()
    {
        if (!deltas.isEmpty())
        {
            deltas.forEach(mover);
            deltas.clear();
        }
        if (deltas.capacity() > MAX_KEPT_CAPACITY)
        {
            deltas = new Long2LongCounterMap(0);
        }
        final boolean hasChanges = hasMoved;
        hasMoved = false;
        return hasChanges;
    }

    private void move(final long price, final long ignoredDelta)
    {
        changes.add(side, price);
        hasMoved = true;
    }
}
