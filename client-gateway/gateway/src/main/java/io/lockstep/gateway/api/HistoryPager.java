package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.HistoryStore;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.candle.Candle;
import io.lockstep.gateway.model.candle.EvictedCandlePage;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.AggregateTrade;
import io.lockstep.gateway.model.history.HistoryPage;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.RejectCode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Pages through orders, order lists, trades and transfers. Entries that the read model has evicted come from the CQL
 * store; without a store, a page that needs them fails.
 * <p>
 * Call its methods inside a query of the read model. The {@code reader} argument gets copies of the entries and must
 * send the response. The reader may run on the render thread or on a store thread, so it must not touch the model. The
 * reader's exceptions become the error response.
 */
public final class HistoryPager
{
    /** Serves only the read model's entries, without a store. */
    public static final HistoryPager RECENT = new HistoryPager(null, Runnable::run);

    private static final Comparator<OrderInfo> ORDERS_BY_ID = Comparator.comparingLong(OrderInfo::orderId);
    private static final Kind<OrderInfo> ORDERS = new Kind<>(
        "orders", OrderInfo::orderId, ORDERS_BY_ID, OrderView::snapshotOf);
    private static final Kind<OrderInfo> ORDERS_BY_TIME = new Kind<>(
        "orders", OrderInfo::orderId, Comparator.comparingLong(OrderInfo::updateTimeNs).thenComparing(ORDERS_BY_ID),
        OrderView::snapshotOf);
    private static final Kind<AccountTrade> ACCOUNT_TRADES = new Kind<>(
        "trades", (trade) -> new Side(trade.trade().tradeId(), trade.isBuyer()),
        Comparator.comparingLong((trade) -> trade.trade().tradeId()), UnaryOperator.identity());
    private static final Kind<TradeView> MARKET_TRADES = new Kind<>(
        "trades", TradeView::tradeId, Comparator.comparingLong(TradeView::tradeId), UnaryOperator.identity());
    private static final Kind<AggregateTrade> AGGREGATE_TRADES = new Kind<>(
        "trades", AggregateTrade::firstTradeId, Comparator.comparingLong(AggregateTrade::firstTradeId),
        UnaryOperator.identity());

    private static final Kind<OrderListView> ORDER_LISTS = new Kind<>(
        "order lists", OrderListView::orderListId, Comparator.comparingLong(OrderListView::orderListId),
        (list) -> list.copy(OrderView::snapshotOf));

    private static final String NO_STORE = "there is no store of older ones";
    private static final String STORE_NOT_REACHED = "the store of older ones cannot be reached";

    private final HistoryStore older;
    private final Executor executor;

    /** Identifies one side of a trade, because an account may be both its buyer and its seller. */
    private record Side(long tradeId, boolean isBuyer)
    {
    }

    /**
     * How to page one type of entry.
     *
     * @param name the plural, for error details.
     * @param key identifies an entry.
     * @param order sorts a page.
     * @param copy copies an entry for another thread.
     */
    private record Kind<T>(String name, Function<T, Object> key, Comparator<T> order, UnaryOperator<T> copy)
    {
    }

    /**
     * @param older the store, or null if there is none.
     * @param executor runs the store's queries, which block.
     */
    public HistoryPager(final HistoryStore older, final Executor executor)
    {
        this.older = older;
        this.executor = executor;
    }

    public void trades(
        final HttpCall call,
        final ReadModel model,
        final AccountView account,
        final HistoryQuery query,
        final Consumer<List<AccountTrade>> reader,
        final String... bounds)
    {
        final HistoryPage<AccountTrade> page = account.trades(query);
        final long accountId = account.accountId();
        final Dropped dropped = droppedFrom(page, model);
        complete(
            call, query, page, ACCOUNT_TRADES, () -> older.trades(accountId, query, dropped), reader, bounds);
    }

    public void orders(
        final HttpCall call,
        final ReadModel model,
        final AccountView account,
        final HistoryQuery query,
        final Consumer<List<OrderInfo>> reader,
        final String... bounds)
    {
        final HistoryPage<OrderInfo> page = account.orders(query);
        final long accountId = account.accountId();
        final Dropped dropped = droppedFrom(page, model);
        complete(
            call, query, page, query.isByTime() ? ORDERS_BY_TIME : ORDERS,
            () -> older.orders(accountId, query, dropped), reader, bounds);
    }

