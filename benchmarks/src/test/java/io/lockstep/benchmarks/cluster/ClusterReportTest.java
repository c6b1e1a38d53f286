package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.load.BenchResult;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ClusterReportTest
{
    private final List<BenchCase> cases = BenchCase.of(List.of(OrderFlow.PLAIN), List.of(BenchLoad.values()));
    private final ClusterReport report = new ClusterReport(cases, true);

    private void add(final BenchSide side, final long loneLatencyNs, final double ratePerSecond)
    {
        for (final BenchCase slice : cases)
        {
            final Histogram latencies = new Histogram(3);
            latencies.recordValue(BenchLoad.ONE == slice.load() ? loneLatencyNs : 1_000);
            report.add(side, slice, new BenchResult(latencies, ratePerSecond, 0));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "1200 | 1200 | 100 | one order in flight: p50, µs; one order in flight: p99, µs",
        "9000 | 1050 | 100 | ''",
        " 500 |  500 |  90 | 512 orders in flight: orders/s; 4,096 orders in flight: orders/s",
        " 500 |  500 | 200 | ''"})
    void shouldFindOnlyFiguresThatAreWorseBeyondTheNoise(
        final long firstNs, final long secondNs, final double ratePerSecond, final String expected)
    {
        add(BenchSide.BASELINE, 1_000, 100);
        add(BenchSide.BASELINE, 1_000, 100);
        add(BenchSide.EXCHANGE, firstNs, ratePerSecond);
        add(BenchSide.EXCHANGE, secondNs, ratePerSecond);
        assertEquals(expected, String.join("; ", report.regressions()));
    }
}
