package io.lockstep.gateway.follow;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;

/** A source of events, polled by the agent: single-threaded and never blocking for long. */
public interface EventFeed extends AutoCloseable
{
    /** Delivers events. An exception ends the feed permanently. */
    int poll(int eventLimit);

    /**
     * Discards the model's start point, because it does not match the cluster's event stream, and looks for another
     * one.
     */
    default void rejectStart(final String reason)
    {
    }

    /** Opens another tail of the same events, which the caller polls and closes. Null if the feed has none. */
    default EventFeed openTail(final Checkpoint checkpoint, final EventHandler handler)
    {
        return null;
    }

    /**
     * Whether the feed has an event archive. If so, a halt may be temporary, because the archive may yet be mounted or
     * repaired.
     */
    default boolean hasEventArchive()
    {
        return false;
    }

    /** As {@link io.lockstep.client.EventTail#refusal}. */
    default String refusal()
    {
        return null;
    }

    /** Called between commands, while the model is up to date. */
    default int onCycle(final long nowNs)
    {
        return 0;
    }

    /** Whether {@link #onCycle} is in the middle of saving the model. */
    default boolean isSaving()
    {
        return false;
    }

    /** The first event that the gateway must read after a restart; 0 if unknown. */
    default long neededEventSeq()
    {
        return 0;
    }

    void close();
}
