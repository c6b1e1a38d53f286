package io.lockstep.gateway.api;

import io.lockstep.client.OrderRequest;
import io.lockstep.client.RequestKey;
import io.lockstep.gateway.api.OrderFilterChecker.Failure;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.OrderChange;
import io.lockstep.gateway.cluster.ClusterStatus;
import io.lockstep.gateway.cluster.LevelProbe;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.follow.AccountOrders;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.common.RejectCode;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Sends commands and reads the model on behalf of one API request. It applies the request's admission control lane,
 * idempotency key, recvWindow and rate limits. Thread-safe and non-blocking.
 * <p>
 * Stages on the returned futures run on the cluster agent's thread, or on the caller's if the request is not admitted.
 * They must not block. A handler returns its last stage, so that any exception becomes the error response.
 */
public final class ClusterFacade
{
    private final AsyncClusterClient port;
    private final LevelProbe level;

    public ClusterFacade(final AsyncClusterClient port)
    {
        this.port = port;
        this.level = new LevelProbe(port);
    }

    /** Completes with the failure of an order that the cluster's feature level does not allow, or with null. */
    public CompletableFuture<Failure> levelFailure(final HttpCall call, final OrderRequest order)
    {
        return !OrderOptionRejectExplainer.needsDecrementLevel(order) ? completedFuture(null) :
            level.mayBeAtLevel8(call.accountId(), call.handOff())
                .thenApply((isAtLevel8) -> isAtLevel8 ? null : OrderOptionRejectExplainer.DECREMENT_FAILURE);
    }

    /** Sends a command, and completes with its outcome, whatever that is. */
    public CompletableFuture<Outcome> submit(final HttpCall call, final ClusterCommand command)
    {
        return submit(call, command, call.requestKey(command));
    }

    /** As {@link #submit}, under an idempotency key other than the command's own. */
    CompletableFuture<Outcome> submit(final HttpCall call, final ClusterCommand command, final RequestKey key)
    {
        return port.submit(call.caller(), command, key, call.expiresAtUs(), call.handOff())
            .thenCompose((outcome) ->
            {
                call.chargeFills(outcome.fillCount());
                if (command instanceof ClusterCommand.MoveMoney &&
                    (Outcome.Kind.REJECTED == outcome.kind() || PayoutState.NONE != outcome.payoutState()))
                {
                    call.siteEpoch(outcome.siteEpoch());
                }
                if (outcome.isDuplicate() || outcome.isReplay())
                {
                    call.markDuplicate();
                }
                // Earlier releases accepted the tags and dropped them. So a cluster that cannot store them must not
                // fail the request.
                final ClusterCommand untagged =
                    RejectCode.UNKNOWN_MESSAGE == outcome.reject() ? command.untagged() : null;

                return null == untagged ? completedFuture(outcome) : submit(call, untagged);
            });
    }

    /**
     * As {@link #submit}, for an unsigned request. Without a signature, a resend cannot be distinguished from a new
     * request.
     */
    public CompletableFuture<Outcome> submitUnsigned(final HttpCall call, final ClusterCommand command)
    {
        return port.submit(call.caller(), command, null, call.expiresAtUs(), call.handOff());
    }

    /**
     * Completes once the model includes every change that the cluster made before this call, through any gateway. It
     * sends an arbitrary query to the cluster, because the next read then waits until the model has reached that
     * reply's event.
     */
    public CompletableFuture<Void> catchUp(final HttpCall call)
    {
        return probe(call).thenCompose((ignore) -> read(call, (model) -> null));
    }

    /** As {@link #catchUp}, but only for the API keys, which do not wait for a lagging model. */
    public CompletableFuture<Void> catchUpKeys(final HttpCall call)
    {
        return probe(call).thenCompose((ignore) -> readKeys(call, () -> null, ClusterFacade::busy));
    }

    private CompletableFuture<Void> probe(final HttpCall call)
    {
        return submit(call, new ClusterCommand.QueryOrder(1, 1, 1, null)).thenAccept((outcome) ->
        {
            if (Outcome.Kind.APPLIED != outcome.kind() && Outcome.Kind.REJECTED != outcome.kind())
            {
                throw ApiErrors.busy("the exchange has not answered a query");
            }
        });
    }

    /** See {@link AsyncClusterClient#readKeys}. */
    public <T> CompletableFuture<T> readKeys(final HttpCall call, final Supplier<T> query, final Supplier<T> fallback)
    {
        return port.readKeys(call.caller(), query, fallback, call.handOff());
    }

    /** Sends a command that must be applied. Any other outcome fails the future with its error response. */
    public CompletableFuture<Outcome> execute(final HttpCall call, final ClusterCommand command)
    {
        return submit(call, command).thenCompose((outcome) -> requireApplied(call, command, outcome));
    }

    /** Passes an applied outcome on, and fails with the error response for any other. */
    public CompletableFuture<Outcome> requireApplied(
        final HttpCall call, final ClusterCommand command, final Outcome outcome)
    {
        return isRejected(outcome) ?
            explain(call, command, outcome, RejectCodeMapper.Request.COMMAND)
                .thenCompose(CompletableFuture::failedFuture) :
            completedFuture(outcome);
    }

    /**
     * Returns true if the cluster rejected the command, and false if it applied it. Any other outcome throws its API
     * error.
     */
    public static boolean isRejected(final Outcome outcome)
    {
        return switch (outcome.kind())
        {
            case APPLIED -> false;
            case REJECTED -> true;
            case UNKNOWN -> throw PayoutState.NONE == outcome.payoutState() ? ApiErrors.outcomeUnknown() :
                ApiErrors.outcomeUnknown("do not pay, and send it again later: " + outcome.detail());
            case EXPIRED -> throw ApiErrors.stale(outcome.detail());
            case INVALID -> throw ApiErrors.badRequest(
                -1130, "Data sent for a parameter is not valid.", outcome.detail());
            case NOT_SENT -> throw ApiErrors.busy(outcome.detail());
        };
    }

