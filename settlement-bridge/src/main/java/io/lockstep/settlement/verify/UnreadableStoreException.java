package io.lockstep.settlement.verify;

/** A store could not be read despite retries. This implies nothing about its contents. */
final class UnreadableStoreException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    UnreadableStoreException(final String message, final Throwable cause)
    {
        super(message, cause);
    }
}
