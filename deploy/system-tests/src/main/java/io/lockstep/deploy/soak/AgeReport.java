package io.lockstep.deploy.soak;

import io.lockstep.deploy.soak.UsageMeter.Usage;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Compares the usage of each operation on a young and on an old exchange. Only the bytes are judged. */
record AgeReport(Map<String, Usage> young, Map<String, Usage> old)
{
    static final double MAX_RATIO = 1.3;

    /**
     * Allows for segment granularity: a copy starts at a segment boundary of the log and of the events, however full
     * those segments are.
     */
    private static final long SLACK_BYTES = 128 << 20;
    private static final double MS_PER_S = 1e3;
    private static final double BYTES_PER_MB = 1 << 20;

    List<String> table()
    {
        final List<String> lines = new ArrayList<>(List.of(
            "| young; old; ratio | seconds | MB read | MB of memory at the peak |", "|---|---|---|---|"));
        young.keySet().forEach((operation) -> lines.add("| " + String.join(" | ", operation,
            cell(operation, Usage::durationMs, MS_PER_S), cell(operation, Usage::readBytes, BYTES_PER_MB),
            cell(operation, Usage::peakBytes, BYTES_PER_MB)) + " |"));
        return lines;
    }

    /** The operations whose bytes read grow too much from the young exchange to the old one. */
    List<String> growing()
    {
        return young.keySet().stream().filter((operation) -> ratio(operation, Usage::readBytes) > MAX_RATIO &&
            old.get(operation).readBytes() - young.get(operation).readBytes() > SLACK_BYTES).toList();
    }

    private String cell(final String operation, final ToLongFunction<Usage> figure, final double unit)
    {
        return String.format(Locale.ROOT, "%.0f; %.0f; %.2f", figure.applyAsLong(young.get(operation)) / unit,
            figure.applyAsLong(old.get(operation)) / unit, ratio(operation, figure));
    }

    private double ratio(final String operation, final ToLongFunction<Usage> figure)
    {
        return figure.applyAsLong(old.get(operation)) / (double)figure.applyAsLong(young.get(operation));
    }
}
