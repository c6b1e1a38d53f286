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
final class WaitingLine
{
    /** The limit never drops below this, however slow the cluster is. */
    static final int LEAST = 32;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long NO_ANSWER = Long.MAX_VALUE;

    private final int most;
    private final long maxWaitNs;
    private volatile int limit;
    private long intervalEndNs;
    private long fastestNs = NO_ANSWER;

    /**
     * @param most the upper bound of the limit.
     * @param maxWaitNs the latency target; 0 keeps the limit at its upper bound.
     */
    WaitingLine(final int most, final long maxWaitNs)
    {
        this.most = most;
        this.maxWaitNs = maxWaitNs;
        this.limit = most;
    }

    int limit()
    {
        return limit;
    }

    void onAnswer(final long durationNs, final int underWay, final long nowNs)
    {
        if (0 == maxWaitNs)
        {
            return;
        }
        if (nowNs - intervalEndNs >= 0)
        {
            limit = NO_ANSWER != fastestNs && fastestNs > maxWaitNs ?
                Math.max(Math.min(LEAST, most), (int)(underWay * (double)maxWaitNs / fastestNs)) :
                Math.min(most, limit + limit / 4 + 1);
            fastestNs = NO_ANSWER;
            intervalEndNs = nowNs + INTERVAL_NS;
        }
        fastestNs = Math.min(fastestNs, durationNs);
    }
}
