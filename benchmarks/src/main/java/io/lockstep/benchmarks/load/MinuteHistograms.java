package io.lockstep.benchmarks.load;

import org.HdrHistogram.Histogram;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Latencies by the minute of a run in which their orders were due. Not thread-safe. */
final class MinuteHistograms
{
    private static final int SIGNIFICANT_DIGITS = 3;

    private final List<Histogram> minutes = new ArrayList<>();
    private final long startNs;

    MinuteHistograms(final long startNs)
    {
        this.startNs = startNs;
    }

    void record(final long dueNs, final long latencyNs)
    {
        final int minute = (int)TimeUnit.NANOSECONDS.toMinutes(Math.max(0, dueNs - startNs));
        while (minutes.size() <= minute)
        {
            minutes.add(new Histogram(SIGNIFICANT_DIGITS));
        }
        minutes.get(minute).recordValue(latencyNs);
    }

    int count()
    {
        return minutes.size();
    }

    /** The sum of these minutes, counted from 0. The end is exclusive, and may lie beyond the last. */
    Histogram between(final int begin, final int end)
    {
        final Histogram sum = new Histogram(SIGNIFICANT_DIGITS);
        minutes.stream().limit(end).skip(begin).forEach(sum::add);
        return sum;
    }
}
