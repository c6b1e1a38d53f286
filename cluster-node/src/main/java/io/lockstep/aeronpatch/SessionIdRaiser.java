package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;

import java.lang.reflect.Method;

import static io.lockstep.aeronpatch.Reflection.read;

/**
 * Makes a consensus module skip session ids. Aeron identifies the sender of a command only by its session id and the
 * leadership term. A restored cluster would issue both again, and a client of the lost history could then send
 * commands in the session of another.
 */
public final class SessionIdRaiser
{
    private SessionIdRaiser()
    {
    }

    /** Raises the next session id to the floor. Call it after log replay. Snapshots keep the new value. */
    public static void raise(
        final ConsensusModule consensusModule, final ConsensusThreadExecutor executor, final long floor)
        throws InterruptedException
    {
        executor.run(() ->
        {
            try
            {
                final Object sessions = read(read(consensusModule, "conductor"), "sessionManager");
                final Method load = Reflection.method(sessions.getClass(), "loadNextSessionId", long.class);
                load.invoke(sessions, Math.max(floor, (Long)read(sessions, "nextSessionId")));
            }
            catch (final ReflectiveOperationException ex)
            {
                throw new IllegalStateException("cannot reach Aeron's next session id: " + ex, ex);
            }
        });
    }
}
