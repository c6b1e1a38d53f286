package io.lockstep.gateway.model.order;

import io.lockstep.projection.KeyedSet;
import io.lockstep.projection.OrderView;

import java.security.SecureRandom;

/** Indexes orders by account and client order id. An id maps to one order at a time. Not thread-safe. */
public final class ClientOrderIdIndex
{
    /** A random seed prevents hash flooding, since clients choose the ids. */
    private static final long SEED = new SecureRandom().nextLong();

    private final KeyedSet<OrderView> orders =
        new KeyedSet<>((order) -> keyOf(order.accountId(), order.clientOrderId()));

    private static long keyOf(final long accountId, final String clientOrderId)
    {
        long key = KeyedSet.mix(SEED ^ accountId);
        for (int i = 0; i < clientOrderId.length(); i++)
        {
            key = 7 == i % 8 ? KeyedSet.mix(key) : Long.rotateLeft(key, Byte.SIZE);
            key ^= clientOrderId.charAt(i);
        }
        return key;
    }

    public OrderView find(final long accountId, final String clientOrderId)
    {
        return null == clientOrderId ? null : orders.find(
            keyOf(accountId, clientOrderId),
            (order) -> accountId == order.accountId() && clientOrderId.equals(order.clientOrderId()));
    }

    /** Replaces any earlier order with the same client order id. */
    public void put(final OrderView order)
    {
        final OrderView other = find(order.accountId(), order.clientOrderId());
        if (null != other)
        {
            orders.remove(other);
        }
        orders.add(order);
    }

    /**
     * Adds a saved order. If several orders share a client order id, the id maps to the open one, or else to the one
     * that closed last.
     */
    public void restore(final OrderView order)
    {
        final OrderView other = order.isOpen() ? null : find(order.accountId(), order.clientOrderId());
        if (null == other || (!other.isOpen() && other.updateEventSeq() < order.updateEventSeq()))
        {
            put(order);
        }
    }

    public void remove(final OrderView order)
    {
        orders.remove(order);
    }
}
