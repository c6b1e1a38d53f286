package io.lockstep.gateway.api.order;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.api.CallResult;
import io.lockstep.gateway.api.ChainFollower;
import io.lockstep.gateway.api.ChainFollower.Target;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.OrderFilterChecker;
import io.lockstep.gateway.api.OrderFilterChecker.Failure;
import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.RejectCode;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** The Binance routes that place, test, cancel and query single orders. */
public final class OrderResource
{
    private static final Set<CloseReason> ENDED_BY_OWNER =
        EnumSet.of(CloseReason.USER_REQUEST, CloseReason.MASS_CANCEL, CloseReason.REPLACED);

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final OrderParams orderParams;
    private final HistoryPager history;
    private final OrderPreconditions preconditions;
    private final FillLookup fillLookup;
    private final ChainFollower chains;

    public OrderResource(
        final AsyncClusterClient port,
        final OrderParams orderParams,
        final HistoryPager history,
        final ChainFollower chains)
    {
        this.chains = chains;
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.history = history;
        this.orderParams = orderParams;
        this.preconditions = new OrderPreconditions(cluster);
        this.fillLookup = new FillLookup(cluster);
    }

    /**
     * A parsed cancel request.
     *
     * @param cancelId the client's id for the cancel itself; may be null.
     */
    record Cancellation(Instrument instrument, Target target, String cancelId, CancelRestriction restriction)
    {
        OrderIdentifier name()
        {
            return target.name();
        }

        CancelOrder command(final long accountId)
        {
            return new CancelOrder(
                accountId, instrument.instrumentId(), name().orderId(), name().clientOrderId(), cancelId);
        }

        boolean isChecked()
        {
            return OrderPreconditions.isChecked(name(), restriction);
        }

        /** The request with the ids that its check and its command use. */
        CompletableFuture<Cancellation> resolve(final HttpCall call, final ChainFollower chains)
        {
            return !isChecked() ? completedFuture(this) : chains.resolve(call, instrument.instrumentId(), name())
                .thenApply((latest) -> new Cancellation(instrument, latest, cancelId, restriction));
        }
    }

    public void addTo(final Router router)
    {
        router.signed("POST", "/api/v3/order", Permission.TRADE, this::place);
        router.signed("POST", "/api/v3/order/test", Permission.TRADE, this::check);
        router.signed("DELETE", "/api/v3/order", Permission.TRADE, this::cancel);
        router.signed("GET", "/api/v3/order", Permission.READ, this::query);
    }

    CompletableFuture<Void> place(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final NewOrder order = orderParams.newOrder(call, instrument);
        final OrderJsonWriter.Detail detail = OrderParams.detail(call.params(), order.terms().orderType());
        call.params().requireAllRead();
        final Failure failure = OrderOptionParams.dropPeggedPrices(List.of(order), instrument);
        return null == failure ? place(call, instrument, order, detail) :
            preconditions.failUnlessPlaced(call, order, order, failure)
                .thenCompose((ignored) -> place(call, instrument, order, detail));
    }

    CompletableFuture<Void> place(
        final HttpCall call, final Instrument instrument, final NewOrder wanted, final OrderJsonWriter.Detail detail)
    {
        final NewOrder order = new NewOrder(
            wanted.terms(), wanted.trailingDelta(), wanted.mayReuseId(), OrderJsonWriter.Detail.FULL == detail);
        return cluster.submit(call, order)
            .thenCompose((outcome) -> isIdTaken(outcome) && !order.mayReuseId() ?
                placeAgain(call, order, outcome) : cluster.requireApplied(call, order, outcome))
            .thenCompose((outcome) ->
                call.tryReply(outcome) ? completedFuture(null) : replyPlaced(call, instrument, detail, outcome));
    }

    private CompletableFuture<Void> replyPlaced(
        final HttpCall call, final Instrument instrument, final OrderJsonWriter.Detail detail, final Outcome outcome)
    {
        return fillLookup.withFills(call, detail, outcome)
            .thenAccept((placed) -> call.render(placed.rows(), () -> call.reply(
                OrderJsonWriter.placed(call, new JsonWriter(), placed, instrument, detail, symbols.referenceData()))));
    }

