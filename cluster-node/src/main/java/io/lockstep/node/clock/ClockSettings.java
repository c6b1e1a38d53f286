package io.lockstep.node.clock;

import io.lockstep.clock.SlewedClock;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * @param systemNs the node's system clock, which may step.
 * @param minHoldNs how long a step of the majority's clocks must last before cluster time follows it.
 */
public record ClockSettings(LongSupplier systemNs, long minHoldNs)
{
    public static final ClockSettings DEFAULT = new ClockSettings(SlewedClock::systemNs, TimeUnit.SECONDS.toNanos(30));
}
