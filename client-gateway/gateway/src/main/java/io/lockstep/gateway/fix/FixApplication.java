package io.lockstep.gateway.fix;

import java.util.concurrent.CompletableFuture;

/** Serves the application messages of one session. Every call is made on the session's event loop. */
public interface FixApplication
{
    /** Creates the application of a session. */
    interface Factory
    {
        /**
         * Called before the Logon is answered, so it must not send. An {@code ApiException} or a {@link
         * FixRejectException} rejects the logon.
         */
        FixApplication create(FixSession session);
    }

    /** Called once the Logon has been answered. */
    default void onLogon()
    {
    }

    /**
     * Receives a message that is in sequence and valid by the dictionary. An {@code ApiException} or a {@link
     * FixRejectException} rejects it.
     *
     * @return false if this kind of session does not serve the message's type.
     */
    boolean onMessage(FixMessage message);

    /**
     * The client has sent a Logout. Run {@code confirmation} to answer it, once all pending messages for the client
     * have been sent.
     */
    default void onLogout(final Runnable confirmation)
    {
        confirmation.run();
    }

    /** False pauses the session's input until {@link FixSession#resume()}. */
    default boolean hasRoom()
    {
        return true;
    }

    /** Called when the client has read enough of its backlog. */
    default void onWritable()
    {
    }

    /**
     * Called before the client can notice that the session has ended and log on again. The call may be re-entrant, from
     * within a call that the application made.
     */
    default void onEnding()
    {
    }

    /** Called once after {@link #onLogon()}, however the session ends. No message follows. */
    default void onClose()
    {
    }

    /** The work that {@link #onClose()} has started. A stopping gateway waits briefly for it. */
    default CompletableFuture<?> closingWork()
    {
        return CompletableFuture.completedFuture(null);
    }
}
