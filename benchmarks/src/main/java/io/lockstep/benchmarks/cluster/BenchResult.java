package io.lockstep.benchmarks.cluster;

import org.HdrHistogram.Histogram;

/**
 * One measurement of a cluster.
 *
 * @param latencies from an order's scheduled time to its first report, in nanoseconds.
 * @param ratePerSecond of answered orders.
 * @param lost orders that were rejected or never answered.
 * @param resends orders that were sent again.
 * @param busiestNs CPU time per order of the busiest node thread.
 */
record BenchResult(Histogram latencies, double ratePerSecond, long lost, long resends, double busiestNs)
{
    BenchResult(final Histogram latencies, final double ratePerSecond, final long lost, final long resends)
    {
        this(latencies, ratePerSecond, lost, resends, 0);
    }

    BenchResult withBusiestNs(final double newBusiestNs)
    {
        return new BenchResult(latencies, ratePerSecond, lost, resends, newBusiestNs);
    }
}
