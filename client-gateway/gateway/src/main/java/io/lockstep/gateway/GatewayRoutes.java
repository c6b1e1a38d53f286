package io.lockstep.gateway;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.api.ApiSpecResource;
import io.lockstep.gateway.api.ChainFollower;
import io.lockstep.gateway.api.ChainPolicy;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HealthResource;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.RequestRateLimiter;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SignerVerifier;
import io.lockstep.gateway.api.WebPageResource;
import io.lockstep.gateway.api.account.AccountResource;
import io.lockstep.gateway.api.account.ListenKeyResource;
import io.lockstep.gateway.api.account.StubResource;
import io.lockstep.gateway.api.account.WalletHistoryResource;
import io.lockstep.gateway.api.account.WalletResource;
import io.lockstep.gateway.api.admin.AdminChangeResource;
import io.lockstep.gateway.api.admin.AdminCreateResource;
import io.lockstep.gateway.api.admin.AdminResource;
import io.lockstep.gateway.api.admin.AdminSettings;
import io.lockstep.gateway.api.admin.ApiKeyResource;
import io.lockstep.gateway.api.admin.ApprovalResource;
import io.lockstep.gateway.api.admin.ClosureResource;
import io.lockstep.gateway.api.admin.InterventionResource;
import io.lockstep.gateway.api.admin.SiteResource;
import io.lockstep.gateway.api.backoffice.AuditResource;
import io.lockstep.gateway.api.backoffice.CustomerHistoryResource;
import io.lockstep.gateway.api.backoffice.CustomerResource;
import io.lockstep.gateway.api.backoffice.KeyPageResource;
import io.lockstep.gateway.api.backoffice.OrderLifeResource;
import io.lockstep.gateway.api.backoffice.ReferenceResource;
import io.lockstep.gateway.api.legacy.LegacyResource;
import io.lockstep.gateway.api.legacy.TransferResource;
import io.lockstep.gateway.api.market.CandleResource;
import io.lockstep.gateway.api.market.DerivativesResource;
import io.lockstep.gateway.api.market.MarketResource;
import io.lockstep.gateway.api.market.TickerResource;
import io.lockstep.gateway.api.market.TradesResource;
import io.lockstep.gateway.api.market.TradingRulesResource;
import io.lockstep.gateway.api.market.TransparencyResource;
import io.lockstep.gateway.api.order.AmendmentResource;
import io.lockstep.gateway.api.order.CancelReplaceResource;
import io.lockstep.gateway.api.order.ClientOrderIdGenerator;
import io.lockstep.gateway.api.order.OpenOrdersResource;
import io.lockstep.gateway.api.order.OrderBatchResource;
import io.lockstep.gateway.api.order.OrderChangeResource;
import io.lockstep.gateway.api.order.OrderHistoryResource;
import io.lockstep.gateway.api.order.OrderListParams;
import io.lockstep.gateway.api.order.OrderListResource;
import io.lockstep.gateway.api.order.OrderParams;
import io.lockstep.gateway.api.order.OrderResource;
import io.lockstep.gateway.api.order.PreventedMatchResource;
import io.lockstep.gateway.api.order.PublicIdLookup;
import io.lockstep.gateway.api.order.PublicIdResource;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.json.ExecutionIds;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.ListenKeyRegistry;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Registers all routes of the gateway. */
public final class GatewayRoutes
{
    private GatewayRoutes()
    {
    }

    /** Creates the request filter for a gateway that has no order-by-order feed configured. */
    public static ApiRequestFilter create(
        final AsyncClusterClient port,
        final ApiKeyStore keys,
        final Executor fileExecutor,
        final ListenKeyRegistry listenKeys,
        final RateLimits limits,
        final HistoryPager history,
        final String venue,
        final LongSupplier epochMicros)
    {
        return create(
            port, keys, fileExecutor, listenKeys, limits, history, venue, epochMicros, PublicIdLookup.NONE,
            AdminSettings.UNSET, ExecutionIds.REPORT, ChainPolicy.OWN_ORDER);
    }

