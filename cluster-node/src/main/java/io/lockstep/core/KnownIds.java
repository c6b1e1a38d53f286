package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.money.PendingWithdrawals;
import io.lockstep.core.money.TransferLog;
import io.lockstep.core.order.OrderLists;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;

/** Looks up a client's ids for the service, which rejects some commands before the core. It changes nothing. */
public final class KnownIds
{
    private final ExchangeState state;
    private final Order order;

    KnownIds(final ExchangeState state)
    {
        this.state = state;
        order = state.memory.newView();
    }

    public boolean hasTransfer(final long accountId, final RequestId transferId)
    {
        return TransferLog.NONE != state.transfers.find(accountId, transferId) ||
            PendingWithdrawals.NONE != state.withdrawals.find(accountId, transferId);
    }

    /** Whether the account has an order, open or recently closed, or an open list with this client id. */
    public boolean hasOrder(final long accountId, final RequestId clientId)
    {
        final Account account = state.ubs.account(accountId);
        return null != account && (OrderLists.NONE != findList(account, clientId) ||
            null != state.orders.find(account, clientId) || hasTradedId(account, clientId));
    }

    private boolean hasTradedId(final Account account, final RequestId clientId)
    {
        return state.orders.mayHaveTradedId(account.isGreatestId(clientId)) &&
            state.orders.hasTradedId(account, clientId, false);
    }

    /** Whether a command with this request time may repeat one that the account has forgotten. */
    public boolean isForgotten(final long accountId, final long requestTimeNs)
    {
        final Account account = state.ubs.account(accountId);
        return null != account && requestTimeNs <= account.forgottenRequestTimeNs();
    }

    /** Whether the account has an open order with this client order id, whose latest request is later than a time. */
    public boolean hasOrderAfter(final long accountId, final RequestId clientOrderId, final long requestTimeNs)
    {
        final Account account = state.ubs.account(accountId);
        return null != account && isAfter(state.orders.open(account, clientOrderId), requestTimeNs);
    }

    /** As {@link #hasOrderAfter}, for the orders of the list with this client list id. */
    public boolean hasListAfter(final long accountId, final RequestId clientListId, final long requestTimeNs)
    {
        final Account account = state.ubs.account(accountId);
        final int list = null == account ? OrderLists.NONE : findList(account, clientListId);
        for (int i = 0; OrderLists.NONE != list && i < state.lists.contingencyType(list).orderCount(); i++)
        {
            if (isAfter(state.orders.open(state.lists.listId(list) + i), requestTimeNs))
            {
                return true;
            }
        }
        return false;
    }

    private int findList(final Account account, final RequestId clientListId)
    {
        return state.lists.find(
            account.accountIndex(), clientListId, state.orders.idHash(account.accountId(), clientListId));
    }

    private boolean isAfter(final int openOrder, final long requestTimeNs)
    {
        return Order.NONE != openOrder && order.at(openOrder).requestTimeNs() > requestTimeNs;
    }
}
