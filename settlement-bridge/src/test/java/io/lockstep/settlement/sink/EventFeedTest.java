package io.lockstep.settlement.sink;

import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.ListedEvents;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EventFeedTest
{
    private final List<SettlementEvent> events = EventStreamFixture.random(1, 300).events().subList(0, 300);

    @TempDir
    private Path directory;

    private static void append(final EventJournal journal, final List<SettlementEvent> some)
    {
        some.forEach((event) -> journal.append(event.buffer(), 0, event.bytes().length, event.eventSeq(),
            event.position(), event.chainHash(), event.chainId()));
    }

    /** The nodes end where the new journal starts, so each event has only one source. */
    @Test
    void shouldTurnToTheNodesAndBackWhenTheJournalDropsEventsInMidRead() throws Exception
    {
        try (EventJournal journal = EventJournal.open(directory);
            EventFeed.Cursor cursor = new EventFeed(journal, new ListedEvents(events.subList(0, 200)), (reason) ->
            {
                throw new AssertionError(reason);
            }).after(SinkPosition.EMPTY))
        {
            append(journal, events.subList(0, 100));
            for (final SettlementEvent event : events)
            {
                assertEquals(SinkPosition.after(event), SinkPosition.after(cursor.next()));
                if (50 == event.eventSeq())
                {
                    journal.discard();
                    append(journal, events.subList(200, 300));
                }
            }
            assertNull(cursor.next());
        }
    }

    @Test
    void shouldRejectAJournalOfAnotherHistory() throws Exception
    {
        final List<SettlementEvent> other = EventStreamFixture.random(2, 300).events();
        final SinkPosition stored = SinkPosition.after(events.get(199));
        try (EventJournal journal = EventJournal.open(directory))
        {
            append(journal, other);
            final EventFeed feed = new EventFeed(journal, new ListedEvents(other), (reason) -> {});
            assertTrue(feed.holds(SinkPosition.after(other.get(199))));
            assertFalse(feed.holds(stored));
            try (EventFeed.Cursor cursor = feed.after(stored))
            {
                assertThrows(SinkHaltedException.class, cursor::next);
            }
        }
    }
}
