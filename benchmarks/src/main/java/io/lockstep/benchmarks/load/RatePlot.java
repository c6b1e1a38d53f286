package io.lockstep.benchmarks.load;

import io.lockstep.benchmarks.plot.Plot;
import io.lockstep.benchmarks.plot.Unit;
import org.HdrHistogram.Histogram;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Plots latency against rate as an SVG. Each rate shows its last run, which for the held rate is the whole hold. */
final class RatePlot
{
    private static final String TITLE = "Latency from when an order was due, ms, by orders offered";
    private static final double DASH_START = 0.98;

    private final NavigableMap<Long, Histogram> latenciesByRate = new TreeMap<>();

    void add(final long ratePerSecond, final Histogram latenciesNs)
    {
        if (latenciesNs.getTotalCount() > 0)
        {
            latenciesByRate.put(ratePerSecond, latenciesNs);
        }
    }

    /** @param heldRate may be {@link MaxRateSearch#NONE}. */
    String draw(final String subtitle, final long heldRate, final long heldS)
    {
        final NavigableMap<Double, Histogram> points = new TreeMap<>();
        latenciesByRate.forEach((rate, latenciesNs) -> points.put(rate.doubleValue(), latenciesNs));
        if (1 == points.size())
        {
            // A line of one point would be invisible.
            points.put(points.firstKey() * DASH_START, points.firstEntry().getValue());
        }
        final double[] rates = points.keySet().stream().mapToDouble(Double::doubleValue).toArray();
        final Plot.Axis x = Plot.Axis.above(List.of(new Plot.Line("", rates, rates)), Unit.RATE);
        final double limit = LatencyPlot.power(RunProgress.LATENCY_LIMIT_NS);
        final List<Plot.Line> lines = new ArrayList<>(List.of(
            new Plot.Line("p99", rates, percentiles(points, 99)),
            new Plot.Line("median", rates, percentiles(points, 50)),
            Plot.Line.upTo(x.labels().lastKey(), "limit of p99", new double[]{limit, limit})));
        final DoubleSummaryStatistics span =
            lines.stream().flatMapToDouble((line) -> Arrays.stream(line.y())).summaryStatistics();
        final Plot.Axis y = LatencyPlot.axis(span.getMin(), span.getMax());
        if (MaxRateSearch.NONE != heldRate)
        {
            lines.add(new Plot.Line(heldRate + "/s, held for " + heldS + " s", new double[]{heldRate, heldRate},
                new double[]{y.labels().firstKey(), y.labels().lastKey()}));
        }
        return Plot.draw(TITLE, List.of(new Plot.Panel(subtitle, x, y, lines)));
    }

    private static double[] percentiles(final NavigableMap<Double, Histogram> points, final double percentile)
    {
        return points.values().stream()
            .mapToDouble((latenciesNs) -> LatencyPlot.power(latenciesNs.getValueAtPercentile(percentile))).toArray();
    }
}
