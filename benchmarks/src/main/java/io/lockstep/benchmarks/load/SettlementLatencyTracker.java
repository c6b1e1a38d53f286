package io.lockstep.benchmarks.load;

import org.HdrHistogram.Histogram;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;

/**
 * Measures a run's settlement latencies: until an order's events are in Kafka, in settled_trades, and in all tables.
 * Thread-safe.
 */
final class SettlementLatencyTracker implements OrderEventListener
{
    /** The JIT compilers of a new exchange are busy for the first two minutes. */
    private static final int FIRST_STEADY_MINUTE = 2;
    private static final double MILLI_NS = 1e6;

    private final StoreLatencyTracker records;
    private final StoreLatencyTracker tradeRows;
    private final StoreLatencyTracker rows;

    SettlementLatencyTracker(final long startNs)
    {
        records = new StoreLatencyTracker(startNs);
        tradeRows = new StoreLatencyTracker(startNs);
        rows = new StoreLatencyTracker(startNs);
    }

    @Override
    public void onOrder(final long eventSeq, final long intendedNs)
    {
        records.onOrder(eventSeq, intendedNs);
        tradeRows.onOrder(eventSeq, intendedNs);
        rows.onOrder(eventSeq, intendedNs);
    }

    void onStatus(final BridgeStatus bridge, final long nowNs)
    {
        records.onProgress(bridge.kafkaEventSeq(), nowNs);
        tradeRows.onProgress(bridge.tradesEventSeq(), nowNs);
        rows.onProgress(bridge.cqlEventSeq(), nowNs);
    }

    /** The tracker for the latency until all tables are written. */
    StoreLatencyTracker rows()
    {
        return rows;
    }

    Histogram tradeRowsNs()
    {
        return tradeRows.rows();
    }

    boolean isComplete()
    {
        return 0 == records.missing() + tradeRows.missing() + rows.missing();
    }

    /**
     * Adds the result lines. A run longer than two minutes also gets steady-state figures, from its third minute on.
     */
    void addTo(final ResultCollector lines, final MinuteHistograms reports)
    {
        lines.addMillis("row", rows.rows()).addMillis("trade_row", tradeRows.rows())
            .addMillis("record", records.rows());
        if (reports.count() > FIRST_STEADY_MINUTE)
        {
            lines.addMillis("steady_ack", reports.between(FIRST_STEADY_MINUTE, Integer.MAX_VALUE))
                .addMillis("steady_row", rows.between(FIRST_STEADY_MINUTE, Integer.MAX_VALUE))
                .addMillis("steady_trade_row", tradeRows.between(FIRST_STEADY_MINUTE, Integer.MAX_VALUE))
                .addMillis("steady_record", records.between(FIRST_STEADY_MINUTE, Integer.MAX_VALUE));
        }
    }

    void addTo(final LatencyPlot plot)
    {
        plot.add("its Kafka record", records.rows());
        plot.add("its row in settled_trades", tradeRows.rows());
        plot.add("its rows in all tables", rows.rows());
    }

    /** Prints the latencies per minute. A growing backlog shows as latencies that rise from line to line. */
    void printMinutes(final PrintStream out, final MinuteHistograms reports)
    {
        out.println("| minute | report | Kafka record | settled_trades | all tables |\n|---|---|---|---|---|");
        for (int minute = 0; minute < reports.count(); minute++)
        {
            out.print("| " + (minute + 1) + " |");
            for (final Histogram ages : List.of(
                reports.between(minute, minute + 1), records.between(minute, minute + 1),
                tradeRows.between(minute, minute + 1), rows.between(minute, minute + 1)))
            {
                out.printf(Locale.ROOT, " %,.0f / %,.0f ms |",
                    ages.getValueAtPercentile(50) / MILLI_NS, ages.getValueAtPercentile(99) / MILLI_NS);
            }
            out.println();
        }
        out.println("median / p99, from the time at which an order was due");
    }
}
