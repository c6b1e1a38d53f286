package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.ChainFollower.Target;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.OrderFilterChecker.Failure;
import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.ClusterCommand.RejectRequest;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.RejectCode;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

/**
 * Checks the conditions that the exchange does not check itself. A resent copy of the request may see the order in
 * another state, or the market with other rules. The gateway therefore records each of these rejects in the cluster,
 * which gives all copies the same verdict: applied or rejected.
 */
public final class OrderPreconditions
{
    private final ClusterFacade cluster;

    public OrderPreconditions(final ClusterFacade cluster)
    {
        this.cluster = cluster;
    }

    /**
     * Records in the cluster the reject of a command that was not sent.
     *
     * @return true if the reject stands. False if an earlier copy of the request was applied: the caller must then send
     *     the command after all, to get that copy's result.
     */
    CompletableFuture<Boolean> recordReject(final HttpCall call, final ClusterCommand command)
    {
        final RejectCode code =
            command instanceof NewOrder ? RejectCode.DUPLICATE_CLIENT_ORDER_ID : RejectCode.UNKNOWN_ORDER;

        return recordReject(call, command, code).thenApply(ClusterFacade::isRejected);
    }

    /** Returns the verdict that stands: this reject, or the verdict of an earlier copy. */
    CompletableFuture<Outcome> recordReject(final HttpCall call, final ClusterCommand command, final RejectCode code)
    {
        return cluster.submit(call, new RejectRequest(call.accountId(), call.requestKey(command), code));
    }

    /**
     * Records the reject in the cluster, and fails with the error. If an earlier copy of the request was applied, the
     * future completes normally instead, and the caller must send the command.
     */
    public CompletableFuture<Void> rejectUnlessApplied(
        final HttpCall call, final ClusterCommand command, final ApiException error)
    {
        return recordReject(call, command).thenAccept((isRejected) ->
        {
            if (isRejected)
            {
                throw error;
            }
        });
    }

    /**
     * Fails with a filter failure that the gateway has found. If an earlier copy or attempt may have placed the order
     * under other rules, the future completes normally instead, and the caller must send the command.
     *
     * @param order the command's first order.
     */
    CompletableFuture<Void> failUnlessPlaced(
        final HttpCall call, final ClusterCommand command, final NewOrder order, final Failure failure)
    {
        return isRetry(call, order, null).thenCompose((isRetry) ->
            isRetry ? completedFuture(null) : recordFailure(call, command, failure));
    }

    /**
     * As {@link #failUnlessPlaced}, for a cancel followed by a new order. After the reject, a later copy of the request
     * can apply neither command.
     */
    CompletableFuture<Void> failUnlessReplaced(
        final HttpCall call, final CancelOrder cancel, final NewOrder order, final Failure failure)
    {
        return isRetry(call, order, cancel).thenCompose((isRetry) -> isRetry ? completedFuture(null) :
            recordReject(call, cancel, failure.reject()).thenCompose((verdict) ->
            ClusterFacade.isRejected(verdict) ? recordFailure(call, order, failure) : completedFuture(null)));
    }

    private CompletableFuture<Void> recordFailure(
        final HttpCall call, final ClusterCommand command, final Failure failure)
    {
        return recordReject(call, command, failure.reject()).thenAccept((verdict) ->
        {
            // Do not fail if an earlier copy was rejected for a duplicate client order id: it may then have placed the
            // order with a second command.
            if (ClusterFacade.isRejected(verdict) && RejectCode.DUPLICATE_CLIENT_ORDER_ID != verdict.reject())
            {
                throw failure.error();
            }
        });
    }

    /**
     * Whether another order holds the client order id, so that the cluster would report that one and place none.
     *
     * @param cancel frees the id of its order first; may be null.
     */
    private CompletableFuture<Boolean> isRetry(final HttpCall call, final NewOrder order, final CancelOrder cancel)
    {
        if (call.dialect().reusesIdOfClosedOrder())
        {
            return completedFuture(false);
        }
        final QueryOrder query =
            new QueryOrder(call.accountId(), order.terms().instrumentId(), OrderInfo.NONE, order.requestId());

        return cluster.submit(call, query).thenApply((outcome) ->
        {
            if (Outcome.Kind.UNKNOWN == outcome.kind())
            {
                throw ApiErrors.busy("the exchange has not answered a query");
            }

            return !ClusterFacade.isRejected(outcome) && !isSignedAfterCancel(call, outcome.order()) &&
                (null == cancel ||
                cancel.orderId() != outcome.order().orderId() && !order.requestId().equals(cancel.requestId()));
        });
    }

    /** Whether the order's owner had cancelled it when this request was signed, which frees its client order id. */
    boolean isSignedAfterCancel(final HttpCall call, final OrderInfo order)
    {
        return switch (order.closeReason())
        {
            case USER_REQUEST, MASS_CANCEL, REPLACED -> NANOSECONDS.toMillis(call.signedAtNs()) >=
                NANOSECONDS.toMillis(cluster.cancelSignedAtNs(call.accountId(), order.updateTimeNs()));
            default -> false;
        };
    }

    /** As {@link #check}, but a violation fails the future. */
    CompletableFuture<Void> require(
        final HttpCall call,
        final ClusterCommand command,
        final int instrumentId,
        final Target target,
        final CancelRestriction restriction)
    {
        return check(call, command, instrumentId, target, restriction).thenAccept((violation) ->
        {
            if (violation.isPresent())
            {
                throw violation.get();
            }
        });
    }

    /**
     * Checks that both ids name the same order, if both were sent, and that its status meets the restriction. This
     * queries the cluster first, unless the target has the answer. The ids never change, but the status may change
     * before the command arrives.
     *
     * @return the violation, or empty if the command must be sent.
     */
    CompletableFuture<Optional<ApiException>> check(
        final HttpCall call,
        final ClusterCommand command,
        final int instrumentId,
        final Target target,
        final CancelRestriction restriction)
    {
        final OrderIdentifier name = target.name();
        if (!isChecked(name, restriction))
        {
            return completedFuture(Optional.empty());
        }
        final QueryOrder query = new QueryOrder(
            call.accountId(), instrumentId, name.orderId(), name.hasBoth() ? null : name.clientOrderId());
        final CompletableFuture<Outcome> queried =
            null == target.queried() ? cluster.submit(call, query) : completedFuture(target.queried());
        return queried.thenCompose((outcome) ->
        {
            if (ClusterFacade.isRejected(outcome))
            {
                return recordReject(call, command).thenCompose((isRejected) -> isRejected ?
                    cluster.explain(call, query, outcome, RejectCodeMapper.Request.CANCEL).thenApply(Optional::of) :
                    completedFuture(Optional.empty()));
            }
            final Optional<ApiException> violation = violation(outcome.order(), name, restriction);
            return violation.isEmpty() ? completedFuture(violation) :
                recordReject(call, command).thenApply((isRejected) -> isRejected ? violation : Optional.empty());
        });
    }

    /** Whether {@link #check} has anything to check. */
    static boolean isChecked(final OrderIdentifier name, final CancelRestriction restriction)
    {
        return name.hasBoth() || CancelRestriction.NONE != restriction;
    }

    public static Optional<ApiException> violation(
        final OrderInfo order, final OrderIdentifier name, final CancelRestriction restriction)
    {
        try
        {
            name.requireNames(order, RejectCodeMapper.Request.CANCEL);
            restriction.requireMet(order);
            return Optional.empty();
        }
        catch (final ApiException ex)
        {
            return Optional.of(ex);
        }
    }
}
