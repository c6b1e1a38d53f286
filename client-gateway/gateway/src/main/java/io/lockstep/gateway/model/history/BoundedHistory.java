package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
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

    /** Null while the history is empty, to save heap. */
    private Deque<T> entries;
    private int peakSize;
    private long highestDroppedId;
    private long highestDroppedOrderId;
    private long firstDroppedNs = Long.MAX_VALUE;
    private long lastDroppedNs = -1;
    private long lastDroppedEventSeq;
    /** Links in the pool's circular list of histories of equal length. */
    BoundedHistory<T> previous;
    BoundedHistory<T> next;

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
        return null == entries ? 0 : entries.size();
    }

    public Collection<T> entries()
    {
        return null == entries ? List.of() : Collections.unmodifiableCollection(entries);
    }

    public void add(final T entry)
    {
        if (null == entries)
        {
            entries = new ArrayDeque<>(1);
        }
        entries.addLast(entry);
        peakSize = Math.max(peakSize, entries.size());
    }

    /** Replaces the newest entry that matches the filter. */
    public void replace(final Predicate<T> filter, final UnaryOperator<T> change)
    {
        if (null == entries)
        {
            return;
        }
        final Deque<T> newer = new ArrayDeque<>();
        while (!entries.isEmpty() && !filter.test(entries.getLast()))
        {
            newer.addFirst(entries.removeLast());
        }
        if (!entries.isEmpty())
        {
            entries.addLast(change.apply(entries.removeLast()));
        }
        entries.addAll(newer);
    }

    T dropOldest()
    {
        final T oldest = entries.removeFirst();
        if (entries.size() * SHRINK_FACTOR < peakSize)
        {
            // Copy to free memory: an ArrayDeque never shrinks its array.
            peakSize = entries.size();
            entries = entries.isEmpty() ? null : new ArrayDeque<>(entries);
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
