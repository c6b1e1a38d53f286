package io.lockstep.service.snapshot;

/** The replicated state of the event stream, which a snapshot saves beside the core's state. */
public interface EventStreamState
{
    /** The sequence number of the last event. */
    long eventSeq();

    /** The stream position after the last event. */
    long eventPosition();

    long chainHash();

    long leadershipTermId();

    /** The last event that the bridge has acknowledged as stored. */
    long ackedEventSeq();

    /** The stream position after {@link #ackedEventSeq}. */
    long ackedPosition();

    void restore(long eventSeq, long eventPosition, long chainHash, long leadershipTermId);

    void restoreAcknowledged(long ackedEventSeq, long ackedPosition);
}
