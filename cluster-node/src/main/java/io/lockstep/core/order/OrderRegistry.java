package io.lockstep.core.order;

import io.lockstep.core.book.AccountOrders;
import io.lockstep.core.book.BookAllocator;
import io.lockstep.core.book.Order;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.book.OrdersById;
import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.sbe.order.ChainRole;

/**
 * Finds open and recently closed orders by order id or client order id. Among these orders a client order id is unique
 * per account.
 * <p>
 * An order is indexed as open ("listed") when it first rests in the book or waits for its stop price. An order that
 * closes at once skips those indexes.
 */
public final class OrderRegistry
{
    private final UBSCore ubs;
    private final BookAllocator memory;
    private final OrdersById openById;
    private final AccountOrders byAccount;
    private final ClientIdHash hash = new ClientIdHash();
    private final OpenOrderIndex index;
    private final ClosedOrders closed;
    private final TradedIdLog tradedIds = new TradedIdLog();
    private final Order found;
    private int openCount;
    private long idSearchCount;
    private boolean keepsTradedIds;

    public OrderRegistry(final UBSCore ubs, final ReferenceData referenceData, final BookAllocator memory)
    {
        this.ubs = ubs;
        this.memory = memory;
        openById = new OrdersById(memory);
        byAccount = new AccountOrders(memory);
        index = new OpenOrderIndex(memory, hash);
        closed = new ClosedOrders(ubs, referenceData, memory, this::onEvicted);
        found = memory.newView();
    }

    /** Sets the salt of client order id hashes. Call it before the first order, with the same value on every node. */
    public void idSecret(final long secret)
    {
        hash.secret(secret);
    }

    /** Returns the salted hash by which an account's client order id is looked up. */
    public int idHash(final long accountId, final RequestId clientOrderId)
    {
        return hash.of(accountId, clientOrderId);
    }

    public int openCount()
    {
        return openCount;
    }

    public boolean hasRoom()
    {
        return openCount < ExchangeLimits.MAX_OPEN_ORDERS;
    }

    public boolean hasRoomFor(final int count)
    {
        return openCount <= ExchangeLimits.MAX_OPEN_ORDERS - count;
    }

    /** Whether the account has at least {@code limit} open orders in the instrument. */
    public boolean hasOpen(final Account account, final int instrumentId, final int limit)
    {
        // Most accounts are below the limit even when all instruments are counted together. For them, the
        // per-instrument count need not be looked up.
        return account.openOrderCount() >= limit && index.count(account, instrumentId) >= limit;
    }

    /** Returns the open order with this id, or 0. */
    public int open(final long orderId)
    {
        return openById.get(orderId);
    }

    /** Returns the account's open order with this client order id, or 0. */
    public int open(final Account account, final RequestId clientOrderId)
    {
        return index.find(account, clientOrderId, hash.of(account.accountId(), clientOrderId));
    }

    /** Exposes the table of open orders for prefetching. */
    public OrdersById openById()
    {
        return openById;
    }

    /** Prefetches where the searches for closed orders start, given each {@link #idHash}. Overwrites the hashes. */
    public void prefetchClosedIds(final int[] idHashes, final int count)
    {
        tradedIds.prefetch(idHashes, count);
        closed.prefetchIds(idHashes, count);
    }

    /** For prefetching: counts the searches for client order ids. It is not replicated state. */
    public long idSearchCount()
    {
        return idSearchCount;
    }

    /** For prefetching: returns the likely open order for an {@link #idHash}, or 0, without reading a record. */
    public int peekOpen(final int idHash)
    {
        return index.peek(idHash);
    }

    /**
     * Returns the account's open or closed order with this valid client order id, or null. The flyweight is valid until
     * the next call.
     */
    public Order find(final Account account, final RequestId clientOrderId)
    {
        if (account.isGreatestId(clientOrderId))
        {
            return null;
        }
        idSearchCount++;
        final int idHash = hash.of(account.accountId(), clientOrderId);
        final int open = index.find(account, clientOrderId, idHash);
        return Order.NONE != open ? found.at(open) : closed.find(account.accountIndex(), clientOrderId, idHash);
    }

