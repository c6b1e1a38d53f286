package io.lockstep.benchmarks.cluster;

import java.util.List;

/** A load level: closed loop with {@code inFlight} orders, or open loop at {@code ratePerSecond}. */
enum BenchLoad
{
    ONE("one order in flight", 1, 0),
    SLOW("1,000 orders/s", 0, 1_000),
    FAST("10,000 orders/s", 0, 10_000),
    MOST("512 orders in flight", 512, 0),
    FIRST("first 1,000 orders after the start", 0, 1_000),
    FAIL_OVER("first 1,000 orders after a fail-over", 0, 1_000);

    /** The loads whose latency is not mostly queueing. */
    static final List<BenchLoad> LIGHT = List.of(ONE, SLOW, FAST);

    final String text;
    final int inFlight;
    final long ratePerSecond;

    BenchLoad(final String text, final int inFlight, final long ratePerSecond)
    {
        this.text = text;
        this.inFlight = inFlight;
        this.ratePerSecond = ratePerSecond;
    }

    /** Whether the load measures one second of cold code. */
    boolean isCold()
    {
        return FIRST == this || FAIL_OVER == this;
    }
}
