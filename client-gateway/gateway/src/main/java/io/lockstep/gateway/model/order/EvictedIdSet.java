package io.lockstep.gateway.model.order;

import io.lockstep.gateway.model.file.ModelSerializer;
import org.agrona.collections.LongArrayQueue;
import org.agrona.collections.LongHashSet;

/**
 * One order id for each chain from which the model has evicted an order. The set is exact for recent chains. An older
 * id is conservatively treated as possibly belonging to a chain. Not thread-safe.
 */
public final class EvictedIdSet
{
    /** The core remembers 262,144 closed orders, and a chain closes at least two. */
    static final int CAPACITY = 131_072;

    private final LongHashSet ids = new LongHashSet();
    private final LongArrayQueue evictionOrder = new LongArrayQueue();
    private long highestUnknownId;

    void add(final long orderId)
    {
        if (ids.add(orderId))
        {
            evictionOrder.addLong(orderId);
        }
        if (ids.size() > CAPACITY)
        {
            final long oldest = evictionOrder.pollLong();
            ids.remove(oldest);
            onUnknownUpTo(oldest);
        }
    }

    /** A model that 0.7.0 or earlier saved does not say which of its evicted orders were of a chain. */
    public void onUnknownUpTo(final long orderId)
    {
        highestUnknownId = Math.max(highestUnknownId, orderId);
    }

    /** True only if the id has been added. */
    public boolean contains(final long orderId)
    {
        return ids.contains(orderId);
    }

    /** False only if the id is known not to belong here. */
    public boolean mayContain(final long orderId)
    {
        return orderId <= highestUnknownId || ids.contains(orderId);
    }

    /** Saves or loads the set. A load replaces the coarser bound of {@link #onUnknownUpTo}. */
    public void image(final ModelSerializer image)
    {
        highestUnknownId = image.value(highestUnknownId);
        image.each(evictionOrder, 0L, (known) -> image.value(known.longValue()));
        if (image.isReading())
        {
            ids.addAll(evictionOrder);
        }
    }
}