    private static boolean isIdTaken(final Outcome outcome)
    {
        return outcome.isRedundant() || RejectCode.DUPLICATE_CLIENT_ORDER_ID == outcome.reject();
    }

    /**
     * A client may reuse the id of an order that it has cancelled. A request signed before that cancel is a late retry
     * of the first order, and is answered with the cancelled order.
     */
    private CompletableFuture<Outcome> placeAgain(final HttpCall call, final NewOrder order, final Outcome first)
    {
        final NewOrder again = new NewOrder(order.terms(), order.trailingDelta(), true, order.needsFills());
        return cluster
            .readOrElse(call, (model) -> isSignedAfterCancel(call, model, order), () -> isNewWithoutModel(first))
            .thenCompose((isNew) ->
            {
                if (isNew)
                {
                    return cluster.submit(call, again).thenCompose((outcome) ->
                        cluster.requireApplied(call, again, isIdStillTaken(outcome) ? first : outcome));
                }
                return preconditions.recordReject(call, again).thenCompose((isRejected) ->
                    isRejected ? cluster.requireApplied(call, order, first) : cluster.execute(call, again));
            });
    }

    /**
     * The fallback when the model is unavailable. It throws if the owner cancelled the first order: only the model
     * knows when that was, so a new order could be mistaken for a retry.
     */
    private static boolean isNewWithoutModel(final Outcome first)
    {
        if (null != first.order() && ENDED_BY_OWNER.contains(first.order().closeReason()))
        {
            throw ClusterFacade.modelIsBehind();
        }
        return false;
    }

    private boolean isSignedAfterCancel(final HttpCall call, final ReadModel model, final NewOrder order)
    {
        final OrderInfo old = call.accountIn(model).order(order.requestId());
        return null != old && preconditions.isSignedAfterCancel(call, old);
    }

    /**
     * Whether the second attempt was also rejected for its client order id. That happens if an earlier copy of the
     * request found the old order still open, because the cluster repeats that copy's result.
     */
    private static boolean isIdStillTaken(final Outcome again)
    {
        return RejectCode.DUPLICATE_CLIENT_ORDER_ID == again.reject();
    }

    /** Checks an order against the instrument's filters and the feature level, without placing it. */
    private CompletableFuture<Void> check(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final NewOrder parsed = orderParams.newOrder(call, instrument);
        final OrderRequest order = parsed.terms();
        OrderParams.detail(call.params(), order.orderType());
        final boolean hasRates = call.params().optionalBoolean("computeCommissionRates");
        call.params().requireAllRead();
        final Failure failure = OrderOptionParams.dropPeggedPrices(List.of(parsed), instrument);
        if (null != failure)
        {
            throw failure.error();
        }
        return cluster.levelFailure(call, order).thenCompose((ofLevel) -> cluster.read(call, (model) ->
        {
            final List<Failure> failures =
                null == ofLevel ? OrderFilterChecker.failures(order, instrument, model) : List.of(ofLevel);
            if (!failures.isEmpty())
            {
                throw failures.get(0).error();
            }
            return hasRates ? CommissionJsonWriter.ofOrder(model.fees(
                call.accountIn(model), model.referenceData().instrument(instrument.instrumentId()))) :
                new JsonWriter().beginObject().endObject();
        })).thenAccept(call::reply);
    }

    CompletableFuture<Void> cancel(final HttpCall call)
    {
        final Cancellation wanted = new Cancellation(
            symbols.mandatoryInstrument(call),
            Target.of(OrderParams.orderName(call.params(), "orderId", "origClientOrderId")),
            OrderParams.changeId(call, "newClientOrderId"),
            CancelRestriction.of(call.params()));
        call.params().requireAllRead();
        return cancel(call, wanted);
    }

