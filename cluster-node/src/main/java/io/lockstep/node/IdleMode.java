package io.lockstep.node;

import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * What an agent's thread does when it finds no work.
 */
public enum IdleMode
{
    /** Sleeps until a socket or another thread of the node has work for it: see {@link NodeWakeups}. */
    BACKOFF,
    /** Polls once a millisecond. */
    PARK,
    /** Gives the core away and looks again: a core per agent, more or less. */
    YIELD,
    /** Never lets go: isolated cores. */
    SPIN;

    private static final long GROUP_COMMIT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /**
     * Where many nodes share few cores and a disk, and every block is forced to it, a parking archive gathers blocks.
     *
     * @param profile of durability.
     * @param waking  supplies the strategy of {@link #BACKOFF}.
     * @return the strategy of the archive's thread.
     */
    IdleStrategy archiveStrategy(final Profile profile, final Supplier<IdleStrategy> waking)
    {
        return PARK == this && Profile.DURABLE == profile ?
            new GroupCommitIdleStrategy(GROUP_COMMIT_PAUSE_NS) : strategy(waking);
    }

    /**
     * @param waking supplies the strategy of {@link #BACKOFF}.
     * @return the strategy of one agent's thread.
     */
    IdleStrategy strategy(final Supplier<IdleStrategy> waking)
    {
        return switch (this)
        {
            case BACKOFF -> waking.get();
            case YIELD -> YieldingIdleStrategy.INSTANCE;
            case SPIN -> BusySpinIdleStrategy.INSTANCE;
            default -> new SleepingIdleStrategy(PARK_NS);
        };
    }
}
