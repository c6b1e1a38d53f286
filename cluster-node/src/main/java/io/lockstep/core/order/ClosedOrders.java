package io.lockstep.core.order;

import io.lockstep.core.book.BookAllocator;
import io.lockstep.core.book.ClosedOrderRing;
import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.sbe.order.ChainRole;

/**
 * Retains recently closed orders, so that a resent command is deduplicated and gets its original answer.
 * <p>
 * The latest closed orders of all accounts are in one ring buffer, called the window. When an order is evicted from the
 * window but is still one of its account's last few, it moves to the account's own short list of kept orders. The
 * package documentation has a diagram.
 */
public final class ClosedOrders
{
    private static final int WINDOW = ExchangeLimits.MAX_CLOSED_ORDERS;
    private static final int CAPACITY = Integer.highestOneBit(2 * WINDOW - 1);
    private static final int MASK = CAPACITY - 1;
    private static final int NONE = 0;
    /** Orders are indexed and prefetched in batches of this size, so that cache misses overlap. A power of two. */
    private static final int BATCH = Math.min(128, CAPACITY);

    private final UBSCore ubs;
    private final BookAllocator memory;
    private final EvictionListener listener;
    private final ClosedOrderRing ring;
    /** Head of each order id hash chain, as a ring position. Positions count from 1, and 0 ends a chain. */
    private final int[] latestById = new int[CAPACITY];
    private final ClosedOrderIdFilter idFilter = new ClosedOrderIdFilter(WINDOW, CAPACITY);
    private final int[] unlistedIdHashes = new int[BATCH];
    private final int[] unlistedBuckets = new int[BATCH];
    private final int[] unlistedGroups = new int[BATCH];
    private final int[] evictedAccounts = new int[BATCH];
    private final Order kept;
    private final Order lastKept;
    private int next;
    private int size;
    private int unlistedCount;
    /** Keeps the JIT compiler from eliminating the prefetching reads. */
    private long sum;

    /** Gets each order just before it is forgotten. */
    interface EvictionListener
    {
        void onEvicted(Order order);
    }

    ClosedOrders(
        final UBSCore ubs,
        final ReferenceData referenceData,
        final BookAllocator memory,
        final EvictionListener listener)
    {
        this.listener = listener;
        this.ubs = ubs;
        this.memory = memory;
        ring = new ClosedOrderRing(CAPACITY, ubs, referenceData);
        kept = memory.newView();
        lastKept = memory.newView();
    }

    void add(
        final Account owner,
        final Order order,
        final long idHash,
        final OrderStatus status,
        final CloseReason reason,
        final ChainRole role)
    {
        assert owner.accountIndex() == order.accountIndex();
        if (WINDOW == size)
        {
            leaveWindow();
        }
        ring.put(next, order).onClosed(status, reason, role, TradedIdLog.key(idHash, reason.isCancelByOwner()));
        next = next + 1 & MASK;
        size++;
        unlistedIdHashes[unlistedCount] = ClientIdHash.narrow(idHash);
        unlistedBuckets[unlistedCount++] = (int)order.orderId() & MASK;
        count(owner);
        if (0 == (next & (BATCH - 1) / 2))
        {
            doBatchWork();
        }
    }

    /** The two jobs are half a batch apart, so that no command waits for both. */
    private void doBatchWork()
    {
        if (0 == (next & BATCH - 1))
        {
            prefetchEvictions();
        }
        else
        {
            prefetchIndexes();
            listLatest();
        }
    }

    /** Prefetches the ring entries of the next batch, and the accounts whose orders it evicts. */
    private void prefetchEvictions()
    {
        ring.prefetch(next, evictedAccounts);
        ubs.prefetchAccounts(evictedAccounts, BATCH);
    }

    /** Prefetches the index entries that {@link #listLatest} changes. */
    private void prefetchIndexes()
    {
        idFilter.prefetch(unlistedIdHashes, unlistedCount, unlistedGroups);
        int read = 0;
        for (int i = 0; i < unlistedCount; i++)
        {
            read += latestById[unlistedBuckets[i]];
        }
        sum += read;
    }

    /** Adds the current batch of orders to the hash chains and the Bloom filter. */
    private void listLatest()
    {
        final int count = unlistedCount;
        final int first = next - count;
        for (int i = 0; i < count; i++)
        {
            final int index = first + i & MASK;
            final int position = index + 1;
            final Order latest = ring.at(index);
            final int bucket = unlistedBuckets[i];
            latest.nextById(latestById[bucket]);
            latestById[bucket] = position;
            latest.nextOfAccount(idFilter.add(unlistedIdHashes[i], position));
        }
        unlistedCount = 0;
    }

    private void count(final Account account)
    {
        account.addRecentOrders(1);
        // An account keeps older orders only while it has too few in the shared window. The count in the window is
        // tested first, which usually avoids reading the second cache line of the account's record.
        if (account.recentOrderCount() <= ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT &&
            account.keptOrderCount() > 0 &&
            account.recentOrderCount() + account.keptOrderCount() > ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT)
        {
            forgetOldestKept(account);
        }
    }

