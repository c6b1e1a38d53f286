package io.lockstep.core.types;

/**
 * Assertions that stay on in production. A check that costs more than a few instructions for each order goes into an
 * {@code assert} statement instead, which only the tests and the simulation enable.
 */
public final class Invariants
{
    private Invariants()
    {
    }

    /**
     * Throws {@link InvariantViolation} unless an invariant holds.
     *
     * @param message states the invariant. Pass a constant, so that the passing case builds no string.
     */
    public static void require(final boolean holds, final String message)
    {
        if (!holds)
        {
            throw new InvariantViolation(message);
        }
    }
}
