package io.lockstep.deploy.chaos;

import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts the completed faults by kind. Not thread-safe. */
final class FaultCounts
{
    private final Map<Fault, Integer> counts = new EnumMap<>(Fault.class);

    void add(final Fault fault)
    {
        counts.merge(fault, 1, Integer::sum);
    }

    int total()
    {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    @Override
    public String toString()
    {
        return counts.entrySet().stream()
            .map((entry) -> entry.getValue() + " " + entry.getKey().words()).collect(Collectors.joining(", "));
    }
}
