package io.lockstep.benchmarks.cluster;

import java.util.Collection;
import java.util.List;

/** An order flow at a load level. Each {@code BenchSide} runs the case, interleaved with the others. */
record BenchCase(OrderFlow flow, BenchLoad load)
{
    /** Combines each closed-loop load with every flow, and each other load with the first flow only. */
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
