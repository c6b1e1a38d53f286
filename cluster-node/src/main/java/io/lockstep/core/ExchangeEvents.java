package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.BalanceLeg;

/**
 * Receives everything that commands do, in order. The core reuses the arguments, so read them before returning.
 */
public interface ExchangeEvents
{
    /** @param chainId name of the event chain. */
    void onGenesis(long chainId);

    /** @param asset new asset. */
    void onAssetCreated(Asset asset);

    /** @param instrument new instrument. */
    void onInstrumentCreated(Instrument instrument);

    /** @param account new account. */
    void onAccountCreated(Account account);

    /** @param account with its new status and fee group. */
    void onAccountChanged(Account account);

    /**
     * @param instrument        with its new status.
     * @param oldStatus         previous status.
     * @param auctionPriceTicks price of the auction, NULL_VALUE for none. Its trades follow.
     * @param auctionLots       quantity that the auction trades, NULL_VALUE for none.
     */
    void onInstrumentStatusChanged(
        Instrument instrument, InstrumentStatus oldStatus, long auctionPriceTicks, long auctionLots);

    /**
     * @param feeGroupId   group, 0 for the instrument's own rates.
     * @param instrumentId instrument, 0 for all where the group has no other rates.
     * @param makerFeePpm  millionths.
     * @param takerFeePpm  millionths.
     */
    void onFeesChanged(int feeGroupId, int instrumentId, int makerFeePpm, int takerFeePpm);

    /**
     * @param accountId     whose limits; NULL_VALUE for all accounts that have none of their own.
     * @param perTenSeconds most new orders in ten seconds; 0 for any, -1 for the limit of all.
     * @param perDay        most new orders in a day, likewise.
     */
    void onOrderRatesChanged(long accountId, int perTenSeconds, int perDay);

    /** @param change of one balance. */
    void onBalanceChanged(BalanceChange change);

    /**
     * An order was accepted and its funds are held. It has not traded yet.
     *
     * @param order      as accepted.
     * @param accountSeq the owner's report sequence.
     * @param holdAsset  asset that is held.
     * @param after      the owner's balance of it, after the hold. An order that holds nothing does not change it.
     */
    void onOrderAccepted(Order order, long accountSeq, int holdAsset, BalanceLeg after);

    /**
     * An order list was accepted. {@link #onOrderAccepted} follows for each of its orders, whose ids count up from that
     * of the list.
     *
     * @param listId id of the list.
     * @param list   the command.
     */
    void onOrderListCreated(long listId, PlaceOrderList list);

    /**
     * An order that shared a hold with others of its list now needs all of its own.
     *
     * @param order       with its new hold.
     * @param holdAsset   asset that is held.
     * @param addedAmount positive.
     * @param after       the owner's balance of it.
     */
    void onOrderHoldRaised(Order order, int holdAsset, long addedAmount, BalanceLeg after);

    /**
     * An order of a list waits for the working order to be filled. {@link #onOrderAccepted} follows then, unless the
     * order ends before.
     *
     * @param order      open, without a hold.
     * @param accountSeq number of this report for its account.
     */
    void onOrderPending(Order order, long accountSeq);

    /**
     * An order is one that follows the price. Told after it was accepted, and again when its stop price was reached.
     *
     * @param order      open, with its distance.
     * @param priceTicks from which it follows; NULL_VALUE before its stop price was reached, or before any trade.
     */
    void onOrderFollowing(Order order, long priceTicks);

    /**
     * An order ended without being filled, or it was filled and a part of its hold was left.
     *
     * @param order          as it was before. Its open quantity is the quantity that was cancelled.
     * @param accountSeq     the owner's report sequence.
     * @param status         CANCELED, EXPIRED or FILLED.
     * @param reason         why.
     * @param holdAsset      asset that was held.
     * @param releasedAmount amount that became available.
     * @param after          the owner's balance of it; no leg when nothing was released.
     */
    void onOrderClosed(
        Order order,
        long accountSeq,
        OrderStatus status,
        CloseReason reason,
        int holdAsset,
        long releasedAmount,
        BalanceLeg after);

    /**
     * An order has another client order id. {@link #onOrderReduced} follows.
     *
     * @param order  as it is now.
     * @param before the id that it had.
     */
    default void onOrderRenamed(final Order order, final RequestId before)
    {
    }

    /**
     * An order's quantity was reduced, and it kept its priority.
     *
     * @param order          after the reduction.
     * @param accountSeq     the owner's report sequence.
     * @param reason         USER_REQUEST or SELF_TRADE.
     * @param reducedLots    quantity that was removed.
     * @param holdAsset      asset that is held.
     * @param releasedAmount amount that became available.
     * @param after          the owner's balance of it.
     */
    void onOrderReduced(
        Order order,
        long accountSeq,
        CloseReason reason,
        long reducedLots,
        int holdAsset,
        long releasedAmount,
        BalanceLeg after);

    /**
     * A new order replaced another one.
     *
     * @param order      the new order, as accepted.
     * @param replaced   the old order, which ended with status CANCELED and reason REPLACED.
     * @param accountSeq the owner's report sequence.
     * @param holdAsset  asset that is held.
     * @param after      the owner's balance of it, after the new hold replaced the old one.
     */
    void onOrderReplaced(Order order, Order replaced, long accountSeq, int holdAsset, BalanceLeg after);

    /**
     * An open order got a new price. Its trades may follow.
     *
     * @param order       with its new price.
     * @param accountSeq  the owner's report sequence.
     * @param holdAsset   asset that is held.
     * @param addedAmount change of its hold; negative when some of it became available.
     * @param after       the owner's balance of it; no leg when the hold did not change.
     */
    void onOrderMoved(Order order, long accountSeq, int holdAsset, long addedAmount, BalanceLeg after);

    /**
     * The last price reached an order's stop price. Its trades may follow.
     *
     * @param order          that was triggered.
     * @param accountSeq     the owner's report sequence.
     * @param lastPriceTicks price of the trade that reached it.
     */
    void onOrderTriggered(Order order, long accountSeq, long lastPriceTicks);

    /** @param trade one settled fill. */
    void onTrade(Trade trade);

    /**
     * A command was refused. It changed nothing.
     *
     * @param code         why.
     * @param accountId    account in the command, or NULL_VALUE.
     * @param orderId      order in the command, or NULL_VALUE.
     * @param instrumentId instrument in the command, or 0.
     * @param assetId      asset in the command, or 0.
     * @param requestId    client order id or transfer id in the command, or empty.
     */
    void onCommandRejected(
        RejectCode code, long accountId, long orderId, int instrumentId, int assetId, RequestId requestId);

    /** @param stateHash hash of the state at this position of the log. */
    void onStateHashTaken(long stateHash);
}
