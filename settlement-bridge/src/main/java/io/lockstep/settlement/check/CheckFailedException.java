package io.lockstep.settlement.check;

/** A store responded, but with the wrong result. The message names the expected and the actual value. */
final class CheckFailedException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    CheckFailedException(final String message)
    {
        super(message);
    }
}
