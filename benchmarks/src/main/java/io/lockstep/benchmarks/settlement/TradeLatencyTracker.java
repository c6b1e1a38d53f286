package io.lockstep.benchmarks.settlement;

import org.HdrHistogram.Histogram;

/**
 * Measures the latency from a trade's scheduled time until a store holds it. One thread records trades, and another
 * records the store's position.
 */
final class TradeLatencyTracker
{
    private final long[] eventSeqs;
    private final long[] dueNs;
    private final Histogram ages = new Histogram(3);
    private volatile int made;
    private volatile int stored;

    /** @param count maximum number of trades. */
    TradeLatencyTracker(final int count)
    {
        eventSeqs = new long[count];
        dueNs = new long[count];
    }

    void made(final long eventSeq, final long tradeDueNs)
    {
        eventSeqs[made] = eventSeq;
        dueNs[made] = tradeDueNs;
        made++;
    }

    /** Records that the store holds all events up to {@code eventSeq}. */
    void stored(final long eventSeq, final long nowNs)
    {
        final int last = made;
        while (stored < last && eventSeqs[stored] <= eventSeq)
        {
            ages.recordValue(Math.max(0, nowNs - dueNs[stored]));
            stored++;
        }
    }

    int missing()
    {
        return made - stored;
    }

    /** Returns the latency at this percentile, in nanoseconds. */
    long at(final double percentile)
    {
        return ages.getValueAtPercentile(percentile);
    }
}
