package io.lockstep.benchmarks.compare;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The values of one measurement, one per round and at least one. Immutable. */
public final class RoundValues
{
    /**
     * A slowdown above 5 % counts as a regression. That is half of the slowdown that must be detected, so noise rarely
     * moves a result to the wrong side of the threshold.
     */
    private static final double TOLERANCE = 1.05;
    /** Noise alone exceeds this many standard errors in under 1 % of the runs with five rounds. */
    private static final double STANDARD_ERRORS = 4;
    private static final double INTERVAL_TAIL = 0.025;

    private final double[] values;

    public RoundValues(final double... values)
    {
        this.values = values.clone();
    }

    static RoundValues of(final List<String> values)
    {
        return new RoundValues(values.stream().mapToDouble(Double::parseDouble).toArray());
    }

    /**
     * Returns, for each round, the value of {@code other} divided by this object's value. Pairing by round cancels
     * noise that slows both engines.
     */
    public RoundValues ratioOf(final RoundValues other)
    {
        final double[] ratios = new double[Math.min(values.length, other.values.length)];
        Arrays.setAll(ratios, (round) -> other.values[round] / values[round]);
        return new RoundValues(ratios);
    }

    /**
     * Whether these values are over 5 % above the other's on average, and beyond the noise. This is a paired t-test
     * of the rounds' log ratios, so more rounds detect a smaller or less steady loss. It needs at least two rounds.
     */
    public boolean isClearlyAbove(final RoundValues other)
    {
        final double[] logs = Arrays.stream(other.ratioOf(this).values).map(Math::log).toArray();
        final double mean = Arrays.stream(logs).average().orElseThrow();
        final double variance = Arrays.stream(logs).map((log) -> (log - mean) * (log - mean)).sum() / (logs.length - 1);
        return mean > Math.log(TOLERANCE) && mean > STANDARD_ERRORS * Math.sqrt(variance / logs.length);
    }

    /**
     * Formats the median in bold, followed by its 95 % confidence interval in brackets. The bounds are two of the
     * sorted values, so no distribution is assumed. Fewer than six values cannot give 95 % confidence, and the brackets
     * then hold the minimum and the maximum.
     */
    public String withInterval()
    {
        final double[] sorted = values.clone();
        Arrays.sort(sorted);
        final int outside = countOutsideInterval(sorted.length);
        return String.format(Locale.ROOT, 1 == sorted.length ? "**%.2f**" : "**%.2f** (%.2f–%.2f)",
            median(), sorted[outside], sorted[sorted.length - 1 - outside]);
    }

    /**
     * Each value is below the true median with probability 0.5, so the number of values below it is binomially
     * distributed.
     */
    private static int countOutsideInterval(final int count)
    {
        double logChance = -count * Math.log(2);
        double tail = Math.exp(logChance);
        int below = 0;
        while (tail <= INTERVAL_TAIL)
        {
            below++;
            logChance += Math.log((count - below + 1.0) / below);
            tail += Math.exp(logChance);
        }
        return Math.max(0, below - 1);
    }

    public double median()
    {
        final double[] sorted = values.clone();
        Arrays.sort(sorted);
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    public double min()
    {
        return Arrays.stream(values).min().orElseThrow();
    }

    public double max()
    {
        return Arrays.stream(values).max().orElseThrow();
    }
}
