package io.lockstep.service;

import io.lockstep.core.types.InvariantViolation;

/**
 * The events of a replay that ends at a mark. All of them were recorded, so none is written, and the publisher compares
 * the last one's hash with the mark.
 *
 * @param mark at which the replay ends.
 */
record ReplayedEvents(LogMark mark) implements RecordedChannel
{
    @Override
    public RecordedTail tail()
    {
        return 0 == mark.eventSeq() ? RecordedTail.emptyAt(mark.eventPosition()) : new RecordedTail(
            mark.eventPosition(), mark.eventPosition(), mark.chainHash(), mark.leadershipTermId());
    }

    @Override
    public long claim(final long endPosition, final int length)
    {
        throw new InvariantViolation("the replay has an event after " + mark.eventSeq() + ", where it should end");
    }

    @Override
    public void commit()
    {
        // Nothing was claimed.
    }

    @Override
    public void awaitRecorded(final long position)
    {
        // All of it is recorded.
    }

    @Override
    public void close()
    {
        // Nothing was opened.
    }
}
