package io.lockstep.service.events;

import io.lockstep.core.types.InvariantViolation;
import io.lockstep.service.status.LogCheckpoint;

/**
 * The event stream of an offline replay that ends at a {@link LogCheckpoint}. The node has already recorded these
 * events, so none is written. The publisher only compares the last event's hash with the hash in the checkpoint.
 */
public record ReplayedEventChannel(LogCheckpoint mark) implements RecordedEventChannel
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
        throw new InvariantViolation("replay produced an event after the mark at eventSeq=" + mark.eventSeq());
    }

    @Override
    public void commit()
    {
        // Nothing was claimed.
    }

    @Override
    public void awaitRecorded(final long position)
    {
        // The node has already recorded all events.
    }

    @Override
    public void close()
    {
        // Nothing was opened.
    }
}
