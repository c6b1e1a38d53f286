package io.lockstep.node;

import io.aeron.cluster.ElectionState;
import io.lockstep.aeronpatch.JoinTimeoutExtender;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Detects a follower that makes no progress in joining its leader. Several of Aeron's waits have no timeout. For
 * example, if the log's stream ends just before the service subscribes to it, the service and the consensus module wait
 * for ever. Only a restart ends that. Time in a canvass or a ballot is not counted. Not thread-safe.
 */
final class JoinStallDetector
{
    /** Longer than the timeout of a request to the archive. */
    private static final long MIN_TIMEOUT_MS = 90_000;
    private static final int MIN_ATTEMPTS = 3;

    private final long timeoutMs;
    private final LongSupplier progress;
    private long lastProgress;
    private long stalledMs;

    /** @param progress changes whenever the node records or applies a part of the log. */
    JoinStallDetector(final Duration leaderTimeout, final LongSupplier progress)
    {
        timeoutMs = Math.max(MIN_TIMEOUT_MS, MIN_ATTEMPTS * leaderTimeout.toMillis());
        this.progress = progress;
    }

    long timeoutMs()
    {
        return timeoutMs;
    }

    /**
     * Returns true if the join has timed out.
     *
     * @param intervalMs the nominal time since the last sample, so that a pause of the process does not count.
     */
    boolean onSample(final ElectionState state, final long intervalMs)
    {
        if (ElectionState.CLOSED == state)
        {
            stalledMs = 0;
        }
        else if (ElectionState.INIT == state || JoinTimeoutExtender.isJoining(state))
        {
            final long current = progress.getAsLong();
            stalledMs = current == lastProgress ? stalledMs + intervalMs : 0;
            lastProgress = current;
        }
        return stalledMs >= timeoutMs;
    }
}
