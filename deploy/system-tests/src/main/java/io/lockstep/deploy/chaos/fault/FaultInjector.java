package io.lockstep.deploy.chaos.fault;

/** Injects the faults of one round, and waits for the recovery from each. */
public interface FaultInjector
{
    /**
     * Does the next piece of work.
     *
     * @param nowMs from a monotonic clock.
     * @return false once no fault is left and the exchange is healthy.
     */
    boolean step(long nowMs);

    /** Discards the faults that have not started. */
    void cancelPending();
}
