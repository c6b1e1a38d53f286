package io.lockstep.benchmarks.compare;

import java.util.Arrays;
import java.util.List;

/** The values of one measurement, one per round and at least one. Immutable. */
final class RoundValues
{
    private final double[] values;

    RoundValues(final double... values)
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
    RoundValues ratioOf(final RoundValues other)
    {
        final double[] ratios = new double[Math.min(values.length, other.values.length)];
        Arrays.setAll(ratios, (round) -> other.values[round] / values[round]);
        return new RoundValues(ratios);
    }

    double median()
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
