package io.lockstep.gateway.model.order;

import io.lockstep.projection.KeyedSet;
import io.lockstep.projection.OrderView;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;

/** Indexes orders by account and client order id. An id maps to one order at a time. Not thread-safe. */
public final class ClientOrderIdIndex
{
    /** A random seed prevents hash flooding, since clients choose the ids. */
    private static final long SEED = new SecureRandom().nextLong();

    private final KeyedSet<OrderView> orders =
        new KeyedSet<>((order) -> keyOf(order.accountId(), order.clientOrderIdBytes()));

    private static long keyOf(final long accountId, final byte[] clientOrderId)
    {
        long key = KeyedSet.mix(SEED ^ accountId);
        for (int i = 0; i < clientOrderId.length; i++)
        {
            key = 7 == i % 8 ? KeyedSet.mix(key) : Long.rotateLeft(key, Byte.SIZE);
            key ^= clientOrderId[i] & 0xFF;
        }
        return key;
    }

    public OrderView find(final long accountId, final String clientOrderId)
    {
        return null == clientOrderId ? null : orders.find(
            keyOf(accountId, clientOrderId.getBytes(StandardCharsets.ISO_8859_1)),
            (order) -> accountId == order.accountId() && clientOrderId.equals(order.clientOrderId()));
    }

    private OrderView namesakeOf(final OrderView order)
    {
        return orders.find(
            keyOf(order.accountId(), order.clientOrderIdBytes()),
            (other) -> order.accountId() == other.accountId() &&
            Arrays.equals(order.clientOrderIdBytes(), other.clientOrderIdBytes()));
    }

    /** Replaces any earlier order with the same client order id. */
    public void put(final OrderView order)
    {
        final OrderView other = namesakeOf(order);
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
        final OrderView other = order.isOpen() ? null : namesakeOf(order);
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