    public void orderLists(
        final HttpCall call,
        final ReadModel model,
        final HistoryQuery query,
        final Consumer<List<OrderListView>> reader,
        final String... bounds)
    {
        final long accountId = call.accountId();
        final HistoryPage<OrderListView> page = model.orderLists().page(accountId, query);
        final Dropped dropped = droppedFrom(page, model);
        complete(
            call, query, page, ORDER_LISTS, () -> older.orderLists(accountId, query, dropped), reader, bounds);
    }

    public void marketTrades(
        final HttpCall call,
        final ReadModel model,
        final HistoryQuery query,
        final Consumer<List<TradeView>> reader,
        final String... bounds)
    {
        final HistoryPage<TradeView> page = model.book(query.instrumentId()).trades(query);
        final long chainId = model.chainId();
        complete(
            call, query, page, MARKET_TRADES, () -> older.marketTrades(query, chainId, page.lastDroppedId()), reader,
            bounds);
    }

    public void aggregateTrades(
        final HttpCall call,
        final ReadModel model,
        final HistoryQuery query,
        final Consumer<List<AggregateTrade>> reader,
        final String... bounds)
    {
        final HistoryPage<AggregateTrade> page = model.book(query.instrumentId()).aggregateTrades().page(query);
        final long chainId = model.chainId();
        complete(
            call, query, page, AGGREGATE_TRADES, () -> older.aggregateTrades(query, chainId, page.lastDroppedId()),
            reader, bounds);
    }

    /** Completes a page of candles from the store. {@code withoutStore} replies or throws if there is none. */
    public void candles(
        final HttpCall call,
        final ReadModel model,
        final int instrumentId,
        final EvictedCandlePage page,
        final Consumer<List<Candle>> reader,
        final Consumer<String> withoutStore)
    {
        final long chainId = model.chainId();
        final long lastTradeId = model.book(instrumentId).lastTradeId();
        askOrElse(call, withoutStore, () -> reader.accept(page.complete(older, instrumentId, chainId, lastTradeId)));
    }

    /** Runs a back-office query on a thread that may block. It must send the response, and not touch the model. */
    public void lookUp(final HttpCall call, final ReadModel model, final Consumer<StoreLookup> query)
    {
        final StoreLookup lookup = new StoreLookup(older, model.chainId());
        offload(call, () -> query.accept(lookup));
    }

    /** Whether a store is configured, reachable or not. */
    public boolean hasStore()
    {
        return null != older;
    }

    private static Dropped droppedFrom(final HistoryPage<?> page, final ReadModel model)
    {
        return new Dropped(model.chainId(), page.lastDroppedEventSeq(), page.lastDroppedNs());
    }

    private <T> void complete(
        final HttpCall call,
        final HistoryQuery query,
        final HistoryPage<T> page,
        final Kind<T> kind,
        final Supplier<List<T>> lookUp,
        final Consumer<List<T>> reader,
        final String... bounds)
    {
        final List<T> kept = page.entries().stream().map(kind.copy()).toList();
        if (page.isWhole())
        {
            call.render(kept.size(), () -> reader.accept(kept));
            return;
        }
        ask(call, (store) -> evictedError(call, page, kind.name(), store, bounds), () ->
            reader.accept(merge(lookUp.get(), kept, query, kind)));
    }

    /**
     * Runs a store query on a thread that may block.
     *
     * @param errorFor builds the error if the store is absent or unreachable. Its argument is a text that names the
     *     case.
     */
    private void ask(final HttpCall call, final Function<String, ApiException> errorFor, final Runnable question)
    {
        askOrElse(call, (store) -> call.fail(errorFor.apply(store)), question);
    }

    private void askOrElse(final HttpCall call, final Consumer<String> withoutStore, final Runnable question)
    {
        if (null == older)
        {
            withoutStore.accept(NO_STORE);
            return;
        }
        offload(call, () ->
        {
            if (older.isThere())
            {
                question.run();
            }
            else
            {
                withoutStore.accept(STORE_NOT_REACHED);
            }
        });
    }

    private void offload(final HttpCall call, final Runnable task)
    {
        try
        {
            executor.execute(() -> call.run(task));
        }
        catch (final RejectedExecutionException ex)
        {
            throw ApiErrors.busy("too many look-ups of older history are under way");
        }
    }

