package io.lockstep.gateway.api.order;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.AmendOrder;
import io.lockstep.gateway.cluster.ClusterCommand.MassCancel;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.ClusterCommand.ReplaceOrder;
import io.lockstep.gateway.cluster.FillReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.MassCancelCollector;
import io.lockstep.gateway.model.OrderAmendment;
import io.lockstep.gateway.model.OrderListView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderState;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.TimeInForce;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** The Binance routes that replace, amend or mass-cancel orders, and the dead man's switch. */
public final class OrderChangeResource
{
    /** The close reasons of a mass cancel. Orders that depend on a cancelled order are cancelled with it. */
    private static final Set<CloseReason> MASS_CANCELLED =
        EnumSet.of(CloseReason.MASS_CANCEL, CloseReason.ORDER_LIST);
    /** The header with the number of cancelled orders, which may exceed the number that the response lists. */
    private static final String CANCELLED_ORDERS = "X-Cancelled-Orders";
    private static final long MAX_COUNTDOWN_MS = TimeUnit.DAYS.toMillis(1);
    private static final int EVERYWHERE = 0;
    private static final int BAD_REQUEST = 400;
    private static final int REPLACE_FAILED = -2022;
    private static final int UNSUPPORTED_COMBINATION = -1014;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final OrderParams orderParams;
    private final CancelThenPlaceHandler cancelThenPlace;
    private final OrderPreconditions preconditions;
    private final FillLookup fillLookup;

