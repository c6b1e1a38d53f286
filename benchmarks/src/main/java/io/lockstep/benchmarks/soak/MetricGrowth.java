package io.lockstep.benchmarks.soak;

import java.util.Arrays;

/**
 * The growth of a metric during a run. The first quarter is ignored, because caches and tables fill then and the load
 * is highest.
 *
 * @param before mean of the second quarter.
 * @param after mean of the last quarter.
 */
record MetricGrowth(double before, double after)
{
    static MetricGrowth of(final double[] values)
    {
        final int quarter = values.length / 4;
        return new MetricGrowth(
            mean(Arrays.copyOfRange(values, quarter, 2 * quarter)),
            mean(Arrays.copyOfRange(values, values.length - quarter, values.length)));
    }

    /** Returns true if the sample is in the ignored first quarter. */
    static boolean isEarly(final int point, final double[] values)
    {
        return point < values.length / 4;
    }

    private static double mean(final double[] values)
    {
        return Arrays.stream(values).filter(Double::isFinite).average().orElse(Double.NaN);
    }

    /** Returns true if the growth exceeds {@code before * share + amount}, or if there are no samples. */
    boolean isOver(final double share, final double amount)
    {
        return !(after <= before * (1 + share) + amount);
    }
}
