package io.lockstep.settlement.sink;

/** States of a {@link SinkRunner}'s loop. */
enum Stage
{
    /** Not connected; the next step opens the sink. */
    CLOSED,
    /** Another bridge holds the writer lease; the runner retries periodically to acquire it. */
    STANDING_BY,
    /** At or beyond the end of the journal, waiting for events. */
    WAITING,
    /** Positioning a reader at the next event. */
    SEEKING,
    /** Writing batches from the journal. */
    FOLLOWING,
    /** Writing batches from the nodes' recording, because the journal starts after the sink's position. */
    REFILLING,
    /** Paused by an operator. */
    PAUSED,
    /** Halted until an operator intervenes. */
    HALTED,
    /** Halted, because the store keeps rejecting the bridge. The runner retries periodically. */
    REFUSED
}
