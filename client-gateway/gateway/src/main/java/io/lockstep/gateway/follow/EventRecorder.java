package io.lockstep.gateway.follow;

import io.lockstep.gateway.model.ReadModel;
import org.agrona.DirectBuffer;

/**
 * Follows a read model from its start point, and not only once it has caught up. It follows one model at a time, on
 * that model's thread.
 */
public interface EventRecorder extends ModelObserver
{
    EventRecorder NONE = new EventRecorder()
    {
    };

    /** The last event that has been recorded, also before a restart; 0 if there is none. */
    default long eventSeq()
    {
        return 0;
    }

    /** The events after this one come next. */
    default void follow(final ReadModel model, final long eventSeq, final long chainHash)
    {
    }

    /**
     * Called after the model's callbacks for the event. An event that the model already contained triggers no
     * callbacks.
     */
    default void onEvent(final DirectBuffer buffer, final int offset, final long eventSeq, final long chainHash)
    {
    }

    /** Called between commands, once the model has reached the cluster's last event. */
    default void onCaughtUp(final long chainHash)
    {
    }

    /** Whether it must get no further command for now, because its disk is behind. */
    default boolean isFull()
    {
        return false;
    }

    /**
     * Blocks until all that has been recorded is durable. Callable from any thread.
     *
     * @return false if the disk has failed, or has not answered in time.
     */
    default boolean sync()
    {
        return true;
    }
}
