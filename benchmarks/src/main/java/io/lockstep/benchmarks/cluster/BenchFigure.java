package io.lockstep.benchmarks.cluster;

/** What one slice of a {@link BenchCase} gives. Costs are those of three nodes and the client, without compilers. */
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

    /** Whether a baseline bounds this figure. */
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