    public OrderChangeResource(final AsyncClusterClient port, final OrderParams orderParams, final OrderResource orders)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.orderParams = orderParams;
        this.cancelThenPlace = new CancelThenPlaceHandler(orders);
        this.preconditions = new OrderPreconditions(cluster);
        this.fillLookup = new FillLookup(cluster);
    }

    public void addTo(final Router router)
    {
        router.signed("POST", "/api/v3/order/cancelReplace", Permission.TRADE, this::cancelReplace);
        router.signed("PUT", "/api/v3/order/amend/keepPriority", Permission.TRADE, this::amend);
        router.signed("DELETE", "/api/v3/openOrders", Permission.TRADE, this::cancelAll);
        router.signed("POST", "/api/v3/countdownCancelAll", Permission.TRADE, this::cancelAllAfter);
    }

    /** A parsed cancel-replace request. */
    private record Replacement(OrderResource.Cancellation cancel, NewOrder order, OrderJsonWriter.Detail detail)
    {
        Instrument instrument()
        {
            return cancel.instrument();
        }

        OrderIdentifier old()
        {
            return cancel.name();
        }

        ReplaceOrder command()
        {
            return new ReplaceOrder(old().orderId(), old().clientOrderId(), order);
        }
    }

    private CompletableFuture<Void> cancelReplace(final HttpCall call)
    {
        final Params params = call.params();
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final boolean isOneCommand = isOneCommand(params.mandatory("cancelReplaceMode"));
        final OrderResource.Cancellation cancel = new OrderResource.Cancellation(
            instrument,
            OrderParams.orderName(params, "cancelOrderId", "cancelOrigClientOrderId"),
            params.optionalRequestId("cancelNewClientOrderId"),
            CancelRestriction.of(params));
        final NewOrder order = orderParams.newOrder(call, instrument);
        if (isOneCommand)
        {
            requireReplacement(order.terms());
            final Replacement wanted = new Replacement(cancel, order, OrderParams.detail(params, OrderType.LIMIT));
            params.requireAllRead();
            return checkAndReplace(call, wanted);
        }
        final OrderJsonWriter.Detail detail = OrderParams.detail(params, order.terms().orderType());
        params.requireAllRead();
        return cancelThenPlace.handle(call, cancel, order, detail);
    }

    private static boolean isOneCommand(final String mode)
    {
        return switch (mode)
        {
            case "STOP_ON_FAILURE" -> true;
            case "ALLOW_FAILURE" -> false;
            default -> throw ApiErrors.invalid("cancelReplaceMode", "must be STOP_ON_FAILURE or ALLOW_FAILURE");
        };
    }

    private CompletableFuture<Void> checkAndReplace(final HttpCall call, final Replacement wanted)
    {
        return cluster.read(call, (model) -> changesSide(wanted, call.accountIn(model))).thenCompose((changesSide) ->
        {
            if (changesSide)
            {
                final ApiException error =
                    unsupported("side: a replacement is on the side of the order that it replaces");
                return preconditions.rejectUnlessApplied(call, wanted.command(), error)
                    .thenCompose((ignored) -> replace(call, wanted));
            }
            final int instrumentId = wanted.instrument().instrumentId();
            return preconditions
                .check(call, wanted.command(), instrumentId, wanted.old(), wanted.cancel().restriction())
                .thenCompose((violation) -> violation.isEmpty() ?
                    replace(call, wanted) :
                    completedFuture(violation.get()).thenAccept((error) -> failed(call, error, true)));
        });
    }

    /**
     * The cluster's replace command has no side field: the new order inherits the old order's side. The gateway must
     * therefore reject a change of side itself.
     */
    private static boolean changesSide(final Replacement wanted, final AccountView account)
    {
        final OrderState old = wanted.old().find(account);
        return null != old && old.side() != wanted.order().terms().side();
    }

    private static void requireReplacement(final OrderRequest order)
    {
        if (OrderType.LIMIT != order.orderType() && OrderType.LIMIT_MAKER != order.orderType())
        {
            throw unsupported("type: a replacement is LIMIT or LIMIT_MAKER");
        }
        if (TimeInForce.GTD == order.timeInForce())
        {
            throw unsupported("timeInForce: a replacement is GTC, IOC or FOK");
        }
        if (OrderState.NONE != order.displayQuantity())
        {
            throw unsupported("icebergQty: a replacement shows all of its quantity");
        }
    }

    private static ApiException unsupported(final String detail)
    {
        return ApiErrors.badRequest(UNSUPPORTED_COMBINATION, "Unsupported order combination.", detail);
    }

    private CompletableFuture<Void> replace(final HttpCall call, final Replacement wanted)
    {
        return cluster.submit(call, wanted.command()).thenCompose((outcome) ->
            ClusterFacade.isRejected(outcome) ? rejected(call, wanted, outcome) : replaced(call, wanted, outcome));
    }

    private CompletableFuture<Void> rejected(final HttpCall call, final Replacement wanted, final Outcome outcome)
    {
        final boolean isOldOrder = switch (outcome.reject())
        {
            case UNKNOWN_ORDER, ORDER_ALREADY_CLOSED, INVALID_COMBINATION -> true;
            default -> false;
        };
        final ClusterCommand cause = isOldOrder ? wanted.command() : wanted.order();
        return cluster.explain(call, cause, outcome, RejectCodeMapper.Request.COMMAND)
            .thenAccept((error) -> failed(call, error, isOldOrder));
    }

    /** A reject leaves the old order unchanged. Binance's format reports which half of the replacement failed. */
    private static void failed(final HttpCall call, final ApiException error, final boolean isOldOrder)
    {
        if (BAD_REQUEST != error.httpStatus() || RejectCode.STALE_REQUEST == error.reject())
        {
            throw error;
        }
        final JsonWriter json = new JsonWriter().beginObject()
            .field("code", REPLACE_FAILED)
            .field("msg", "Order cancel-replace failed.")
            .name("data").beginObject()
            .field("cancelResult", isOldOrder ? "FAILURE" : "NOT_ATTEMPTED")
            .field("newOrderResult", isOldOrder ? "NOT_ATTEMPTED" : "FAILURE");
        failure(json, "cancelResponse", isOldOrder ? error : null);
        failure(json, "newOrderResponse", isOldOrder ? null : error);
        json.endObject();
        if (null != error.detail())
        {
            json.field("detail", error.detail());
        }
        if (null != error.reject())
        {
            json.field("reject", error.reject().name());
        }
        call.reply(BAD_REQUEST, json.endObject());
    }

    private static void failure(final JsonWriter json, final String name, final ApiException error)
    {
        if (null == error)
        {
            json.field(name, (String)null);
        }
        else
        {
            json.name(name).beginObject()
                .field("code", error.code())
                .field("msg", error.getMessage())
                .endObject();
        }
    }

    /** The outcome describes the new order. The old one is read from the model, if that is available in time. */
    private CompletableFuture<Void> replaced(final HttpCall call, final Replacement wanted, final Outcome outcome)
    {
        final long orderId = outcome.order().orderId();
        return fillLookup.withFills(call, wanted.detail(), outcome).thenCompose((placed) -> cluster
            .readOrElse(call, (model) -> OrderView.snapshotOf(call.accountIn(model).replacedBy(orderId)), () -> null)
            .thenAccept((old) -> call.render(
                OrderJsonWriter.rows(wanted.detail(), placed.fills()),
                () -> call.reply(replaced(call, wanted, outcome, old, placed.fills())))));
    }

    private JsonWriter replaced(
        final HttpCall call,
        final Replacement wanted,
        final Outcome outcome,
        final OrderState old,
        final List<FillReport> fills)
    {
        final JsonWriter json = OrderJsonWriter.duplicate(new JsonWriter().beginObject(), outcome)
            .field("cancelResult", "SUCCESS")
            .field("newOrderResult", "SUCCESS")
            .name("cancelResponse");
        if (null == old)
        {
            json.beginObject().field("symbol", wanted.instrument().compactSymbol());
            if (OrderState.NONE != wanted.old().orderId())
            {
                json.field("orderId", wanted.old().orderId());
            }
            json.field("orderListId", -1)
                .field("origClientOrderId", wanted.old().clientOrderId())
                .field("clientOrderId", wanted.cancel().cancelId())
                .field("transactTime", call.time(outcome.clusterTimeNs()))
                .field("status", "CANCELED")
                .endObject();
        }
        else
        {
            OrderJsonWriter.cancelled(call, json, old, outcome, wanted.instrument(), wanted.cancel().cancelId());
        }
        json.name("newOrderResponse");
        OrderJsonWriter.placed(
            call, json, outcome, fills, wanted.instrument(), wanted.detail(), symbols.referenceData());
        return json.endObject();
    }

    private CompletableFuture<Void> amend(final HttpCall call)
    {
        final Params params = call.params();
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final OrderIdentifier name = OrderParams.orderName(params, "orderId", "origClientOrderId");
        final long quantity = OrderParams.quantity(params, "newQty", instrument);
        final String newClientOrderId = params.optionalRequestId("newClientOrderId");
        params.requireAllRead();
        if (null == newClientOrderId || null != name.clientOrderId())
        {
            return amend(call, instrument, name, quantity, newClientOrderId, name.clientOrderId());
        }
        // The response includes the old client order id, so look it up first.
        return cluster.read(call, (model) -> clientOrderIdOf(name.find(call.accountIn(model))))
            .thenCompose((oldId) -> amend(call, instrument, name, quantity, newClientOrderId, oldId));
    }

    private static String clientOrderIdOf(final OrderState order)
    {
        return null == order ? null : order.clientOrderId();
    }

    private CompletableFuture<Void> amend(
        final HttpCall call,
        final Instrument instrument,
        final OrderIdentifier name,
        final long quantity,
        final String newClientOrderId,
        final String oldClientOrderId)
    {
        final AmendOrder command = new AmendOrder(
            call.accountId(), instrument.instrumentId(), name.orderId(), name.clientOrderId(), quantity,
            Objects.equals(newClientOrderId, oldClientOrderId) ? null : newClientOrderId);
        return preconditions.require(call, command, instrument.instrumentId(), name, CancelRestriction.NONE)
            .thenCompose((ignored) -> cluster.execute(call, command))
            .thenCompose((outcome) -> outcome.isDuplicate() ?
                cluster.readOrElse(
                    call,
                    (model) -> amendedBefore(call, model, outcome, instrument, quantity, oldClientOrderId),
                    ClusterFacade::outcomeUnknown) :
                completedFuture(OrderJsonWriter.amended(call, outcome, instrument, oldClientOrderId)))
            .thenAccept(call::reply);
    }

    /** Answers a duplicate amend request with the earlier amendment that gave the order this quantity. */
    private static JsonWriter amendedBefore(
        final HttpCall call,
        final ReadModel model,
        final Outcome retry,
        final Instrument instrument,
        final long quantity,
        final String oldClientOrderId)
    {
        for (final OrderAmendment first : model.amendments().of(retry.order().orderId(), 0, Integer.MAX_VALUE))
        {
            if (quantity == first.quantity())
            {
                final Outcome original =
                    Outcome.ofOrder(retry.order(), List.of(), first.eventSeq(), first.timeNs(), true);
                return OrderJsonWriter.amended(call, original, instrument, first.oldClientOrderId());
            }
        }
        return OrderJsonWriter.amended(call, retry, instrument, oldClientOrderId);
    }

    private CompletableFuture<Void> cancelAllAfter(final HttpCall call)
    {
        final Instrument instrument = symbols.optionalInstrument(call);
        final long countdownMs = call.params().mandatoryLong("countdownTime", 0, MAX_COUNTDOWN_MS);
        call.params().requireAllRead();
        final int instrumentId = null == instrument ? EVERYWHERE : instrument.instrumentId();
        final long accountId = call.accountId();
        final PlainCommand command = new PlainCommand("CancelAllAfter", accountId, false, (client) ->
            client.cancelAllAfter(accountId, instrumentId, TimeUnit.MILLISECONDS.toNanos(countdownMs)));
        return cluster.execute(call, command).thenAccept((outcome) ->
        {
            final JsonWriter json = OrderJsonWriter.duplicate(new JsonWriter().beginObject(), outcome);
            if (null != instrument)
            {
                json.field("symbol", instrument.compactSymbol());
            }
            call.reply(json.field("countdownTime", Long.toString(countdownMs)).endObject());
        });
    }

    private CompletableFuture<Void> cancelAll(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        call.params().requireAllRead();
        final MassCancel command = new MassCancel(call.accountId(), instrument.instrumentId());
        return cluster.execute(call, command)
            .thenCompose((outcome) -> cancelledOrders(call, command.collector(), outcome))
            .thenAccept((all) ->
            {
                call.header(CANCELLED_ORDERS, all.outcome().affectedOrders());
                call.render(all.orders().size(), () ->
                    call.reply(cancelled(call, all.orders(), all.lists(), all.outcome(), instrument)));
            });
    }

    /** The orders that a mass cancel has closed, and their order lists by id. */
    private record CancelledOrders(Outcome outcome, List<OrderState> orders, LongFunction<OrderListView> lists)
    {
    }

    private CompletableFuture<CancelledOrders> cancelledOrders(
        final HttpCall call, final MassCancelCollector collector, final Outcome outcome)
    {
        final List<OrderState> orders = collector.orders(firstEventSeq(outcome), outcome.eventSeq());
        return orders.size() == outcome.affectedOrders() || collector.isFull() ?
            completedFuture(new CancelledOrders(outcome, orders, collector::list)) :
            cluster.readOrElse(call, (model) -> cancelledBefore(call, model, outcome), ClusterFacade::outcomeUnknown);
    }

    /** The event of the first cancellation. A mass cancel ends with one event per cancelled order. */
    private static long firstEventSeq(final Outcome outcome)
    {
        return outcome.eventSeq() - outcome.affectedOrders() + 1;
    }

    /** An earlier copy of the request cancelled the orders, so they must be read from the history. */
    private static CancelledOrders cancelledBefore(final HttpCall call, final ReadModel model, final Outcome outcome)
    {
        final List<OrderState> orders =
            call.accountIn(model).closedOrders(MASS_CANCELLED, firstEventSeq(outcome), outcome.eventSeq());
        if (orders.size() != outcome.affectedOrders())
        {
            throw ApiErrors.outcomeUnknown();
        }
        final Map<Long, OrderListView> lists = new HashMap<>();
        orders.forEach((order) -> lists.computeIfAbsent(
            order.orderListId(), (listId) -> model.orderLists().find(call.accountId(), listId)));
        return new CancelledOrders(outcome, orders, lists::get);
    }

    /** An order list appears once, with all its orders, at the position of its first order. */
    private static JsonWriter cancelled(
        final HttpCall call,
        final List<OrderState> orders,
        final LongFunction<OrderListView> lists,
        final Outcome outcome,
        final Instrument instrument)
    {
        final Map<Long, List<OrderState>> byList =
            orders.stream().collect(Collectors.groupingBy(OrderState::orderListId));
        final JsonWriter json = new JsonWriter().beginArray();
        for (final OrderState order : orders)
        {
            final OrderListView list = lists.apply(order.orderListId());
            if (null == list)
            {
                OrderJsonWriter.cancelled(call, json, order, outcome, instrument, null);
            }
            else if (byList.get(list.orderListId()).get(0) == order)
            {
                OrderListJsonWriter.cancelled(
                    call, json, list, byList.get(list.orderListId()), outcome, instrument, null);
            }
        }
        return json.endArray();
    }
}
