package io.lockstep.market;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The market steps slowly while it is alone, and fast after the events of other clients. */
class StepThrottleTest
{
    private static final long QUIET_STEP_NS = 800;
    private static final long ACTIVE_STEP_NS = 100;
    /** Clocks of this kind may begin anywhere, and pass the largest number. */
    private static final long START_NS = Long.MAX_VALUE - 10;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    @Test
    void isQuickWhileOthersAreThere()
    {
        final StepThrottle throttle = new StepThrottle(QUIET_STEP_NS, ACTIVE_STEP_NS);

        assertEquals(ACTIVE_STEP_NS, throttle.intervalNs(0, START_NS));
        assertEquals(ACTIVE_STEP_NS, throttle.intervalNs(0, START_NS + 29 * SECOND_NS));
        assertEquals(QUIET_STEP_NS, throttle.intervalNs(0, START_NS + 30 * SECOND_NS));
        assertEquals(ACTIVE_STEP_NS, throttle.intervalNs(7, START_NS + 40 * SECOND_NS));
        assertEquals(ACTIVE_STEP_NS, throttle.intervalNs(8, START_NS + 60 * SECOND_NS));
        assertEquals(ACTIVE_STEP_NS, throttle.intervalNs(8, START_NS + 89 * SECOND_NS));
        assertEquals(QUIET_STEP_NS, throttle.intervalNs(8, START_NS + 90 * SECOND_NS));
    }
}
