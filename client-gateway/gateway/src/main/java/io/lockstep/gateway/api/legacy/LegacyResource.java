package io.lockstep.gateway.api.legacy;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.api.ChainFollower;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.api.order.CancelRestriction;
import io.lockstep.gateway.api.order.ClientOrderIdGenerator;
import io.lockstep.gateway.api.order.OrderJsonWriter;
import io.lockstep.gateway.api.order.OrderParams;
import io.lockstep.gateway.api.order.OrderPreconditions;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The legacy API's routes for orders, balances and history. Requests must be signed. The account is the API key's:
 * {@code user_id} is optional, and {@link ApiRequestFilter} rejects any other account.
 */
public final class LegacyResource
{
    private static final int DEFAULT_ROWS = 100;
    private static final int MAX_ROWS = 1_000;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final ClientOrderIdGenerator clientOrderIds;
    private final HistoryPager pages;
    private final OrderPreconditions preconditions;
    private final ChainFollower chains;

    public LegacyResource(
        final AsyncClusterClient port,
        final ClientOrderIdGenerator clientOrderIds,
        final HistoryPager pages,
        final ChainFollower chains)
    {
        this.chains = chains;
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.pages = pages;
        this.clientOrderIds = clientOrderIds;
        this.preconditions = new OrderPreconditions(cluster);
    }

    public void addTo(final Router router)
    {
        router.legacy("POST", "/api/orders", Permission.TRADE, this::place);
        router.legacy("POST", "/api/v1/order/create", Permission.TRADE, this::place);
        router.legacy("POST", "/api/v1/order/cancel", Permission.TRADE, this::cancel);
        router.legacy("GET", "/api/user/balance", Permission.READ, this::balance);
        router.legacy("GET", "/api/v1/user/balance", Permission.READ, this::balance);
        router.legacy("GET", "/api/user/trade_history", Permission.READ, this::trades);
        router.legacy("GET", "/api/v1/order/trades", Permission.READ, this::trades);
        router.legacy("GET", "/api/user/order_history", Permission.READ, this::history);
        router.legacy("GET", "/api/v1/order/history", Permission.READ, this::history);
        router.legacy("GET", "/api/v1/order/active", Permission.READ, this::active);
    }

    private CompletableFuture<Void> place(final HttpCall call)
    {
        final Params params = call.params();
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final Side side = isFirst(params, "side", "Buy", "Sell") ? Side.BUY : Side.SELL;
        final boolean isLimit = isFirst(params, "order_type", "Limit", "Market");
        // The legacy API requires a price on every order. A market order's price is validated and then ignored.
        final long price = isLimit ?
            OrderParams.price(params, "price", instrument) :
            params.optionalDecimal("price", instrument.priceScale(), OrderInfo.NONE);
        final long quantity = OrderParams.quantity(params, "quantity", instrument);
        final String cid = params.optionalRequestId("cid");
        params.requireAllRead();
        final OrderRequest order = new OrderRequest()
            .accountId(call.accountId())
            .instrumentId(instrument.instrumentId())
            .side(side)
            .orderType(isLimit ? OrderType.LIMIT : OrderType.MARKET)
            .timeInForce(isLimit ? TimeInForce.GTC : TimeInForce.IOC)
            .price(isLimit ? price : OrderInfo.NONE)
            .quantity(quantity)
            .clientOrderId(null == cid ? clientOrderIds.next() : cid);
        return cluster.execute(call, new NewOrder(order, 0, false))
            .thenApply(LegacyResource::orderStatus)
            .thenAccept(call::reply);
    }

    private CompletableFuture<Void> cancel(final HttpCall call)
    {
        final Params params = call.params();
        final long orderId = params.optionalLong("order_id", 1, (1L << 53) - 1, OrderInfo.NONE);
        final String cid = params.optionalRequestId("cid");
        if (OrderInfo.NONE == orderId && null == cid)
        {
            throw ApiErrors.mandatory("order_id");
        }
        params.requireAllRead();
        final OrderIdentifier name = new OrderIdentifier(orderId, cid);
        return queryIfLagging(call, name)
            .thenCompose((order) -> null != order ? CompletableFuture.completedFuture(cancelTarget(call, order, name)) :
                cluster.read(call, (model) -> cancelTarget(call, model, chains.latest(call, model, name))))
            .thenCompose((target) -> null == target.violation() ?
                chains.execute(call, name, target.command(), name.hasBoth()) :
                preconditions.rejectUnlessApplied(call, target.command(), target.violation())
                    .thenCompose((ignored) -> chains.execute(call, name, target.command(), name.hasBoth())))
            .thenApply(LegacyResource::orderStatus)
            .thenAccept(call::reply);
    }

    /** A cancel command. {@code violation} is the reason to reject it, or null if there is none. */
    private record CancelTarget(CancelOrder command, ApiException violation)
    {
    }

    /**
     * While the model lags, takes the order's market from the model and queries the cluster for the order. Completes
     * with null if the model is current or this finds no order.
     */
    private CompletableFuture<OrderInfo> queryIfLagging(final HttpCall call, final OrderIdentifier name)
    {
        if (!cluster.isLagging())
        {
            return CompletableFuture.completedFuture(null);
        }
        return cluster
            .peek(call, (model) -> null == model.account(call.accountId()) ? null :
                OrderView.snapshotOf(name.find(model.account(call.accountId()))))
            .thenCompose((old) -> null == old ? CompletableFuture.completedFuture(null) :
                cluster.queryIfLagging(call, old.instrumentId(), name))
            .thenApply((queried) ->
                null == queried || chains.isReplaced(call, name, queried.order()) ? null : queried.order());
    }

