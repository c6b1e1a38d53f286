package io.lockstep.gateway.cluster;

import io.lockstep.gateway.model.ModelListener;
import io.lockstep.gateway.model.ReadModel;

/** Follows the read model on its own thread, once it has caught up with the cluster. It must not block. */
public interface ModelObserver extends ModelListener
{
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

    /** Called in place of {@link #onCycle} once the model has stopped for good, also before it was ready. */
    default void onStopped(final long nowNs)
    {
    }
}
