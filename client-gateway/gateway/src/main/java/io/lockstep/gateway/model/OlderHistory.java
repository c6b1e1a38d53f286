package io.lockstep.gateway.model;

import io.lockstep.projection.OrderState;

import java.util.List;
import java.util.function.Predicate;

/** Orders and trades that the read model no longer keeps. Every call may block. Any thread. */
public interface OlderHistory
{
    /**
     * What the model has dropped, and the store must have.
     *
     * @param chainId  of the exchange.
     * @param eventSeq last event that changed something of it.
     * @param timeNs   of that event, nanoseconds since the epoch.
     */
    record Dropped(long chainId, long eventSeq, long timeNs)
    {
    }

    /**
     * Whether there is a store to ask.
     *
     * @return false when there is none, or it was never reached.
     */
    boolean isThere();

    /**
     * Fills of an account.
     *
     * @param accountId whose.
     * @param query     which.
     * @param dropped   later ones are left out.
     * @return a page of them, oldest first.
     */
    List<AccountTrade> trades(long accountId, HistoryQuery query, Dropped dropped);

    /**
     * Orders of an account that have ended.
     *
     * @param accountId whose.
     * @param query     which.
     * @param dropped   those that ended later are left out.
     * @return a page of them, oldest first.
     */
    List<OrderState> orders(long accountId, HistoryQuery query, Dropped dropped);

    /**
     * Trades of a market, as everybody may see them.
     *
     * @param query       which; of whatever order.
     * @param chainId     of the exchange.
     * @param lastTradeId later ones are left out.
     * @return a page of them, oldest first.
     */
    List<TradeView> marketTrades(HistoryQuery query, long chainId, long lastTradeId);

    /**
     * The same, with the fills of one order at one price put together.
     *
     * @param query       which; of whatever order.
     * @param chainId     of the exchange.
     * @param lastTradeId later ones are left out.
     * @return a page of them, oldest first.
     */
    List<AggregateTrade> aggregateTrades(HistoryQuery query, long chainId, long lastTradeId);

    /**
     * Deposits or withdrawals of an account.
     *
     * @param accountId whose.
     * @param isDeposit whether deposits are wanted.
     * @param query     when they began, and how many at most.
     * @param filter    which of them.
     * @param dropped   those that began later are left out.
     * @return the newest of them, newest first.
     */
    List<MoneyMovement> movements(
        long accountId, boolean isDeposit, HistoryQuery query, Predicate<MoneyMovement> filter, Dropped dropped);

    /**
     * The newest order that an account gave an id in a market.
     *
     * @param accountId     whose.
     * @param instrumentId  of the market.
     * @param clientOrderId of the order.
     * @param dropped       what the store must have.
     * @return the order; null when there was none.
     */
    OrderState order(long accountId, int instrumentId, String clientOrderId, Dropped dropped);

    /**
     * Order lists of an account that have ended.
     *
     * @param accountId whose.
     * @param query     which, by id; times are those of placing.
     * @param dropped   those that were placed or ended later are left out.
     * @return a page of them, oldest first.
     */
    List<OrderListView> orderLists(long accountId, HistoryQuery query, Dropped dropped);

    /**
     * An order list of an account that has ended.
     *
     * @param accountId    whose.
     * @param orderListId  of the list; {@link OrderState#NONE} to look for the client's id.
     * @param clientListId of the list; with several that had the id, the last.
     * @param dropped      one that was placed or ended later is left out.
     * @return the list; null when there was none.
     */
    OrderListView orderList(long accountId, long orderListId, String clientListId, Dropped dropped);

    /**
     * Look up one order. The store may lag, so the caller compares the result with the cluster's report.
     *
     * @param orderId of any account.
     * @param chainId of the exchange.
     * @return the order if the store has it as closed, else null.
     */
    OrderState closedOrder(long orderId, long chainId);
}
