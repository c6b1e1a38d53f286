package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.compare.RoundValues;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Measures the cost of proof of sender. Sessions with and without it take turns on one cluster, so both meet the same
 * compiled code and the same pages.
 */
final class ProofCostRunner
{
    private static final List<BenchLoad> LOADS = List.of(BenchLoad.ONE, BenchLoad.FAST, BenchLoad.MOST);
    private static final double MICRO_NS = 1_000;

    private final List<Map<BenchLoad, BenchResult>> withProof = new ArrayList<>();
    private final List<Map<BenchLoad, BenchResult>> withoutProof = new ArrayList<>();

    void run(final ClusterSettings settings, final int rounds, final long warmUpS, final long durationS)
        throws IOException
    {
        try (BenchSession session = new BenchSession(BenchCluster.Kind.EXCHANGE, settings))
        {
            System.err.println("warming up");
            for (final boolean hasProof : List.of(true, false))
            {
                session.reconnect(hasProof);
                session.warmUp((warmUpS + 1) / 2);
            }
            for (int round = 1; round <= rounds; round++)
            {
                // The state grows from turn to turn, so neither kind may always go first.
                for (final boolean hasProof : List.of(1 == round % 2, 0 == round % 2))
                {
                    System.err.println(
                        "round " + round + " of " + rounds + ": " + (hasProof ? "with" : "without") + " proof");
                    session.reconnect(hasProof);
                    final Map<BenchLoad, BenchResult> results = new EnumMap<>(BenchLoad.class);
                    LOADS.forEach((load) -> results.put(load, session.run(session.transport(), load, durationS)));
                    (hasProof ? withProof : withoutProof).add(results);
                    session.flushFiles();
                }
            }
        }
    }

    /** The number of orders that were lost, rejected or sent again. */
    long lost()
    {
        return Stream.concat(withProof.stream(), withoutProof.stream()).flatMap((round) -> round.values().stream())
            .mapToLong((result) -> result.lost() + result.resends()).sum();
    }

    void print(final PrintStream out)
    {
        out.println("| | with proof | without | ratio |");
        out.println("|---|---|---|---|");
        for (final BenchLoad load : LOADS)
        {
            for (final int percentile : List.of(50, 99))
            {
                print(out, load, "p" + percentile + ", µs",
                    (result) -> result.latencies().getValueAtPercentile(percentile) / MICRO_NS);
            }
        }
        print(out, BenchLoad.MOST, "orders/s", BenchResult::ratePerSecond);
    }

    private void print(
        final PrintStream out, final BenchLoad load, final String name, final ToDoubleFunction<BenchResult> figure)
    {
        final RoundValues with = values(withProof, load, figure);
        final RoundValues without = values(withoutProof, load, figure);
        out.printf(Locale.ROOT, "| %s: %s | %,.0f | %,.0f | %s |%n",
            load.text, name, with.median(), without.median(), without.ratioOf(with).withSpread());
    }

    private static RoundValues values(
        final List<Map<BenchLoad, BenchResult>> rounds, final BenchLoad load,
        final ToDoubleFunction<BenchResult> figure)
    {
        return new RoundValues(rounds.stream().map((round) -> round.get(load)).mapToDouble(figure).toArray());
    }
}
