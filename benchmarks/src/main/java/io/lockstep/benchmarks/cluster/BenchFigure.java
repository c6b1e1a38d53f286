package io.lockstep.benchmarks.cluster;

/**
 * A figure measured in one slice (a short run) of a {@link BenchCase}. Costs cover the three nodes and the client,
 * excluding the JIT compiler threads.
 */
enum BenchFigure
{
    P50("p50, µs"),
    P99("p99, µs"),
    TIMES_STEADY_P99("times the steady p99"),
    RATE("orders/s"),
    /** With a core for each thread, the busiest one limits the rate. */
    BUSIEST("busiest thread, ns an order"),
    PROCESSOR("processor time, µs an order"),
    CLIENT_PROCESSOR("the client's part of it"),
    SWITCHES("context switches an order"),
    CLIENT_SWITCHES("the client's part of them"),
    SYSTEM_CALLS("system calls an order");

    final String text;

    BenchFigure(final String text)
    {
        this.text = text;
    }

    /** Whether this figure is checked for a regression against a baseline. */
    boolean isHeadline(final BenchLoad load)
    {
        return switch (this)
        {
            case P50, P99 -> BenchLoad.LIGHT.contains(load);
            case RATE, PROCESSOR -> true;
            default -> false;
        };
    }
}
