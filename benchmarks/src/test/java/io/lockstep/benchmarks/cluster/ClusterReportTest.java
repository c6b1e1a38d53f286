package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.BenchCluster.Kind;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.EnumMap;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ClusterReportTest
{
    private final ClusterReport report = new ClusterReport(false);

    private void add(final Kind kind, final long loneLatencyNs, final double ratePerSecond)
    {
        final Map<BenchLoad, BenchResult> round = new EnumMap<>(BenchLoad.class);
        for (final BenchLoad load : BenchLoad.values())
        {
            final Histogram latencies = new Histogram(3);
            latencies.recordValue(BenchLoad.ONE == load ? loneLatencyNs : 1_000);
            round.put(load, new BenchResult(latencies, ratePerSecond, 0, 0));
        }
        report.addRound(kind, round);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "1200 | 1200 | 100 | one order in flight: p50, µs; one order in flight: p99, µs",
        "9000 | 1050 | 100 | ''",
        " 500 |  500 |  80 | 512 orders in flight: orders/s",
        " 500 |  500 | 200 | ''"})
    void shouldFindOnlyFiguresThatAreWorseBeyondTheNoise(
        final long firstNs, final long secondNs, final double ratePerSecond, final String expected)
    {
        add(Kind.BASELINE, 1_000, 100);
        add(Kind.BASELINE, 1_000, 100);
        add(Kind.EXCHANGE, firstNs, ratePerSecond);
        add(Kind.EXCHANGE, secondNs, ratePerSecond);
        assertEquals(expected, String.join("; ", report.regressions()));
    }
}
