package io.lockstep.gateway.model.order;

import io.lockstep.gateway.model.history.ClosedOrderStore;
import io.lockstep.projection.KeyedSet;
import io.lockstep.projection.OrderView;
import org.agrona.collections.Long2LongHashMap;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.function.Predicate;

import static io.lockstep.gateway.model.history.ClosedOrderStore.NO_SLOT;

/** Indexes orders by account and client order id. An id maps to one order at a time. Not thread-safe. */
public final class ClientOrderIdIndex
{
    /** A random seed prevents hash flooding, since clients choose the ids. */
    private static final long SEED = new SecureRandom().nextLong();

    private final KeyedSet<OrderView> openOrders = new KeyedSet<>(ClientOrderIdIndex::keyOf);
    /**
     * If two client order ids hash to the same 64-bit key, the older order is not found here, and the cluster or the
     * store must supply it.
     */
    private final Long2LongHashMap closedSlotByKey = new Long2LongHashMap(NO_SLOT);
    private final byte[] evictedId = new byte[ClosedOrderStore.MAX_ID_LENGTH];
    private final ClosedOrderStore closedOrders;

    public ClientOrderIdIndex(final ClosedOrderStore closedOrders)
    {
        this.closedOrders = closedOrders;
    }

    private static long keyOf(final OrderView order)
    {
        return keyOf(order.accountId(), order.clientOrderIdBytes(), order.clientOrderIdBytes().length);
    }

    private static long keyOf(final long accountId, final byte[] clientOrderId, final int length)
    {
        long key = KeyedSet.mix(SEED ^ accountId);
        for (int i = 0; i < length; i++)
        {
            key = 7 == i % 8 ? KeyedSet.mix(key) : Long.rotateLeft(key, Byte.SIZE);
            key ^= clientOrderId[i] & 0xFF;
        }
        return key;
    }

    public OrderView find(final long accountId, final String clientOrderId)
    {
        if (null == clientOrderId)
        {
            return null;
        }
        final byte[] id = clientOrderId.getBytes(StandardCharsets.ISO_8859_1);
        final long key = keyOf(accountId, id, id.length);
        final Predicate<OrderView> isMeant =
            (order) -> accountId == order.accountId() && clientOrderId.equals(order.clientOrderId());
        final int slot = (int)closedSlotByKey.get(key);
        final OrderView closed = NO_SLOT == slot ? null : closedOrders.at(slot).order();

        return null != closed && isMeant.test(closed) ? closed : openOrders.find(key, isMeant);
    }

    private OrderView openNamesakeOf(final OrderView order, final long key)
    {
        return openOrders.find(key, (other) -> order.accountId() == other.accountId() &&
            Arrays.equals(order.clientOrderIdBytes(), other.clientOrderIdBytes()));
    }

    /** Replaces any earlier order with the same client order id. */
    public void putOpen(final OrderView order)
    {
        final long key = keyOf(order);
        final OrderView other = openNamesakeOf(order, key);
        if (null != other)
        {
            openOrders.remove(other);
        }
        closedSlotByKey.remove(key);
        openOrders.add(order);
    }

    public void removeOpen(final OrderView order)
    {
        openOrders.remove(order);
    }

    /** The order keeps its id, unless a later order has taken it. */
    public void onClosed(final OrderView order, final ClosedOrderStore.Entry entry)
    {
        if (openOrders.remove(order))
        {
            closedSlotByKey.put(keyOf(order), entry.slot());
        }
    }

    /**
     * Adds a saved order. If several orders share a client order id, the id maps to the open one, or else to the one
     * that closed last.
     */
    public void restoreClosed(final OrderView order, final ClosedOrderStore.Entry entry)
    {
        final long key = keyOf(order);
        final int slot = (int)closedSlotByKey.get(key);
        final boolean isLatest = NO_SLOT == slot || closedOrders.at(slot).eventSeq() < order.updateEventSeq();
        if (isLatest && null == openNamesakeOf(order, key))
        {
            closedSlotByKey.put(key, entry.slot());
        }
    }

    public void evict(final ClosedOrderStore.Entry entry)
    {
        final long key = keyOf(entry.accountId(), evictedId, entry.getClientOrderId(evictedId));
        if (entry.slot() == closedSlotByKey.get(key))
        {
            closedSlotByKey.remove(key);
        }
    }
}
