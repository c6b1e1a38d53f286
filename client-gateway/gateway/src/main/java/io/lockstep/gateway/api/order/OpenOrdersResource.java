package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.CallResult;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.ReferenceData;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Lists an account's open orders by id, in full or in pages. A response is never truncated silently. */
public final class OpenOrdersResource
{
    /** About 45 MB of JSON. */
    public static final int MAX_ROWS = 100_000;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;

    public OpenOrdersResource(final AsyncClusterClient port)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v3/openOrders", Permission.READ, this::openOrders);
    }

    static ApiException tooMany(final int count, final String name, final String remedy)
    {
        return ApiErrors.badRequest(
            -1130, "Data sent for a parameter is not valid.",
            count + " " + name + " are open, and an answer holds " + MAX_ROWS + "; " + remedy);
    }

    private CompletableFuture<Void> openOrders(final HttpCall call)
    {
        final Instrument instrument = symbols.optionalInstrument(call);
        final long fromOrderId = call.params().optionalId("fromOrderId", 0);
        final long limit = call.params().optionalLong("limit", 1, MAX_ROWS, Integer.MAX_VALUE);
        call.params().requireAllRead();
        return cluster.withModel(call, (model) ->
        {
            final ReferenceData data = model.referenceData();
            final List<OrderInfo> open = call.accountIn(model).openOrders((order) ->
                order.orderId() >= fromOrderId &&
                (null == instrument || order.instrumentId() == instrument.instrumentId()));
            final int rows = (int)Math.min(open.size(), limit);
            if (rows > MAX_ROWS)
            {
                throw tooMany(rows, "orders", "send symbol, or page with limit and fromOrderId");
            }
            call.reserve(rows);
            final List<OrderInfo> copies = open.subList(0, rows).stream().map(OrderView::snapshotOf).toList();
            if (!call.tryReply(new CallResult.Orders(copies)))
            {
                call.replyList(copies, (json, order) ->
                    OrderJsonWriter.queried(call, json, order, data.instrument(order.instrumentId())));
            }
        });
    }
}
