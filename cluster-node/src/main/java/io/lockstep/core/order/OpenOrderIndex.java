package io.lockstep.core.order;

import io.lockstep.core.book.BookAllocator;
import io.lockstep.core.book.Order;
import io.lockstep.core.types.HashIndex;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import org.agrona.collections.Long2LongCounterMap;

import java.util.Arrays;

/**
 * Finds an account's open orders by client order id, and counts them per instrument.
 * <p>
 * Maintaining these two hash tables costs two cache misses when an order opens and two when it closes. A client seldom
 * needs the tables if its client order ids increase and it cancels by order id. An account is therefore indexed lazily,
 * from its first look-up among open orders until the last one closes. Results are the same whether or not the account
 * was indexed before.
 * <p>
 * The count is needed when an account nears an instrument's open order limit, and for planning fills with self-trade
 * prevention.
 */
final class OpenOrderIndex
{
    /** An account with this many open orders is indexed eagerly, which bounds the cost of its first look-up. */
    static final int MAX_UNINDEXED_ORDERS = 2_048;
    private static final int COUNT_SHARDS = 256;

    private final HashIndex byClientId = new HashIndex(4096);
    /** Sharded by account, so that no command rehashes all counts. */
    private final Long2LongCounterMap[] counts = new Long2LongCounterMap[COUNT_SHARDS];
    private final ClientIdHash hash;
    private final Order view;

    OpenOrderIndex(final BookAllocator memory, final ClientIdHash hash)
    {
        this.hash = hash;
        view = memory.newView();
        Arrays.setAll(counts, (shard) -> new Long2LongCounterMap(0));
    }

    /** Call this after an order was added to its account's list. */
    void onOpened(final Account owner, final Order order)
    {
        if (owner.isIndexed())
        {
            add(order);
        }
        else if (owner.openOrderCount() >= MAX_UNINDEXED_ORDERS)
        {
            index(owner);
        }
    }

    /** Call this after an order was removed from its account's list. */
    void onClosed(final Account owner, final Order order, final int idHash)
    {
        if (owner.isIndexed())
        {
            byClientId.remove(slotHash(idHash), order.ref());
            counts(order.accountIndex()).decrementAndGet(key(order.accountIndex(), order.instrumentId()));
            owner.isIndexed(owner.openOrderCount() > 0);
        }
    }

    /** Call this after an order's client order id has changed. */
    void onRenamed(final Order order, final int oldIdHash)
    {
        if (order.owner().isIndexed())
        {
            byClientId.remove(slotHash(oldIdHash), order.ref());
            byClientId.add(slotHash(hash.of(order)), order.ref());
        }
    }

    /** Returns the account's open order with this client order id, or 0. */
    int find(final Account account, final RequestId clientOrderId, final int idHash)
    {
        if (0 == account.openOrderCount())
        {
            return Order.NONE;
        }
        index(account);
        final long slotHash = slotHash(idHash);
        for (int slot = byClientId.first(slotHash); HashIndex.MISSING != slot; slot = byClientId.next(slotHash, slot))
        {
            if (view.at(byClientId.reference(slotHash, slot)).isOf(account.accountIndex(), clientOrderId))
            {
                return view.ref();
            }
        }
        return Order.NONE;
    }

    /** For prefetching: returns the likely open order for this hash, or 0, without reading a record. */
    int peek(final int idHash)
    {
        return (int)byClientId.peek(slotHash(idHash));
    }

    /** Number of the account's open orders in an instrument. */
    long count(final Account account, final int instrumentId)
    {
        index(account);
        return counts(account.accountIndex()).get(key(account.accountIndex(), instrumentId));
    }

    private void index(final Account account)
    {
        if (!account.isIndexed())
        {
            account.isIndexed(true);
            for (int next = account.firstOrder(); Order.NONE != next; next = view.nextOfAccount())
            {
                add(view.at(next));
            }
        }
    }

    private void add(final Order order)
    {
        byClientId.add(slotHash(hash.of(order)), order.ref());
        counts(order.accountIndex()).incrementAndGet(key(order.accountIndex(), order.instrumentId()));
    }

    private Long2LongCounterMap counts(final int accountIndex)
    {
        return counts[accountIndex & COUNT_SHARDS - 1];
    }

    private static long slotHash(final int idHash)
    {
        return (long)idHash << Integer.SIZE;
    }

    private static long key(final int accountIndex, final int instrumentId)
    {
        return (long)accountIndex << Integer.SIZE | instrumentId;
    }
}