    /** A page of deposits or withdrawals, newest first. */
    public void movements(
        final HttpCall call,
        final ReadModel model,
        final MovementSelection wanted,
        final HistoryQuery query,
        final Consumer<List<MoneyMovement>> reader)
    {
        final AccountView account = call.accountIn(model);
        final HistoryPage<MoneyMovement> external = account.money().movements(wanted.isDeposit(), query, wanted);
        final HistoryPage<MoneyMovement> internal = wanted.hasInternal() ?
            account.money().internalMovements(query, wanted) : new HistoryPage<>(List.of(), true, 0, 0, 0);
        final List<MoneyMovement> found = new ArrayList<>(external.entries());
        found.addAll(internal.entries());
        final Runnable reply = () ->
        {
            final Map<Long, MoneyMovement> bySeq = new TreeMap<>(Comparator.reverseOrder());
            found.forEach((movement) -> bySeq.putIfAbsent(movement.eventSeq(), movement));
            reader.accept(bySeq.values().stream().limit(query.limit()).toList());
        };
        if (external.isWhole() && internal.isWhole())
        {
            call.render(found.size(), reply);
            return;
        }
        final long accountId = account.accountId();
        final Dropped droppedExternal = droppedFrom(external, model);
        final Dropped droppedInternal = droppedFrom(internal, model);
        ask(
            call,
            (store) -> external.isWhole() ?
                evictedError(call, internal, "transfers and adjustments", store, "startTime") :
                evictedError(call, external, wanted.isDeposit() ? "deposits" : "withdrawals", store, "startTime"),
            () ->
            {
                if (!external.isWhole())
                {
                    found.addAll(older.movements(accountId, wanted.isDeposit(), query, wanted, droppedExternal));
                }
                if (!internal.isWhole())
                {
                    found.addAll(older.internalMovements(accountId, wanted.assetId(), query, wanted, droppedInternal));
                }
                reply.run();
            });
    }

    /**
     * The account's latest order with this client order id in a market. Clients use it to check whether an order has
     * arrived, so an order that cannot be found is reported as unknown. The detail says how far back the search went.
     */
    public void order(
        final HttpCall call,
        final ReadModel model,
        final Instrument instrument,
        final String clientOrderId,
        final Consumer<OrderInfo> reader)
    {
        final AccountView account = call.accountIn(model);
        final HistoryPage<OrderInfo> oldest = account.orders(new HistoryQuery(
            instrument.instrumentId(), HistoryQuery.ANY_ORDER, 0, 0, Long.MAX_VALUE, false, true, 1));
        final String unknown = "origClientOrderId: " + clientOrderId + " is no order of this account in " +
            instrument.compactSymbol();
        if (oldest.isWhole())
        {
            throw unknownOrder(unknown);
        }
        final long accountId = account.accountId();
        final Dropped dropped = droppedFrom(oldest, model);
        ask(
            call,
            (store) -> unknownOrder(unknown + " after order " + oldest.lastDroppedId() +
                "; the orders before are no longer kept here, and " + store),
            () ->
            {
                final OrderInfo order = older.order(accountId, instrument.instrumentId(), clientOrderId, dropped);
                if (null == order)
                {
                    throw unknownOrder(unknown);
                }
                reader.accept(order);
            });
    }

    /**
     * The last order of an evicted chain. The status of its first order says nothing about how the chain ended.
     *
     * @param withoutStore gets the error if the store is absent or down, or lacks the order.
     */
    public void endOfChain(
        final HttpCall call,
        final ReadModel model,
        final OrderInfo first,
        final Consumer<OrderInfo> reader,
        final Consumer<ApiException> withoutStore)
    {
        final Dropped dropped =
            droppedFrom(call.accountIn(model).orders(HistoryQuery.newest(first.instrumentId(), 1)), model);
        final Consumer<String> lacking = (store) -> withoutStore.accept(ApiErrors.tooFarBack("orderId: order " +
            first.orderId() + " was replaced; the orders that followed it are no longer kept here, and " + store));

        askOrElse(call, lacking, () -> Optional.ofNullable(older.endOfChain(first.orderId(), dropped))
            .ifPresentOrElse(reader, () -> lacking.accept("the store lacks them")));
    }

    /**
     * Adds the missing terms to an order that the model has evicted but the cluster still reports. The cluster's
     * execution reports lack some terms, such as the stop price, so the store's copy is preferred. The report is used
     * if the store is absent, down or behind.
     */
    public void withStoredTerms(
        final HttpCall call, final long chainId, final OrderInfo reported, final Consumer<OrderInfo> reader)
    {
        if (null == older || null != reported.selfTradePrevention())
        {
            reader.accept(reported);
            return;
        }
        try
        {
            executor.execute(() -> call.run(() -> reader.accept(storedOr(reported, chainId))));
        }
        catch (final RejectedExecutionException ex)
        {
            reader.accept(reported);
        }
    }