    CompletableFuture<Void> cancel(final HttpCall call, final Cancellation wanted)
    {
        return wanted.resolve(call, chains)
            .thenCompose((resolved) ->
            {
                final CancelOrder command = resolved.command(call.accountId());
                return preconditions
                    .require(call, command, command.instrumentId(), resolved.target(), wanted.restriction())
                    .thenCompose((ignored) -> chains.execute(call, wanted.name(), command, wanted.isChecked()));
            })
            .thenApply(OrderResource::requireNotCancelledBefore)
            .thenCompose((outcome) -> call.tryReply(outcome) ? completedFuture(null) : withTerms(call, outcome)
                .thenCompose((order) -> cancelled(call, wanted, outcome, order))
                .thenAccept(call::reply));
    }

    private static Outcome requireNotCancelledBefore(final Outcome outcome)
    {
        if (outcome.isRedundant())
        {
            // Say "replaced" and not "cancelled" for a replaced order, because its replacement may have filled since.
            final String end = CloseReason.REPLACED == outcome.order().closeReason() ? "replaced" : "cancelled";
            throw RejectCodeMapper.errorOf(
                RejectCode.ORDER_ALREADY_CLOSED, RejectCodeMapper.Request.CANCEL,
                "order " + outcome.order().orderId() + " was " + end + " before");
        }
        return outcome;
    }

    /** Cancelling an order of a list cancels the whole list, so the response then describes the list. */
    private CompletableFuture<JsonWriter> cancelled(
        final HttpCall call, final Cancellation wanted, final Outcome outcome, final OrderInfo order)
    {
        final JsonWriter json = new JsonWriter();
        // The list of an evicted order may be evicted too.
        if (OrderInfo.NO_LIST == order.orderListId() || !OrderReport.hasTerms(order))
        {
            OrderJsonWriter.cancelled(call, json, order, outcome, wanted.instrument(), wanted.cancelId());
            return completedFuture(json);
        }
        return cluster.readOrders(
            call,
            outcome,
            (orders) ->
            {
                final OrderListView list = orders.list(order.orderListId());
                if (null == list)
                {
                    throw ApiErrors.outcomeUnknown();
                }
                OrderListJsonWriter.cancelled(
                    call, json, list, list.orders(), outcome, wanted.instrument(), wanted.cancelId());
                return json;
            },
            ClusterFacade::outcomeUnknown);
    }

    /** The report lacks terms if the gateway had no current copy of the order. The events then supply them. */
    private CompletableFuture<OrderInfo> withTerms(final HttpCall call, final Outcome outcome)
    {
        final OrderInfo order = outcome.order();
        if (OrderReport.hasTerms(order))
        {
            return completedFuture(order);
        }
        return cluster.readOrders(
            call,
            outcome,
            (orders) ->
            {
                final OrderInfo known = orders.order(order.orderId());
                return null == known ? order : OrderView.snapshotOf(known);
            },
            () -> order);
    }

    private CompletableFuture<Void> query(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final OrderIdentifier name = OrderParams.orderName(call.params(), "orderId", "origClientOrderId");
        call.params().requireAllRead();
        return cluster.read(call, (model) -> lookUp(call, model, name, instrument))
            .thenCompose((lookup) -> null == lookup.order() ?
                queryCluster(call, name, instrument, lookup.chainId()) :
                completedFuture(lookup.order()).thenAccept((order) -> replyQueried(call, name, order, instrument)));
    }

    /**
     * The result of looking up an order in the model.
     *
     * @param order a copy, or null if the model lacks the order.
     * @param chainId identifies the exchange in a later query of the CQL store.
     */
    private record Lookup(OrderInfo order, long chainId)
    {
    }

    private Lookup lookUp(
        final HttpCall call, final ReadModel model, final OrderIdentifier name, final Instrument instrument)
    {
        final OrderInfo order = chains.find(call, model, name);
        // The client order id may be that of the chain's first order, which is evicted before the others.
        final boolean mayMeanFirst = null != order && name.hasBoth() && name.orderId() != order.orderId() &&
            !name.clientOrderId().equals(order.clientOrderId());
        final boolean isFound = null != order && !mayMeanFirst && order.instrumentId() == instrument.instrumentId();
        return new Lookup(isFound ? OrderView.snapshotOf(order) : null, model.chainId());
    }

