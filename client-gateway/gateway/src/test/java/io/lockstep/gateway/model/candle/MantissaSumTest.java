package io.lockstep.gateway.model.candle;

import org.junit.jupiter.api.Test;

import java.math.BigInteger;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MantissaSumTest
{
    private static final long[] BOUNDS = {0, 1, -1, Long.MAX_VALUE, -Long.MAX_VALUE, Long.MIN_VALUE, 1L << 62};

    @Test
    void shouldAddAndSubtractLikeABigInteger()
    {
        final long seed = 11;
        final SplittableRandom random = new SplittableRandom(seed);
        final MantissaSum sum = new MantissaSum();
        BigInteger expected = BigInteger.ZERO;
        for (int i = 0; i < 10_000; i++)
        {
            final long mantissa = random.nextBoolean() ? BOUNDS[random.nextInt(BOUNDS.length)] : random.nextLong();
            final MantissaSum other = new MantissaSum();
            other.add(mantissa);
            switch (random.nextInt(3))
            {
                case 0 ->
                {
                    sum.add(mantissa);
                    expected = expected.add(BigInteger.valueOf(mantissa));
                }
                case 1 ->
                {
                    sum.add(other);
                    expected = expected.add(BigInteger.valueOf(mantissa));
                }
                default ->
                {
                    sum.subtract(other);
                    expected = expected.subtract(BigInteger.valueOf(mantissa));
                }
            }
            assertEquals(expected, sum.value(), "seed " + seed + " step " + i);
            assertEquals(0 == expected.signum(), sum.isZero(), "seed " + seed + " step " + i);
        }
    }
}