    /**
     * Creates the request filter that dispatches to all routes.
     *
     * @param fileExecutor runs blocking file operations.
     * @param venue the market identifier code for the transparency routes.
     * @param epochMicros the server time, in microseconds since the epoch.
     */
    public static ApiRequestFilter create(
        final AsyncClusterClient port,
        final ApiKeyStore keys,
        final Executor fileExecutor,
        final ListenKeyRegistry listenKeys,
        final RateLimits limits,
        final HistoryPager history,
        final String venue,
        final LongSupplier epochMicros,
        final PublicIdLookup feeds,
        final AdminSettings admin,
        final ExecutionIds executionIds,
        final ChainPolicy chainPolicy)
    {
        final Router router = new Router();
        final RequestRateLimiter meter = new RequestRateLimiter(
            limits, () -> epochMicros.getAsLong() / 1_000, port::orderRates);
        final ClientOrderIdGenerator clientOrderIds = new ClientOrderIdGenerator();
        final OrderParams orderParams = new OrderParams(clientOrderIds);
        final ChainFollower chains = new ChainFollower(port, chainPolicy);
        new HealthResource(port).addTo(router);
        new ApiSpecResource().addTo(router);
        new WebPageResource(port).addTo(router);
        new MarketResource(port, meter, epochMicros).addTo(router);
        new TradingRulesResource(port, epochMicros).addTo(router);
        new DerivativesResource(epochMicros).addTo(router);
        new TradesResource(port, history).addTo(router);
        new TransparencyResource(port, history, venue, epochMicros).addTo(router);
        new CandleResource(port, history, epochMicros).addTo(router);
        new TickerResource(port, epochMicros).addTo(router);
        new WalletResource(port).addTo(router);
        new StubResource().addTo(router);
        new WalletHistoryResource(port, history, epochMicros).addTo(router);
        final OrderResource orders = new OrderResource(port, orderParams, history, chains);
        orders.addTo(router);
        new OrderListResource(port, new OrderListParams(clientOrderIds), history).addTo(router);
        new OrderBatchResource(port, orders, meter).addTo(router);
        new CancelReplaceResource(port, orderParams, orders, meter, chains).addTo(router);
        new OrderChangeResource(port, executionIds, chains).addTo(router);
        new OpenOrdersResource(port).addTo(router);
        new OrderHistoryResource(port, history).addTo(router);
        new AmendmentResource(port, executionIds).addTo(router);
        new PublicIdResource(port, feeds, chains).addTo(router);
        new PreventedMatchResource(port).addTo(router);
        new AccountResource(port, history).addTo(router);
        new ListenKeyResource(port, listenKeys, keys).addTo(router);
        new LegacyResource(port, clientOrderIds, history, chains).addTo(router);
        new TransferResource(port).addTo(router);
        new AdminResource(port, admin.defaults()).addTo(router);
        new AdminCreateResource(port).addTo(router);
        final ApiKeyResource apiKeys = new ApiKeyResource(port, keys, fileExecutor);
        apiKeys.addTo(router);
        new KeyPageResource(keys, apiKeys).addTo(router);
        new AdminChangeResource(port).addTo(router);
        new ClosureResource(port).addTo(router);
        new SiteResource(port, admin.hasStrictStaffKeys()).addTo(router);
        new ApprovalResource(port, keys, epochMicros).addTo(router);
        new InterventionResource(port).addTo(router);
        new CustomerResource(port, keys::find).addTo(router);
        new CustomerHistoryResource(port, history).addTo(router);
        new OrderLifeResource(port, history, chains).addTo(router);
        new ReferenceResource(port).addTo(router);
        new AuditResource(port, history, keys::staffLabels).addTo(router);
        return new ApiRequestFilter(
            router, keys, new SignerVerifier(new ClusterFacade(port), keys), meter, port::isBusy, epochMicros);
    }
}
