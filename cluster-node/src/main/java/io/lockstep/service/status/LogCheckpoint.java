package io.lockstep.service.status;

/**
 * A position in the log, and the state of the service's event stream at that position. An offline replica compares its
 * own checkpoint with the node's to verify that it reached the same state.
 *
 * @param logPosition the position after the last applied entry.
 * @param timeNs the cluster time of that entry.
 * @param eventSeq the sequence number of the last event.
 * @param eventPosition the event stream's position after that event.
 * @param chainHash the chain hash of that event.
 */
public record LogCheckpoint(
    long logPosition, long timeNs, long leadershipTermId, long eventSeq, long eventPosition, long chainHash)
{
}
