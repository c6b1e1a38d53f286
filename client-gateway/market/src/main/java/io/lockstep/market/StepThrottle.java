package io.lockstep.market;

import java.util.concurrent.TimeUnit;

/**
 * Chooses the interval between two steps of the market. Every order is recorded permanently, so the market slows down
 * while no other client is active. Single-threaded.
 */
final class StepThrottle
{
    private static final long ACTIVE_PERIOD_NS = TimeUnit.SECONDS.toNanos(30);

    private final long quietStepNs;
    private final long activeStepNs;
    private long othersEventCount = -1;
    private long lastActivityNs;
    private boolean isActive;

    /**
     * @param quietStepNs minimum interval while no other client is active.
     * @param activeStepNs minimum interval for 30 s after the start, and after another client's event.
     */
    StepThrottle(final long quietStepNs, final long activeStepNs)
    {
        this.quietStepNs = quietStepNs;
        this.activeStepNs = activeStepNs;
    }

    /**
     * Returns the minimum interval between two steps.
     *
     * @param eventCount events that other clients have caused so far.
     * @param nowNs from a monotonic clock.
     */
    long intervalNs(final long eventCount, final long nowNs)
    {
        if (eventCount != othersEventCount)
        {
            othersEventCount = eventCount;
            lastActivityNs = nowNs;
            isActive = true;
        }
        isActive &= nowNs - lastActivityNs < ACTIVE_PERIOD_NS;
        return isActive ? activeStepNs : quietStepNs;
    }
}