    /**
     * Returns the account's open or closed order with this order id, or null. The flyweight is valid until the next
     * call.
     */
    public Order find(final int accountIndex, final long orderId)
    {
        final int open = openById.get(orderId);
        return Order.NONE != open && found.at(open).accountIndex() == accountIndex ? found :
            closed.find(accountIndex, orderId);
    }

    /**
     * Whether an order of the account with this client order id has traded, and was evicted recently.
     *
     * @param mayReuseId true to ignore an order that its owner has cancelled.
     */
    public boolean hasTradedId(final Account account, final RequestId clientOrderId, final boolean mayReuseId)
    {
        return tradedIds.contains(hash.wide(account.accountId(), clientOrderId), mayReuseId);
    }

    /**
     * Whether {@link #hasTradedId} is worth a call.
     *
     * @param isGreatestId the result of {@link Account#isGreatestId}.
     */
    public boolean mayHaveTradedId(final boolean isGreatestId)
    {
        // The greatest-id shortcut is unsafe while keys from a snapshot remain. A restore derives an account's greatest
        // id from its retained orders only, so an evicted id may be greater.
        return isGreatestId ? tradedIds.hasRestoredKeys() : tradedIds.size() > 0;
    }

    private void onEvicted(final Order order)
    {
        if (keepsTradedIds && order.cumLots() > 0)
        {
            tradedIds.add(order.closedIdKey());
        }
    }

    public void keepsTradedIds(final boolean keepsTradedIds)
    {
        this.keepsTradedIds = keepsTradedIds;
    }

    public TradedIdLog tradedIds()
    {
        return tradedIds;
    }

    /** Creates an order's record, not yet in any book or index. Returns {@code view}, moved to the record. */
    public Order create(final OrderDraft draft, final Order view)
    {
        ubs.accountAt(draft.accountIndex).onClientOrderId(draft.clientOrderId);
        return memory.create(draft, view);
    }

    /**
     * Indexes an open order, unless it is already indexed. Its id must be higher than those of the account's other
     * indexed orders.
     */
    public void list(final Order order)
    {
        if (!order.isListed())
        {
            restoreOpen(order);
            addToOwner(order);
        }
    }

    private void addToOwner(final Order order)
    {
        final Account owner = order.owner();
        byAccount.append(owner, order);
        index.onOpened(owner, order);
    }

    /**
     * Indexes an open order from a snapshot. Orders may come in any sequence; {@link #endRestore} must follow the last.
     */
    public void restoreOpen(final Order order)
    {
        Invariants.require(openCount < ExchangeLimits.MAX_OPEN_ORDERS, "room for an order was checked");
        openCount++;
        order.isListed(true);
        openById.add(order);
    }

    /** Builds the per-account lists after a restore, given the ids of all open orders in ascending order. */
    public void endRestore(final long[] orderIds)
    {
        for (final long orderId : orderIds)
        {
            addToOwner(found.at(open(orderId)));
        }
    }

    /** Gives an indexed open order a new client order id, which no other order of the account may have. */
    public void rename(final Order order, final RequestId clientOrderId)
    {
        final int oldIdHash = hash.of(order);
        memory.rename(order, clientOrderId);
        index.onRenamed(order, oldIdHash);
        order.owner().onClientOrderId(clientOrderId);
    }

    /**
     * Moves an order to the closed orders. If their shared ring buffer is full, the oldest one is evicted. The order's
     * own record stays valid until {@link #discard}.
     *
     * @param status FILLED, CANCELED or EXPIRED.
     */
    public void end(final Order order, final OrderStatus status, final CloseReason reason, final ChainRole role)
    {
        final Account owner = order.owner();
        // Both branches give the same hash. The first compiles to fewer instructions.
        final long idHash = order.isPlain() ? hash.wide(owner.accountId(), order.plainClientOrderId()) :
            hash.wide(owner.accountId(), order.clientOrderId());
        if (order.isListed())
        {
            openCount--;
            openById.remove(order);
            byAccount.remove(owner, order);
            index.onClosed(owner, order, ClientIdHash.narrow(idHash));
        }
        closed.add(owner, order, idHash, status, reason, role);
    }

    public void discard(final Order order)
    {
        memory.discard(order);
    }

    public ClosedOrders closed()
    {
        return closed;
    }
}
