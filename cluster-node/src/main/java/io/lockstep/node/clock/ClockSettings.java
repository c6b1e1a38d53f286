package io.lockstep.node.clock;

import io.lockstep.clock.SlewedClock;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * @param systemNs the node's system clock, which may step.
 * @param minHoldNs how long a step of the majority's clocks must last before cluster time follows it.
 * @param judgeIntervalNs the time between two comparisons of the clocks.
 */
public record ClockSettings(LongSupplier systemNs, long minHoldNs, long judgeIntervalNs)
{
    static final long JUDGE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    public static final ClockSettings DEFAULT = new ClockSettings(SlewedClock::systemNs, TimeUnit.SECONDS.toNanos(30));

    public ClockSettings(final LongSupplier systemNs, final long minHoldNs)
    {
        this(systemNs, minHoldNs, JUDGE_INTERVAL_NS);
    }
}
