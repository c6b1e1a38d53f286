package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.BenchCluster.Kind;
import io.lockstep.benchmarks.compare.RoundValues;
import org.HdrHistogram.Histogram;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Collects the rounds of {@link ClusterBench}, prints their table, and finds regressions against a baseline. */
final class ClusterReport
{
    private static final double MICRO_NS = 1_000;

    private final Map<Kind, List<Map<BenchLoad, BenchResult>>> rounds = new EnumMap<>(Kind.class);
    private final List<Figure> figures = new ArrayList<>();

    private enum Floor
    {
        NONE, LATENCY, RATE
    }

    /** A row of the table. {@code floor} says how a baseline bounds it. */
    private record Figure(String name, String format, Floor floor, ToDoubleFunction<Map<BenchLoad, BenchResult>> value)
    {
    }

    /** @param isSleeping false if threads yield or spin, which makes their processor time meaningless. */
    ClusterReport(final boolean isSleeping)
    {
        for (final BenchLoad load : BenchLoad.values())
        {
            final Floor floor = BenchLoad.LIGHT.contains(load) ? Floor.LATENCY : Floor.NONE;
            if (load.isCold())
            {
                add(load, "p99, µs", floor, (result) -> micros(result, 99));
                figures.add(new Figure(load.text + ": times the steady p99", "%.1f", floor,
                    (round) -> micros(round.get(load), 99) / micros(round.get(BenchLoad.SLOW), 99)));
            }
            else
            {
                add(load, "p50, µs", floor, (result) -> micros(result, 50));
                add(load, "p99, µs", floor, (result) -> micros(result, 99));
            }
            if (BenchLoad.MOST == load)
            {
                add(load, "orders/s", Floor.RATE, BenchResult::ratePerSecond);
            }
            if (BenchLoad.MOST == load && isSleeping)
            {
                // With a core per thread, the busiest thread limits throughput.
                add(load, "busiest thread, ns an order", Floor.NONE, BenchResult::busiestNs);
            }
        }
    }

    private static double micros(final BenchResult result, final double percentile)
    {
        return result.latencies().getValueAtPercentile(percentile) / MICRO_NS;
    }

    private void add(
        final BenchLoad load, final String name, final Floor floor, final ToDoubleFunction<BenchResult> value)
    {
        figures.add(
            new Figure(load.text + ": " + name, "%,.0f", floor, (round) -> value.applyAsDouble(round.get(load))));
    }

    void addRound(final Kind kind, final Map<BenchLoad, BenchResult> results)
    {
        rounds.computeIfAbsent(kind, (key) -> new ArrayList<>()).add(results);
    }

    /** The number of orders that were lost, rejected or sent again. */
    long lost()
    {
        return rounds.values().stream().flatMap(List::stream).flatMap((round) -> round.values().stream())
            .mapToLong((result) -> result.lost() + result.resends()).sum();
    }

    Histogram merged(final Kind kind, final BenchLoad load)
    {
        final Histogram all = new Histogram(3);
        rounds.get(kind).forEach((round) -> all.add(round.get(load).latencies()));
        return all;
    }

    void print(final PrintStream out)
    {
        final boolean hasBaseline = rounds.containsKey(Kind.BASELINE);
        out.println("| | exchange | echo | ratio |" + (hasBaseline ? " baseline | its ratio |" : ""));
        out.println("|---|---|---|---|" + (hasBaseline ? "---|---|" : ""));
        for (final Figure figure : figures)
        {
            out.println("| " + figure.name + " | " + median(Kind.EXCHANGE, figure) + " | " + median(Kind.ECHO, figure) +
                " | " + ratio(Kind.EXCHANGE, figure) + " |" +
                (hasBaseline ? " " + median(Kind.BASELINE, figure) + " | " + ratio(Kind.BASELINE, figure) + " |" : ""));
        }
    }

    /** The names of the figures that are worse than the baseline's beyond the noise. */
    List<String> regressions()
    {
        return figures.stream().filter((figure) -> rounds.containsKey(Kind.BASELINE) && switch (figure.floor)
        {
            case LATENCY -> values(Kind.EXCHANGE, figure).isClearlyAbove(values(Kind.BASELINE, figure));
            case RATE -> values(Kind.BASELINE, figure).isClearlyAbove(values(Kind.EXCHANGE, figure));
            default -> false;
        }).map(Figure::name).toList();
    }

    private RoundValues values(final Kind kind, final Figure figure)
    {
        return new RoundValues(rounds.get(kind).stream().mapToDouble(figure.value).toArray());
    }

    private String median(final Kind kind, final Figure figure)
    {
        return String.format(Locale.ROOT, figure.format, values(kind, figure).median());
    }

    private String ratio(final Kind kind, final Figure figure)
    {
        return values(Kind.ECHO, figure).ratioOf(values(kind, figure)).withSpread();
    }
}
