package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.CallResult;
import io.lockstep.gateway.api.ChainFollower;
import io.lockstep.gateway.api.ChainFollower.Target;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand.AmendOrder;
import io.lockstep.gateway.cluster.ClusterCommand.MassCancel;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.follow.AccountOrders;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.json.ExecutionIds;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.order.MassCancelCollector;
import io.lockstep.gateway.model.order.OrderAmendment;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.Side;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** The Binance routes that amend or mass-cancel orders, and the dead man's switch. */
public final class OrderChangeResource
{
    /** The close reasons of a mass cancel. Orders that depend on a cancelled order are cancelled with it. */
    private static final Set<CloseReason> MASS_CANCELLED =
        EnumSet.of(CloseReason.MASS_CANCEL, CloseReason.ORDER_LIST);
    /** The header with the number of cancelled orders, which may exceed the number that the response lists. */
    private static final String CANCELLED_ORDERS = "X-Cancelled-Orders";
    private static final long MAX_INTERVAL_MS = TimeUnit.DAYS.toMillis(1);
    private static final long MAX_COUNTDOWN_MS = TimeUnit.DAYS.toMillis(1);
    private static final int EVERYWHERE = 0;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final ExecutionIds executionIds;
    private final OrderPreconditions preconditions;
    private final ChainFollower chains;

    public OrderChangeResource(
        final AsyncClusterClient port, final ExecutionIds executionIds, final ChainFollower chains)
    {
        this.chains = chains;
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.executionIds = executionIds;
        this.preconditions = new OrderPreconditions(cluster);
    }

    public void addTo(final Router router)
    {
        router.signed("PUT", "/api/v3/order/amend/keepPriority", Permission.TRADE, this::amend);
        router.signed("DELETE", "/api/v3/openOrders", Permission.TRADE, this::cancelAll);
        router.signed("POST", "/api/v3/countdownCancelAll", Permission.TRADE, this::cancelAllAfter);
        router.signed("POST", "/api/v3/makerProtection", Permission.TRADE, this::setMakerProtection);
    }

    private CompletableFuture<Void> amend(final HttpCall call)
    {
        final Params params = call.params();
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final OrderIdentifier name = OrderParams.orderName(params, "orderId", "origClientOrderId");
        final long quantity = OrderParams.quantity(params, "newQty", instrument);
        final String newClientOrderId = OrderParams.changeId(call, "newClientOrderId");
        params.requireAllRead();
        // The old order may be needed for two reasons: the response includes its client order id, and Binance's newQty
        // includes its prevented quantity.
        final boolean needsOld =
            call.dialect().namesEveryChange() || null != newClientOrderId && null == name.clientOrderId();

        return cluster.verdictIfLagging(call, instrument.instrumentId(), name).thenCompose((queried) ->
        {
            // The query also shows whether the gateway's copy of the terms is current.
            final boolean isOutdated =
                null != queried && null != queried.order() && !OrderReport.hasTerms(queried.order());
            final CompletableFuture<OrderInfo> known = needsOld ? oldOrder(call, name, queried) : completedFuture(null);

            return known.thenCompose((old) ->
            {
                final long prevented =
                    null != old && call.dialect().countsPreventedQuantity() ? old.extras().decrementedQuantity() : 0;
                final String oldId = null == old || null != name.clientOrderId() ? name.clientOrderId() :
                    old.clientOrderId();

                return amend(call, instrument, name, quantity - prevented, newClientOrderId, oldId, isOutdated);
            });
        });
    }

    /** @param queried the cluster's verdict on the order that the ids name, or null. */
    private CompletableFuture<OrderInfo> oldOrder(
        final HttpCall call, final OrderIdentifier name, final Outcome queried)
    {
        if (null != queried && null == queried.order())
        {
            return chains.findUnknown(call, name, queried);
        }
        if (null == queried || chains.isReplaced(call, name, queried.order()))
        {
            return cluster.read(call, (model) -> OrderView.snapshotOf(chains.find(call, model, name)));
        }
        return OrderReport.hasTerms(queried.order()) ? completedFuture(queried.order()) : cluster.readOrders(
            call, queried, (orders) -> OrderView.snapshotOf(orders.order(queried.order().orderId())),
            ClusterFacade::busy);
    }