    private void forgetOldestKept(final Account account)
    {
        kept.at(account.firstKeptOrder());
        account.onOrderForgotten(kept.requestTimeNs());
        listener.onEvicted(kept);
        account.keptOrders(1 == account.keptOrderCount() ? Order.NONE : kept.next(), account.keptOrderCount() - 1);
        memory.discard(kept);
    }

    private void leaveWindow()
    {
        final Order oldest = ring.at(next - size & MASK);
        final Account account = oldest.owner();
        if (account.recentOrderCount() > ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT)
        {
            account.onOrderForgotten(oldest.requestTimeNs());
            listener.onEvicted(oldest);
        }
        else
        {
            keep(oldest, account);
        }
        account.addRecentOrders(-1);
        size--;
    }

    /**
     * Appends a copy of an order to its account's list of kept orders. Called when the order is evicted from the shared
     * window of closed orders, but is still one of the account's last few.
     */
    private void keep(final Order oldest, final Account account)
    {
        final int keptCount = account.keptOrderCount();
        final int ref = memory.copy(oldest, kept).ref();
        if (0 == keptCount)
        {
            account.keptOrders(ref, 1);
        }
        else
        {
            lastKept.at(account.lastKeptOrder()).next(ref);
            account.keptOrders(account.firstKeptOrder(), keptCount + 1);
        }
        account.onOrderKept(ref, oldest.clientOrderId());
    }

    /** Prefetches the cache lines where the searches for client order ids start. Overwrites the hashes. */
    void prefetchIds(final int[] idHashes, final int count)
    {
        idFilter.prefetch(idHashes, count, idHashes);
    }

    /** Returns the account's closed order with this client order id, or null. Valid until the next call. */
    Order find(final int accountIndex, final RequestId id, final int idHash)
    {
        listLatest();
        int position = inWindow(idFilter.latest(idHash), -1);
        while (NONE != position)
        {
            final Order order = ring.at(position - 1);
            if (order.isOf(accountIndex, id))
            {
                return order;
            }
            position = inWindow(order.nextOfAccount(), age(position));
        }
        return findKept(accountIndex, id);
    }

    /**
     * Searches only the closed orders that the account has kept after their eviction from the shared window. Returns
     * the latest one with this client order id, or null.
     */
    private Order findKept(final int accountIndex, final RequestId id)
    {
        final Account account = ubs.accountAt(accountIndex);
        if (!account.mayHaveKept(id))
        {
            return null;
        }
        int found = Order.NONE;
        kept.at(account.firstKeptOrder());
        for (int left = account.keptOrderCount(); left > 0; left--)
        {
            if (kept.isOf(accountIndex, id))
            {
                found = kept.ref();
            }
            kept.at(kept.next());
        }
        return Order.NONE == found ? null : kept.at(found);
    }

    /** Returns the account's closed order with this order id, or null. Valid until the next call. */
    Order find(final int accountIndex, final long orderId)
    {
        listLatest();
        int position = inWindow(latestById[(int)orderId & MASK], -1);
        while (NONE != position)
        {
            final Order order = ring.at(position - 1);
            if (order.orderId() == orderId)
            {
                return order.accountIndex() == accountIndex ? order : null;
            }
            position = inWindow(order.nextById(), age(position));
        }
        final Account account = ubs.accountAt(accountIndex);
        kept.at(account.firstKeptOrder());
        for (int left = account.keptOrderCount(); left > 0; left--)
        {
            if (kept.orderId() == orderId)
            {
                return kept;
            }
            kept.at(kept.next());
        }
        return null;
    }

    /** Returns the number of orders that closed after the one at a ring position. */
    private int age(final int position)
    {
        return next - position & MASK;
    }

    /**
     * Returns the ring position that a hash chain link points to, or NONE if the chain ends here. Evicted orders are
     * never unlinked, so a link may be stale. A valid link leads to an older order that is still retained; a link to a
     * younger order means that the ring has overwritten that position.
     */
    private int inWindow(final int position, final int ageBefore)
    {
        return NONE != position && age(position) > ageBefore && age(position) < size ? position : NONE;
    }

    /**
     * Returns a closed order that the account has kept after its eviction from the shared window. The flyweight is
     * valid until the next call.
     *
     * @param number 0 for the oldest; below {@link Account#keptOrderCount}.
     */
    public Order keptOrder(final int accountIndex, final int number)
    {
        kept.at(ubs.accountAt(accountIndex).firstKeptOrder());
        for (int i = 0; i < number; i++)
        {
            kept.at(kept.next());
        }
        return kept;
    }

    public int windowCount()
    {
        return size;
    }

    /**
     * Returns one of the recently closed orders in the window that all accounts share. The flyweight is valid until the
     * next call.
     *
     * @param number 0 for the oldest; below {@link #windowCount}.
     */
    public Order windowOrder(final int number)
    {
        return ring.at(next - size + number & MASK);
    }

    /** Returns the order that has closed last. The flyweight is valid until the next call. */
    public Order latest()
    {
        return windowOrder(size - 1);
    }

    /** Returns an upper bound on the bytes that the recently closed orders use in the ring buffer. */
    public long recordBytes()
    {
        return size * ClosedOrderRing.RECORD_BYTES;
    }
}
