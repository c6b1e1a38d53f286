package io.lockstep.core.instrument;

import io.lockstep.core.types.Invariants;

/**
 * Divides by a tick size or a lot size. A 64-bit division takes up to 90 cycles on Intel's processors before Ice Lake.
 * A valid price or quantity is a multiple of its step, so a multiplication by the step's modular inverse gives the same
 * quotient. Immutable.
 */
final class StepDivider
{
    private final long step;
    private final int trailingZeros;
    /** The inverse, modulo 2^64, of the step with its trailing zero bits shifted out. */
    private final long inverse;
    private final long maxQuotient;

    StepDivider(final long step)
    {
        // The inverse of 0 does not exist, and its search would never end.
        Invariants.require(step > 0, "a step is positive");
        this.step = step;
        trailingZeros = Long.numberOfTrailingZeros(step);
        inverse = inverseOf(step >>> trailingZeros);
        maxQuotient = Long.MAX_VALUE / step;
    }

    /** Newton's method, modulo 2^64. Each round doubles the number of correct bits. */
    private static long inverseOf(final long odd)
    {
        long inverse = odd;
        while (1 != inverse * odd)
        {
            inverse *= 2 - inverse * odd;
        }
        return inverse;
    }

    /** Returns {@code value / step}, for any value. */
    long divide(final long value)
    {
        // If the value has fewer trailing zeros than the step, the rotation moves set bits to the top. The range check
        // below then fails, and a real division follows.
        final long quotient = Long.rotateRight(value * inverse, trailingZeros);
        return quotient >= 0 && quotient <= maxQuotient ? quotient : value / step;
    }
}
