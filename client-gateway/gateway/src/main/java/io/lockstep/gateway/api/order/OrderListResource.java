package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.OrderFilterChecker.Failure;
import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.api.TimeRange;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrderList;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrderList;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.follow.AccountOrders;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.RejectCode;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** The Binance routes that place, cancel and query order lists. */
public final class OrderListResource
{
    private static final int DEFAULT_LISTS = 500;
    private static final int MAX_LISTS = 1_000;
    private static final long NO_ID = -1;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final OrderListParams listParams;
    private final HistoryPager history;
    private final OrderPreconditions preconditions;

    public OrderListResource(
        final AsyncClusterClient port, final OrderListParams listParams, final HistoryPager history)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.history = history;
        this.listParams = listParams;
        this.preconditions = new OrderPreconditions(cluster);
    }

    public void addTo(final Router router)
    {
        router.signed("POST", "/api/v3/orderList/oco", Permission.TRADE, (call) -> place(call, listParams::oco));
        router.signed("POST", "/api/v3/orderList/oto", Permission.TRADE, (call) -> place(call, listParams::oto));
        router.signed("POST", "/api/v3/orderList/otoco", Permission.TRADE, (call) -> place(call, listParams::otoco));
        router.signed("POST", "/api/v3/orderList/opo", Permission.TRADE, (call) -> place(call, listParams::opo));
        router.signed("POST", "/api/v3/orderList/opoco", Permission.TRADE, (call) -> place(call, listParams::opoco));
        router.signed("POST", "/api/v3/order/oco", Permission.TRADE, (call) -> place(call, listParams::legacyOco));
        router.signed("DELETE", "/api/v3/orderList", Permission.TRADE, this::cancel);
        router.signed("GET", "/api/v3/orderList", Permission.READ, this::query);
        router.signed("GET", "/api/v3/allOrderList", Permission.READ, this::all);
        router.signed("GET", "/api/v3/openOrderList", Permission.READ, this::open);
    }

    private CompletableFuture<Void> place(
        final HttpCall call, final BiFunction<HttpCall, Instrument, NewOrderList> reader)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final NewOrderList command = reader.apply(call, instrument);
        final OrderJsonWriter.Detail given = OrderParams.detail(call.params(), null);
        call.params().requireAllRead();
        final Failure failure = OrderOptionParams.dropPeggedPrices(command.orders(), instrument);
        final CompletableFuture<Outcome> verdict = null == failure ? cluster.execute(call, command) :
            preconditions.failUnlessPlaced(call, command, command.orders().get(0), failure)
                .thenCompose((ignored) -> cluster.execute(call, command));
        return verdict
            .thenCompose((outcome) -> call.tryReply(outcome) ? completedFuture(null) : cluster.readOrElse(
                call,
                (model) ->
                {
                    final OrderListView list = model.orderLists().find(call.accountId(), listIdOf(outcome.order()));
                    return null == list ? placed(call, command, outcome, instrument) :
                        placed(call, list, call.accountIn(model), outcome, instrument, given);
                },
                () -> placed(call, command, outcome, instrument))
                .thenAccept(call::reply));
    }

    /** A list has the id of its first order. */
    private static long listIdOf(final OrderInfo first)
    {
        return OrderInfo.NO_LIST == first.orderListId() ? first.orderId() : first.orderListId();
    }

    private JsonWriter placed(
        final HttpCall call,
        final OrderListView list,
        final AccountView account,
        final Outcome outcome,
        final Instrument instrument,
        final OrderJsonWriter.Detail detail)
    {
        final JsonWriter json = new JsonWriter();
        OrderListJsonWriter.begin(call, json, list, instrument, outcome.clusterTimeNs());
        OrderJsonWriter.duplicate(json, outcome).beginArray("orderReports");
        for (final OrderInfo order : list.orders(call.dialect().listsStopLossFirst()))
        {
            final FillLookup.Placement placement = new FillLookup.Placement(
                outcome, order, OrderJsonWriter.Detail.FULL == detail ? FillLookup.fillsOf(account, order) : null,
                FillLookup.preventedMatchesOf(account, order));
            OrderJsonWriter.placed(call, json, placement, instrument, detail, symbols.referenceData());
        }
        return json.endArray().endObject();
    }

    /**
     * The fallback without the model. The orders come from the command, and their ids are consecutive from the first
     * order's id.
     */
    private static JsonWriter placed(
        final HttpCall call, final NewOrderList command, final Outcome outcome, final Instrument instrument)
    {
        final JsonWriter json = new JsonWriter();
        if (outcome.isDuplicate())
        {
            // Report an unknown outcome, because the ids that the gateway generated for this copy of the request may
            // differ from those of the placed list.
            throw ApiErrors.outcomeUnknown();
        }
        final long orderId = outcome.order().orderId();
        OrderListJsonWriter.begin(
            call, json, orderId, command.terms().contingencyType(), false, "EXECUTING",
            command.terms().clientListId().toString(), instrument, outcome.clusterTimeNs());
        json.beginArray("orders");
        final List<NewOrder> orders = command.orders();
        for (final NewOrder order : call.dialect().listsStopLossFirst() ?
            OrderListView.stopLossFirst(command.terms().contingencyType(), orders) : orders)
        {
            OrderListJsonWriter.order(json, orderId + orders.indexOf(order), order.requestId(), instrument);
        }
        return json.endArray().endObject();
    }

    private CompletableFuture<Void> cancel(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final OrderIdentifier name = OrderParams.orderName(call.params(), "orderListId", "listClientOrderId");
        final String cancelId = OrderParams.changeId(call, "newClientOrderId");
        call.params().requireAllRead();
        if (!name.hasBoth())
        {
            return cancel(call, instrument, name.orderId(), name.clientOrderId(), cancelId);
        }
        return clientIdOf(call, instrument, name.orderId()).thenCompose((clientListId) ->
        {
            requireSameList(clientListId, name);
            return cancel(call, instrument, name.orderId(), null, cancelId);
        });
    }

    /** Completes with null for an unknown list. A list has the id of its first order. */
    private CompletableFuture<String> clientIdOf(final HttpCall call, final Instrument instrument, final long listId)
    {
        final Function<OrderListView, String> clientId = (list) -> null == list ? null : list.clientListId();

        return cluster.verdictIfLagging(call, instrument.instrumentId(), new OrderIdentifier(listId, null))
            .thenCompose((queried) -> null == queried ?
                cluster.read(call, (model) -> clientId.apply(model.orderLists().find(call.accountId(), listId))) :
                cluster.readOrders(
                    call, queried, (orders) -> clientId.apply(orders.list(listId)), ClusterFacade::busy));
    }

    private static void requireSameList(final String clientListId, final OrderIdentifier name)
    {
        if (null != clientListId && !clientListId.equals(name.clientOrderId()))
        {
            throw RejectCodeMapper.errorOf(
                RejectCode.UNKNOWN_ORDER, RejectCodeMapper.Request.CANCEL,
                "the ids name two lists: the client's id of list " + name.orderId() + " is " +
                clientListId + ", not " + name.clientOrderId());
        }
    }

    private CompletableFuture<Void> cancel(
        final HttpCall call,
        final Instrument instrument,
        final long orderListId,
        final String clientListId,
        final String cancelId)
    {
        final CancelOrderList command =
            new CancelOrderList(call.accountId(), instrument.instrumentId(), orderListId, clientListId, cancelId);

        return cluster.execute(call, command)
            .thenCompose((outcome) ->
            {
                if (outcome.isRedundant())
                {
                    throw RejectCodeMapper.errorOf(
                        RejectCode.ORDER_ALREADY_CLOSED, RejectCodeMapper.Request.CANCEL,
                        "list " + (null == clientListId ? orderListId : clientListId) + " was cancelled before");
                }
                return call.tryReply(outcome) ? completedFuture(null) : cluster.readOrders(
                    call,
                    outcome,
                    (orders) -> cancelled(call, orders, outcome, instrument, cancelId),
                    ClusterFacade::outcomeUnknown).thenAccept(call::reply);
            });
    }

    private static JsonWriter cancelled(
        final HttpCall call,
        final AccountOrders orders,
        final Outcome outcome,
        final Instrument instrument,
        final String cancelId)
    {
        final OrderInfo first = orders.order(outcome.order().orderId());
        final OrderListView list = null == first ? null : orders.list(first.orderListId());
        if (null == list)
        {
            throw ApiErrors.outcomeUnknown();
        }
        final JsonWriter json = new JsonWriter();
        OrderListJsonWriter.cancelled(call, json, list, list.orders(), outcome, instrument, cancelId);
        return json;
    }

    private CompletableFuture<Void> query(final HttpCall call)
    {
        final OrderIdentifier name = OrderParams.orderName(call.params(), "orderListId", "origClientOrderId");
        call.params().requireAllRead();
        return cluster.withModel(call, (model) ->
        {
            final ReferenceData data = model.referenceData();
            final Consumer<OrderListView> reader = (list) ->
            {
                if (name.hasBoth() && !list.clientListId().equals(name.clientOrderId()))
                {
                    throw HistoryPager.unknownList(name, "");
                }
                final JsonWriter json = new JsonWriter();
                write(call, json, list, data);
                call.reply(json);
            };
            final OrderListView known = OrderInfo.NONE == name.orderId() ?
                model.orderLists().find(call.accountId(), name.clientOrderId()) :
                model.orderLists().find(call.accountId(), name.orderId());
            if (null == known)
            {
                history.orderList(call, model, name, reader);
            }
            else
            {
                reader.accept(known);
            }
        });
    }

    private static void write(
        final HttpCall call, final JsonWriter json, final OrderListView list, final ReferenceData data)
    {
        OrderListJsonWriter.begin(call, json, list, data.instrument(list.instrumentId()), list.updateTimeNs());
        json.endObject();
    }

    private CompletableFuture<Void> open(final HttpCall call)
    {
        call.params().requireAllRead();
        return cluster.withModel(call, (model) ->
        {
            final ReferenceData data = model.referenceData();
            final List<OrderListView> open = model.orderLists().lists(call.accountId(), (list) -> !list.isDone());
            if (open.size() > OpenOrdersResource.MAX_ROWS)
            {
                throw OpenOrdersResource.tooMany(open.size(), "order lists", "page through allOrderList");
            }
            call.reserve(open.size());
            call.replyList(
                open.stream().map((list) -> list.copy(OrderView::snapshotOf)).toList(),
                (json, list) -> write(call, json, list, data));
        });
    }

    /** Pages from {@code fromId} by id, or within a time range by placement time. With neither, returns the newest. */
    private CompletableFuture<Void> all(final HttpCall call)
    {
        final long fromId = call.params().optionalId("fromId", NO_ID);
        final TimeRange times = TimeRange.of(call.params());
        final int limit = (int)call.params().optionalLong("limit", 1, MAX_LISTS, DEFAULT_LISTS);
        call.params().requireAllRead();
        if (NO_ID != fromId && times.isLimited())
        {
            throw ApiErrors.notRequired("fromId", "not with startTime or endTime");
        }
        final HistoryQuery query = new HistoryQuery(
            HistoryQuery.EVERYWHERE, HistoryQuery.ANY_ORDER, fromId, times.startNs(), times.endNs(), false,
            NO_ID != fromId || times.hasStart(), limit);
        return cluster.withModel(call, (model) ->
        {
            final ReferenceData data = model.referenceData();
            history.orderLists(call, model, query, (lists) ->
            {
                final JsonWriter json = new JsonWriter().beginArray();
                lists.forEach((list) -> write(call, json, list, data));
                call.reply(json.endArray());
            }, "fromId", "startTime");
        });
    }
}
