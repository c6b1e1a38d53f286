package io.lockstep.gateway.http;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.ApiErrors;
import io.lockstep.gateway.ApiException;
import io.lockstep.gateway.RejectTable;
import io.lockstep.gateway.cluster.ClusterCommand.AmendOrder;
import io.lockstep.gateway.cluster.ClusterCommand.MassCancel;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.ClusterCommand.ReplaceOrder;
import io.lockstep.gateway.cluster.ClusterPort;
import io.lockstep.gateway.cluster.FillReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.json.JsonText;
import io.lockstep.gateway.model.CancelCollector;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** The Binance routes that replace, amend or mass-cancel orders, and the dead man's switch. */
final class OrderChangeResource extends Resource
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

    private final OrderParams orderParams;
    private final CancelThenPlace cancelThenPlace;

    OrderChangeResource(final ClusterPort port, final OrderParams orderParams, final OrderResource orders)
    {
        super(port);
        this.orderParams = orderParams;
        this.cancelThenPlace = new CancelThenPlace(orders);
    }

    void addTo(final Router router)
    {
        router.signed("POST", "/api/v3/order/cancelReplace", Permission.TRADE, this::cancelReplace);
        router.signed("PUT", "/api/v3/order/amend/keepPriority", Permission.TRADE, this::amend);
        router.signed("DELETE", "/api/v3/openOrders", Permission.TRADE, this::cancelAll);
        router.signed("POST", "/api/v3/countdownCancelAll", Permission.TRADE, this::cancelAllAfter);
    }

    /** A parsed cancel-replace request. */
    private record Replacement(OrderResource.Cancellation cancel, NewOrder order, OrderJson.Detail detail)
    {
        Instrument instrument()
        {
            return cancel.instrument();
        }

        OrderParams.OrderName old()
        {
            return cancel.name();
        }

        ReplaceOrder command()
        {
            return new ReplaceOrder(old().orderId(), old().clientOrderId(), order);
        }
    }

    private void cancelReplace(final HttpCall call)
    {
        final Params params = call.params();
        final Instrument instrument = mandatoryInstrument(call);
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
            replaceOnItsSide(call, wanted);
        }
        else
        {
            final OrderJson.Detail detail = OrderParams.detail(params, order.terms().orderType());
            params.requireAllRead();
            cancelThenPlace.handle(call, cancel, order, detail);
        }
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

    private void replaceOnItsSide(final HttpCall call, final Replacement wanted)
    {
        // The cluster's command has no side: the new order inherits the old one's. So a different side is rejected
        // here.
        readThen(call, (model) ->
        {
            final OrderState old = wanted.old().find(accountOf(model, call));
            final Runnable send = () -> replace(call, wanted);
            if (null != old && old.side() != wanted.order().terms().side())
            {
                final ApiException error =
                    unsupported("side: a replacement is on the side of the order that it replaces");
                rejectUnlessApplied(call, wanted.command(), () -> call.fail(error), send);
                return;
            }
            requireOrder(
                call, wanted.command(), wanted.instrument().instrumentId(), wanted.old(), wanted.cancel().restriction(),
                (error) -> failed(call, error, true), send);
        });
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

    private void replace(final HttpCall call, final Replacement wanted)
    {
        submitThen(
            call, wanted.command(),
            (outcome) ->
            {
                if (Outcome.Kind.REJECTED == outcome.kind())
                {
                    rejected(call, wanted, outcome);
                }
                else
                {
                    requireApplied(outcome, RejectTable.Request.COMMAND);
                    replaced(call, wanted, outcome);
                }
            });
    }

    private void rejected(final HttpCall call, final Replacement wanted, final Outcome outcome)
    {
        final boolean isOldOrder = switch (outcome.reject())
        {
            case UNKNOWN_ORDER, ORDER_ALREADY_CLOSED, INVALID_COMBINATION -> true;
            default -> false;
        };
        explain(
            call, isOldOrder ? wanted.command() : wanted.order(), outcome, RejectTable.Request.COMMAND,
            (error) -> failed(call, error, isOldOrder));
    }

    /** A reject leaves the old order unchanged. Binance's format reports which half of the replacement failed. */
    private static void failed(final HttpCall call, final ApiException error, final boolean isOldOrder)
    {
        if (BAD_REQUEST != error.httpStatus() || RejectCode.STALE_REQUEST == error.reject())
        {
            throw error;
        }
        final JsonText json = new JsonText().beginObject()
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

    private static void failure(final JsonText json, final String name, final ApiException error)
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
    private void replaced(final HttpCall call, final Replacement wanted, final Outcome outcome)
    {
        withFills(call, wanted.detail(), outcome, (fills) ->
        {
            final Consumer<OrderState> reply = (old) -> call.render(
                OrderJson.rows(wanted.detail(), fills), () -> call.reply(replaced(call, wanted, outcome, old, fills)));
            readThenOr(
                call,
                (model) -> reply.accept(
                    OrderView.snapshotOf(accountOf(model, call).replacedBy(outcome.order().orderId()))),
                () -> reply.accept(null));
        });
    }

    private JsonText replaced(
        final HttpCall call,
        final Replacement wanted,
        final Outcome outcome,
        final OrderState old,
        final List<FillReport> fills)
    {
        final JsonText json = OrderJson.duplicate(new JsonText().beginObject(), outcome)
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
            OrderJson.cancelled(call, json, old, outcome, wanted.instrument(), wanted.cancel().cancelId());
        }
        json.name("newOrderResponse");
        OrderJson.placed(call, json, outcome, fills, wanted.instrument(), wanted.detail(), referenceData());
        return json.endObject();
    }

    private void amend(final HttpCall call)
    {
        final Params params = call.params();
        final Instrument instrument = mandatoryInstrument(call);
        final OrderParams.OrderName name = OrderParams.orderName(params, "orderId", "origClientOrderId");
        final long quantity = OrderParams.quantity(params, "newQty", instrument);
        final String newClientOrderId = params.optionalRequestId("newClientOrderId");
        params.requireAllRead();
        if (null == newClientOrderId || null != name.clientOrderId())
        {
            amend(call, instrument, name, quantity, newClientOrderId, name.clientOrderId());
            return;
        }
        // The response includes the old client order id, so look it up first.
        readThen(call, (model) ->
        {
            final OrderState old = name.find(accountOf(model, call));
            amend(call, instrument, name, quantity, newClientOrderId, null == old ? null : old.clientOrderId());
        });
    }

    private void amend(
        final HttpCall call,
        final Instrument instrument,
        final OrderParams.OrderName name,
        final long quantity,
        final String newClientOrderId,
        final String oldClientOrderId)
    {
        final AmendOrder command = new AmendOrder(
            call.accountId(), instrument.instrumentId(), name.orderId(), name.clientOrderId(), quantity,
            Objects.equals(newClientOrderId, oldClientOrderId) ? null : newClientOrderId);
        requireOrder(
            call, command, instrument.instrumentId(), name, CancelRestriction.NONE, call::fail,
            () -> submitThen(call, command, RejectTable.Request.CANCEL, (outcome) ->
            {
                final Runnable asAnswered =
                    () -> call.reply(OrderJson.amended(call, outcome, instrument, oldClientOrderId));
                if (outcome.isDuplicate())
                {
                    readThenOr(call, (model) -> amendmentOf(outcome, quantity, model).ifPresentOrElse(
                        (first) -> call.reply(OrderJson.amended(
                            call, Outcome.ofOrder(outcome.order(), List.of(), first.eventSeq(), first.timeNs(), true),
                            instrument, first.oldClientOrderId())),
                        asAnswered), () -> call.fail(ApiErrors.outcomeUnknown()));
                }
                else
                {
                    asAnswered.run();
                }
            }));
    }

    /** A retry, and each copy of it, is answered with the amendment that gave the order this quantity. */
    private static Optional<OrderAmendment> amendmentOf(
        final Outcome repeat, final long quantity, final ReadModel model)
    {
        return model.amendments().of(repeat.order().orderId(), 0, Integer.MAX_VALUE).stream()
            .filter((amendment) -> quantity == amendment.quantity()).findFirst();
    }

    private void cancelAllAfter(final HttpCall call)
    {
        final Instrument instrument = optionalInstrument(call);
        final long countdownMs = call.params().mandatoryLong("countdownTime", 0, MAX_COUNTDOWN_MS);
        call.params().requireAllRead();
        final int instrumentId = null == instrument ? EVERYWHERE : instrument.instrumentId();
        final long accountId = call.accountId();
        final PlainCommand command = new PlainCommand("CancelAllAfter", accountId, false, (client) ->
            client.cancelAllAfter(accountId, instrumentId, TimeUnit.MILLISECONDS.toNanos(countdownMs)));
        submit(call, command, RejectTable.Request.COMMAND, (outcome) ->
        {
            final JsonText json = OrderJson.duplicate(new JsonText().beginObject(), outcome);
            if (null != instrument)
            {
                json.field("symbol", instrument.compactSymbol());
            }
            return json.field("countdownTime", Long.toString(countdownMs)).endObject();
        });
    }

    private void cancelAll(final HttpCall call)
    {
        final Instrument instrument = mandatoryInstrument(call);
        call.params().requireAllRead();
        final MassCancel command = new MassCancel(call.accountId(), instrument.instrumentId());
        submitThen(call, command, RejectTable.Request.CANCEL, (outcome) ->
        {
            final CancelCollector collector = command.collector();
            final List<OrderState> orders = collector.orders(firstEventSeq(outcome), outcome.eventSeq());
            if (orders.size() != outcome.affectedOrders() && !collector.isFull())
            {
                cancelledBefore(call, outcome, instrument);
                return;
            }
            call.header(CANCELLED_ORDERS, outcome.affectedOrders());
            call.render(
                orders.size(), () -> call.reply(cancelled(call, orders, collector::list, outcome, instrument)));
        });
    }

    /** The orders' cancellations are the last events of the command. */
    private static long firstEventSeq(final Outcome outcome)
    {
        return outcome.eventSeq() - outcome.affectedOrders() + 1;
    }

    /** An earlier copy of the request cancelled the orders, so they must be read from the history. */
    private void cancelledBefore(final HttpCall call, final Outcome outcome, final Instrument instrument)
    {
        readThenOr(
            call,
            (model) ->
            {
                final List<OrderState> orders =
                    accountOf(model, call).closedOrders(MASS_CANCELLED, firstEventSeq(outcome), outcome.eventSeq());
                if (orders.size() != outcome.affectedOrders())
                {
                    throw ApiErrors.outcomeUnknown();
                }
                final Map<Long, OrderListView> lists = new HashMap<>();
                orders.forEach((order) -> lists.computeIfAbsent(
                    order.orderListId(), (listId) -> model.orderLists().find(call.accountId(), listId)));
                call.header(CANCELLED_ORDERS, outcome.affectedOrders());
                call.render(orders.size(), () -> call.reply(cancelled(call, orders, lists::get, outcome, instrument)));
            },
            () ->
            {
                throw ApiErrors.outcomeUnknown();
            });
    }

    /** An order list appears once, with all its orders, at the position of its first order. */
    private static JsonText cancelled(
        final HttpCall call,
        final List<OrderState> orders,
        final LongFunction<OrderListView> lists,
        final Outcome outcome,
        final Instrument instrument)
    {
        final Map<Long, List<OrderState>> byList =
            orders.stream().collect(Collectors.groupingBy(OrderState::orderListId));
        final JsonText json = new JsonText().beginArray();
        for (final OrderState order : orders)
        {
            final OrderListView list = lists.apply(order.orderListId());
            if (null == list)
            {
                OrderJson.cancelled(call, json, order, outcome, instrument, null);
            }
            else if (byList.get(list.orderListId()).get(0) == order)
            {
                OrderListJson.cancelled(
                    call, json, list, byList.get(list.orderListId()), outcome, instrument, null);
            }
        }
        return json.endArray();
    }
}
