package io.lockstep.settlement.sink;

/**
 * The store lacks something that an administrator must add, and the message says what. Unlike after a {@link
 * SinkHaltedException}, the sink resumes by itself once that is done.
 */
public final class StoreUnfitException extends IllegalStateException
{
    private static final long serialVersionUID = 1L;

    public StoreUnfitException(final String message)
    {
        super(message);
    }
}
