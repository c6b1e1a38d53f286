package io.lockstep.gateway.store;

import io.lockstep.gateway.model.HistoryStore;
import io.lockstep.gateway.model.HistoryStore.Dropped;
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
import io.lockstep.settings.StoreCredentials;
import org.agrona.concurrent.NanoClock;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Serves evicted history from the CQL tables that the settlement bridge writes. Thread-safe. */
public final class CqlHistoryStore implements HistoryStore, AutoCloseable
{
    private final StoreSession store;
    private final StoredChainReader chains;
    private final OpenWindowCache openWindow = new OpenWindowCache();
    private final NanoClock clock;

    /**
     * Connects on first use.
     *
     * @param contacts supplies the current addresses of the contact points, for each connection.
     * @param datacenter the store's datacenter that is local to the gateway.
     * @param clock for query timeouts.
     */
    public CqlHistoryStore(
        final Supplier<List<InetSocketAddress>> contacts,
        final String datacenter,
        final String keyspace,
        final StoreCredentials access,
        final NanoClock clock)
    {
        this.store = new StoreSession(contacts, datacenter, keyspace, access);
        this.chains = new StoredChainReader(store);
        this.clock = clock;
    }

    @Override
    public boolean isThere()
    {
        return store.isThere();
    }

    @Override
    public List<AccountTrade> trades(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        return oldestFirst(query, layoutOf(dropped).trades(accountId, query, dropped));
    }

    @Override
    public List<OrderInfo> orders(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        return oldestFirst(query, layoutOf(dropped).orders(accountId, query, dropped));
    }

    @Override
    public List<TradeView> marketTrades(final HistoryQuery query, final long chainId, final long lastTradeId)
    {
        return oldestFirst(query, marketOf(query, chainId, lastTradeId).trades());
    }

    @Override
    public List<AggregateTrade> aggregateTrades(final HistoryQuery query, final long chainId, final long lastTradeId)
    {
        return oldestFirst(query, marketOf(query, chainId, lastTradeId).aggregates());
    }

    @Override
    public void candles(
        final HistoryQuery query,
        final long lengthMs,
        final long chainId,
        final long lastTradeId,
        final Consumer<Candle> reader)
    {
        if (StoredCandleReader.has(lengthMs))
        {
            final long eventSeq = new TradeTimeIndex(store, 0).eventSeqOf(lastTradeId);
            requireProgress(new Dropped(chainId, eventSeq, 0));
            new StoredCandleReader(store, new QueryTimeout(clock)).read(query, lengthMs, eventSeq, reader);
        }
        else
        {
            marketOf(query, chainId, lastTradeId).forEach((trade) -> reader.accept(Candle.of(trade)));
        }
    }

    private StoredTradeReader marketOf(final HistoryQuery query, final long chainId, final long lastTradeId)
    {
        final long eventSeq = new TradeTimeIndex(store, 0).eventSeqOf(lastTradeId);
        return layoutOf(new Dropped(chainId, eventSeq, 0)).market(query, lastTradeId, eventSeq);
    }

    @Override
    public List<MoneyMovement> movements(
        final long accountId,
        final boolean isDeposit,
        final HistoryQuery query,
        final Predicate<MoneyMovement> filter,
        final Dropped dropped)
    {
        final StoredPositions positions = StoredPositions.read(store, dropped.chainId());
        final long mainSeq = positions.requireMain(dropped);
        return new StoredMovementReader(store).find(
            accountId, isDeposit, query, filter, dropped,
            HistoryCoverage.requireMovements(store, mainSeq, dropped.eventSeq(), positions.hasCompact()),
            new QueryTimeout(clock));
    }

