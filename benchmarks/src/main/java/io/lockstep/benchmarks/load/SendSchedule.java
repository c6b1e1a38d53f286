package io.lockstep.benchmarks.load;

import java.util.concurrent.TimeUnit;

/**
 * The send schedule of an open-loop run. It depends only on the start time and the rate, so a slow exchange cannot
 * shift it. Immutable.
 *
 * @param startNs scheduled time of order 0, on the run's clock.
 * @param ratePerSecond at least 1.
 */
record SendSchedule(long startNs, long ratePerSecond)
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    SendSchedule
    {
        if (ratePerSecond < 1)
        {
            throw new IllegalArgumentException("rate must be 1 or more: " + ratePerSecond);
        }
    }

    /**
     * Returns the scheduled time of an order. It is computed from the index, because summing rounded intervals would
     * drift.
     */
    long intendedNs(final long index)
    {
        final long seconds = index / ratePerSecond;
        return startNs + seconds * SECOND_NS + (index % ratePerSecond) * SECOND_NS / ratePerSecond;
    }

    /** Returns the number of orders scheduled within a duration, the first of them at its start. */
    static long count(final long ratePerSecond, final long durationNs)
    {
        final long seconds = durationNs / SECOND_NS;
        // Round up, to include every order scheduled before the end.
        return seconds * ratePerSecond + ((durationNs % SECOND_NS) * ratePerSecond + SECOND_NS - 1) / SECOND_NS;
    }
}