    /** Builds the error response for a reject, with details from the model if that is available in time. */
    public CompletableFuture<ApiException> explain(
        final HttpCall call, final ClusterCommand command, final Outcome outcome,
        final RejectCodeMapper.Request request)
    {
        if (port.isLagging() && !RejectExplainer.needsModel(command, outcome.reject()))
        {
            return completedFuture(RejectExplainer.error(command, outcome, request, port.referenceData(), null));
        }
        final Supplier<CompletableFuture<ApiException>> fromModel = () -> readOrElse(
            call,
            (model) -> RejectExplainer.error(command, outcome, request, port.referenceData(), model),
            () -> RejectExplainer.error(command, outcome, request, port.referenceData(), null));
        if (RejectCode.ORDER_ALREADY_CLOSED == outcome.reject() && command instanceof OrderChange change &&
            call.accountId() == change.accountId())
        {
            final OrderIdentifier name = new OrderIdentifier(change.orderId(), change.origClientOrderId());

            return queryIfLagging(call, change.instrumentId(), name).thenCompose((queried) -> null == queried ?
                fromModel.get() : completedFuture(RejectExplainer.ofClosed(change, queried.order(), request)));
        }
        return fromModel.get();
    }

    /**
     * Reads the model, or fails as busy if it is not available in time. The query must copy any mutable part of the
     * model that it returns.
     */
    public <T> CompletableFuture<T> read(final HttpCall call, final Function<ReadModel, T> query)
    {
        return readOrElse(call, query, ClusterFacade::busy);
    }

    /** Throws BUSY for a read that failed. Use it only before any command is applied: BUSY invites a retry. */
    public static <T> T busy()
    {
        throw modelIsBehind();
    }

    public static ApiException modelIsBehind()
    {
        return ApiErrors.busy("the read model is behind, or too many queries are in flight");
    }

    /** See {@link AsyncClusterClient#peek}. Completes with null if the lane is full. */
    public <T> CompletableFuture<T> peek(final HttpCall call, final Function<ReadModel, T> query)
    {
        return port.peek(call.caller(), (model) -> call.metered(() -> query.apply(model)), () -> null, call.handOff());
    }

    /**
     * As {@link #read}, with a fallback instead of the busy error. Use it after a command has been applied, because a
     * busy error would wrongly tell the client that nothing was sent.
     */
    public <T> CompletableFuture<T> readOrElse(
        final HttpCall call, final Function<ReadModel, T> query, final Supplier<T> fallback)
    {
        return port.read(call.caller(), (model) -> call.metered(() -> query.apply(model)), fallback, call.handOff());
    }

    /** As {@link #readOrElse}, for the caller's orders after a command. See {@link AsyncClusterClient#readOrders}. */
    public <T> CompletableFuture<T> readOrders(
        final HttpCall call, final Outcome outcome, final Function<AccountOrders, T> query, final Supplier<T> fallback)
    {
        return port.readOrders(call.caller(), call.accountId(), outcome.eventSeq(), query, fallback, call.handOff());
    }

    /**
     * Asks the cluster for one of the caller's orders, but only while the model lags.
     *
     * @return the applied query, or null if the caller must read the model.
     */
    public CompletableFuture<Outcome> queryIfLagging(
        final HttpCall call, final int instrumentId, final OrderIdentifier name)
    {
        return verdictIfLagging(call, instrumentId, name)
            .thenApply((outcome) -> null == outcome || null == outcome.order() ? null : outcome);
    }

    /** As {@link #queryIfLagging}, but an unknown order completes with its reject, which has no order. */
    public CompletableFuture<Outcome> verdictIfLagging(
        final HttpCall call, final int instrumentId, final OrderIdentifier name)
    {
        if (!port.isLagging())
        {
            return completedFuture(null);
        }
        final ClusterCommand query = new ClusterCommand.QueryOrder(
            call.accountId(), instrumentId, name.orderId(), name.hasBoth() ? null : name.clientOrderId());

        // The request's recvWindow does not apply, because its command may have been applied already.
        return port.submit(call.caller(), query, null, Long.MAX_VALUE, call.handOff())
            .handle((outcome, error) ->
                null != outcome && (null != outcome.order() || RejectCode.UNKNOWN_ORDER == outcome.reject()) ?
                outcome : null);
    }

    /** See {@link AsyncClusterClient#isLagging}. */
    public boolean isLagging()
    {
        return port.isLagging();
    }

    /** As {@link #read}, for a reader without a result, such as one that passes rows to {@link HttpCall#render}. */
    public CompletableFuture<Void> withModel(final HttpCall call, final Consumer<ReadModel> reader)
    {
        return read(call, (model) ->
        {
            reader.accept(model);
            return null;
        });
    }

    /** The fallback for a response that cannot be built without the model, after its command was applied. */
    public static <T> T outcomeUnknown()
    {
        throw ApiErrors.outcomeUnknown();
    }

    /** See {@link AsyncClusterClient#cancelSignedAtNs}. */
    public long cancelSignedAtNs(final long accountId, final long clusterTimeNs)
    {
        return port.cancelSignedAtNs(accountId, clusterTimeNs);
    }

    /** See {@link AsyncClusterClient#isUpToDate}. */
    public boolean isUpToDate()
    {
        return port.isUpToDate();
    }

    public ClusterStatus status()
    {
        return port.status();
    }
}
