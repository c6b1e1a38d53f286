package io.lockstep.gateway.follow;

import io.lockstep.gateway.model.ModelListener;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;

import java.util.concurrent.TimeUnit;

/**
 * Observes the read model on the agent's thread, once the model has caught up with the cluster. An observer must not
 * block.
 */
public interface ModelObserver extends ModelListener
{
    /**
     * How long the agent sleeps before it retries pending work. It must poll, because nothing wakes it when buffer
     * space becomes free or when a background thread finishes its task.
     */
    long POLL_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(250);

    ModelObserver NONE = new ModelObserver()
    {
    };

    /** The model has caught up, and every later change is reported. The model may be read between commands only. */
    default void onReady(final ReadModel model, final long nowNs)
    {
    }

    /**
     * The cluster's reply says that it has accepted a working order of this gateway, and the model has yet to apply
     * that event. Called between commands, and not for every order.
     *
     * @param order immutable, as it was before it traded.
     */
    default void onEarlyAcceptance(
        final OrderInfo order, final long eventSeq, final long accountSeq, final ReferenceData data)
    {
    }

    /** Called in every duty cycle, between commands. {@code nowNs} is from a monotonic clock. */
    default void onCycle(final long nowNs)
    {
    }

    /** The time from the last {@link #onCycle} until the next one is needed, unless events arrive first. */
    default long idleTimeoutNs(final long nowNs)
    {
        return Long.MAX_VALUE;
    }

    /** Called instead of {@link #onCycle} once the model has stopped permanently, even if it was never ready. */
    default void onStopped(final long nowNs)
    {
    }
}
