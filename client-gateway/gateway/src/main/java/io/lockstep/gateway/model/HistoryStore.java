package io.lockstep.gateway.model;

import io.lockstep.gateway.model.candle.CandleStore;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.AggregateTrade;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.gateway.model.history.RejectedCommand;
import io.lockstep.gateway.model.history.TrailCoverage;
import io.lockstep.gateway.model.order.OrderChangeRecord;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.projection.AuditEvent;
import io.lockstep.projection.OrderInfo;

import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/** Queries the history that the read model has evicted. Every call may block. Thread-safe. */
public interface HistoryStore extends CandleStore
{
    /**
     * The newest entry that the model has evicted; the store must be complete up to it.
     *
     * @param eventSeq the last event that changed an evicted entry.
     * @param timeNs epoch time of that event.
     */
    record Dropped(long chainId, long eventSeq, long timeNs)
    {
    }

    /** Returns false if no store is configured, or it has never been reached. */
    boolean isThere();

    /** Returns a page of an account's fills up to {@code dropped}, oldest first. */
    List<AccountTrade> trades(long accountId, HistoryQuery query, Dropped dropped);

    /** Returns a page of an account's orders that closed up to {@code dropped}, oldest first. */
    List<OrderInfo> orders(long accountId, HistoryQuery query, Dropped dropped);

    /** Returns a page of a market's aggregate trades up to {@code lastTradeId}, oldest first. */
    List<AggregateTrade> aggregateTrades(HistoryQuery query, long chainId, long lastTradeId);

    /**
     * Returns an account's latest deposits or withdrawals that started up to {@code dropped}, newest first. The query's
     * times apply to the start of a movement.
     */
    List<MoneyMovement> movements(
        long accountId, boolean isDeposit, HistoryQuery query, Predicate<MoneyMovement> filter, Dropped dropped);

    /**
     * As {@link #movements}, for transfers between accounts and adjustments.
     *
     * @param assetId the only asset that passes the filter; 0 if any may.
     */
    List<MoneyMovement> internalMovements(
        long accountId, int assetId, HistoryQuery query, Predicate<MoneyMovement> filter, Dropped dropped);

    /** Returns an account's latest order with this client order id in a market, or in any. Null if it has none. */
    OrderInfo order(long accountId, int instrumentId, String clientOrderId, Dropped dropped);

    /**
     * Returns a page of an account's order lists that closed up to {@code dropped}, oldest first. The query's times
     * apply to the placing of a list.
     */
    List<OrderListView> orderLists(long accountId, HistoryQuery query, Dropped dropped);

    /**
     * Returns an order list that closed up to {@code dropped}, or null.
     *
     * @param orderListId {@link OrderInfo#NONE} to find the latest list with {@code clientListId} instead.
     */
    OrderListView orderList(long accountId, long orderListId, String clientListId, Dropped dropped);

    /**
     * Returns an order of any account if the store has it as closed, else null. The store may lag, so the caller
     * compares the result with the cluster's report.
     */
    OrderInfo closedOrder(long orderId, long chainId);

    /** Returns an order of any account that closed up to {@code dropped}, or null. */
    OrderInfo closedOrder(long orderId, Dropped dropped);

    /**
     * As {@link #closedOrder(long, Dropped)}, but the id of a chain's first order leads to the chain's last. The chain
     * must have ended up to {@code dropped}.
     */
    OrderInfo endOfChain(long orderId, Dropped dropped);

    /** Returns an order's triggers, reductions and moves up to {@code last}, oldest first. */
    List<OrderChangeRecord> changesOf(OrderInfo order, Dropped last);

    TrailCoverage trailCoverage(long chainId);

    /**
     * Iterates over the audit trail from {@code lastSeq} backwards. It may also return events that were not asked for.
     *
     * @param accountId selects the commands that concern it; {@link AuditEvent#NO_ACCOUNT} for all.
     * @param endNs the latest epoch time of interest.
     */
    Iterator<AuditEvent> auditEvents(long accountId, long lastSeq, long endNs);

    /** Iterates over an account's rejected commands from {@code lastSeq} backwards. */
    Iterator<RejectedCommand> rejects(long accountId, long lastSeq);
}
