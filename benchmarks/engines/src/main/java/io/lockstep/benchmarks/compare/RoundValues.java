package io.lockstep.benchmarks.compare;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The values of one measurement, one per round and at least one. Immutable. */
public final class RoundValues
{
    private static final double TOLERANCE = 1.1;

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

    /** Whether every round's value is over 10 % above the other's value of that round. */
    public boolean isClearlyAbove(final RoundValues other)
    {
        return other.ratioOf(this).min() > TOLERANCE;
    }

    /** The median in bold, then the minimum and the maximum. */
    public String withSpread()
    {
        return String.format(Locale.ROOT, "**%.2f** (%.2f–%.2f)", median(), min(), max());
    }

    public double median()
    {
        final double[] sorted = values.clone();
        Arrays.sort(sorted);
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    double min()
    {
        return Arrays.stream(values).min().orElseThrow();
    }

    double max()
    {
        return Arrays.stream(values).max().orElseThrow();
    }
}
