package io.lockstep.gateway.model.order;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.BoundedHistory;
import io.lockstep.gateway.model.history.HistoryEvictor;
import io.lockstep.projection.OrderView;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.List;

/** The amendment history of each retained order. Confined to the read model's thread. */
public final class OrderAmendments
{
    private static final int MAX_OF_ORDER = 1_000;
    private static final int MAX_OF_ALL_ORDERS = 100_000;
    /** The first format version that stores amendments. */
    private static final int FIRST_FORMAT = 4;

    private final Long2ObjectHashMap<BoundedHistory<OrderAmendment>> byOrderId = new Long2ObjectHashMap<>();
    private final HistoryEvictor<OrderAmendment> pool = new HistoryEvictor<>(MAX_OF_ORDER, MAX_OF_ALL_ORDERS);
    /**
     * The highest order id and event sequence of the orders that were loaded without their amendments, from a node
     * snapshot or an older format.
     */
    private long lastMissingOrderId;
    private long lastMissingEventSeq;

    /**
     * Returns an order's amendments, oldest first. They are complete only if {@code fromEventSeq} is after {@link
     * #lastMissing}.
     */
    public List<OrderAmendment> of(final long orderId, final long fromEventSeq, final int limit)
    {
        final BoundedHistory<OrderAmendment> known = byOrderId.get(orderId);
        return null == known ? List.of() : known.entries().stream()
            .filter((amendment) -> amendment.eventSeq() >= fromEventSeq).limit(limit).toList();
    }

    /** The event sequence up to which an order's amendments may be missing; 0 if they are complete. */
    public long lastMissing(final long orderId)
    {
        final BoundedHistory<OrderAmendment> known = byOrderId.get(orderId);
        return Math.max(
            orderId <= lastMissingOrderId ? lastMissingEventSeq : 0, null == known ? 0 : known.highestDroppedId());
    }

    public int count()
    {
        return pool.entryCount();
    }

    public void add(final long orderId, final OrderAmendment amendment)
    {
        pool.add(byOrderId.computeIfAbsent(orderId, (id) -> new BoundedHistory<>()), amendment);
    }

    /** Drops the amendments of an evicted order. */
    public void evict(final long orderId)
    {
        final BoundedHistory<OrderAmendment> known = byOrderId.remove(orderId);
        if (null != known)
        {
            pool.remove(known);
        }
    }

    /** Records that an order was loaded without its earlier amendments. */
    public void markMissing(final OrderView order)
    {
        lastMissingOrderId = Math.max(lastMissingOrderId, order.orderId());
        lastMissingEventSeq = Math.max(lastMissingEventSeq, order.updateEventSeq());
    }

    /** Saves or loads the bounds of the missing amendments. */
    public void image(final ModelSerializer image)
    {
        if (image.isSince(FIRST_FORMAT))
        {
            lastMissingOrderId = image.value(lastMissingOrderId);
            lastMissingEventSeq = image.value(lastMissingEventSeq);
        }
    }

    /** Saves or loads an order's amendments, directly after the order itself. */
    public void image(final ModelSerializer image, final OrderView order)
    {
        if (!image.isSince(FIRST_FORMAT))
        {
            if (image.isReading())
            {
                markMissing(order);
            }
            return;
        }
        image(image, order.orderId());
    }

    /** Saves the amendments of an order. To load them, use {@link #image(ModelSerializer, OrderView)}. */
    public void image(final ModelSerializer image, final long orderId)
    {
        if (image.isSince(FIRST_FORMAT) && image.value(byOrderId.containsKey(orderId)))
        {
            pool.image(
                image, byOrderId.computeIfAbsent(orderId, (id) -> new BoundedHistory<>()), OrderAmendment.NONE,
                (amendment) -> amendment.image(image));
        }
    }
}
