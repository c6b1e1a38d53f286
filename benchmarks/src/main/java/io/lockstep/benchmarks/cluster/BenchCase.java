package io.lockstep.benchmarks.cluster;

import java.util.Collection;
import java.util.List;

/** A flow under a load, which the sides run in turn. */
record BenchCase(OrderFlow flow, BenchLoad load)
{
    /** The closed loops run with every flow, and the others with the first one. */
    static List<BenchCase> of(final Collection<OrderFlow> flows, final Collection<BenchLoad> loads)
    {
        final OrderFlow first = flows.iterator().next();
        return flows.stream().flatMap((flow) -> loads.stream()
            .filter((load) -> load.isClosedLoop() || first == flow).map((load) -> new BenchCase(flow, load))).toList();
    }

    @Override
    public String toString()
    {
        return OrderFlow.PLAIN == flow ? load.text : flow + ", " + load.text;
    }
}
