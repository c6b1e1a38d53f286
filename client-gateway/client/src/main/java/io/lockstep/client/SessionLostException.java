package io.lockstep.client;

/** Tells the error handler why a session has ended. */
final class SessionLostException extends IllegalStateException
{
    private static final long serialVersionUID = 1;

    SessionLostException(final SessionEndReason reason)
    {
        super("the cluster session was lost: " + reason);
    }
}
