package io.lockstep.gateway.cluster;

import io.lockstep.gateway.model.ModelListener;
import io.lockstep.gateway.model.ReadModel;

import java.util.concurrent.TimeUnit;

/** Follows the read model on its own thread, once it has caught up with the cluster. It must not block. */
public interface ModelObserver extends ModelListener
{
    /** The sleep while work waits for room, or for a thread that does not signal. */
    long POLL_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(250);

    /** Follows nothing. */
    ModelObserver NONE = new ModelObserver()
    {
    };

    /**
     * The model has caught up. What changes in it from here on is told.
     *
     * @param model to read between commands.
     * @param nowNs by the clock of {@link #onCycle}.
     */
    default void onReady(final ReadModel model, final long nowNs)
    {
    }

    /**
     * Called again and again, between commands.
     *
     * @param nowNs nanoseconds of a clock that never steps back.
     */
    default void onCycle(final long nowNs)
    {
    }

    /**
     * @param nowNs of the last {@link #onCycle}.
     * @return the time until it needs the next one, unless events come first.
     */
    default long idleTimeoutNs(final long nowNs)
    {
        return Long.MAX_VALUE;
    }

    /** Called in place of {@link #onCycle} once the model has stopped for good, also before it was ready. */
    default void onStopped(final long nowNs)
    {
    }
}
