package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.limit.LimitKind;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;

/**
 * Receives the whole state of the core. The order of the calls depends only on the state, so it is the same on every
 * node. The snapshot and the state hash are both visitors, so they cover the same state.
 * <p>
 * Amounts are in minor units.
 */
public interface StateVisitor
{
    /** Called first, in asset id order. {@code netDeposits} is deposits less withdrawals. */
    void onAsset(Asset asset, long netDeposits);

    /** Called in instrument id order. */
    void onInstrument(Instrument instrument);

    /** Called in account id order. The account's balances follow. */
    void onAccount(Account account);

    /** Called in asset id order for each balance that was ever opened. The version counts its changes. */
    void onBalance(Account account, int assetId, long available, long held, long version);

    /**
     * Called for each open order, by instrument id: bids, asks, stops that trigger on a rise, then stops that trigger
     * on a fall. Each group goes from the lowest price up, and in time priority within a price.
     */
    void onOrder(Order order);

    /**
     * Called for each retained closed order. The latest closed orders of all accounts are in one shared window, and
     * each account may also keep a few older ones. These older orders come first, by account id, then the orders in the
     * window. Both groups go from oldest to newest.
     */
    void onClosedOrder(OrderState order);

    /**
     * Called for the ids of the evicted orders that have traded, oldest first.
     *
     * @param evictedSecond the second of cluster time in which these orders were evicted.
     * @param keys see {@link io.lockstep.core.order.TradedIdLog}. The array is reused.
     */
    void onTradedIds(long evictedSecond, long[] keys, int count);

    /**
     * Called for each retained money command, oldest first.
     *
     * @param kind 1: a held withdrawal was settled; 2: it was released; 3: a command was declined; 0: any other.
     * @param fingerprint hash of the command's business fields.
     * @param available available amount after the command.
     * @param held held amount after the command.
     */
    void onTransfer(
        long accountId,
        RequestId transferId,
        int kind,
        long appliedTimeNs,
        long fingerprint,
        long available,
        long held);

    /** Called for each pending withdrawal, oldest first. */
    void onPendingWithdrawal(long accountId, RequestId transferId, int assetId, long amount);

    /**
     * Called by fee group (from 1), then by instrument id, where 0 stands for the group's default. Rates are in parts
     * per million.
     */
    void onFees(int feeGroupId, int instrumentId, int makerFeePpm, int takerFeePpm);

    /**
     * Called in list id order for each list with an open order. The list id is its first order's id, and the other
     * orders have consecutive ids.
     */
    void onOrderList(long listId, long accountId, ContingencyType contingencyType, RequestId clientListId);

    /** Called for each dead man's switch, earliest deadline first. Instrument id 0 stands for all instruments. */
    void onCountdown(long accountId, int instrumentId, long deadlineNs);

    /** Called for each API key, even a revoked one, oldest first. */
    void onApiKey(ApiKeyState key);

    /** Called unless the exchange is open and no approval was ever requested. */
    void onControl(ClosureReason closure, long lastApprovalId);

    /** Called in asset id order for the rules that are set. NULL_VALUE stands for no threshold. */
    void onApprovalRule(int assetId, ApprovalRule rule);

    /** Follows {@link #onPendingWithdrawal} for a hold that waits for confirmation. */
    void onUnconfirmedHold(long accountId, RequestId transferId);

    /** Called after the approvals, if the site has an epoch or the fence. */
    void onSite(SiteState site);

    /** Called after the site, while a leap of cluster time does not count for the retention of money commands. */
    void onLeap(long lagNs, long endTimeNs);

    /** Called before the transfers, for each limit that does not have its default. */
    void onLimit(LimitKind kind, long value);

    /** Called after the limits, while the disks are full. */
    void onDiskFull();

    /** Called under a limit on settlement lag, for each sample of the unacknowledged events, oldest first. */
    void onUnsettled(long eventSeq, long timeNs);

    /** Called in id order for each open approval. */
    void onApproval(Approval approval);

    /** Called in instrument id order for the limits that are set. Id 0 stands for those over all instruments. */
    void onOrderLimits(int instrumentId, OrderLimits limits);

    /** Called after the dead man's switches, by account id and then by instrument. It must not be changed. */
    void onMakerProtection(MakerProtection protection);

    /** Called in instrument id order for the limits on fills that are set. Id 0 is exchange-wide. */
    void onFillLimit(int instrumentId, int maxFills);

    /**
     * Called last, and only if an order rate limit was ever set: first for the exchange-wide limits (account id
     * NULL_VALUE), then by account id for each account with its own limits or with orders today. A limit of 0 is
     * unlimited; -1 selects the exchange-wide limit.
     *
     * @param inTenSeconds orders placed in the current ten-second window.
     * @param inDay orders placed today.
     */
    void onOrderRates(long accountId, int perTenSeconds, int perDay, int inTenSeconds, int inDay);

    /**
     * Called before {@link #onOrder} of a pending order. Pending orders come after all other open orders, in two
     * groups. The first group has {@code isDue} set: it holds the first pending order of each list whose working order
     * has filled, sorted by instrument id and activation order. The second group holds all other pending orders, sorted
     * by order id.
     */
    void onPendingOrder(boolean isDue);

    /**
     * Called before {@link #onOrder} of a trailing stop, even a triggered one.
     *
     * @param isFollowing whether it has started trailing and has not triggered.
     * @param bestTicks best price since it started trailing, rounded down, or NULL_VALUE.
     * @param bestRemainder mantissa of what that rounding has dropped; 0 unless the tick size has changed.
     */
    void onTrailingStop(int trailingBps, boolean isFollowing, long bestTicks, long bestRemainder);
}
