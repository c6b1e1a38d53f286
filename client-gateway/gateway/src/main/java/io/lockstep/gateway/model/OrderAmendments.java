package io.lockstep.gateway.model;

import io.lockstep.projection.OrderView;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.List;

/**
 * How the owners of the orders that are kept changed their quantities. Mutable; only the read model's thread touches
 * it.
 */
public final class OrderAmendments
{
    private static final int MAX_OF_ORDER = 1_000;
    private static final int MAX_OF_ALL_ORDERS = 100_000;
    /** Images of older formats have no amendments. */
    private static final int FIRST_FORMAT = 4;

    private final Long2ObjectHashMap<History<OrderAmendment>> byOrderId = new Long2ObjectHashMap<>();
    private final HistoryPool<OrderAmendment> pool = new HistoryPool<>(MAX_OF_ORDER, MAX_OF_ALL_ORDERS);
    /** The newest order that came from where amendments are not told, and the last event that may have been one. */
    private long lastMissingOrderId;
    private long lastMissingEventSeq;

    /**
     * Amendments of an order, the oldest first.
     *
     * @param orderId      of an order that the model has.
     * @param fromEventSeq first event that is wanted.
     * @param limit        amendments at most.
     * @return them; they are all only if the first event is after {@link #lastMissing}.
     */
    public List<OrderAmendment> of(final long orderId, final long fromEventSeq, final int limit)
    {
        final History<OrderAmendment> known = byOrderId.get(orderId);
        return null == known ? List.of() : known.entries().stream()
            .filter((amendment) -> amendment.eventSeq() >= fromEventSeq).limit(limit).toList();
    }

    /**
     * Up to where amendments of an order may be missing.
     *
     * @param orderId of an order that the model has.
     * @return sequence of an event; 0 when all are there.
     */
    public long lastMissing(final long orderId)
    {
        final History<OrderAmendment> known = byOrderId.get(orderId);
        return Math.max(
            orderId <= lastMissingOrderId ? lastMissingEventSeq : 0, null == known ? 0 : known.highestDroppedId());
    }

    int count()
    {
        return pool.entryCount();
    }

    void add(final long orderId, final OrderAmendment amendment)
    {
        pool.add(byOrderId.computeIfAbsent(orderId, (id) -> new History<>()), amendment);
    }

    /** An order is no longer kept. */
    void forget(final long orderId)
    {
        final History<OrderAmendment> known = byOrderId.remove(orderId);
        if (null != known)
        {
            pool.remove(known);
        }
    }

    /** An order is known as it is now, and not how it came to be so. */
    void miss(final OrderView order)
    {
        lastMissingOrderId = Math.max(lastMissingOrderId, order.orderId());
        lastMissingEventSeq = Math.max(lastMissingEventSeq, order.updateEventSeq());
    }

    /** What belongs to no order. */
    void image(final ModelImage image)
    {
        if (image.isSince(FIRST_FORMAT))
        {
            lastMissingOrderId = image.value(lastMissingOrderId);
            lastMissingEventSeq = image.value(lastMissingEventSeq);
        }
    }

    /** Amendments of an order, which was written or read just before. */
    void image(final ModelImage image, final OrderView order)
    {
        if (!image.isSince(FIRST_FORMAT))
        {
            if (image.isReading())
            {
                miss(order);
            }
            return;
        }
        if (image.value(byOrderId.containsKey(order.orderId())))
        {
            pool.image(
                image, byOrderId.computeIfAbsent(order.orderId(), (id) -> new History<>()), OrderAmendment.NONE,
                (amendment) -> amendment.image(image));
        }
    }
}
