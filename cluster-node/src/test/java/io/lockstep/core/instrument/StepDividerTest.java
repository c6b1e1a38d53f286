package io.lockstep.core.instrument;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

class StepDividerTest
{
    private static final int SAMPLES = 2_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 10, 25, 64, 1_000_000, 999_999_937, 1L << 62, Long.MAX_VALUE - 1, Long.MAX_VALUE})
    void shouldEqualADivisionOnAndOffTheStep(final long step)
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final SplittableRandom random = new SplittableRandom(seed);
        final StepDivider divider = new StepDivider(step);
        for (final long edge : new long[]{0, step, Long.MAX_VALUE / step * step, Long.MAX_VALUE, Long.MIN_VALUE})
        {
            checkAround(divider, step, edge, seed);
        }
        for (int i = 0; i < SAMPLES; i++)
        {
            final long value = random.nextLong() >> random.nextInt(Long.SIZE);
            checkAround(divider, step, value, seed);
            checkAround(divider, step, value / step * step, seed);
        }
    }

    /** The next multiple may overflow, and is then a multiple only modulo 2^64. */
    private static void checkAround(final StepDivider divider, final long step, final long middle, final long seed)
    {
        for (final long value : new long[]{middle - 1, middle, middle + 1, middle + step, middle + step / 2})
        {
            assertEquals(value / step, divider.divide(value), () -> value + " / " + step + ", seed " + seed);
        }
    }

    /** A damaged snapshot can have such a step. */
    @Test
    void shouldRejectAStepOfZero()
    {
        assertTimeoutPreemptively(
            Duration.ofMinutes(1), () -> assertThrows(RuntimeException.class, () -> new StepDivider(0)));
    }
}
