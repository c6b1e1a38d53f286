package io.lockstep.settlement.verify;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.settlement.source.EventSource;

/** One node's recording of the event stream. */
interface NodeEventSource
{
    /** Returns the current end position of the recording, or 0 if it is empty. */
    long recordedPosition() throws Exception;

    /** Returns the position before which no event can be replayed. */
    default long startPosition() throws Exception
    {
        return 0;
    }

    /**
     * Replays from a checkpoint, and then follows the live stream.
     *
     * @param handler called from {@link EventSource.Tail#poll(int)}.
     */
    EventSource.Tail open(Checkpoint checkpoint, EventHandler handler) throws Exception;
}
