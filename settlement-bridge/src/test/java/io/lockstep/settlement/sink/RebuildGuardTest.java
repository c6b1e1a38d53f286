package io.lockstep.settlement.sink;

import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

/** A node is down in these tests, so the tail falls silent and never halts. */
class RebuildGuardTest
{
    private final List<SettlementEvent> events = EventStreamFixture.random(1, 100).events();
    @TempDir
    private Path dir;
    private long nowNs;

    @ParameterizedTest(name = "after {0} events")
    @ValueSource(ints = {0, 50})
    void shouldRejectARebuildAndNameTheUnusableArchiveFile(final int readableCount) throws Exception
    {
        assertEquals("the events cannot be replayed from event 1; resume continues the store: 1.events is missing",
            objection(readableCount, "1.events is missing"));
    }

    @Test
    void shouldPostponeARebuildWhileNoNodeAnswers()
    {
        assertEquals("rebuild postponed: no node has delivered event 1",
            assertThrows(IllegalStateException.class, () -> objection(0, null)).getMessage());
    }

    private String objection(final int readableCount, final String refusal) throws Exception
    {
        final EventSource source = (chainId, checkpoint, handler) -> new EventSource.Tail()
        {
            private final Iterator<SettlementEvent> readable = events.subList(0, readableCount).iterator();

            @Override
            public int poll(final int limit)
            {
                if (!readable.hasNext())
                {
                    nowNs += TimeUnit.SECONDS.toNanos(10);
                    return 0;
                }
                final SettlementEvent event = readable.next();
                handler.onEvent(
                    event.buffer(), 0, event.bytes().length, event.eventSeq(), event.position(), event.chainHash());
                return 1;
            }

            @Override
            public int currentNode()
            {
                return 0;
            }

            @Override
            public String refusal()
            {
                return refusal;
            }

            @Override
            public void close()
            {
            }
        };
        try (EventJournal journal = EventJournal.open(dir))
        {
            return new RebuildGuard(source, journal, (reason) -> fail(reason), (position) -> false, () -> nowNs)
                .objection(SinkPosition.EMPTY, () -> SinkPosition.after(events.get(99)), true);
        }
    }
}
