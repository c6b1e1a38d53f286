package io.lockstep.core;

import io.lockstep.core.order.OrderLists;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;

/** Looks up a client's id for a command that is rejected before the core. Such a reject must not deny its effect. */
public final class KnownIds
{
    private final ExchangeState state;

    KnownIds(final ExchangeState state)
    {
        this.state = state;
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
        return null != account && (OrderLists.NONE !=
            state.lists.find(account.accountIndex(), clientId, state.orders.idHash(accountId, clientId)) ||
            null != state.orders.find(account, clientId));
    }
}
