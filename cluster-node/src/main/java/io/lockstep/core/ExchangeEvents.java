package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SiteChange;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.BalanceLeg;

/**
 * Receives every state change of the core, in order. The arguments are reused, so they are valid only during the call.
 * <p>
 * An {@code accountSeq} is the account's sequence number for the resulting execution report. An {@code after} is the
 * account's balance of the held asset after the change.
 * <p>
 * There are no default methods, so that the event stream and the reports cannot miss a new event. Other receivers
 * extend {@link NoEvents}.
 */
public interface ExchangeEvents
{
    /** The exchange was initialised. The chain id identifies its event chain. */
    void onGenesis(long chainId);

    void onAssetCreated(Asset asset);

    void onInstrumentCreated(Instrument instrument);

    void onAccountCreated(Account account);

    /** An account's status or fee group changed. */
    void onAccountChanged(Account account);

    /**
     * An instrument's status changed. If that ends an auction, the auction's trades follow.
     *
     * @param auctionPriceTicks auction price, NULL_VALUE for none.
     * @param auctionLots quantity that the auction trades, NULL_VALUE for none.
     */
    void onInstrumentStatusChanged(
        Instrument instrument, InstrumentStatus oldStatus, long auctionPriceTicks, long auctionLots);

    /**
     * An instrument gets new trading rules. The cancels of the orders that do not fit them follow, in the old ticks and
     * lots.
     *
     * @param lastPrice mantissa of the last price, which need not fit the rules; NULL_VALUE for none.
     * @param isPriceSet whether the command has set that price, and changed no rule.
     */
    void onInstrumentUpdated(InstrumentDefinition definition, long lastPrice, boolean isPriceSet);

    /**
     * Fee rates changed. Rates are in parts per million.
     *
     * @param feeGroupId 0 for the instrument's own rates.
     * @param instrumentId 0 for the group's default rates.
     */
    void onFeesChanged(int feeGroupId, int instrumentId, int makerFeePpm, int takerFeePpm);

    /**
     * Order rate limits changed. A limit of 0 is unlimited; -1 selects the exchange-wide limit.
     *
     * @param accountId NULL_VALUE for the exchange-wide limits.
     */
    void onOrderRatesChanged(long accountId, int perTenSeconds, int perDay);

    /** The limits on open orders changed. Instrument id 0 stands for the limits over all instruments. */
    void onOrderLimitsChanged(int instrumentId, OrderLimits limits);

    /** The limit on an order's fills changed. Instrument id 0 is exchange-wide. The other limits are unchanged. */
    void onFillLimitChanged(int instrumentId, int maxFills, OrderLimits others);

    void onApiKeyChanged(ApiKeyState key, ApiKeyAction action);

    void onApiKeyRevoked(ApiKeyState key);

    void onListenKeyChanged(ApiKeyState key);

    /** The exchange was closed, or opened with NONE. Later orders and trades have at least the id {@code idFloor}. */
    void onClosureChanged(ClosureReason reason, long idFloor, long lastTradeId);

    /** The thresholds of an asset changed. NULL_VALUE stands for none. */
    void onApprovalRuleChanged(int assetId, ApprovalRule rule);

    /**
     * The site's state changed. The account and the transfer id are set by a ConfirmHolds command. {@code closure} is
     * the current closure, which this event does not change.
     */
    void onSiteChanged(
        SiteChange change, long epoch, long accountId, RequestId transferId, ClosureReason closure, long lastTradeId);

    /** An approval was requested, or its status changed. */
    void onApprovalChanged(Approval approval);

    /** A new order has options. Its first other event follows. */
    void onOrderOptionsSet(Order order);

    /** A pegged stop got its limit price. The change of its hold, if any, and its trigger follow. */
    void onOrderPegged(Order order);

    /** A cancel has an id of its own. The events that close the order and the rest of its list follow. */
    void onCancelRequested(Order order, RequestId cancelId);

    /**
     * Two orders of one account would have traded. The events that reduce or close them follow.
     *
     * @param takerLots quantity that the taker loses; NULL_VALUE for none, or for an order by quote quantity.
     * @param makerLots quantity that the maker loses; NULL_VALUE for none.
     */
    void onSelfTradePrevented(Order taker, Order maker, long takerLots, long makerLots);

    void onBalanceChanged(BalanceChange change);

    /**
     * An order was accepted and its funds are held. It has not traded yet. If it holds nothing, {@code after} is the
     * unchanged balance.
     */
    void onOrderAccepted(Order order, long accountSeq, int holdAsset, BalanceLeg after);

    /** An order list was accepted. An event follows for each of its orders, whose ids count up from the list id. */
    void onOrderListCreated(long listId, PlaceOrderList list);

    /**
     * The hold of an order outside the book changed: it took over its list's hold, locked or released the proceeds of
     * an OPO list, or got its pegged price. The added amount is negative for a release, and never 0.
     */
    void onOrderHoldRaised(Order order, int holdAsset, long addedAmount, BalanceLeg after);

    /**
     * An order of a list waits, without a hold, for the working order to fill. {@link #onOrderAccepted} follows then,
     * unless the order closes first.
     */
    void onOrderPending(Order order, long accountSeq);

    /**
     * Marks an order as a trailing stop. Emitted after the order is accepted, and again when its stop price activates
     * it.
     *
     * @param price mantissa at which trailing starts; NULL_VALUE before activation, or if it starts at the next trade.
     */
    void onOrderFollowing(Order order, long price);

    /**
     * An order closed without being filled, or was filled with part of its hold left over.
     *
     * @param order state before closing; its open quantity is the cancelled quantity.
     * @param status CANCELED, EXPIRED or FILLED.
     * @param after empty when nothing was released.
     */
    void onOrderClosed(
        Order order,
        long accountSeq,
        OrderStatus status,
        CloseReason reason,
        int holdAsset,
        long releasedAmount,
        BalanceLeg after);

    /** An order's client order id changed from {@code before}. {@link #onOrderReduced} follows. */
    void onOrderRenamed(Order order, RequestId before);

    /**
     * An order's quantity was reduced, and it kept its time priority.
     *
     * @param order state after the reduction.
     * @param reason USER_REQUEST or SELF_TRADE.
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
     * A new order replaced an old one, which closed with status CANCELED and reason REPLACED. The new order's hold
     * replaced the old one's.
     */
    void onOrderReplaced(Order order, Order replaced, long accountSeq, int holdAsset, BalanceLeg after);

    /**
     * An open order got a new price. Its trades may follow.
     *
     * @param addedAmount change of the hold; negative when funds were released.
     * @param after empty when the hold did not change.
     */
    void onOrderMoved(Order order, long accountSeq, int holdAsset, long addedAmount, BalanceLeg after);

    /** A trade at this mantissa reached an order's stop price. The order's trades may follow. */
    void onOrderTriggered(Order order, long accountSeq, long lastPrice);

    void onTrade(Trade trade);

    /**
     * A command was rejected and changed nothing. The ids are those in the command. An absent account or order id is
     * NULL_VALUE, an absent instrument or asset id is 0.
     *
     * @param requestId client order id or transfer id, or empty.
     */
    void onCommandRejected(
        RejectCode code, long accountId, long orderId, int instrumentId, int assetId, RequestId requestId);

    /**
     * A command to place an order was rejected.
     *
     * @param terms of the order, unvalidated. Its side and type may be null.
     */
    void onCommandRejected(RejectCode code, long orderId, RequestId requestId, PlaceOrder terms);

    /** The state was hashed at this log position. */
    void onStateHashTaken(long stateHash);
}
