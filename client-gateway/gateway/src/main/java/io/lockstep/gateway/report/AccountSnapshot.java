package io.lockstep.gateway.report;

import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.BalanceView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.AccountStatus;

import java.util.List;

/** Copies of an account's open orders and balances, after its report {@code accountSeq} and before its next. */
record AccountSnapshot(
    long accountId,
    long accountSeq,
    long eventSeq,
    long timeNs,
    AccountStatus status,
    List<OrderInfo> orders,
    List<BalanceView> balances)
{
    /** An account that does not exist yet is empty. */
    static AccountSnapshot of(final ReadModel model, final long accountId, final long accountSeq)
    {
        final AccountView account = model.account(accountId);
        return new AccountSnapshot(accountId, accountSeq, model.eventSeq(), model.clusterTimeNs(),
            null == account ? AccountStatus.NULL_VAL : account.status(),
            null == account ? List.of() :
                account.openOrders((order) -> true).stream().map(OrderView::snapshotOf).toList(),
            null == account ? List.of() : List.copyOf(account.balances()));
    }
}
