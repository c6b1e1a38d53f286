package io.lockstep.gateway.api.order;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.api.ChainFollower;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.OrderFilterChecker;
import io.lockstep.gateway.api.OrderFilterChecker.Failure;
import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.RequestRateLimiter;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.ReplaceOrder;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.OrderField;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * The route that cancels an order and places another. Binance does that in two steps. API keys that do not use
 * Binance's behaviour are guaranteed that both or neither happen with STOP_ON_FAILURE. They get one atomic replace
 * command, which does not support every kind of order.
 */
public final class CancelReplaceResource
{
    /**
     * Only for FIX: the quantity, as a mantissa, that the old order and its predecessors in the chain have filled. From
     * feature level 7 on, the exchange rejects the replacement if the actual filled quantity differs.
     */
    public static final String CHAIN_FILLED_QUANTITY = "chainFilledQty";
    /**
     * Only for FIX, from feature level 8 on: marks the request's quantity as the total of the whole chain. The
     * parameter's value is GTD if the order keeps its expiry.
     */
    public static final String CONTINUES_CHAIN = "continuesChain";

    private static final int BAD_REQUEST = 400;
    private static final int REPLACE_FAILED = -2022;
    private static final int UNSUPPORTED_COMBINATION = -1014;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final OrderParams orderParams;
    private final RequestRateLimiter meter;
    private final OrderPreconditions preconditions;
    private final CancelThenPlaceHandler cancelThenPlace;
    private final FillLookup fillLookup;
    private final ChainFollower chains;

    public CancelReplaceResource(
        final AsyncClusterClient port,
        final OrderParams orderParams,
        final OrderResource orders,
        final RequestRateLimiter meter,
        final ChainFollower chains)
    {
        this.chains = chains;
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.orderParams = orderParams;
        this.meter = meter;
        this.preconditions = new OrderPreconditions(cluster);
        this.cancelThenPlace = new CancelThenPlaceHandler(orders, preconditions);
        this.fillLookup = new FillLookup(cluster);
    }

    public void addTo(final Router router)
    {
        router.signed("POST", "/api/v3/order/cancelReplace", Permission.TRADE, this::cancelReplace);
    }

