package io.lockstep.metrics;

import java.util.List;

/**
 * The declaration of one Prometheus metric.
 *
 * @param name including its unit.
 * @param help text for the HELP line and the manual.
 * @param labels names of the labels that distinguish its series.
 */
public record Metric(String name, Type type, String help, List<String> labels)
{
    /** Prometheus metric types. */
    public enum Type
    {
        /** Only increases, until the process restarts. */
        COUNTER,
        /** Goes up and down. */
        GAUGE,
        /** Counts observations in buckets. */
        HISTOGRAM,
        /** A count and a sum. */
        SUMMARY,
        /** An Aeron counter, which may behave as a counter or a gauge. */
        UNTYPED
    }
}
