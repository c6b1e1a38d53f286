package io.lockstep.node.integrity;

import io.aeron.Aeron;

/**
 * What a folder's data is good for, after all repairs that were possible.
 *
 * @param description names the damage; empty if there is none.
 * @param logEnd the end of the intact log; -1 if the damage lies elsewhere, or precedes the log's replay.
 * @param committedPosition up to where the log is known to have been committed.
 * @param lastCommitted null unless the data is intact, and has a committed entry after its snapshot.
 */
public record Finding(
    State state, String description, long logEnd, long committedPosition, CommittedFrame lastCommitted)
{
    public static final Finding EMPTY = new Finding(State.EMPTY, "", 0, 0, null);

    public enum State
    {
        /** The node has all that it ever acknowledged. */
        INTACT,
        /** There is no data, and no sign that there ever was. */
        EMPTY,
        /** Entries after {@code logEnd} are lost. They may have been acknowledged, but are not known as committed. */
        TAIL_LOST,
        /** The node cannot reach its former state from these files. */
        LOST,
        /** Events that no log regenerates are damaged on every node. */
        HISTORY_LOST
    }

    public static Finding lost(final String description, final long committedPosition)
    {
        return new Finding(State.LOST, description, Aeron.NULL_VALUE, committedPosition, null);
    }
}
