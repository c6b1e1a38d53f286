package io.lockstep.benchmarks.load;

import org.HdrHistogram.Histogram;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** One latency histogram per minute of a run, keyed by the orders' scheduled times. Not thread-safe. */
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

    /**
     * Merges the histograms of the minutes from {@code begin} (counted from 0) to {@code end}. The end is exclusive,
     * and may lie beyond the last minute.
     */
    Histogram between(final int begin, final int end)
    {
        final Histogram sum = new Histogram(SIGNIFICANT_DIGITS);
        minutes.stream().limit(end).skip(begin).forEach(sum::add);
        return sum;
    }
}
