package io.lockstep.node.tuning;

import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Selects the idle strategy of the node's agent threads. */
public enum IdleMode
{
    /** Sleeps until a socket or another thread signals work: see {@link NodeWakeups}. */
    BACKOFF,
    /** Polls once a millisecond. */
    PARK,
    /** Yields between polls; needs about one core per agent. */
    YIELD,
    /** Busy-spins; needs isolated cores. */
    SPIN;

    private static final long GROUP_COMMIT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /**
     * Returns the archive's idle strategy. A parking archive that fsyncs every block uses group commit, which suits
     * many nodes on few cores and one disk.
     *
     * @param waking supplies the strategy for {@link #BACKOFF}.
     */
    public IdleStrategy archiveStrategy(final Profile profile, final Supplier<IdleStrategy> waking)
    {
        return PARK == this && Profile.DURABLE == profile ?
            new GroupCommitIdleStrategy(GROUP_COMMIT_PAUSE_NS) : strategy(waking);
    }

    /** @param waking supplies the strategy for {@link #BACKOFF}. */
    public IdleStrategy strategy(final Supplier<IdleStrategy> waking)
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
