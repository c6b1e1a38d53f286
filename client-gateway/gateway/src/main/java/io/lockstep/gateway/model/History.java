package io.lockstep.gateway.model;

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
 * The last ended orders, or the last trades, of one account in one instrument, and the bounds of those that are no
 * longer kept. {@link HistoryPool} adds and drops entries. Mutable; only the read model's thread touches it.
 *
 * @param <T> orders or trades.
 */
final class History<T extends HistoryEntry>
{
    private static final int SHRINK_FACTOR = 4;

    /** Null while it is empty. */
    private Deque<T> entries;
    private int peakSize;
    private long highestDroppedId;
    private long highestDroppedOrderId;
    private long firstDroppedNs = Long.MAX_VALUE;
    private long lastDroppedNs = -1;
    private long lastDroppedEventSeq;
    /** Links of the pool's ring of histories with the same length. */
    History<T> previous;
    History<T> next;

    /**
     * An empty history.
     *
     * @param missing   the past that the model lacks; null for none.
     * @param entryId   the highest id of this history's kind in that past.
     * @param hasOrders whether its entries belong to orders.
     */
    static <T extends HistoryEntry> History<T> lacking(
        final MissingHistory missing, final ToLongFunction<MissingHistory> entryId, final boolean hasOrders)
    {
        final History<T> history = new History<>();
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

    /** Null when an empty history says the same, so that this one need not be kept. */
    History<T> unlessLike(final History<T> empty)
    {
        final boolean isAlike = 0 == size() && highestDroppedId == empty.highestDroppedId &&
            highestDroppedOrderId == empty.highestDroppedOrderId && firstDroppedNs == empty.firstDroppedNs &&
            lastDroppedNs == empty.lastDroppedNs && lastDroppedEventSeq == empty.lastDroppedEventSeq;
        return isAlike ? null : this;
    }

    int size()
    {
        return null == entries ? 0 : entries.size();
    }

    Collection<T> entries()
    {
        return null == entries ? List.of() : Collections.unmodifiableCollection(entries);
    }

    void add(final T entry)
    {
        if (null == entries)
        {
            entries = new ArrayDeque<>(1);
        }
        entries.addLast(entry);
        peakSize = Math.max(peakSize, entries.size());
    }

    /** Put another entry in the place of the newest that matches. */
    void replace(final Predicate<T> filter, final UnaryOperator<T> change)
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
            // An ArrayDeque never shrinks, and every account may have had a long history once.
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

    long highestDroppedId()
    {
        return highestDroppedId;
    }

    long lastDroppedNs()
    {
        return lastDroppedNs;
    }

    long lastDroppedEventSeq()
    {
        return lastDroppedEventSeq;
    }

    /**
     * Whether entries that were dropped may belong to a page.
     *
     * @param query  that the page answers.
     * @param oldest on a page that is full; null when the page has room.
     */
    boolean mayHaveDropped(final HistoryQuery query, final HistoryEntry oldest)
    {
        if (lastDroppedNs < 0 || highestDroppedId < query.fromId() || lastDroppedNs < query.startNs() ||
            firstDroppedNs > query.endNs() || highestDroppedOrderId < query.orderId())
        {
            return false;
        }
        return query.isOldestFirst() || null == oldest ||
            (query.isByTime() ? lastDroppedNs >= oldest.timeNs() : highestDroppedId > oldest.entryId());
    }

    void image(final ModelImage image, final T nothing, final UnaryOperator<T> entry)
    {
        final Collection<T> saved = image.isReading() ? new ArrayList<>() : entries();
        image.each(saved, nothing, entry);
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
