package io.lockstep.metrics;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/** A latency histogram with fixed buckets. Thread safe; recording allocates nothing. */
public final class Histogram
{
    private static final long[] BOUNDS_US = {
        50, 100, 200, 300, 500, 750, 1_000, 1_500, 2_000, 3_000, 5_000, 7_500, 10_000, 20_000, 25_000, 50_000, 100_000,
        200_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 10_000_000};

    private final AtomicLongArray counts = new AtomicLongArray(BOUNDS_US.length + 1);
    private final LongAdder sumNs = new LongAdder();

    /** Records a duration. A negative one, from a clock that was set back, counts as 0. */
    public void record(final long durationNs)
    {
        final long ns = Math.max(0, durationNs);
        int bucket = 0;
        while (bucket < BOUNDS_US.length && ns > BOUNDS_US[bucket] * 1_000)
        {
            bucket++;
        }
        counts.getAndIncrement(bucket);
        sumNs.add(ns);
    }

    static int boundCount()
    {
        return BOUNDS_US.length;
    }

    static double boundSeconds(final int bucket)
    {
        return BOUNDS_US[bucket] / (double)TimeUnit.SECONDS.toMicros(1);
    }

    long count(final int bucket)
    {
        return counts.get(bucket);
    }

    double sumSeconds()
    {
        return sumNs.sum() / (double)TimeUnit.SECONDS.toNanos(1);
    }
}
