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
        final double[] rates = latenciesByRate.keySet().stream().mapToDouble(Long::doubleValue).toArray();
        final Plot.Axis x = Plot.Axis.above(List.of(new Plot.Line("", rates, rates)), Unit.RATE);
        final double limit = LatencyPlot.power(RunProgress.LATENCY_LIMIT_NS);
        final List<Plot.Line> lines = new ArrayList<>(List.of(
            new Plot.Line("p99", rates, percentiles(99)),
            new Plot.Line("median", rates, percentiles(50)),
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

    private double[] percentiles(final double percentile)
    {
        return latenciesByRate.values().stream()
            .mapToDouble((latenciesNs) -> LatencyPlot.power(latenciesNs.getValueAtPercentile(percentile))).toArray();
    }
}
