package io.lockstep.gateway.follow;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.TailHaltedException;
import io.lockstep.gateway.cluster.BusyFlow;
import io.lockstep.gateway.cluster.ListedEvents;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class RetryingEventFeedTest
{
    private final List<UnsafeBuffer> events = BusyFlow.events(2, 5).stream().map(UnsafeBuffer::new).toList();
    private final List<Long> delivered = new ArrayList<>();
    private boolean hasEventArchive = true;
    private boolean isHalted;
    private long nowNs;

    private RetryingEventFeed open(final Runnable afterEvent)
    {
        final EventHandler recorder = (buffer, offset, length, eventSeq, endPosition, chainHash) ->
        {
            delivered.add(eventSeq);
            afterEvent.run();
        };
        return new RetryingEventFeed(this::openTail, Checkpoint.START, recorder, () -> nowNs);
    }

    private EventFeed openTail(final Checkpoint checkpoint, final EventHandler handler)
    {
        final EventFeed source = new ListedEvents(events, checkpoint, handler, 1);
        return new EventFeed()
        {
            @Override
            public int poll(final int eventLimit)
            {
                if (isHalted)
                {
                    throw new TailHaltedException("no node can continue");
                }
                return source.poll(eventLimit);
            }

            @Override
            public boolean hasEventArchive()
            {
                return hasEventArchive;
            }

            @Override
            public void close()
            {
            }
        };
    }

    @Test
    void shouldResumeAfterEachOutageUntilOneLastsTooLong()
    {
        final RetryingEventFeed feed = open(() -> isHalted = true);
        for (int outage = 0; outage < 3; outage++)
        {
            isHalted = false;
            feed.poll(1);
            feed.poll(1);
            nowNs += RetryingEventFeed.TIMEOUT_NS - 1;
            feed.poll(1);
            assertEquals(0, feed.poll(1), "it backs off");
            nowNs += TimeUnit.SECONDS.toNanos(10);
        }

        assertEquals(List.of(1L, 2L, 3L), delivered);
        assertThrows(TailHaltedException.class, () -> feed.poll(1));
    }

    @Test
    void shouldGiveUpAtOnceIfNothingCanSupplyTheEvents()
    {
        hasEventArchive = false;
        isHalted = true;

        assertThrows(TailHaltedException.class, () -> open(() -> {}).poll(1));
    }

    @Test
    void shouldNotRepeatAnEventThatItsHandlerHasFailedOn()
    {
        assertThrows(NoSuchElementException.class, () -> open(() -> List.of().iterator().next()).poll(1));
    }
}
