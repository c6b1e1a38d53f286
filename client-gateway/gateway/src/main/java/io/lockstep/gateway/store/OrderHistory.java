package io.lockstep.gateway.store;

import io.lockstep.gateway.model.HistoryStore;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.order.OrderChangeRecord;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.projection.OrderInfo;

import java.util.List;

/**
 * The queries that each layout of the store answers from tables of its own. See {@link HistoryStore}. Pages are in the
 * query's direction. An instance serves one query.
 */
interface OrderHistory
{
    List<AccountTrade> trades(long accountId, HistoryQuery query, Dropped dropped);

    List<OrderInfo> orders(long accountId, HistoryQuery query, Dropped dropped);

    OrderInfo order(long accountId, int instrumentId, String clientOrderId, Dropped dropped);

    OrderInfo closedOrder(long orderId);

    /** See {@link StoredChainReader#lastOrderId}. */
    long lastOrderId(StoredChainReader chains, long chainOrderId, QueryTimeout timeout);

    List<OrderChangeRecord> changesOf(OrderInfo order, Dropped last);

    List<OrderListView> orderLists(long accountId, HistoryQuery query, Dropped dropped);

    OrderListView orderList(long accountId, long orderListId, String clientListId, Dropped dropped);

    /** @param eventSeq the event of the trade {@code lastTradeId}. */
    StoredTradeReader market(HistoryQuery query, long lastTradeId, long eventSeq);
}
