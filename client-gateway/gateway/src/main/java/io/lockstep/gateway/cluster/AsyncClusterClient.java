package io.lockstep.gateway.cluster;

import io.lockstep.client.RequestKey;
import io.lockstep.gateway.follow.AccountOrders;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.order.OrderRateTracker;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.order.ChainRole;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The request handlers' access to the cluster and the read model. Thread-safe and non-blocking.
 * <p>
 * A request is admitted at once, and passed to the cluster agent's thread by a task given to {@code handOff}. Its
 * future completes on that thread. A caller on another thread should delay the task until it has attached its stages,
 * because a stage attached to a completed future runs on the attaching thread.
 */
public interface AsyncClusterClient
{
    /**
     * Sends a command in the caller's lane.
     *
     * @param key the idempotency key, or null for none.
     * @param expiresAtUs the time since the epoch after which the command must not be sent.
     * @return the outcome. Without a session or room in the lane, nothing is sent and the future has already failed
     *     with {@link ClusterStatus#busyError()}.
     */
    CompletableFuture<Outcome> submit(
        Caller caller, ClusterCommand command, RequestKey key, long expiresAtUs, Executor handOff);

    /**
     * The client's timestamp on the request that cancelled an order. Call it only inside a query passed to {@link
     * #read}.
     *
     * @param clusterTimeNs when the order was cancelled.
     * @return nanoseconds since the epoch; {@code clusterTimeNs} if this gateway does not know the request.
     */
    default long cancelSignedAtNs(final long accountId, final long clusterTimeNs)
    {
        return clusterTimeNs;
    }

    /**
     * Reads the model once it includes every command that this gateway has acknowledged (read-your-writes).
     *
     * @param query runs on the agent's thread. It must copy any mutable part of the model that it returns.
     * @param fallback runs instead: on the agent's thread at the timeout, or at once on the caller's thread if the
     *     model is not ready or the lane is full.
     * @return the result or the exception of the function that ran.
     */
    <T> CompletableFuture<T> read(
        Caller caller, Function<ReadModel, T> query, Supplier<T> fallback, Executor handOff);

    /**
     * As {@link #read}, but without the wait. The model may lag, and may be in the middle of a command, so the query
     * must decide whether its result still holds.
     */
    default <T> CompletableFuture<T> peek(
        final Caller caller, final Function<ReadModel, T> query, final Supplier<T> fallback, final Executor handOff)
    {
        return read(caller, query, fallback, handOff);
    }

    /** As {@link #read}, but it waits only for the API keys, which may be ahead of the model. */
    default <T> CompletableFuture<T> readKeys(
        final Caller caller, final Supplier<T> query, final Supplier<T> fallback, final Executor handOff)
    {
        return read(caller, (model) -> query.get(), fallback, handOff);
    }

    /**
     * As {@link #read}, but for one account's orders as of a given event or later. If the model lags, the orders are
     * prefetched from the event stream.
     */
    default <T> CompletableFuture<T> readOrders(
        final Caller caller,
        final long accountId,
        final long eventSeq,
        final Function<AccountOrders, T> query,
        final Supplier<T> fallback,
        final Executor handOff)
    {
        return read(caller, (model) -> query.apply(AccountOrders.of(model, accountId)), fallback, handOff);
    }

    /**
     * Reads a closed order's place in a chain from the recorded events. That is slow, so ask the model and the store
     * first. The model must have seen the order close, or have started later.
     *
     * @return {@link ChainRole#UNKNOWN} if the events are gone. It completes on any thread, and fails with a busy error
     *     if the events take too long.
     */
    default CompletableFuture<ChainRole> readChainRole(final OrderInfo closed)
    {
        return CompletableFuture.completedFuture(ChainRole.UNKNOWN);
    }

    /** Whether the model lags so much that a query to the cluster is faster than a {@link #read}. */
    default boolean isLagging()
    {
        return false;
    }

    /**
     * Whether the model includes every command that this gateway has acknowledged. If so, a cached response is valid
     * without a {@link #read}, provided that the data it shows has not changed.
     */
    default boolean isUpToDate()
    {
        return false;
    }

    /** An immutable snapshot of the current assets and instruments. */
    ReferenceData referenceData();

    /** A live view of the exchange's order rate limits and counts. */
    OrderRateTracker orderRates();

    ClusterStatus status();

    /** Why a load balancer should send no requests, or null. A gateway that takes only commands may stay in service. */
    default String whyOutOfService()
    {
        return status().notReady();
    }

    /** Whether admission control is shedding new orders, because those in flight take too long. */
    default boolean isBusy()
    {
        return false;
    }
}
