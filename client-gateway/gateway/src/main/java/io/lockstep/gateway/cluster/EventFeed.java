package io.lockstep.gateway.cluster;

/** A source of events, polled by the agent: single-threaded and never blocking for long. */
interface EventFeed extends AutoCloseable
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
