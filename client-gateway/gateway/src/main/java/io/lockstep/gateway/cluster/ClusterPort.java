package io.lockstep.gateway.cluster;

import io.lockstep.client.RequestKey;
import io.lockstep.gateway.model.OrderRates;
import io.lockstep.projection.ReferenceData;

import java.util.function.Consumer;

/** The request handlers' access to the cluster and the read model. Thread-safe and non-blocking. */
public interface ClusterPort
{
    /**
     * Send a command in the lane of the request that it serves.
     *
     * @param requester   of the command.
     * @param command     to send.
     * @param key         its idempotency key; null for none.
     * @param expiresAtUs microseconds since the epoch after which it must not be sent any more.
     * @param listener    told the outcome once, on the cluster's thread.
     * @return false when there is no session or the lane is full: nothing was sent and the listener is not called.
     */
    boolean submit(
        Requester requester, ClusterCommand command, RequestKey key, long expiresAtUs, Consumer<Outcome> listener);

    /**
     * The client's timestamp on the request that cancelled an order. Call it only inside a read.
     *
     * @param clusterTimeNs when the order was cancelled.
     * @return nanoseconds since the epoch; {@code clusterTimeNs} if this gateway does not know the request.
     */
    default long cancelSignedAtNs(final long accountId, final long clusterTimeNs)
    {
        return clusterTimeNs;
    }

    /**
     * Read the model once it holds everything that any outcome up to now has told of.
     *
     * @param query to run on the model's thread.
     * @return false when there is no model yet or too much is under way: the query is not called.
     */
    boolean read(ModelQuery query);

    /**
     * Whether the model includes every command that this gateway has acknowledged. If so, a cached response is valid
     * without a {@link #read}, provided that its subject has not changed.
     */
    default boolean isUpToDate()
    {
        return false;
    }

    /** An immutable snapshot of the current assets and instruments. */
    ReferenceData referenceData();

    /** A live view of the exchange's order rate limits and counts. */
    OrderRates orderRates();

    ClusterStatus status();

    /** Whether admission control is shedding new orders, because those in flight take too long. */
    default boolean isBusy()
    {
        return false;
    }
}
