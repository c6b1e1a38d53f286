package io.lockstep.node.integrity;

/** Another copy of the log and the events. Both have the same bytes at the same positions on every node. */
public interface FrameSource
{
    /**
     * Asks for the frames that begin in a range. Logs can differ where they are not committed, so a source answers only
     * with entries of the same term, or with committed ones.
     *
     * @param restoreId names the history; empty if the exchange was never restored.
     * @param termId the term of the whole range in the asker's log; -1 if it is unknown, and for events.
     * @param isCommitted whether the asker knows its own entries in the range to be committed.
     */
    record Request(String restoreId, int streamId, long from, long to, long termId, long termBase, boolean isCommitted)
    {
    }

    /** Why a source has frames, or has none. */
    enum Outcome
    {
        FOUND,
        /** It should have the range, but its own copy is damaged. */
        DAMAGED,
        /** It has purged the range, has not reached it, or has other entries there. */
        ABSENT,
        /** It is down, or cannot tell. */
        SILENT
    }

    /** @param frames verified frames from the start of the range on. They may end before the range does. */
    record Answer(Outcome outcome, byte[] frames)
    {
        static Answer of(final Outcome outcome)
        {
            return new Answer(outcome, new byte[0]);
        }
    }

    /** Names the source in a message. */
    String name();

    Answer read(Request request);
}
