package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * A bounded history of one account or order, such as closed orders or trades. It also records the id and time bounds of
 * evicted entries, so that a query can detect an incomplete page. {@link HistoryEvictor} adds and evicts entries.
 * Confined to the read model's thread.
 */
public final class BoundedHistory<T extends EvictableRecord>
{
    private static final int SHRINK_FACTOR = 4;
    /**
     * An array up to this capacity is kept when it empties, because in a full pool most histories alternate between no
     * entry and a few.
     */
    private static final int MAX_KEPT_CAPACITY = 5;

    private RingLayout<T> layout = RingLayout.ofReferences();
    /**
     * The entries, in an array of the layout's type; null while the capacity is 0. A collection would cost an extra
     * cache miss at each change.
     */
    private Object ring;
    private int capacity;
    private int head;
    private int size;
    private long highestDroppedId;
    private long highestDroppedOrderId;
    private long firstDroppedNs = Long.MAX_VALUE;
    private long lastDroppedNs = -1;
    private long lastDroppedEventSeq;
    /** This history's index in its pool, while it has entries. */
    int handle = HistoryEvictor.NONE;

    /**
     * Returns an empty history that treats all entries in {@code missing} as evicted.
     *
     * @param missing null if the model has the full history.
     * @param entryId selects the highest missing id for this kind of entry.
     * @param hasOrders whether the entries belong to orders.
     */
    public static <T extends EvictableRecord> BoundedHistory<T> lacking(
        final HistoryGap missing, final ToLongFunction<HistoryGap> entryId, final boolean hasOrders)
    {
        final BoundedHistory<T> history = new BoundedHistory<>();
        if (null != missing)
        {
            history.highestDroppedId = entryId.applyAsLong(missing);
            history.highestDroppedOrderId = hasOrders ? missing.orderId() : HistoryQuery.ANY_ORDER;
            history.firstDroppedNs = 0;
            history.lastDroppedNs = missing.timeNs();
            history.lastDroppedEventSeq = missing.eventSeq();
        }
        return history;
    }

    /** Returns null if this history is equivalent to {@code empty}, so that the caller need not retain it. */
    public BoundedHistory<T> nullIfEquivalent(final BoundedHistory<T> empty)
    {
        final boolean isAlike = 0 == size() && highestDroppedId == empty.highestDroppedId &&
            highestDroppedOrderId == empty.highestDroppedOrderId && firstDroppedNs == empty.firstDroppedNs &&
            lastDroppedNs == empty.lastDroppedNs && lastDroppedEventSeq == empty.lastDroppedEventSeq;
        return isAlike ? null : this;
    }

    public int size()
    {
        return size;
    }

    /** A live view, oldest first. */
    public Collection<T> entries()
    {
        return new AbstractList<>()
        {
            @Override
            public T get(final int index)
            {
                return entryAt(Objects.checkIndex(index, size));
            }

            @Override
            public int size()
            {
                return size;
            }
        };
    }

    /** Call it before the first entry is added. */
    void layOut(final RingLayout<T> ofEntries)
    {
        if (0 == capacity)
        {
            layout = ofEntries;
        }
    }

    private T entryAt(final int index)
    {
        return layout.get(ring, slotOf(index));
    }

    private int slotOf(final int index)
    {
        final int slot = head + index;
        return slot < capacity ? slot : slot - capacity;
    }

    private void resize(final int newCapacity)
    {
        final Object resized = 0 == newCapacity ? null : layout.newArray(newCapacity);
        if (0 != size)
        {
            final int firstCount = Math.min(size, capacity - head);
            System.arraycopy(ring, head, resized, 0, firstCount);
            System.arraycopy(ring, 0, resized, firstCount, size - firstCount);
        }
        ring = resized;
        capacity = newCapacity;
        head = 0;
    }

    public void add(final T entry)
    {
        if (size == capacity)
        {
            resize(size + size / 2 + 2);
        }
        layout.set(ring, slotOf(size++), entry);
    }

    /** Replaces the newest entry that matches the filter. */
    public void replace(final Predicate<T> filter, final UnaryOperator<T> change)
    {
        for (int index = size - 1; index >= 0; index--)
        {
            if (filter.test(entryAt(index)))
            {
                layout.set(ring, slotOf(index), change.apply(entryAt(index)));
                return;
            }
        }
    }

    T dropOldest()
    {
        final T oldest = entryAt(0);
        layout.set(ring, head, null);
        head = slotOf(1);
        size--;
        if (size * SHRINK_FACTOR < capacity && capacity > MAX_KEPT_CAPACITY)
        {
            resize(2 * size);
        }
        highestDroppedId = Math.max(highestDroppedId, oldest.entryId());
        highestDroppedOrderId = Math.max(highestDroppedOrderId, oldest.orderId());
        firstDroppedNs = Math.min(firstDroppedNs, oldest.timeNs());
        lastDroppedNs = Math.max(lastDroppedNs, oldest.timeNs());
        lastDroppedEventSeq = Math.max(lastDroppedEventSeq, oldest.eventSeq());
        return oldest;
    }

    public long highestDroppedId()
    {
        return highestDroppedId;
    }

    public long lastDroppedNs()
    {
        return lastDroppedNs;
    }

    public long lastDroppedEventSeq()
    {
        return lastDroppedEventSeq;
    }

    /**
     * Whether evicted entries could belong to a query's page.
     *
     * @param oldest the oldest entry of a full page; null if the page is not full.
     */
    public boolean mayHaveDropped(final HistoryQuery query, final EvictableRecord oldest)
    {
        if (lastDroppedNs < 0 || highestDroppedId < query.fromId() || lastDroppedNs < query.startNs() ||
            !query.isByCreation() && firstDroppedNs > query.endNs() || highestDroppedOrderId < query.orderId())
        {
            return false;
        }
        return query.isOldestFirst() || null == oldest ||
            (query.isByTime() ? lastDroppedNs >= oldest.timeNs() : highestDroppedId > oldest.entryId());
    }

    public void image(final ModelSerializer image, final T placeholder, final UnaryOperator<T> entry)
    {
        final Collection<T> saved = image.isReading() ? new ArrayList<>() : entries();
        image.each(saved, placeholder, entry);
        if (image.isReading())
        {
            saved.forEach(this::add);
        }
        highestDroppedId = image.value(highestDroppedId);
        highestDroppedOrderId = image.value(highestDroppedOrderId);
        firstDroppedNs = image.value(firstDroppedNs);
        lastDroppedNs = image.value(lastDroppedNs);
        lastDroppedEventSeq = image.value(lastDroppedEventSeq);
    }
}
