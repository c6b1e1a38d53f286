package io.lockstep.client.trading;

/** No verdict has come, so the command may or may not have been applied. Repeating the call is safe. */
public final class OutcomeUnknownException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    OutcomeUnknownException(final String message)
    {
        super(message);
    }
}
