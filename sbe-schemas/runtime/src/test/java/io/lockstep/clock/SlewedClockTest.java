package io.lockstep.clock;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * After a step of the system clock, time passes at nearly its normal rate and converges on the system clock.
 */
class SlewedClockTest
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private long systemNs = 1_000_000 * SECOND_NS;
    private long monotonicNs = -SECOND_NS;

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 11, 3_600, -1, -11, -3_600})
    void shouldFollowAStepSlowly(final long stepSeconds)
    {
        final SlewedClock clock = new SlewedClock(() -> systemNs, () -> monotonicNs);
        assertEquals(systemNs, clock.timeNs());
        systemNs += stepSeconds * SECOND_NS;
        long before = clock.timeNs();
        for (long i = 0; i <= 10 * Math.abs(stepSeconds); i++)
        {
            systemNs += SECOND_NS;
            monotonicNs += SECOND_NS;
            final long passedNs = clock.timeNs() - before;
            assertTrue(Math.abs(passedNs - SECOND_NS) <= SECOND_NS / 10, "passed in a second: " + passedNs);
            before += passedNs;
        }
        assertEquals(systemNs, before, "time of the system in the end");
    }
}
