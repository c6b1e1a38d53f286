package io.lockstep.gateway.api;

import io.lockstep.gateway.model.HistoryStore;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.candle.Candle;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.AggregateTrade;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.gateway.model.history.RejectedCommand;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.model.history.TrailCoverage;
import io.lockstep.gateway.model.order.OrderChangeRecord;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.projection.AuditEvent;
import io.lockstep.projection.OrderInfo;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A store with the history of a model that drops nothing. */
public final class WholeHistory implements HistoryStore
{
    private static final int EVERYTHING = 100_000;

    public volatile TrailCoverage coverage = new TrailCoverage(1, Long.MAX_VALUE);
    private final ReadModel all;
    private final List<MoneyMovement> movements;

    public WholeHistory(final ReadModel all, final MoneyMovement... movements)
    {
        this.all = all;
        this.movements = List.of(movements);
    }

    @Override
    public boolean isThere()
    {
        return true;
    }

    @Override
    public List<AccountTrade> trades(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        return all.account(accountId).trades(query).entries();
    }

    @Override
    public List<OrderInfo> orders(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        return all.account(accountId).orders(query).entries();
    }

    @Override
    public List<TradeView> marketTrades(final HistoryQuery query, final long chainId, final long lastTradeId)
    {
        return all.book(query.instrumentId()).trades(query).entries();
    }

    @Override
    public List<AggregateTrade> aggregateTrades(final HistoryQuery query, final long chainId, final long lastTradeId)
    {
        return all.book(query.instrumentId()).aggregateTrades().page(query).entries();
    }

    @Override
    public void candles(
        final HistoryQuery query,
        final long lengthMs,
        final long chainId,
        final long lastTradeId,
        final Consumer<Candle> reader)
    {
        marketTrades(query, chainId, lastTradeId).forEach((trade) -> reader.accept(Candle.of(trade)));
    }

    /** The model keeps no more of these than any: a test gives what it asks for. */
    @Override
    public List<MoneyMovement> movements(
        final long accountId,
        final boolean isDeposit,
        final HistoryQuery query,
        final Predicate<MoneyMovement> filter,
        final Dropped dropped)
    {
        return movements(false, query, filter.and((movement) -> movement.isDeposit() == isDeposit), dropped);
    }

    @Override
    public List<MoneyMovement> internalMovements(
        final long accountId,
        final int assetId,
        final HistoryQuery query,
        final Predicate<MoneyMovement> filter,
        final Dropped dropped)
    {
        return movements(true, query, filter, dropped);
    }

    private List<MoneyMovement> movements(
        final boolean isInternal,
        final HistoryQuery query,
        final Predicate<MoneyMovement> filter,
        final Dropped dropped)
    {
        return movements.stream().filter((movement) -> movement.eventSeq() <= dropped.eventSeq() &&
            isInternal == movement.isInternal())
            .filter(filter).limit(query.limit()).toList();
    }

    @Override
    public OrderInfo order(
        final long accountId, final int instrumentId, final String clientOrderId, final Dropped dropped)
    {
        return all.account(accountId).orders(HistoryQuery.newest(instrumentId, EVERYTHING)).entries().stream()
            .filter((order) -> clientOrderId.equals(order.clientOrderId()) ||
                all.amendments().of(order.orderId(), 0, EVERYTHING).stream()
                .anyMatch((amendment) -> clientOrderId.equals(amendment.oldClientOrderId())))
            .reduce((older, newer) -> newer).orElse(null);
    }

    @Override
    public OrderInfo closedOrder(final long orderId, final long chainId)
    {
        return all.account(HttpFixture.ALICE).order(orderId);
    }

    @Override
    public OrderInfo closedOrder(final long orderId, final Dropped dropped)
    {
        return all.order(orderId);
    }

    @Override
    public OrderInfo endOfChain(final long orderId, final Dropped dropped)
    {
        final OrderInfo latest = all.latestOfChain(orderId);
        return null != latest && orderId == latest.chainOrderId() ? latest : all.order(orderId);
    }

    @Override
    public List<OrderChangeRecord> changesOf(final OrderInfo order, final Dropped last)
    {
        return List.of();
    }

    @Override
    public TrailCoverage trailCoverage(final long chainId)
    {
        return coverage;
    }

    @Override
    public Iterator<AuditEvent> auditEvents(final long accountId, final long lastSeq, final long endNs)
    {
        return newestFirst(all.recentEvents().auditEvents().entries(), (event) -> event.eventSeq() <= lastSeq);
    }

    @Override
    public Iterator<RejectedCommand> rejects(final long accountId, final long lastSeq)
    {
        return newestFirst(all.recentEvents().rejects().entries(), (reject) -> reject.eventSeq() <= lastSeq);
    }

    private static <T> Iterator<T> newestFirst(final List<T> entries, final Predicate<T> filter)
    {
        return new ArrayDeque<>(entries.stream().filter(filter).toList()).descendingIterator();
    }

    @Override
    public List<OrderListView> orderLists(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        return all.orderLists().page(accountId, query).entries();
    }

    @Override
    public OrderListView orderList(
        final long accountId, final long orderListId, final String clientListId, final Dropped dropped)
    {
        return OrderInfo.NONE == orderListId ?
            all.orderLists().find(accountId, clientListId) : all.orderLists().find(accountId, orderListId);
    }
}
