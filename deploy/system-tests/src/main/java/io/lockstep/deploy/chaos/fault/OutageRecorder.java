package io.lockstep.deploy.chaos.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Collects outage durations by fault, and formats their percentiles. Not thread-safe. */
public final class OutageRecorder
{
    private final Map<ChaosFault, List<Long>> durationsMs = new EnumMap<>(ChaosFault.class);

    void add(final ChaosFault fault, final long durationMs)
    {
        durationsMs.computeIfAbsent(fault, (ignored) -> new ArrayList<>()).add(durationMs);
    }

    public int count()
    {
        return durationsMs.values().stream().mapToInt(List::size).sum();
    }

    private static String line(final ChaosFault fault, final List<Long> durationsMs)
    {
        Collections.sort(durationsMs);
        return fault.words() + " " + percentile(durationsMs, 50) + ", " + percentile(durationsMs, 99) + ", " +
            percentile(durationsMs, 100);
    }

    /** Nearest-rank percentile. */
    static long percentile(final List<Long> sorted, final int percent)
    {
        return sorted.get(Math.max(0, (sorted.size() * percent + 99) / 100 - 1));
    }

    @Override
    public String toString()
    {
        return durationsMs.entrySet().stream().map((entry) -> line(entry.getKey(), entry.getValue()))
            .collect(Collectors.joining("; "));
    }
}
