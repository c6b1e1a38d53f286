package io.lockstep.gateway.http;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.ApiErrors;
import io.lockstep.gateway.RejectTable;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.ClusterPort;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.json.JsonText;
import io.lockstep.gateway.model.HistoryQuery;
import io.lockstep.gateway.model.OrderListView;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.RejectCode;

import java.util.List;
import java.util.function.Consumer;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

/** The Binance routes that place, test, cancel and query single orders. */
final class OrderResource extends Resource
{
    private static final int DEFAULT_ORDERS = 500;
    private static final int MAX_ORDERS = 1_000;
    private static final long NO_ID = -1;

    private final OrderParams orderParams;
    private final HistoryPages history;

    OrderResource(final ClusterPort port, final OrderParams orderParams, final HistoryPages history)
    {
        super(port);
        this.history = history;
        this.orderParams = orderParams;
    }

    /**
     * A parsed cancel request.
     *
     * @param cancelId the client's id for the cancel itself; may be null.
     */
    record Cancellation(
        Instrument instrument, OrderParams.OrderName name, String cancelId, CancelRestriction restriction)
    {
    }

    void addTo(final Router router)
    {
        router.signed("POST", "/api/v3/order", Permission.TRADE, this::place);
        router.signed("POST", "/api/v3/order/test", Permission.TRADE, this::check);
        router.signed("DELETE", "/api/v3/order", Permission.TRADE, this::cancel);
        router.signed("GET", "/api/v3/order", Permission.READ, this::query);
        router.signed("GET", "/api/v3/allOrders", Permission.READ, this::allOrders);
    }

    void place(final HttpCall call)
    {
        final Instrument instrument = mandatoryInstrument(call);
        final NewOrder order = orderParams.newOrder(call, instrument);
        final OrderJson.Detail detail = OrderParams.detail(call.params(), order.terms().orderType());
        call.params().requireAllRead();
        place(call, instrument, order, detail);
    }

    void place(
        final HttpCall call, final Instrument instrument, final NewOrder order, final OrderJson.Detail detail)
    {
        final Consumer<Outcome> answer = (outcome) -> withFills(call, detail, outcome, (fills) ->
            call.render(OrderJson.rows(detail, fills), () ->
                call.reply(OrderJson.placed(call, outcome, fills, instrument, detail, referenceData()))));
        submitThen(call, order, (outcome) ->
        {
            final boolean isIdTaken = outcome.isRedundant() || RejectCode.DUPLICATE_CLIENT_ORDER_ID == outcome.reject();
            if (isIdTaken && !order.mayReuseId())
            {
                placeAgain(call, order, outcome, answer);
            }
            else
            {
                whenApplied(call, order, RejectTable.Request.COMMAND, outcome, answer);
            }
        });
    }

    /**
     * A client may reuse the id of an order that it has cancelled. A request signed before that cancel is a late retry
     * of the first order, and is answered with the cancelled order.
     */
    private void placeAgain(
        final HttpCall call, final NewOrder order, final Outcome first, final Consumer<Outcome> answer)
    {
        final NewOrder again = new NewOrder(order.terms(), order.trailingDelta(), true);
        final Runnable send = () -> submitThen(call, again, RejectTable.Request.COMMAND, answer);
        final Runnable asBefore = () -> rejectUnlessApplied(
            call, again, () -> whenApplied(call, order, RejectTable.Request.COMMAND, first, answer), send);
        readThenOr(
            call,
            (model) ->
            {
                final OrderState old = accountOf(model, call).order(order.requestId());
                final boolean isNew = null != old && isCancelledByOwner(old) &&
                    NANOSECONDS.toMillis(call.signedAtNs()) >=
                    NANOSECONDS.toMillis(port().cancelSignedAtNs(call.accountId(), old.updateTimeNs()));
                if (isNew)
                {
                    submitThen(call, again, (outcome) -> whenApplied(
                        call, again, RejectTable.Request.COMMAND, isIdStillTaken(outcome) ? first : outcome, answer));
                }
                else
                {
                    asBefore.run();
                }
            },
            asBefore);
    }

