package io.lockstep.gateway.cluster;

import io.lockstep.gateway.model.ModelListener;
import io.lockstep.gateway.model.ReadModel;

import java.util.concurrent.TimeUnit;

/** Observes the read model on the agent's thread, once it has caught up with the cluster. It must not block. */
public interface ModelObserver extends ModelListener
{
    /** The sleep while work waits for buffer space, or for a thread that does not signal. */
    long POLL_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(250);

    ModelObserver NONE = new ModelObserver()
    {
    };

    /** The model has caught up, and every later change is reported. The model may be read between commands only. */
    default void onReady(final ReadModel model, final long nowNs)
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