    /** A parsed cancel-replace request. */
    record Replacement(
        OrderResource.Cancellation cancel, NewOrder order, OrderJsonWriter.Detail detail, boolean stopsOnFailure)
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
            return new ReplaceOrder(old().orderId(), old().clientOrderId(), order, cancel.cancelId());
        }
    }

    private CompletableFuture<Void> cancelReplace(final HttpCall call)
    {
        final Params params = call.params();
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final boolean stopsOnFailure =
            isFirst("cancelReplaceMode", params.mandatoryEnum("cancelReplaceMode"), "STOP_ON_FAILURE", "ALLOW_FAILURE");
        final String limitMode = params.optionalEnum("orderRateLimitExceededMode");
        final boolean isCancelOnly =
            null != limitMode && isFirst("orderRateLimitExceededMode", limitMode, "CANCEL_ONLY", "DO_NOTHING");
        final OrderResource.Cancellation cancel = new OrderResource.Cancellation(
            instrument,
            ChainFollower.Target.of(OrderParams.orderName(params, "cancelOrderId", "cancelOrigClientOrderId")),
            OrderParams.changeId(call, "cancelNewClientOrderId"),
            CancelRestriction.of(params));
        final NewOrder order = orderParams.newOrder(call, instrument);
        final boolean isAtomic = stopsOnFailure && !isCancelOnly && !call.dialect().replacesInTwoCommands();
        if (isAtomic)
        {
            requirePlain(order.terms());
            if (call.takesResults() && params.has(CHAIN_FILLED_QUANTITY))
            {
                // Clear the strategy tags. Without them every feature level accepts the field, and a 0.6.0 gateway can
                // continue the chain.
                order.terms().strategyId(OrderRequest.NULL_VALUE).strategyType(0).field(
                    OrderField.CHAIN_FILLED_QUANTITY, params.mandatoryLong(CHAIN_FILLED_QUANTITY, 0, Long.MAX_VALUE));
            }
            if (call.takesResults() && params.has(CONTINUES_CHAIN))
            {
                final boolean isDated = TimeInForce.GTD.name().equals(params.mandatory(CONTINUES_CHAIN));
                order.terms().field(OrderField.CHAIN_ORDER_ID, 0)
                    .timeInForce(isDated ? TimeInForce.GTD : order.terms().timeInForce());
            }
        }
        final Replacement wanted = new Replacement(
            cancel, order, OrderParams.detail(params, isAtomic ? OrderType.LIMIT : order.terms().orderType()),
            stopsOnFailure);
        params.requireAllRead();

        if (isAtomic)
        {
            return cancel.resolve(call, chains).thenCompose((target) ->
                checkAndReplace(call, new Replacement(target, order, wanted.detail(), true), cancel.name()));
        }
        // As at Binance, the old order stays if the new one breaks a filter.
        final Failure ofPeg = OrderOptionParams.dropPeggedPrices(List.of(order), instrument);
        final CompletableFuture<Failure> check =
            null == ofPeg && (isCancelOnly || call.dialect().replacesInTwoCommands()) ?
            firstFailure(call, order.terms(), instrument) : CompletableFuture.completedFuture(ofPeg);

        return check.thenCompose((failure) -> null == failure ? cancelAndPlace(call, wanted, isCancelOnly) :
            preconditions.failUnlessReplaced(call, cancel.command(call.accountId()), order, failure)
                .thenCompose((ignored) -> cancelThenPlace.handle(call, wanted, null)));
    }

    private CompletableFuture<Failure> firstFailure(
        final HttpCall call, final OrderRequest order, final Instrument instrument)
    {
        return cluster.levelFailure(call, order)
            .thenApply((ofLevel) -> null == ofLevel ? OrderFilterChecker.firstFailure(order, instrument) : ofLevel);
    }

    private static boolean isFirst(final String name, final String given, final String first, final String second)
    {
        if (!first.equals(given) && !second.equals(given))
        {
            throw ApiErrors.invalid(name, "must be " + first + " or " + second);
        }

        return first.equals(given);
    }

    /** Rejects an order that the exchange's replace command cannot carry. */
    private static void requirePlain(final OrderRequest order)
    {
        if (OrderType.LIMIT != order.orderType() && OrderType.LIMIT_MAKER != order.orderType())
        {
            throw unsupported("type: a replacement is LIMIT or LIMIT_MAKER");
        }
        if (TimeInForce.GTD == order.timeInForce())
        {
            throw unsupported("timeInForce: a replacement is GTC, IOC or FOK");
        }
        if (OrderInfo.NONE != order.displayQuantity())
        {
            throw unsupported("icebergQty: a replacement shows all of its quantity");
        }
        if (PegPriceType.NONE != order.pegPriceType())
        {
            throw unsupported("pegPriceType: a replacement has a price of its own");
        }
    }

    private static ApiException unsupported(final String rule)
    {
        return ApiErrors.badRequest(UNSUPPORTED_COMBINATION, "Unsupported order combination.",
            rule + ", unless cancelReplaceMode is ALLOW_FAILURE or the key has Binance's rule");
    }

    /** As at Binance, the old order stays if the new one breaks an order rate limit, except with CANCEL_ONLY. */
    private CompletableFuture<Void> cancelAndPlace(
        final HttpCall call, final Replacement wanted, final boolean isCancelOnly)
    {
        if (!isCancelOnly && call.dialect().replacesInTwoCommands())
        {
            meter.requireClusterRoom(call.accountId());
        }

        return cancelThenPlace.handle(call, wanted, isCancelOnly ? exceededLimit(call) : null);
    }

    /** Counts the new order. Returns the error of the rate limit that it exceeds, or null. */
    private ApiException exceededLimit(final HttpCall call)
    {
        try
        {
            meter.requireClusterRoom(call.accountId());
            meter.countOrders(call, 1);

            return null;
        }
        catch (final ApiException ex)
        {
            return ex;
        }
    }

    /** @param name the old order's ids as the request has them. */
    private CompletableFuture<Void> checkAndReplace(
        final HttpCall call, final Replacement wanted, final OrderIdentifier name)
    {
        return oldOrder(call, wanted).thenCompose((old) ->
        {
            // The cluster's replace command has no side field: the new order inherits the old order's side.
            if (null != old && old.side() != wanted.order().terms().side())
            {
                final ApiException error =
                    unsupported("side: a replacement is on the side of the order that it replaces");

                return preconditions.rejectUnlessApplied(call, wanted.command(), error)
                    .thenCompose((ignored) -> replace(call, wanted, name, old));
            }

            final int instrumentId = wanted.instrument().instrumentId();

            return preconditions
                .check(call, wanted.command(), instrumentId, wanted.cancel().target(), wanted.cancel().restriction())
                .thenCompose((violation) -> violation.isEmpty() ?
                    replace(call, wanted, name, old) :
                    completedFuture(violation.get()).thenAccept((error) -> failed(call, error, true)));
        });
    }

    /** Completes with an order of the chain that is to be replaced, or with null. */
    private CompletableFuture<OrderInfo> oldOrder(final HttpCall call, final Replacement wanted)
    {
        return cluster.verdictIfLagging(call, wanted.instrument().instrumentId(), wanted.old()).thenCompose((queried) ->
        {
            if (null == queried)
            {
                return cluster.read(call, (model) -> OrderView.snapshotOf(chains.find(call, model, wanted.old())));
            }
            return null == queried.order() ?
                chains.findUnknown(call, wanted.old(), queried) : completedFuture(queried.order());
        });
    }

    private CompletableFuture<Void> replace(
        final HttpCall call, final Replacement wanted, final OrderIdentifier name, final OrderInfo old)
    {
        return chains.submit(call, name, wanted.command(), wanted.cancel().isChecked()).thenCompose((last) ->
            ClusterFacade.isRejected(last.outcome()) ? rejected(call, last) : replaced(call, wanted, old, last));
    }

    private CompletableFuture<Void> rejected(final HttpCall call, final ChainFollower.Attempt attempt)
    {
        final Outcome outcome = attempt.outcome();
        final boolean isOldOrder = switch (outcome.reject())
        {
            case UNKNOWN_ORDER, ORDER_ALREADY_CLOSED -> true;
            default -> false;
        };
        final ClusterCommand cause = isOldOrder ? attempt.command() : attempt.command().newOrder();
        return cluster.explain(call, cause, outcome, RejectCodeMapper.Request.COMMAND)
            .thenAccept((error) -> failed(call, error, isOldOrder));
    }

    /** A reject leaves the old order unchanged. Binance's format reports which half of the replacement failed. */
    private static void failed(final HttpCall call, final ApiException error, final boolean isOldOrder)
    {
        if (call.takesResults() || BAD_REQUEST != error.httpStatus() || RejectCode.STALE_REQUEST == error.reject())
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

    private CompletableFuture<Void> replaced(
        final HttpCall call, final Replacement wanted, final OrderInfo before, final ChainFollower.Attempt attempt)
    {
        if (call.tryReply(attempt.outcome()))
        {
            return completedFuture(null);
        }
        return fillLookup.withFills(call, wanted.detail(), attempt.outcome())
            .thenCompose((placed) -> replacedOrder(call, wanted, before, attempt).thenAccept((old) ->
                call.render(placed.rows(), () -> call.reply(replaced(call, wanted, old, placed)))));
    }

    /**
     * The outcome contains only the new order. Completes with the old order, or with null if it is not available in
     * time.
     *
     * @param before the order that the request's ids referred to before the command, or null. If they still refer to
     *     it, it is the old order.
     */
    private CompletableFuture<OrderInfo> replacedOrder(
        final HttpCall call, final Replacement wanted, final OrderInfo before, final ChainFollower.Attempt attempt)
    {
        final Outcome outcome = attempt.outcome();
        final boolean isDirect =
            null != before && !outcome.isDuplicate() && wanted.old().orderId() == attempt.command().orderId();
        final CompletableFuture<Outcome> query = isDirect ?
            cluster.queryIfLagging(call, wanted.instrument().instrumentId(), wanted.old()) : completedFuture(null);

        return query.thenCompose((queried) ->
        {
            final OrderInfo old = null == queried ? null : queried.order();
            // A trailing stop must be read from the model, because an execution report lacks its trailing time.
            if (null != old && before.orderId() == old.orderId() && OrderReport.hasTerms(old) &&
                0 == old.trailingDelta())
            {
                return completedFuture(old);
            }
            return cluster.readOrders(
                call, outcome, (orders) -> OrderView.snapshotOf(orders.replacedBy(outcome.order().orderId())),
                () -> null);
        });
    }

    private JsonWriter replaced(
        final HttpCall call, final Replacement wanted, final OrderInfo old, final FillLookup.Placement placed)
    {
        final Outcome outcome = placed.outcome();
        final JsonWriter json = OrderJsonWriter.duplicate(new JsonWriter().beginObject(), outcome)
            .field("cancelResult", "SUCCESS")
            .field("newOrderResult", "SUCCESS")
            .name("cancelResponse");
        if (null == old)
        {
            json.beginObject().field("symbol", wanted.instrument().compactSymbol());
            if (OrderInfo.NONE != wanted.old().orderId())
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
        OrderJsonWriter.placed(call, json, placed, wanted.instrument(), wanted.detail(), symbols.referenceData());
        return json.endObject();
    }
}
