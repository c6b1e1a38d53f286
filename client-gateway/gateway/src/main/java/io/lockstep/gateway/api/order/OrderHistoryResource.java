package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.api.TimeRange;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** The route that pages through an account's open and closed orders. */
public final class OrderHistoryResource
{
    private static final int DEFAULT_ORDERS = 500;
    private static final int MAX_ORDERS = 1_000;
    private static final long NO_ID = -1;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final HistoryPager history;

    public OrderHistoryResource(final AsyncClusterClient port, final HistoryPager history)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.history = history;
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v3/allOrders", Permission.READ, this::allOrders);
    }

    /**
     * Pages from {@code orderId} by id, or within a time range by update time, so that no change is missed. With
     * neither, returns the newest.
     */
    private CompletableFuture<Void> allOrders(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final long fromOrderId = call.params().optionalId("orderId", NO_ID);
        final TimeRange times = TimeRange.of(call.params());
        final int limit = (int)call.params().optionalLong("limit", 1, MAX_ORDERS, DEFAULT_ORDERS);
        call.params().requireAllRead();

        final boolean isById = NO_ID != fromOrderId || !times.isLimited();
        final HistoryQuery query = new HistoryQuery(
            instrument.instrumentId(), HistoryQuery.ANY_ORDER, fromOrderId, times.startNs(), times.endNs(), !isById,
            NO_ID != fromOrderId || times.hasStart(), limit);

        return (isById || !call.dialect().pagesOrdersByCreation() ? page(call, query) : createdOrChanged(call, query))
            .thenAccept((orders) ->
                call.replyList(orders, (json, order) -> OrderJsonWriter.queried(call, json, order, instrument)));
    }

    /**
     * Binance's clients start the next page after the latest creation time, so the orders created in the range come
     * first. Older orders that changed in the range take only the rows that are left.
     */
    private CompletableFuture<List<OrderInfo>> createdOrChanged(final HttpCall call, final HistoryQuery query)
    {
        return page(call, query.byCreation()).thenCompose((created) ->
            created.size() == query.limit() || !query.isOldestFirst() ? completedFuture(created) :
            page(call, query).thenApply((changed) -> Stream.concat(
                created.stream(), changed.stream().filter((order) -> order.createTimeNs() < query.startNs()))
                .limit(query.limit()).sorted(Comparator.comparingLong(OrderInfo::orderId)).toList()));
    }

    /** The future never completes if the store fails, because the pager then answers the call itself. */
    private CompletableFuture<List<OrderInfo>> page(final HttpCall call, final HistoryQuery query)
    {
        final CompletableFuture<List<OrderInfo>> page = new CompletableFuture<>();

        return cluster.withModel(call, (model) ->
            history.orders(call, model, call.accountIn(model), query, page::complete, "orderId", "startTime"))
            .thenCompose((ignored) -> page);
    }
}
