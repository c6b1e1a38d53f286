package io.lockstep.gateway.store;

import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.order.OrderChangeRecord;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.projection.OrderInfo;

import java.util.List;

/** Reads the tables with a row for each order, report and trade. */
record WideOrderHistory(StoreSession store, QueryTimeout timeout) implements OrderHistory
{
    @Override
    public List<AccountTrade> trades(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        return new StoredFillReader(store).find(accountId, query, dropped, timeout);
    }

    @Override
    public List<OrderInfo> orders(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        return new StoredOrderReader(store).find(accountId, query, dropped, timeout);
    }

    @Override
    public OrderInfo order(
        final long accountId, final int instrumentId, final String clientOrderId, final Dropped dropped)
    {
        return new StoredOrderReader(store)
            .findByClientOrderId(accountId, instrumentId, clientOrderId, dropped, timeout);
    }

    @Override
    public OrderInfo closedOrder(final long orderId)
    {
        return new StoredOrderReader(store).closedOrders(List.of(orderId), Long.MAX_VALUE).get(orderId);
    }

    @Override
    public long lastOrderId(final StoredChainReader chains, final long chainOrderId, final QueryTimeout limit)
    {
        return chains.lastOrderId(chainOrderId, limit);
    }

    @Override
    public List<OrderChangeRecord> changesOf(final OrderInfo order, final Dropped last)
    {
        return new StoredOrderReader(store).changesOf(order, last, timeout);
    }

    @Override
    public List<OrderListView> orderLists(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        return new StoredOrderListReader(store, accountId, dropped).find(query, null, timeout);
    }

    @Override
    public OrderListView orderList(
        final long accountId, final long orderListId, final String clientListId, final Dropped dropped)
    {
        final StoredOrderListReader lists = new StoredOrderListReader(store, accountId, dropped);
        final HistoryQuery newest = HistoryQuery.newest(HistoryQuery.EVERYWHERE, 1);
        final List<OrderListView> found = OrderInfo.NONE == orderListId ?
            lists.find(newest, clientListId, timeout) : lists.read(List.of(orderListId), newest, null);
        return found.isEmpty() ? null : found.get(0);
    }

    @Override
    public StoredTradeReader market(final HistoryQuery query, final long lastTradeId, final long eventSeq)
    {
        return new StoredTradeReader(store, timeout, HistoryCoverage.require(store, eventSeq), query, lastTradeId,
            StoredTradeReader.marketTrades(store, query));
    }
}
