package io.lockstep.benchmarks.cluster;

import java.util.List;

/** A load level: closed loop with {@code inFlight} orders, or open loop at {@code ratePerSecond}. */
enum BenchLoad
{
    ONE("1", "one order in flight", 1, 0),
    SLOW("1000/s", "1,000 orders/s", 0, 1_000),
    FAST("10000/s", "10,000 orders/s", 0, 10_000),
    MOST("512", "512 orders in flight", 512, 0),
    DEEP("4096", "4,096 orders in flight", 4_096, 0),
    FIRST("first", "first 1,000 orders after the start", 0, 1_000),
    FAIL_OVER("fail-over", "first 1,000 orders after a fail-over", 0, 1_000);

    /** The loads whose latency is not mostly queueing. */
    static final List<BenchLoad> LIGHT = List.of(ONE, SLOW, FAST);

    final String text;
    final int inFlight;
    final long ratePerSecond;
    private final String optionValue;

    BenchLoad(final String optionValue, final String text, final int inFlight, final long ratePerSecond)
    {
        this.optionValue = optionValue;
        this.text = text;
        this.inFlight = inFlight;
        this.ratePerSecond = ratePerSecond;
    }

    /** Whether the load measures one second of code that the JIT has not warmed up. */
    boolean isCold()
    {
        return FIRST == this || FAIL_OVER == this;
    }

    boolean isClosedLoop()
    {
        return inFlight > 0;
    }

    @Override
    public String toString()
    {
        return optionValue;
    }
}
