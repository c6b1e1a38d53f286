package io.lockstep.gateway.follow;

import io.lockstep.gateway.cluster.BusyFlow;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ModelUpdaterTest
{
    /** The flow repeats after eight events, so batches of one length would all end at the same place of a command. */
    @Test
    void shouldEndEachBatchOfABacklogBetweenCommands()
    {
        final List<byte[]> events = BusyFlow.events(10, 10_000);
        final ModelUpdater updater = new ModelUpdater();
        updater.attach(new EventFeed()
        {
            @Override
            public int poll(final int eventLimit)
            {
                final int first = (int)updater.model().eventSeq();
                final int end = Math.min(events.size(), first + eventLimit);
                for (int i = first; i < end; i++)
                {
                    updater.onEvent(new UnsafeBuffer(events.get(i)), 0, events.get(i).length, i + 1, 0, 0);
                }
                return end - first;
            }

            @Override
            public void close()
            {
            }
        });

        while (updater.poll() > 0)
        {
            assertEquals(updater.model().eventSeq(), updater.eventSeq(), updater.fault());
        }
        assertEquals(events.size(), updater.eventSeq());
    }
}
