package io.lockstep.settlement.sink;

import io.lockstep.client.Checkpoint;
import io.lockstep.settlement.source.SettlementEvent;

/**
 * A sink's position in the event stream, as recorded in its store.
 *
 * @param chainId unsigned id of the stored event stream; 0 for an empty store.
 * @param checkpoint the last event up to which the store has no gap; {@link Checkpoint#START} for an empty store.
 */
public record SinkPosition(long chainId, Checkpoint checkpoint)
{
    public static final SinkPosition EMPTY = new SinkPosition(0, Checkpoint.START);

    public static SinkPosition after(final SettlementEvent event)
    {
        return new SinkPosition(
            event.chainId(), new Checkpoint(event.eventSeq(), event.position(), event.chainHash()));
    }

    public long eventSeq()
    {
        return checkpoint.eventSeq();
    }
}