    /** An earlier copy of the request may have found the order still open. Its verdict stands. */
    private static boolean isIdStillTaken(final Outcome again)
    {
        return RejectCode.DUPLICATE_CLIENT_ORDER_ID == again.reject();
    }

    private static boolean isCancelledByOwner(final OrderState order)
    {
        return switch (order.closeReason())
        {
            case USER_REQUEST, MASS_CANCEL, REPLACED -> true;
            default -> false;
        };
    }

    /** Checks an order against the instrument's filters, without asking the cluster. */
    private void check(final HttpCall call)
    {
        final Instrument instrument = mandatoryInstrument(call);
        final OrderRequest order = orderParams.newOrder(call, instrument).terms();
        OrderParams.detail(call.params(), order.orderType());
        final boolean hasRates = call.params().optionalBoolean("computeCommissionRates");
        call.params().requireAllRead();
        read(call, (model) ->
        {
            final List<OrderFilters.Failure> failures = OrderFilters.failures(order, instrument, model);
            if (!failures.isEmpty())
            {
                throw failures.get(0).error();
            }
            return hasRates ? CommissionJson.ofOrder(model.fees(
                accountOf(model, call), model.referenceData().instrument(instrument.instrumentId()))) :
                new JsonText().beginObject().endObject();
        });
    }

    void cancel(final HttpCall call)
    {
        final Cancellation wanted = new Cancellation(
            mandatoryInstrument(call),
            OrderParams.orderName(call.params(), "orderId", "origClientOrderId"),
            call.params().optionalRequestId("newClientOrderId"),
            CancelRestriction.of(call.params()));
        call.params().requireAllRead();
        cancel(call, wanted);
    }

    void cancel(final HttpCall call, final Cancellation wanted)
    {
        final OrderParams.OrderName name = wanted.name();
        final Instrument instrument = wanted.instrument();
        final CancelOrder command =
            new CancelOrder(call.accountId(), instrument.instrumentId(), name.orderId(), name.clientOrderId());
        requireOrder(call, command, instrument.instrumentId(), name, wanted.restriction(), call::fail, () ->
            submitThen(call, command, RejectTable.Request.CANCEL, (outcome) ->
            {
                if (outcome.isRedundant())
                {
                    throw RejectTable.errorOf(
                        RejectCode.ORDER_ALREADY_CLOSED, RejectTable.Request.CANCEL,
                        "order " + outcome.order().orderId() + " was cancelled before");
                }
                withTerms(call, outcome.order(), (order) -> tellCancelled(call, wanted, outcome, order));
            }));
    }

    /** Cancelling an order of a list cancels the whole list, so the response then describes the list. */
    private void tellCancelled(
        final HttpCall call, final Cancellation wanted, final Outcome outcome, final OrderState order)
    {
        final JsonText json = new JsonText();
        if (OrderState.NO_LIST == order.orderListId())
        {
            OrderJson.cancelled(
                call, json, order, outcome, wanted.instrument(), wanted.cancelId());
            call.reply(json);
            return;
        }
        readThenOr(
            call,
            (model) ->
            {
                final OrderListView list = model.orderLists().find(call.accountId(), order.orderListId());
                if (null == list)
                {
                    throw ApiErrors.outcomeUnknown();
                }
                OrderListJson.cancelled(
                    call, json, list, list.orders(), outcome, wanted.instrument(), wanted.cancelId());
                call.reply(json);
            },
            () ->
            {
                throw ApiErrors.outcomeUnknown();
            });
    }

    /** The report of an order cancelled right after its placement may lack terms, which the model supplies. */
    private void withTerms(final HttpCall call, final OrderState order, final Consumer<OrderState> reader)
    {
        if (null != order.selfTradePrevention())
        {
            reader.accept(order);
            return;
        }
        readThenOr(
            call,
            (model) ->
            {
                final OrderState known = accountOf(model, call).order(order.orderId());
                reader.accept(null == known ? order : known);
            },
            () -> reader.accept(order));
    }