    @Override
    public List<MoneyMovement> internalMovements(
        final long accountId,
        final int assetId,
        final HistoryQuery query,
        final Predicate<MoneyMovement> filter,
        final Dropped dropped)
    {
        final StoredPositions positions = StoredPositions.read(store, dropped.chainId());
        if (positions.choosesCompact(dropped, (mainSeq) -> HistoryCoverage.requireLedger(store, mainSeq)))
        {
            final QueryTimeout timeout = new QueryTimeout(clock);
            if (positions.compactSeq() < positions.mainSeq())
            {
                // The stored position remains even if the compact tables were emptied after a change of layout. This
                // call throws in that case.
                OpenWindowCache.windowSeq(new PageStore(store, timeout), positions.compactSeq());
            }
            return StoredTransferReader.find(store, accountId, assetId, query, filter, dropped, timeout);
        }
        return new StoredLedgerReader(store, accountId, new QueryTimeout(clock)).find(assetId, query, filter, dropped);
    }

    @Override
    public OrderInfo order(
        final long accountId, final int instrumentId, final String clientOrderId, final Dropped dropped)
    {
        return layoutOf(dropped).order(accountId, instrumentId, clientOrderId, dropped);
    }

    @Override
    public OrderInfo closedOrder(final long orderId, final long chainId)
    {
        return closedOrder(orderId, new Dropped(chainId, 0, 0));
    }

    @Override
    public OrderInfo closedOrder(final long orderId, final Dropped dropped)
    {
        return layoutOf(dropped).closedOrder(orderId);
    }

    @Override
    public OrderInfo endOfChain(final long orderId, final Dropped dropped)
    {
        final OrderHistory layout = layoutOf(dropped);
        return layout.closedOrder(
            layout.lastOrderId(chains, orderId, new QueryTimeout(clock, StoredChainReader.TOO_LONG)));
    }

    @Override
    public List<OrderChangeRecord> changesOf(final OrderInfo order, final Dropped last)
    {
        return layoutOf(last).changesOf(order, last);
    }

    @Override
    public TrailCoverage trailCoverage(final long chainId)
    {
        // Cap the coverage at the progress. The bridge writes coverage together with its rows, but progress only after
        // they are stored.
        final long progressSeq = requireProgress(new Dropped(chainId, 0, 0));
        final TrailCoverage coverage = new StoredTrailReader(store).coverage();

        return new TrailCoverage(coverage.firstSeq(), Math.min(coverage.lastSeq(), progressSeq));
    }

    @Override
    public Iterator<AuditEvent> auditEvents(final long accountId, final long lastSeq, final long endNs)
    {
        return new StoredTrailReader(store).auditEvents(accountId, lastSeq, endNs);
    }

    @Override
    public Iterator<RejectedCommand> rejects(final long accountId, final long lastSeq)
    {
        return new StoredTrailReader(store).rejects(accountId, lastSeq);
    }

    @Override
    public List<OrderListView> orderLists(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        return oldestFirst(query, layoutOf(dropped).orderLists(accountId, query, dropped));
    }

    @Override
    public OrderListView orderList(
        final long accountId, final long orderListId, final String clientListId, final Dropped dropped)
    {
        return layoutOf(dropped).orderList(accountId, orderListId, clientListId, dropped);
    }

    /** Throws unless a layout is complete up to {@code dropped}; otherwise a page could lack entries. */
    private OrderHistory layoutOf(final Dropped dropped)
    {
        final StoredPositions positions = StoredPositions.read(store, dropped.chainId());
        final QueryTimeout timeout = new QueryTimeout(clock);
        return positions.choosesCompact(dropped, (mainSeq) -> HistoryCoverage.requireOrders(store, mainSeq)) ?
            new CompactOrderHistory(store, timeout, openWindow, positions.compactSeq()) :
            new WideOrderHistory(store, timeout);
    }

    private long requireProgress(final Dropped dropped)
    {
        return StoredPositions.read(store, dropped.chainId()).requireMain(dropped);
    }

    private static <T> List<T> oldestFirst(final HistoryQuery query, final List<T> found)
    {
        final List<T> page = new ArrayList<>(found);
        if (!query.isOldestFirst())
        {
            Collections.reverse(page);
        }
        return page;
    }

    @Override
    public void close()
    {
        store.close();
    }
}
