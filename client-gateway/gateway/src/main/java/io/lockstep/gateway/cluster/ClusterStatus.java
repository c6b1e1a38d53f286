package io.lockstep.gateway.cluster;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;

/**
 * The health of the cluster session and the read model.
 *
 * @param isAlive whether the cluster agent's duty cycle is running.
 * @param isConnected whether there is a session with a leader.
 * @param notReady the reason why requests cannot be served, or null if they can.
 * @param eventSeq the last event in the read model.
 * @param ageMs how long the model has lagged behind the cluster's replies; 0 if it is current.
 * @param versionGaps balance changes that the model has missed; any value but 0 is a bug.
 * @param neededSeq the first event that the gateway must read after a restart.
 */
public record ClusterStatus(
    boolean isAlive,
    boolean isConnected,
    String notReady,
    long eventSeq,
    long ageMs,
    int inFlight,
    long versionGaps,
    long neededSeq)
{
    /** The error for a command that was not admitted. */
    public ApiException busyError()
    {
        return ApiErrors.busy(null == notReady ? "too many requests under way" : notReady);
    }
}
