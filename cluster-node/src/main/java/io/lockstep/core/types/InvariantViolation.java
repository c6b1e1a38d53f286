package io.lockstep.core.types;

/**
 * An invariant of the core is broken. Input never causes this: bad input is rejected with a {@link RejectCode} before
 * anything changes. The caller of the core must stop the node.
 */
public final class InvariantViolation extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    public InvariantViolation(final String message)
    {
        super(message);
    }
}
