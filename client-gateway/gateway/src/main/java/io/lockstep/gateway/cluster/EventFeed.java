package io.lockstep.gateway.cluster;

/** Where events come from, as the agent drives it: single-threaded, never blocking for long. */
interface EventFeed extends AutoCloseable
{
    /** Deliver events; a throwable ends the feed for good. */
    int poll(int eventLimit);

    /** What the model began with is of another history: begin with something else. */
    default void refuse(final String reason)
    {
    }

    /** To be called between commands, while the model is up to date. */
    default int onCycle(final long nowNs)
    {
        return 0;
    }

    /** Whether {@link #onCycle} is in the middle of saving the model. */
    default boolean isSaving()
    {
        return false;
    }

    /** The first event that a gateway reads when it starts again; 0 when that is not known. */
    default long neededEventSeq()
    {
        return 0;
    }

    /** Give it up. */
    void close();
}
