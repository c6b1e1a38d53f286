package io.lockstep.benchmarks.load;

import java.util.ArrayList;
import java.util.List;

/** The samples of one lag during a run's measured time. Not thread-safe. */
final class LagSeries
{
    private static final int QUARTERS = 4;

    private final List<Long> lagsNs = new ArrayList<>();
    private long maxNs;

    void add(final long lagNs)
    {
        lagsNs.add(lagNs);
        maxNs = Math.max(maxNs, lagNs);
    }

    long maxNs()
    {
        return maxNs;
    }

    long lastNs()
    {
        return lagsNs.isEmpty() ? 0 : lagsNs.getLast();
    }

    /**
     * The median of the last quarter of the samples minus the median of the first quarter. Medians keep a brief stall
     * from counting as growth.
     */
    long growthNs()
    {
        final int size = lagsNs.size();
        final int quarter = (size + QUARTERS - 1) / QUARTERS;
        return 0 == size ? 0 : median(lagsNs.subList(size - quarter, size)) - median(lagsNs.subList(0, quarter));
    }

    private static long median(final List<Long> values)
    {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