    private static CancelTarget cancelTarget(final HttpCall call, final OrderInfo order, final OrderIdentifier name)
    {
        return new CancelTarget(
            new CancelOrder(call.accountId(), order.instrumentId(), order.orderId(), null),
            OrderPreconditions.violation(order, name, CancelRestriction.NONE).orElse(null));
    }

    /** A legacy cancel names no symbol, so the order is looked up in the model. */
    private static CancelTarget cancelTarget(final HttpCall call, final ReadModel model, final OrderIdentifier name)
    {
        final OrderInfo order = name.find(call.accountIn(model));
        if (null != order)
        {
            return cancelTarget(call, order, name);
        }
        // Any instrument id will do: this command is sent only to fetch the result of an earlier copy of the request.
        return new CancelTarget(
            new CancelOrder(call.accountId(), 1, name.orderId(), name.clientOrderId()),
            RejectCodeMapper.errorOf(
                RejectCode.UNKNOWN_ORDER, RejectCodeMapper.Request.CANCEL,
                (OrderInfo.NONE == name.orderId() ? "cid: " + name.clientOrderId() : "order_id: " + name.orderId()) +
                " is no order of this account, or one that ended long ago"));
    }

    private CompletableFuture<Void> balance(final HttpCall call)
    {
        call.params().requireAllRead();
        return cluster.withModel(call, (model) ->
        {
            final ReferenceData data = model.referenceData();
            call.replyList(List.copyOf(call.accountIn(model).balances()), (json, balance) ->
            {
                final Asset asset = data.asset(balance.assetId());
                json.beginObject()
                    .field("asset", asset.code())
                    .field("avail", balance.available(), asset.scale())
                    .field("frozen", balance.held(), asset.scale())
                    .endObject();
            });
        });
    }

    private CompletableFuture<Void> trades(final HttpCall call)
    {
        return list(call, (query) ->
        {
            final ReferenceData data = query.model().referenceData();
            pages.trades(call, query.model(), query.account(), query.newest(), (trades) ->
            {
                final JsonWriter json = new JsonWriter().beginArray();
                trades.forEach((fill) ->
                    OrderJsonWriter.legacyTrade(call, json, fill, data.instrument(fill.instrumentId()), data));
                call.reply(json.endArray());
            });
        });
    }

    private CompletableFuture<Void> history(final HttpCall call)
    {
        return list(call, (query) ->
        {
            final ReferenceData data = query.model().referenceData();
            pages.orders(call, query.model(), query.account(), query.newest(), (orders) -> reply(call, data, orders));
        });
    }

    private CompletableFuture<Void> active(final HttpCall call)
    {
        return list(call, (query) ->
        {
            final List<OrderInfo> open = query.account().openOrders((order) ->
                null == query.instrument() || query.instrument().instrumentId() == order.instrumentId());
            final ReferenceData data = query.model().referenceData();
            final List<OrderInfo> newest = open.stream().skip(Math.max(0, open.size() - query.limit()))
                .map(OrderView::snapshotOf).toList();
            call.render(newest.size(), () -> reply(call, data, newest));
        });
    }

    private record ListQuery(ReadModel model, AccountView account, Instrument instrument, int limit)
    {
        HistoryQuery newest()
        {
            return HistoryQuery.newest(
                null == instrument ? HistoryQuery.EVERYWHERE : instrument.instrumentId(), limit);
        }
    }

    private CompletableFuture<Void> list(final HttpCall call, final Consumer<ListQuery> reader)
    {
        final Instrument instrument = symbols.optionalInstrument(call);
        final int limit = (int)call.params().optionalLong("limit", 1, MAX_ROWS, DEFAULT_ROWS);
        call.params().requireAllRead();
        return cluster.withModel(call, (model) ->
            reader.accept(new ListQuery(model, call.accountIn(model), instrument, limit)));
    }

    private static void reply(final HttpCall call, final ReferenceData data, final List<OrderInfo> orders)
    {
        final JsonWriter json = new JsonWriter().beginArray();
        orders.forEach((order) ->
            OrderJsonWriter.legacyOrder(call, json, order, data.instrument(order.instrumentId())));
        call.reply(json.endArray());
    }

    private static JsonWriter orderStatus(final Outcome outcome)
    {
        return OrderJsonWriter.duplicate(new JsonWriter().beginObject(), outcome)
            .field("status", 0)
            .field("msg", "ok")
            .name("data").beginObject()
            .field("order_id", outcome.order().orderId())
            .field("order_status", OrderJsonWriter.legacyStatus(outcome.order()))
            .field("cid", outcome.order().clientOrderId())
            .endObject()
            .endObject();
    }

    private static boolean isFirst(final Params params, final String name, final String first, final String second)
    {
        final String given = params.mandatory(name);
        if (!first.equalsIgnoreCase(given) && !second.equalsIgnoreCase(given))
        {
            throw ApiErrors.invalid(name, "must be " + first + " or " + second);
        }
        return first.equalsIgnoreCase(given);
    }
}
