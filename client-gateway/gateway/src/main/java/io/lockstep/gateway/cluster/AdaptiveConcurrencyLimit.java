package io.lockstep.gateway.cluster;

import java.util.concurrent.TimeUnit;

/**
 * Adapts the limit on commands in flight, so that admitted commands are answered within the latency target.
 * <p>
 * If even the fastest reply of an interval missed the target, there is a standing queue. The limit then drops to the
 * number of commands that the cluster completes within the target, and the excess is shed. A brief disk stall does not
 * lower the limit, because the commands after it are fast. The agent's thread calls {@link #onAnswer}; any thread may
 * read the limit.
 */
final class AdaptiveConcurrencyLimit
{
    /** The limit never drops below this, however slow the cluster is. */
    static final int MIN_LIMIT = 32;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long NO_ANSWER = Long.MAX_VALUE;

    private final int maxLimit;
    private final long maxWaitNs;
    private volatile int limit;
    private long intervalEndNs;
    private long fastestNs = NO_ANSWER;

    /**
     * @param maxLimit the upper bound of the limit.
     * @param maxWaitNs the latency target; 0 keeps the limit at its upper bound.
     */
    AdaptiveConcurrencyLimit(final int maxLimit, final long maxWaitNs)
    {
        this.maxLimit = maxLimit;
        this.maxWaitNs = maxWaitNs;
        this.limit = maxLimit;
    }

    int limit()
    {
        return limit;
    }

    void onAnswer(final long durationNs, final int inFlight, final long nowNs)
    {
        if (0 == maxWaitNs)
        {
            return;
        }
        if (nowNs - intervalEndNs >= 0)
        {
            limit = NO_ANSWER != fastestNs && fastestNs > maxWaitNs ?
                Math.max(Math.min(MIN_LIMIT, maxLimit), (int)(inFlight * (double)maxWaitNs / fastestNs)) :
                Math.min(maxLimit, limit + limit / 4 + 1);
            fastestNs = NO_ANSWER;
            intervalEndNs = nowNs + INTERVAL_NS;
        }
        fastestNs = Math.min(fastestNs, durationNs);
    }
}
