package io.lockstep.gateway.cluster;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A tail over recorded events. */
public final class ListedEvents implements EventFeed
{
    private final List<? extends DirectBuffer> events;
    private final EventHandler handler;
    private final int maxEventsPerPoll;
    private int eventSeq;
    private long position;

    public ListedEvents(
        final List<? extends DirectBuffer> events,
        final Checkpoint checkpoint,
        final EventHandler handler,
        final int maxEventsPerPoll)
    {
        this.maxEventsPerPoll = maxEventsPerPoll;
        this.events = events;
        this.handler = handler;
        eventSeq = (int)checkpoint.eventSeq();
        position = checkpoint.position();
        assertEquals(0 == eventSeq ? 0 : hashOf(events.get(eventSeq - 1)), checkpoint.chainHash());
    }

    private static long hashOf(final DirectBuffer event)
    {
        return event.getLong(event.capacity() - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public int poll(final int eventLimit)
    {
        final int count = Math.min(Math.min(eventLimit, maxEventsPerPoll), events.size() - eventSeq);
        for (int i = 0; i < count; i++)
        {
            final DirectBuffer event = events.get(eventSeq++);
            position = EventStream.positionAfter(position, event.capacity());
            handler.onEvent(event, 0, event.capacity(), eventSeq, position, hashOf(event));
        }
        return count;
    }

    @Override
    public void close()
    {
    }
}
