package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;

/**
 * A position with the cluster time of its event.
 *
 * @param timeNs 0 if unknown.
 */
record Mark(SinkPosition position, long timeNs)
{
    static Mark after(final SettlementEvent event)
    {
        return new Mark(SinkPosition.after(event), new EventView().wrap(event.buffer(), 0).header().clusterTimeNs());
    }

    long eventSeq()
    {
        return position.eventSeq();
    }
}
