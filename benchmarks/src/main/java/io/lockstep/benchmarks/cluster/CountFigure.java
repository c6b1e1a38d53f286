package io.lockstep.benchmarks.cluster;

import java.util.List;
import java.util.Locale;

/** What {@link CountWorker} counts. Bytes include Aeron's headers and padding. */
enum CountFigure
{
    INSTRUCTIONS("instructions an order", "%,.0f"),
    OPTIMISED_PERCENT("of these in C2's code, %", "%.1f"),
    LOG_BYTES("bytes of log", "%.1f"),
    EVENT_BYTES("bytes of events", "%.1f"),
    EGRESS_BYTES("bytes of egress", "%.1f"),
    ENTRY_ORDERS("orders in a log entry", "%.1f");

    /** The figures that must not rise. */
    static final List<CountFigure> COSTS = List.of(INSTRUCTIONS, LOG_BYTES, EVENT_BYTES, EGRESS_BYTES);

    final String text;
    private final String format;

    CountFigure(final String text, final String format)
    {
        this.text = text;
        this.format = format;
    }

    String text(final double value)
    {
        return String.format(Locale.ROOT, format, value);
    }

    /** The name in a worker's output and in the budgets. */
    String key()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