    private void query(final HttpCall call)
    {
        final Instrument instrument = mandatoryInstrument(call);
        final OrderParams.OrderName name = OrderParams.orderName(call.params(), "orderId", "origClientOrderId");
        call.params().requireAllRead();
        readThen(call, (model) ->
        {
            final OrderState order = name.find(accountOf(model, call));
            if (null != order && order.instrumentId() == instrument.instrumentId())
            {
                call.reply(queried(call, name, order, instrument));
            }
            else
            {
                // The cluster remembers more closed orders than the model keeps.
                final long chainId = model.chainId();
                final QueryOrder command =
                    new QueryOrder(call.accountId(), instrument.instrumentId(), name.orderId(), name.clientOrderId());
                submitThen(call, command, (outcome) ->
                {
                    if (RejectCode.UNKNOWN_ORDER == outcome.reject())
                    {
                        queryOlder(call, name, instrument);
                    }
                    else if (Outcome.Kind.REJECTED == outcome.kind())
                    {
                        explain(call, command, outcome, RejectTable.Request.QUERY, call::fail);
                    }
                    else
                    {
                        requireApplied(outcome, RejectTable.Request.QUERY);
                        history.withStoredTerms(call, chainId, outcome.order(),
                            (closed) -> call.reply(queried(call, name, closed, instrument)));
                    }
                });
            }
        });
    }

    /** Falls back to the CQL store, which keeps all orders. */
    private void queryOlder(final HttpCall call, final OrderParams.OrderName name, final Instrument instrument)
    {
        if (OrderState.NONE == name.orderId())
        {
            readThen(call, (model) -> history.order(
                call, model, instrument, name.clientOrderId(),
                (order) -> call.reply(queried(call, name, order, instrument))));
            return;
        }
        final HistoryQuery query = new HistoryQuery(
            instrument.instrumentId(), HistoryQuery.ANY_ORDER, name.orderId(), 0, Long.MAX_VALUE, false, true, 1);
        readThen(call, (model) -> history.orders(call, model, accountOf(model, call), query, (orders) ->
        {
            if (orders.isEmpty() || orders.get(0).orderId() != name.orderId())
            {
                throw RejectTable.errorOf(
                    RejectCode.UNKNOWN_ORDER, RejectTable.Request.QUERY,
                    "orderId: " + name.orderId() + " is no order of this account in " + instrument.compactSymbol());
            }
            call.reply(queried(call, name, orders.get(0), instrument));
        }));
    }

    /**
     * Pages from {@code orderId} by id, or within a time range by update time, so that no change is missed. With
     * neither, returns the newest.
     */
    private void allOrders(final HttpCall call)
    {
        final Instrument instrument = mandatoryInstrument(call);
        final long fromOrderId = call.params().optionalId("orderId", NO_ID);
        final TimeRange times = TimeRange.of(call.params());
        final int limit = (int)call.params().optionalLong("limit", 1, MAX_ORDERS, DEFAULT_ORDERS);
        call.params().requireAllRead();
        final boolean isById = NO_ID != fromOrderId || !times.isLimited();
        final HistoryQuery query = new HistoryQuery(
            instrument.instrumentId(), HistoryQuery.ANY_ORDER, fromOrderId, times.startNs(), times.endNs(), !isById,
            NO_ID != fromOrderId || times.hasStart(), limit);
        readThen(call, (model) -> history.orders(call, model, accountOf(model, call), query, (orders) ->
        {
            final JsonText json = new JsonText().beginArray();
            orders.forEach((order) -> OrderJson.queried(call, json, order, instrument));
            call.reply(json.endArray());
        }, "orderId", "startTime"));
    }

    private static JsonText queried(
        final HttpCall call, final OrderParams.OrderName name, final OrderState order, final Instrument instrument)
    {
        name.requireNames(order, RejectTable.Request.QUERY);
        final JsonText json = new JsonText();
        OrderJson.queried(call, json, order, instrument);
        return json;
    }
}
