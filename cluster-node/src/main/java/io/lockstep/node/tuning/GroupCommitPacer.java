package io.lockstep.node.tuning;

import io.lockstep.idle.ReceivePacer;
import org.agrona.concurrent.NanoClock;

/**
 * Adapts the interval of group commit to the load. It times the leader's Raft rounds, from append to commit, and leaves
 * a multiple of that time between batches. Rounds take longer when cores or disk are short. The batches then grow,
 * which relieves both.
 * <p>
 * The consensus module's thread reports the positions. Any thread may read the results.
 */
final class GroupCommitPacer implements ReceivePacer
{
    /** Rounds then fill about half of the time, and the machine's other processes get the rest. */
    static final int ROUNDS_PER_INTERVAL = 2;
    /** Each round moves the mean by this fraction of its difference, so one slow fsync changes little. */
    private static final int SMOOTHING_ROUNDS = 16;

    private final long maxIntervalNs;
    private final NanoClock clock;
    private volatile long meanRoundNs;
    private volatile boolean hasUncommittedLog;
    /** The end of the round that is being timed, which is valid while the log has uncommitted entries. */
    private long timedPosition;
    private long timedSinceNs;

    GroupCommitPacer(final long maxIntervalNs, final NanoClock clock)
    {
        this.maxIntervalNs = maxIntervalNs;
        this.clock = clock;
    }

    /** @param appendedPosition negative unless this node leads. */
    void onPositions(final long appendedPosition, final long commitPosition)
    {
        final boolean hasTimedRoundEnded = hasUncommittedLog && commitPosition >= timedPosition;
        if (hasTimedRoundEnded)
        {
            final long roundNs = Math.min(clock.nanoTime() - timedSinceNs, maxIntervalNs);
            meanRoundNs += (roundNs - meanRoundNs) / SMOOTHING_ROUNDS;
        }
        final boolean isUncommitted = appendedPosition > commitPosition;
        if (isUncommitted && (hasTimedRoundEnded || !hasUncommittedLog))
        {
            timedPosition = appendedPosition;
            timedSinceNs = clock.nanoTime();
        }
        hasUncommittedLog = isUncommitted;
    }

    @Override
    public long intervalNs()
    {
        return Math.min(ROUNDS_PER_INTERVAL * meanRoundNs, maxIntervalNs);
    }

    @Override
    public boolean isConsumerBusy()
    {
        return hasUncommittedLog;
    }
}
