package io.lockstep.settlement;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.TailHaltedException;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;

import java.util.List;

/** An event source backed by a list, which starts at event 1 and may grow while it is read. */
public record ListedEvents(List<SettlementEvent> events) implements EventSource
{
    @Override
    public Tail open(final long chainId, final Checkpoint checkpoint, final EventHandler handler)
    {
        final int from = (int)checkpoint.eventSeq();
        return new Tail()
        {
            private int next = from;

            @Override
            public int poll(final int limit)
            {
                if (from > 0 && (from > events.size() ||
                    events.get(from - 1).chainHash() != checkpoint.chainHash() ||
                    events.get(from - 1).chainId() != chainId))
                {
                    throw new TailHaltedException("no node can continue after event " + from);
                }
                int work = 0;
                for (; work < limit && next < events.size(); work++)
                {
                    final SettlementEvent event = events.get(next++);
                    handler.onEvent(event.buffer(), 0, event.bytes().length, event.eventSeq(), event.position(),
                        event.chainHash());
                }
                return work;
            }

            @Override
            public int currentNode()
            {
                return 1;
            }

            @Override
            public void close()
            {
            }
        };
    }
}
