package io.lockstep.gateway.http;

import io.lockstep.gateway.cluster.ClusterPort;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.ListenKeys;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Registers all routes of the gateway. */
public final class GatewayRoutes
{
    private GatewayRoutes()
    {
    }

    /**
     * Creates the gate that dispatches to all routes.
     *
     * @param fileExecutor runs blocking file operations.
     * @param venue the market identifier code for the transparency routes.
     * @param epochMicros the server time, in microseconds since the epoch.
     */
    public static RequestGate create(
        final ClusterPort port,
        final ApiKeyFile keys,
        final Executor fileExecutor,
        final ListenKeys listenKeys,
        final RateLimits limits,
        final HistoryPager history,
        final String venue,
        final LongSupplier epochMicros)
    {
        final Router router = new Router();
        final RequestRateLimiter meter = new RequestRateLimiter(
            limits, () -> epochMicros.getAsLong() / 1_000, port::orderRates);
        final ClientOrderIdGenerator clientOrderIds = new ClientOrderIdGenerator();
        final OrderParams orderParams = new OrderParams(clientOrderIds);
        new HealthResource(port).addTo(router);
        new ApiSpecResource().addTo(router);
        new WebPageResource(port).addTo(router);
        new MarketResource(port, meter, epochMicros).addTo(router);
        new TradesResource(port, history).addTo(router);
        new TransparencyResource(port, history, venue, epochMicros).addTo(router);
        new CandleResource(port, epochMicros).addTo(router);
        new TickerResource(port, epochMicros).addTo(router);
        new WalletResource(port).addTo(router);
        new StubResource().addTo(router);
        new WalletHistoryResource(port, history, epochMicros).addTo(router);
        final OrderResource orders = new OrderResource(port, orderParams, history);
        orders.addTo(router);
        new OrderListResource(port, new OrderListParams(clientOrderIds), history).addTo(router);
        new OrderBatchResource(port, orders, meter).addTo(router);
        new OrderChangeResource(port, orderParams, orders).addTo(router);
        new OpenOrdersResource(port).addTo(router);
        new AmendmentResource(port).addTo(router);
        new AccountResource(port, history).addTo(router);
        new ListenKeyResource(listenKeys, keys).addTo(router);
        new LegacyResource(port, clientOrderIds, history).addTo(router);
        new TransferResource(port).addTo(router);
        new AdminResource(port).addTo(router);
        new AdminCreateResource(port).addTo(router);
        new ApiKeyResource(port, keys, fileExecutor).addTo(router);
        new AdminChangeResource(port).addTo(router);
        return new RequestGate(router, keys, meter, port::isBusy, epochMicros);
    }
}
