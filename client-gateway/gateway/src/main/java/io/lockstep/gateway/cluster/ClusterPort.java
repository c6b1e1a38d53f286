package io.lockstep.gateway.cluster;

import io.lockstep.client.RequestKey;
import io.lockstep.gateway.model.OrderRates;
import io.lockstep.projection.ReferenceData;

import java.util.function.Consumer;

/** What request handlers need of the cluster. Any thread may call; nothing blocks. */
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
     * When a client signed the request that cancelled an order, by the client's own clock. Call it inside a read.
     *
     * @param accountId     whose order.
     * @param clusterTimeNs when the order was cancelled.
     * @return nanoseconds since the epoch; the cluster time when this gateway does not know the request.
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
     * Whether the model holds everything that any outcome up to now has told of. Then an answer that was made of it
     * earlier is good without a {@link #read}, if what it is about has not changed.
     *
     * @return true if it does.
     */
    default boolean isUpToDate()
    {
        return false;
    }

    /**
     * Assets and instruments now.
     *
     * @return immutable.
     */
    ReferenceData referenceData();

    /**
     * Limits on new orders, and what counts towards them.
     *
     * @return them, as they are whenever they are read.
     */
    OrderRates orderRates();

    /**
     * How it is.
     *
     * @return immutable.
     */
    ClusterStatus status();

    /**
     * Whether new orders are refused, because those under way wait long already.
     *
     * @return true while it is so.
     */
    default boolean isBusy()
    {
        return false;
    }
}