    private CompletableFuture<Void> amend(
        final HttpCall call,
        final Instrument instrument,
        final OrderIdentifier name,
        final long quantity,
        final String newClientOrderId,
        final String oldClientOrderId,
        final boolean hasOutdatedTerms)
    {
        final int instrumentId = instrument.instrumentId();
        return (name.hasBoth() ? chains.resolve(call, instrumentId, name) : completedFuture(Target.of(name)))
            .thenCompose((target) ->
            {
                final AmendOrder command = new AmendOrder(
                    call.accountId(), instrumentId, target.name().orderId(), name.clientOrderId(), quantity,
                    Objects.equals(newClientOrderId, oldClientOrderId) ? null : newClientOrderId);
                return preconditions.require(call, command, instrumentId, target, CancelRestriction.NONE)
                    .thenCompose((ignored) -> chains.execute(call, name, command, name.hasBoth()));
            })
            .thenApply((outcome) -> requireChange(call, outcome))
            .thenCompose((outcome) -> call.tryReply(outcome) ? completedFuture(null) :
                withTerms(call, outcome, hasOutdatedTerms)
                    .thenCompose((whole) -> amended(call, whole, instrument, quantity, oldClientOrderId))
                    .thenAccept(call::reply));
    }

    private CompletableFuture<Outcome> withTerms(final HttpCall call, final Outcome outcome, final boolean isOutdated)
    {
        if (!isOutdated && OrderReport.hasTerms(outcome.order()))
        {
            return completedFuture(outcome);
        }
        return cluster.readOrders(
            call,
            outcome,
            (orders) ->
            {
                final OrderInfo known = orders.order(outcome.order().orderId());
                return null == known ? outcome : Outcome.ofOrder(
                    OrderReport.of(outcome.order(), known), List.of(), outcome.eventSeq(), outcome.clusterTimeNs(),
                    outcome.isDuplicate());
            },
            () -> outcome);
    }

    private CompletableFuture<JsonWriter> amended(
        final HttpCall call,
        final Outcome outcome,
        final Instrument instrument,
        final long quantity,
        final String oldClientOrderId)
    {
        if (outcome.isDuplicate())
        {
            return cluster.readOrElse(
                call,
                (model) -> amendedBefore(call, model, outcome, instrument, quantity, oldClientOrderId),
                ClusterFacade::outcomeUnknown);
        }
        final Function<OrderListView, JsonWriter> json =
            (list) -> OrderJsonWriter.amended(call, outcome, instrument, oldClientOrderId, list, executionIds);
        final long listId = outcome.order().orderListId();

        return OrderInfo.NO_LIST == listId ? completedFuture(json.apply(null)) : cluster.readOrders(
            call, outcome, (orders) -> json.apply(orders.list(listId)), ClusterFacade::outcomeUnknown);
    }

    private static Outcome requireChange(final HttpCall call, final Outcome outcome)
    {
        if (outcome.isRedundant() && (call.dialect().rejectsRedundantAmendment() || call.takesResults()))
        {
            throw ApiErrors.badRequest(
                -2038, "The requested action would change no state; rejecting", "newQty: is the order's quantity");
        }

        return outcome;
    }