    /** Falls back to the cluster, which remembers more closed orders than the model keeps. */
    private CompletableFuture<Void> queryCluster(
        final HttpCall call, final OrderIdentifier name, final Instrument instrument, final long chainId)
    {
        final QueryOrder command =
            new QueryOrder(call.accountId(), instrument.instrumentId(), name.orderId(), name.clientOrderId());
        return cluster.submit(call, command).thenCompose((outcome) ->
        {
            if (RejectCode.UNKNOWN_ORDER == outcome.reject())
            {
                return queryStore(call, name, instrument);
            }
            if (ClusterFacade.isRejected(outcome))
            {
                return cluster.explain(call, command, outcome, RejectCodeMapper.Request.QUERY).thenAccept(call::fail);
            }
            return replyEvicted(call, name, instrument, outcome.order(), () -> history.withStoredTerms(
                call, chainId, outcome.order(), (order) -> replyQueried(call, name, order, instrument)));
        });
    }

    /**
     * Answers a query for an order that the model has evicted, and that may be the first of a cancel-replace chain.
     *
     * @param replyOwn sends the response if the ids refer to that order itself, and not to a replacement.
     */
    private CompletableFuture<Void> replyEvicted(
        final HttpCall call,
        final OrderIdentifier name,
        final Instrument instrument,
        final OrderInfo named,
        final Runnable replyOwn)
    {
        if (!chains.isReplaced(call, name, named) || named.clientOrderId().equals(name.clientOrderId()))
        {
            replyOwn.run();
            return completedFuture(null);
        }
        final Consumer<OrderInfo> reply = (order) -> replyQueried(call, name, order, instrument);

        return cluster.withModel(call, (model) ->
        {
            // Look in the model again. It may have lacked the replacement at first, but has caught up with the
            // cluster's reply by now.
            final OrderInfo retained = chains.find(call, model, name);
            if (null != retained)
            {
                reply.accept(OrderView.snapshotOf(retained));
            }
            else if (ChainFollower.mayBeFirst(call.accountIn(model), named))
            {
                history.endOfChain(
                    call, model, named, reply, chains.withoutStore(call, call.accountIn(model), named, replyOwn));
            }
            else
            {
                replyOwn.run();
            }
        });
    }

    /** Falls back to the CQL store, which keeps all orders. */
    private CompletableFuture<Void> queryStore(
        final HttpCall call, final OrderIdentifier name, final Instrument instrument)
    {
        if (OrderInfo.NONE == name.orderId())
        {
            return cluster.withModel(call, (model) -> history.order(
                call, model, instrument, name.clientOrderId(),
                (order) -> replyQueried(call, name, order, instrument)));
        }
        final HistoryQuery query = new HistoryQuery(
            instrument.instrumentId(), HistoryQuery.ANY_ORDER, name.orderId(), 0, Long.MAX_VALUE, false, true, 1);
        return cluster.withModel(call, (model) -> history.orders(call, model, call.accountIn(model), query, (orders) ->
        {
            if (orders.isEmpty() || orders.get(0).orderId() != name.orderId())
            {
                throw RejectCodeMapper.errorOf(
                    RejectCode.UNKNOWN_ORDER, RejectCodeMapper.Request.QUERY,
                    "orderId: " + name.orderId() + " is no order of this account in " + instrument.compactSymbol());
            }
            call.continueWith(replyEvicted(
                call, name, instrument, orders.get(0), () -> replyQueried(call, name, orders.get(0), instrument)));
        }));
    }

    private static void replyQueried(
        final HttpCall call, final OrderIdentifier name, final OrderInfo order, final Instrument instrument)
    {
        name.requireNames(order, RejectCodeMapper.Request.QUERY);
        if (!call.tryReply(new CallResult.Orders(List.of(order))))
        {
            final JsonWriter json = new JsonWriter();
            OrderJsonWriter.queried(call, json, order, instrument);
            call.reply(json);
        }
    }
}
