package io.lockstep.core.order;

import io.lockstep.core.book.AccountOrders;
import io.lockstep.core.book.BookMemory;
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

/**
 * Finds open and recently ended orders by order id or client order id. A client order id is unique per account among
 * them.
 * <p>
 * An open order is listed when it first rests in the book or waits for its stop price. An order that ends at once is
 * never listed as open.
 */
public final class OrderRegistry
{
    private final UBSCore ubs;
    private final BookMemory memory;
    private final OrdersById openById;
    private final AccountOrders byAccount;
    private final ClientIdHash hash = new ClientIdHash();
    private final OpenOrderIndex index;
    private final EndedOrders ended;
    private final Order found;
    private int openCount;

    /**
     * @param ubs           accounts.
     * @param referenceData instruments.
     * @param memory        records of open orders.
     */
    public OrderRegistry(final UBSCore ubs, final ReferenceData referenceData, final BookMemory memory)
    {
        this.ubs = ubs;
        this.memory = memory;
        openById = new OrdersById(memory);
        byAccount = new AccountOrders(memory);
        index = new OpenOrderIndex(memory, hash);
        ended = new EndedOrders(ubs, referenceData, memory);
        found = memory.newView();
    }

    /**
     * Set the secret before the first order. It must be the same on every node.
     *
     * @param secret part of each hash of a client's id.
     */
    public void idSecret(final long secret)
    {
        hash.secret(secret);
    }

    /**
     * @param accountId     owner.
     * @param clientOrderId the client's id.
     * @return hash of both, by which orders are found.
     */
    public int idHash(final long accountId, final RequestId clientOrderId)
    {
        return hash.of(accountId, clientOrderId);
    }

    /** @return number of open orders. */
    public int openCount()
    {
        return openCount;
    }

    /** @return whether another order can be opened. */
    public boolean hasRoom()
    {
        return openCount < ExchangeLimits.MAX_OPEN_ORDERS;
    }

    /**
     * @param count of orders.
     * @return whether this many more orders can be opened.
     */
    public boolean hasRoomFor(final int count)
    {
        return openCount <= ExchangeLimits.MAX_OPEN_ORDERS - count;
    }

    /**
     * @param account      owner.
     * @param instrumentId instrument.
     * @param limit        a number of orders, from 0.
     * @return whether the account has at least this many open orders in the instrument.
     */
    public boolean hasOpen(final Account account, final int instrumentId, final int limit)
    {
        // Most accounts are below the limit even over all instruments, which spares the second look-up.
        return account.openOrderCount() >= limit && index.count(account, instrumentId) >= limit;
    }

    /**
     * @param orderId any value.
     * @return the open order, or 0.
     */
    public int open(final long orderId)
    {
        return openById.get(orderId);
    }

    /**
     * @param account       owner.
     * @param clientOrderId the client's id.
     * @return the open order, or 0.
     */
    public int open(final Account account, final RequestId clientOrderId)
    {
        return index.find(account, clientOrderId, hash.of(account.accountId(), clientOrderId));
    }

    /** @return the table of open orders, for prefetching. */
    public OrdersById openById()
    {
        return openById;
    }

    /**
     * Find an open order without reading its record.
     *
     * @param idHash of an account and a client's id.
     * @return an open order, most likely this one, or 0.
     */
    public int peekOpen(final int idHash)
    {
        return index.peek(idHash);
    }

    /**
     * Prefetch what the check for a duplicate client order id will read.
     *
     * @param idHash of an account and a client's id.
     * @return a value that depends on the reads.
     */
    public long peekId(final int idHash)
    {
        return index.peek(idHash) + ended.peekId(idHash);
    }

    /**
     * Look an order up, open or ended.
     *
     * @param account       owner.
     * @param clientOrderId the client's id, valid.
     * @return the order, valid until the next call, or null.
     */
    public Order find(final Account account, final RequestId clientOrderId)
    {
        if (account.isGreatestId(clientOrderId))
        {
            return null;
        }
        final int idHash = hash.of(account.accountId(), clientOrderId);
        final int open = index.find(account, clientOrderId, idHash);
        return Order.NONE != open ? found.at(open) : ended.find(account.accountIndex(), clientOrderId, idHash);
    }

    /**
     * Look an order up, open or ended.
     *
     * @param accountIndex owner.
     * @param orderId      any value.
     * @return the order, valid until the next call, or null when the account has none with this id.
     */
    public Order find(final int accountIndex, final long orderId)
    {
        final int open = openById.get(orderId);
        return Order.NONE != open && found.at(open).accountIndex() == accountIndex ? found :
            ended.find(accountIndex, orderId);
    }

    /**
     * Create the record of an order. The order is in no book and not listed yet.
     *
     * @param draft fields of the order.
     * @param view  set to show the order.
     * @return the view.
     */
    public Order create(final OrderDraft draft, final Order view)
    {
        ubs.accountAt(draft.accountIndex).onClientOrderId(draft.clientOrderId);
        return memory.create(draft, view);
    }

    /**
     * List an order that rests in the book or waits for its stop price. Listing it again does nothing.
     *
     * @param order open order. Its id must be higher than those of its owner's other listed orders.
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
        byAccount.append(order);
        index.onOpened(order.owner(), order);
    }

    /**
     * List an open order from a snapshot. Orders may come in any sequence; {@link #endRestore} must follow the last.
     *
     * @param order open order.
     */
    public void restoreOpen(final Order order)
    {
        Invariants.require(openCount < ExchangeLimits.MAX_OPEN_ORDERS, "room for an order was checked");
        openCount++;
        order.isListed(true);
        openById.add(order);
    }

    /**
     * Complete the lists of open orders by account after a restore.
     *
     * @param orderIds of all open orders, ascending.
     */
    public void endRestore(final long[] orderIds)
    {
        for (final long orderId : orderIds)
        {
            addToOwner(found.at(open(orderId)));
        }
    }

    /**
     * Give an open order another client order id.
     *
     * @param order         open and listed.
     * @param clientOrderId that no other order of its owner has.
     */
    public void rename(final Order order, final RequestId clientOrderId)
    {
        final int oldIdHash = hash.of(order);
        memory.rename(order, clientOrderId);
        index.onRenamed(order, oldIdHash);
        order.owner().onClientOrderId(clientOrderId);
    }

    /**
     * Move an order to the ended ones. At the bound the oldest ended order is forgotten. The order's own record stays
     * until {@link #discard}.
     *
     * @param order  that was open.
     * @param status FILLED, CANCELED or EXPIRED.
     * @param reason why.
     */
    public void end(final Order order, final OrderStatus status, final CloseReason reason)
    {
        final int idHash = hash.of(order);
        if (order.isListed())
        {
            openCount--;
            openById.remove(order);
            byAccount.remove(order);
            index.onEnded(order.owner(), order, idHash);
        }
        ended.add(order, idHash, status, reason);
    }

    /**
     * Free the record of an order.
     *
     * @param order that ended. Nothing may refer to it any more.
     */
    public void discard(final Order order)
    {
        memory.discard(order);
    }

    /** @return the orders that have ended. */
    public EndedOrders ended()
    {
        return ended;
    }
}
