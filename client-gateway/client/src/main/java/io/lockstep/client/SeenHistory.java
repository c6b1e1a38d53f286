package io.lockstep.client;

/**
 * What a process knows of the cluster's history, in a form that one replay can confirm.
 *
 * @param from the checkpoint before the last event that was read, or at that event if no earlier one is known.
 * @param eventSeq the last event that was read; 0 for none.
 * @param chainHash the unsigned chain hash of that event.
 * @param replyEventSeq the highest eventSeq in any reply; 0 for none. Replies carry no chain hash.
 * @param replyTimeNs the cluster time of that reply. If the event with that eventSeq has a later time, it is a
 *     different event.
 */
public record SeenHistory(Checkpoint from, long eventSeq, long chainHash, long replyEventSeq, long replyTimeNs)
{
    /** Returns the history up to {@code last}. {@code from} is the checkpoint before it, or {@code last} itself. */
    public static SeenHistory of(final Checkpoint from, final Checkpoint last)
    {
        return new SeenHistory(from, last.eventSeq(), last.chainHash(), 0, 0);
    }

    /** Returns the last event that a leader must have; 0 if any leader will do. */
    public long lastEventSeq()
    {
        return Math.max(eventSeq, replyEventSeq);
    }
}
