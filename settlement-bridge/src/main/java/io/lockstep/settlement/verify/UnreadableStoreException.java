package io.lockstep.settlement.verify;

/** A store did not answer, however often it was asked. That says nothing about its contents. */
final class UnreadableStoreException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    UnreadableStoreException(final String message, final Throwable cause)
    {
        super(message, cause);
    }
}