    /** A duplicate is answered with the earlier amendment that gave the order this quantity. */
    private JsonWriter amendedBefore(
        final HttpCall call,
        final ReadModel model,
        final Outcome outcome,
        final Instrument instrument,
        final long quantity,
        final String oldClientOrderId)
    {
        final OrderListView list = model.orderLists().find(call.accountId(), outcome.order().orderListId());
        for (final OrderAmendment first : model.amendments().of(outcome.order().orderId(), 0, Integer.MAX_VALUE))
        {
            if (quantity == first.quantity())
            {
                final Outcome original =
                    Outcome.ofOrder(outcome.order(), List.of(), first.eventSeq(), first.timeNs(), true);
                return OrderJsonWriter.amended(
                    call, original, instrument, first.oldClientOrderId(), list, executionIds);
            }
        }
        return OrderJsonWriter.amended(call, outcome, instrument, oldClientOrderId, list, executionIds);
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

    private CompletableFuture<Void> setMakerProtection(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        call.params().mandatory("maxQty");
        final long maxQuantity = call.params().optionalDecimal("maxQty", instrument.quantityScale(), 0);
        final long intervalMs = 0 == maxQuantity ? call.params().optionalLong("interval", 0, MAX_INTERVAL_MS, 0) :
            call.params().mandatoryLong("interval", 1, MAX_INTERVAL_MS);
        call.params().requireAllRead();
        final long accountId = call.accountId();
        final long intervalNs = TimeUnit.MILLISECONDS.toNanos(intervalMs);
        final PlainCommand command = new PlainCommand("SetMakerProtection", accountId, false, (client) ->
            client.setMakerProtection(accountId, instrument.instrumentId(), maxQuantity, intervalNs));
        return cluster.execute(call, command).thenAccept((outcome) -> call.reply(
            OrderJsonWriter.duplicate(new JsonWriter().beginObject(), outcome)
                .field("symbol", instrument.compactSymbol())
                .field("maxQty", Decimals.toText(maxQuantity, instrument.quantityScale()))
                .field("interval", intervalMs)
                .endObject()));
    }

    /**
     * Cancels for a client that takes a result instead of JSON. The result has only a count and lists no orders, so the
     * cancel may cover all instruments.
     */
    private CompletableFuture<Void> cancelAllAndCount(final HttpCall call)
    {
        final Instrument instrument = symbols.optionalInstrument(call);
        final Side side = call.params().has("side") ? OrderParams.side(call.params(), "side") : null;
        call.params().requireAllRead();
        final int instrumentId = null == instrument ? EVERYWHERE : instrument.instrumentId();
        return cluster.execute(call, new MassCancel(call.accountId(), instrumentId, side, new MassCancelCollector()))
            .thenAccept((outcome) -> call.tryReply(new CallResult.MassCancelled(outcome.affectedOrders())));
    }

    private CompletableFuture<Void> cancelAll(final HttpCall call)
    {
        if (call.takesResults())
        {
            return cancelAllAndCount(call);
        }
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
    private record CancelledOrders(Outcome outcome, List<OrderInfo> orders, LongFunction<OrderListView> lists)
    {
    }

    private CompletableFuture<CancelledOrders> cancelledOrders(
        final HttpCall call, final MassCancelCollector collector, final Outcome outcome)
    {
        final List<OrderInfo> orders = collector.orders(firstEventSeq(outcome), outcome.eventSeq());
        return orders.size() == outcome.affectedOrders() || collector.isFull() ?
            completedFuture(new CancelledOrders(outcome, orders, collector::list)) :
            cluster.readOrders(call, outcome, (all) -> cancelledIn(all, outcome), ClusterFacade::outcomeUnknown);
    }

    /** The event of the first cancellation. A mass cancel ends with one event per cancelled order. */
    private static long firstEventSeq(final Outcome outcome)
    {
        return outcome.eventSeq() - outcome.affectedOrders() + 1;
    }

    /**
     * Looks up the cancelled orders when the collector has missed them. That happens if the model lags, or if an
     * earlier copy of the request cancelled them.
     */
    private static CancelledOrders cancelledIn(final AccountOrders all, final Outcome outcome)
    {
        final List<OrderInfo> orders = all.closedOrders(MASS_CANCELLED, firstEventSeq(outcome), outcome.eventSeq());
        if (orders.size() != outcome.affectedOrders())
        {
            throw ApiErrors.outcomeUnknown();
        }
        final Map<Long, OrderListView> lists = new HashMap<>();
        orders.forEach((order) -> lists.computeIfAbsent(order.orderListId(), all::list));
        return new CancelledOrders(outcome, orders, lists::get);
    }

    /** An order list appears once, with all its orders, at the position of its first order. */
    private static JsonWriter cancelled(
        final HttpCall call,
        final List<OrderInfo> orders,
        final LongFunction<OrderListView> lists,
        final Outcome outcome,
        final Instrument instrument)
    {
        final Map<Long, List<OrderInfo>> byList =
            orders.stream().collect(Collectors.groupingBy(OrderInfo::orderListId));
        final JsonWriter json = new JsonWriter().beginArray();
        for (final OrderInfo order : orders)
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
