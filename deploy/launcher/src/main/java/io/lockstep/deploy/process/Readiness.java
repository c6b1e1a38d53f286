package io.lockstep.deploy.process;

/** A readiness probe, which contacts a process as its clients would. Called from one thread. */
@FunctionalInterface
public interface Readiness
{
    /**
     * Probes once, blocking for about a second at most.
     *
     * @return an empty string if the process is ready, otherwise the reason.
     */
    String reasonNotReady();

    /** Whether only an operator can remove this cause, so that waiting is pointless. */
    default boolean isFinal(final String reason)
    {
        return false;
    }
}
