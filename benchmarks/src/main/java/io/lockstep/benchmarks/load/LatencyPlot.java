package io.lockstep.benchmarks.load;

import io.lockstep.benchmarks.plot.Plot;
import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Plots latency by percentile as an SVG. Both axes are logarithmic: the percentiles 90, 99, 99.9 and 99.99 are evenly
 * spaced. Single-threaded.
 */
public final class LatencyPlot
{
    private static final String TITLE = "Latency from when an order was due, ms";
    private static final double[] TICKS = {50, 90, 99, 99.9, 99.99};
    private static final double FIRST_NINES = nines(TICKS[0]);
    private static final int LAST_NINES = 4;
    /** The 100th percentile is at infinity on this axis, so the maximum is drawn where 99.999 would be. */
    private static final int MAX_NINES = LAST_NINES + 1;
    private static final int POINTS_PER_NINE = 20;
    private static final int MILLI_NS_POWER = 6;

    private final Map<String, Histogram> lines = new LinkedHashMap<>();
    private final String subtitle;

    public LatencyPlot(final String subtitle)
    {
        this.subtitle = subtitle;
    }

    /** Adds a line, unless the histogram is empty. */
    public void add(final String name, final Histogram latenciesNs)
    {
        if (latenciesNs.getTotalCount() > 0)
        {
            lines.put(name, latenciesNs);
        }
    }

    public void write(final Path file) throws IOException
    {
        Files.writeString(file, toString());
    }

    @Override
    public String toString()
    {
        final double lowest = lines.values().stream()
            .mapToDouble((line) -> power(line.getValueAtPercentile(TICKS[0]))).min().orElse(MILLI_NS_POWER);
        final double highest = lines.values().stream()
            .mapToDouble((line) -> power(line.getMaxValue())).max().orElse(MILLI_NS_POWER);
        final NavigableMap<Double, String> percentiles = new TreeMap<>(Map.of((double)MAX_NINES, "max"));
        for (final double tick : TICKS)
        {
            percentiles.put(nines(tick), BigDecimal.valueOf(tick).stripTrailingZeros().toPlainString() + " %");
        }
        return Plot.draw(TITLE, List.of(new Plot.Panel(subtitle, new Plot.Axis(percentiles), axis(lowest, highest),
            lines.entrySet().stream().map((line) -> line(line.getKey(), line.getValue())).toList())));
    }

    /** A logarithmic axis in milliseconds, which spans two results of {@link #power}. */
    static Plot.Axis axis(final double lowest, final double highest)
    {
        final int bottomPower = (int)Math.floor(lowest);
        final NavigableMap<Double, String> latencies = new TreeMap<>();
        for (int power = bottomPower; power <= Math.max(bottomPower + 1, Math.ceil(highest)); power++)
        {
            latencies.put((double)power, BigDecimal.ONE.scaleByPowerOfTen(power - MILLI_NS_POWER).toPlainString());
        }
        return new Plot.Axis(latencies);
    }

    private static Plot.Line line(final String name, final Histogram latenciesNs)
    {
        final DoubleStream steps = IntStream.rangeClosed(0, LAST_NINES * POINTS_PER_NINE)
            .mapToDouble((i) -> (double)i / POINTS_PER_NINE).filter((nines) -> nines > FIRST_NINES);
        final double[] x = DoubleStream.concat(DoubleStream.of(FIRST_NINES, MAX_NINES), steps).sorted().toArray();
        return new Plot.Line(name, x, Arrays.stream(x).map((nines) -> power(MAX_NINES == nines ?
            latenciesNs.getMaxValue() : latenciesNs.getValueAtPercentile(100 - 100 * Math.pow(10, -nines)))).toArray());
    }

    static double power(final long latencyNs)
    {
        return Math.log10(Math.max(1, latencyNs));
    }

    private static double nines(final double percentile)
    {
        return 2 - Math.log10(100 - percentile);
    }
}
