package io.lockstep.benchmarks.load;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SettlementLatencyTrackerTest
{
    private static final long MILLI_NS = 1_000_000;

    private final SettlementLatencyTracker ages = new SettlementLatencyTracker(0);
    private final MinuteHistograms reports = new MinuteHistograms(0);

    private void order(final long eventSeq, final int minute, final long rowsMs)
    {
        final long dueNs = TimeUnit.MINUTES.toNanos(minute);
        reports.record(dueNs, MILLI_NS);
        ages.onOrder(eventSeq, dueNs);
        ages.onStatus(new BridgeStatus(eventSeq, eventSeq, eventSeq - 1, eventSeq - 1), dueNs + 10 * MILLI_NS);
        ages.onStatus(new BridgeStatus(eventSeq, eventSeq, eventSeq - 1, eventSeq), dueNs + 20 * MILLI_NS);
        assertFalse(ages.isComplete());
        ages.onStatus(new BridgeStatus(eventSeq, eventSeq, eventSeq, eventSeq), dueNs + rowsMs * MILLI_NS);
        assertTrue(ages.isComplete());
    }

    @Test
    void shouldPlotEachStore()
    {
        order(1, 0, 900);
        final LatencyPlot plot = new LatencyPlot("");
        ages.addTo(plot);

        final String svg = plot.toString();
        List.of("Kafka", "settled_trades", "all tables").forEach((name) -> assertTrue(svg.contains(name), name));
        assertEquals(3, Pattern.compile("points=\"[^\"]+").matcher(svg).results()
            .map(MatchResult::group).distinct().count());
    }

    @Test
    void shouldTimeEachStoreByMinuteAndFromTheThirdOn()
    {
        order(1, 0, 900);
        order(2, 1, 500);
        order(3, 2, 40);
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        final ResultCollector results = new ResultCollector();
        ages.addTo(results, reports);
        results.print(out);
        ages.printMinutes(out, reports);

        final List<String> lines = bytes.toString(StandardCharsets.UTF_8).lines().toList();
        for (final String line : List.of(
            "row_count=3", "steady_row_count=1", "steady_row_max_ms=40.0", "trade_row_max_ms=20.0",
            "record_max_ms=10.0", "| 2 | 1 / 1 ms | 10 / 10 ms | 20 / 20 ms | 500 / 500 ms |"))
        {
            assertEquals(1, lines.stream().filter(line::equals).count(), line + " in " + lines);
        }
    }
}
