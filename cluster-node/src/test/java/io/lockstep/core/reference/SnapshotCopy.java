package io.lockstep.core.reference;

import io.lockstep.core.ExchangeEvents;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.service.snapshot.EventStreamState;
import io.lockstep.service.snapshot.SnapshotLoader;
import io.lockstep.service.snapshot.SnapshotTaker;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

import static io.lockstep.sbe.EventStream.FRAME_HEADER_LENGTH;

/** Restarts a core from the SBE records of its snapshot. The oracle has no event stream, so that part is empty. */
final class SnapshotCopy implements EventStreamState
{
    private static final int VERDICTS = 16;

    private SnapshotCopy()
    {
    }

    static ExchangeStateMachine of(final ExchangeStateMachine from, final ExchangeEvents events)
    {
        final List<UnsafeBuffer> frames = new ArrayList<>();
        new SnapshotTaker((length, claim) ->
        {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[FRAME_HEADER_LENGTH + length]);
            claim.wrap(frame, 0, frame.capacity());
            frames.add(frame);
        }).take(from, new SnapshotCopy(), new VerdictStore(VERDICTS));

        final ExchangeStateMachine to = new ExchangeStateMachine(events);
        final SnapshotLoader loader = new SnapshotLoader(to, new SnapshotCopy(), new VerdictStore(VERDICTS));
        frames.forEach(
            frame -> loader.onFragment(frame, FRAME_HEADER_LENGTH, frame.capacity() - FRAME_HEADER_LENGTH, null));
        return to;
    }

    @Override
    public long eventSeq()
    {
        return 0;
    }

    @Override
    public long eventPosition()
    {
        return 0;
    }

    @Override
    public long chainHash()
    {
        return 0;
    }

    @Override
    public long leadershipTermId()
    {
        return 0;
    }

    @Override
    public long ackedEventSeq()
    {
        return 0;
    }

    @Override
    public long ackedPosition()
    {
        return 0;
    }

    @Override
    public void restore(
        final long eventSeq, final long eventPosition, final long chainHash, final long leadershipTermId)
    {
    }

    @Override
    public void restoreAcknowledged(final long ackedEventSeq, final long ackedPosition)
    {
    }
}
