package io.lockstep.node.storage;

import java.util.concurrent.TimeUnit;

/** The progress of the {@link EventArchiver}. Its thread writes; any thread may read, also while the store hangs. */
public final class EventArchiveStatus
{
    private volatile long position;
    private volatile long workedNs = System.nanoTime();
    private boolean isFailing;

    /** The stream position below which all events of this node are in the archive. */
    public long position()
    {
        return position;
    }

    /** The time since the archive last worked. */
    public long stalledSeconds()
    {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - workedNs);
    }

    void onPosition(final long archivedPosition)
    {
        position = archivedPosition;
    }

    /** A long round is no stall while it moves on, unless the round before it has failed. */
    void onFile()
    {
        if (!isFailing)
        {
            workedNs = System.nanoTime();
        }
    }

    void onRoundDone()
    {
        isFailing = false;
        workedNs = System.nanoTime();
    }

    void onRoundFailed()
    {
        isFailing = true;
    }
}
