package io.lockstep.client;

/** The reason why a node cannot continue the event stream from the checkpoint. */
enum NodeFailureReason
{
    /** The node has not failed since the last event was delivered. */
    NONE,
    /** The node does not respond, or the connection was lost. The state of its recording is unknown. */
    UNREACHABLE,
    /** The node's recording reaches the checkpoint but is inactive: the node is starting or stopping. */
    STOPPED,
    /** The node's recording ends before the checkpoint. */
    BEHIND,
    /** The node's archive has no suitable recording from the checkpoint on, or rejects the replay. */
    REJECTED,
    /** The node's data after the checkpoint is not the next event. */
    BROKEN;

    /** Whether the node's recording contradicts the checkpoint, as opposed to being unavailable. */
    boolean contradictsCheckpoint()
    {
        return BEHIND == this || REJECTED == this || BROKEN == this;
    }
}
