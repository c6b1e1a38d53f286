package io.lockstep.deploy.chaos.fault;

import java.util.concurrent.TimeUnit;

/** Counts responses, and measures the gaps between them. Thread-safe. */
public final class ResponseMeter
{
    private long count;
    private long lastNs = System.nanoTime();
    private long longestGapNs;

    public synchronized void onResponse()
    {
        final long nowNs = System.nanoTime();
        longestGapNs = Math.max(longestGapNs, nowNs - lastNs);
        lastNs = nowNs;
        count++;
    }

    public synchronized long count()
    {
        return count;
    }

    /** The time since the last response. */
    public synchronized long silenceMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastNs);
    }

    /** The longest gap since the last call, including a gap that is still open. */
    synchronized long takeLongestGapMs()
    {
        final long longestMs = Math.max(TimeUnit.NANOSECONDS.toMillis(longestGapNs), silenceMs());
        longestGapNs = 0;
        return longestMs;
    }
}
