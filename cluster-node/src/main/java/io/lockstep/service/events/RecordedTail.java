package io.lockstep.service.events;

/**
 * The end of the event recording at start-up. Replay recomputes the events up to here, but does not write them again.
 *
 * @param position the stream position after the last recorded event.
 * @param streamPosition the end of the recording; greater than {@code position} if padding fills the last term.
 * @param chainHash the chain hash of the last recorded event, if there is one.
 * @param leadershipTermId the leadership term of the last recorded event, or NONE.
 */
public record RecordedTail(long position, long streamPosition, long chainHash, long leadershipTermId)
{
    /** Sentinel leadership term: the recording has no event. */
    public static final long NONE = -1;

    public static RecordedTail emptyAt(final long position)
    {
        return new RecordedTail(position, position, 0, NONE);
    }

    boolean hasEvent()
    {
        return NONE != leadershipTermId;
    }
}
