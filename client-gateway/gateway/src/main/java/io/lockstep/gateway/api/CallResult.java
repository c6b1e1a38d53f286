package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.limits.RateUsage;
import io.lockstep.projection.OrderInfo;

import java.util.List;

/** The result of an order route as an object, for a protocol that has no use for its JSON. Immutable. */
public sealed interface CallResult
{
    /** Whether the request found nothing to do. Such a request gets no refund of its request weight. */
    default boolean isEmpty()
    {
        return false;
    }

    /** The cluster applied the request, and its events report the effect. The outcome is of its last command. */
    record Applied(Outcome outcome) implements CallResult
    {
    }

    record MassCancelled(int orderCount) implements CallResult
    {
        @Override
        public boolean isEmpty()
        {
            return 0 == orderCount;
        }
    }

    record Orders(List<OrderInfo> orders) implements CallResult
    {
    }

    record OrderCounts(List<RateUsage> counts) implements CallResult
    {
    }

    /**
     * Both halves of a cancel-replace have a definite result.
     *
     * @param cancelError null if the old order was cancelled.
     * @param orderError null if the new order was placed or not attempted.
     */
    record Replaced(ApiException cancelError, ApiException orderError, boolean isPlaced) implements CallResult
    {
    }

    /** The request had no effect, unless {@link ApiException#isOutcomeUnknown}. */
    record Failed(ApiException error) implements CallResult
    {
    }
}