    private OrderInfo storedOr(final OrderInfo reported, final long chainId)
    {
        try
        {
            final OrderInfo stored = older.isThere() ? older.closedOrder(reported.orderId(), chainId) : null;
            return null != stored && stored.status() == reported.status() ? stored : reported;
        }
        catch (final ApiException ex)
        {
            return reported;
        }
    }

    /** Looks up an order list that the model does not have. */
    public void orderList(
        final HttpCall call,
        final ReadModel model,
        final OrderIdentifier name,
        final Consumer<OrderListView> reader)
    {
        final boolean isById = OrderInfo.NONE != name.orderId();
        final long accountId = call.accountId();
        final HistoryPage<OrderListView> later = model.orderLists().page(accountId, new HistoryQuery(
            HistoryQuery.EVERYWHERE, HistoryQuery.ANY_ORDER, isById ? name.orderId() : 0, 0, Long.MAX_VALUE, false,
            true, 1));
        if (later.isWhole())
        {
            throw unknownList(name, "");
        }
        final Dropped dropped = droppedFrom(later, model);
        final String lacking = "the lists up to id " + later.lastDroppedId() + " are no longer kept here, and ";
        ask(
            call,
            (store) -> isById ? ApiErrors.tooFarBack(lacking + store) : unknownList(name, "; " + lacking + store),
            () ->
            {
                final OrderListView list =
                    older.orderList(accountId, name.orderId(), name.clientOrderId(), dropped);
                if (null == list)
                {
                    throw unknownList(name, "");
                }
                reader.accept(list);
            });
    }

    /**
     * The error for an unknown order list. If the client sent both ids, a list that matches only one is unknown too.
     */
    public static ApiException unknownList(final OrderIdentifier name, final String more)
    {
        return ApiErrors.badRequest(
            -2018, "Order list does not exist.",
            (OrderInfo.NONE == name.orderId() ? "origClientOrderId: " + name.clientOrderId() :
            "orderListId: " + name.orderId() + (name.hasBoth() ? " with origClientOrderId " + name.clientOrderId() :
            "")) + " is no list of this account" + more);
    }

    private static ApiException unknownOrder(final String detail)
    {
        return RejectCodeMapper.errorOf(RejectCode.UNKNOWN_ORDER, RejectCodeMapper.Request.QUERY, detail);
    }

    /**
     * Merges the entries from the store and from the model. Each input has all its matching entries up to the query's
     * limit, so the merged page has no gap. For an entry in both, the model's copy wins.
     */
    private static <T> List<T> merge(
        final List<T> older, final List<T> kept, final HistoryQuery query, final Kind<T> kind)
    {
        final Map<Object, T> all = new HashMap<>();
        older.forEach((entry) -> all.put(kind.key().apply(entry), entry));
        kept.forEach((entry) -> all.put(kind.key().apply(entry), entry));
        final List<T> page = new ArrayList<>(all.values());
        page.sort(kind.order());
        final int size = Math.min(query.limit(), page.size());
        return query.isOldestFirst() ? page.subList(0, size) : page.subList(page.size() - size, page.size());
    }

    /**
     * The error for a page that needs evicted entries. Omitting them silently would be wrong, so the error names the
     * range that is available.
     */
    private static ApiException evictedError(
        final HttpCall call,
        final HistoryPage<?> page,
        final String entries,
        final String store,
        final String... bounds)
    {
        final long lastDroppedTime = call.time(page.lastDroppedNs());
        final List<String> wanted = new ArrayList<>();
        for (final String bound : bounds)
        {
            wanted.add(bound + '=' + (1 + ("startTime".equals(bound) ? lastDroppedTime : page.lastDroppedId())));
        }
        final StringBuilder detail = new StringBuilder("the ").append(entries).append(" up to id ")
            .append(page.lastDroppedId()).append(" and time ").append(lastDroppedTime)
            .append(" are no longer kept here, and ").append(store);
        if (!wanted.isEmpty())
        {
            detail.append("; send ").append(String.join(" or ", wanted)).append(" or more");
        }
        if (!page.entries().isEmpty())
        {
            detail.append(wanted.isEmpty() ? "; send " : ", or for the newest ").append("limit=")
                .append(page.entries().size());
        }
        return ApiErrors.tooFarBack(detail.toString());
    }
}
