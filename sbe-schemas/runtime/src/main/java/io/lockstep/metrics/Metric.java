package io.lockstep.metrics;

import java.util.List;

/**
 * One metric of a process.
 *
 * @param name   of it, with its unit.
 * @param type   of it.
 * @param help   what it means.
 * @param labels that tell its series apart.
 */
public record Metric(String name, Type type, String help, List<String> labels)
{
    /** What Prometheus calls the kinds of metrics. */
    public enum Type
    {
        /** Only grows, until the process starts again. */
        COUNTER,
        /** Goes up and down. */
        GAUGE,
        /** Counts values by their size. */
        HISTOGRAM,
        /** A count and a sum. */
        SUMMARY,
        /** Aeron's own, which may be either of the first two. */
        UNTYPED
    }
}
