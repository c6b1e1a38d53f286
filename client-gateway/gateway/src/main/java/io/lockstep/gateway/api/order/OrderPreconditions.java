package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.ClusterCommand.RejectRequest;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.RejectCode;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Checks the conditions on an existing order that the exchange does not check itself. A resent copy of the request may
 * see the order in another state. The gateway therefore records each of these rejects in the cluster, which gives all
 * copies the same verdict: applied or rejected.
 */
public final class OrderPreconditions
{
    private final ClusterFacade cluster;

    public OrderPreconditions(final ClusterFacade cluster)
    {
        this.cluster = cluster;
    }

    /**
     * Records a reject of a command that was not sent.
     *
     * @return true if the reject stands. False if an earlier copy of the request was applied: the caller must then send
     *     the command after all, to get that copy's verdict.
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

    /** As {@link #check}, but a violation fails the future. */
    CompletableFuture<Void> require(
        final HttpCall call,
        final ClusterCommand command,
        final int instrumentId,
        final OrderIdentifier name,
        final CancelRestriction restriction)
    {
        return check(call, command, instrumentId, name, restriction).thenAccept((violation) ->
        {
            if (violation.isPresent())
            {
                throw violation.get();
            }
        });
    }

    /**
     * Checks that both ids name the same order, if both were sent, and that its status meets the restriction. This
     * queries the cluster first. The ids never change, but the status may change before the command arrives.
     *
     * @return the violation, or empty if the command must be sent.
     */
    CompletableFuture<Optional<ApiException>> check(
        final HttpCall call,
        final ClusterCommand command,
        final int instrumentId,
        final OrderIdentifier name,
        final CancelRestriction restriction)
    {
        if (!name.hasBoth() && CancelRestriction.NONE == restriction)
        {
            return completedFuture(Optional.empty());
        }
        final QueryOrder query = new QueryOrder(
            call.accountId(), instrumentId, name.orderId(), name.hasBoth() ? null : name.clientOrderId());
        return cluster.submit(call, query).thenCompose((outcome) ->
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

    public static Optional<ApiException> violation(
        final OrderState order, final OrderIdentifier name, final CancelRestriction restriction)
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
