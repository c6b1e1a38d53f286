package io.lockstep.settlement.journal;

import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(30)
class EventJournalTest
{
    private static final long DISK_BYTES = 16L << 20;
    private static final long MAX_BYTES = 4L << 20;
    private static final List<SettlementEvent> MANY = EventStreamFixture.random(3, 50_000).events();

    @TempDir
    private Path directory;

    private final List<SettlementEvent> events = EventStreamFixture.random(1, 500).events();
    private long nowMs = TimeUnit.DAYS.toMillis(20_000);
    private long freeBytes = DISK_BYTES;

    private EventJournal open(final long maxBytes)
    {
        return EventJournal.open(directory, new JournalLimit(maxBytes, DISK_BYTES, () -> freeBytes), () -> nowMs);
    }

    private static void append(final EventJournal journal, final List<SettlementEvent> events)
    {
        for (final SettlementEvent event : events)
        {
            journal.append(event.buffer(), 0, event.bytes().length, event.eventSeq(), event.position(),
                event.chainHash(), event.chainId());
        }
    }

    @Test
    void shouldReturnWhatWasAppended()
    {
        try (EventJournal journal = EventJournal.open(directory); EventJournal.Reader reader = journal.reader())
        {
            assertFalse(reader.seek(1));
            append(journal, events);
            assertTrue(reader.seek(1));
            for (final SettlementEvent expected : events)
            {
                final SettlementEvent event = reader.next();
                assertEquals(expected.eventSeq(), event.eventSeq());
                assertEquals(expected.position(), event.position());
                assertEquals(expected.chainHash(), event.chainHash());
                assertEquals(expected.chainId(), event.chainId());
                assertArrayEquals(expected.bytes(), event.bytes());
            }
            assertNull(reader.next());
            assertTrue(reader.seek(250));
            assertEquals(250, reader.next().eventSeq());
            assertFalse(reader.seek(events.size() + 1));
        }
    }

    @Test
    void shouldResumeAfterTheLastEventWhenReopened()
    {
        try (EventJournal journal = EventJournal.open(directory))
        {
            append(journal, events.subList(0, 300));
        }
        try (EventJournal journal = EventJournal.open(directory); EventJournal.Reader reader = journal.reader())
        {
            assertEquals(SinkPosition.after(events.get(299)), new SinkPosition(journal.chainId(), journal.last()));
            assertEquals(1, journal.firstEventSeq());
            append(journal, events.subList(300, 400));
            assertTrue(reader.seek(300));
            assertEquals(300, reader.next().eventSeq());
            assertEquals(301, reader.next().eventSeq());
        }
    }

    @Test
    void shouldBeginAgainWhenAnExcerptIsCorrupt() throws IOException
    {
        try (EventJournal journal = EventJournal.open(directory))
        {
            append(journal, events);
        }
        damage(events.get(450).bytes(), (file) ->
        {
            final byte value = (byte)file.read();
            file.seek(file.getFilePointer() - 1);
            file.write(value ^ 1);
        });
        try (EventJournal journal = EventJournal.open(directory))
        {
            assertEquals(SinkPosition.EMPTY, new SinkPosition(journal.chainId(), journal.last()));
            append(journal, events);
            assertEquals(events.size(), journal.lastEventSeq());
        }
    }

    @Test
    void shouldKeepTheIntactEventsOfADamagedJournal() throws IOException
    {
        try (EventJournal journal = EventJournal.open(directory))
        {
            append(journal, events.subList(0, 465));
        }
        damage(events.get(464).bytes(), (file) -> file.writeLong(-2));

        EventJournal.open(directory).close();
        EventJournal.open(directory).close();

        try (EventJournal old = EventJournal.inspect(EventJournal.generations(directory).get(0));
            EventJournal.Reader reader = old.reader())
        {
            events.subList(0, 464).forEach((event) -> assertArrayEquals(event.bytes(), reader.next().bytes()));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 99, 2", "1, 0, 100, 1", "1, 100, 101, 1", "2, 0, 200, 2"})
    void shouldKeepADiscardedJournalUntilTheNodesHaveDeliveredItsEnd(
        final long seed, final int from, final int to, final int generations)
    {
        try (EventJournal journal = EventJournal.open(directory))
        {
            append(journal, events.subList(0, 100));
            journal.discard();
        }

        try (EventJournal journal = EventJournal.open(directory))
        {
            append(journal, (1 == seed ? events : EventStreamFixture.random(seed, 500).events()).subList(from, to));
        }

        assertEquals(generations, EventJournal.generations(directory).size());
    }

    @Test
    void shouldBeginAgainWhenAPageIsLost() throws IOException
    {
        try (EventJournal journal = EventJournal.open(directory))
        {
            append(journal, events);
        }
        damage(events.get(400).bytes(), (file) ->
        {
            file.seek(file.getFilePointer() & -4096L);
            file.write(new byte[4096]);
        });
        try (EventJournal journal = EventJournal.open(directory))
        {
            assertEquals(SinkPosition.EMPTY, new SinkPosition(journal.chainId(), journal.last()));
            append(journal, events);
            assertEquals(events.size(), journal.lastEventSeq());
        }
    }

    @Test
    void shouldReportDamageBeforeTheCheckedTailToTheReader() throws IOException
    {
        try (EventJournal journal = EventJournal.open(directory); EventJournal.Reader reader = journal.reader())
        {
            append(journal, events);
            damage(events.get(10).bytes(), (file) -> file.write(0xFF));
            assertTrue(reader.seek(5));
            assertThrows(JournalDamagedException.class, () ->
            {
                while (null != reader.next())
                {
                    assertTrue(reader.isCurrent());
                }
            });
        }
    }

    @Test
    void shouldRefuseAnEventThatDoesNotFollow()
    {
        try (EventJournal journal = EventJournal.open(directory))
        {
            append(journal, events.subList(0, 10));
            assertThrows(JournalDamagedException.class, () -> append(journal, events.subList(11, 12)));
            final List<SettlementEvent> other = new EventStreamFixture(7).begin().account(5).account(6).account(7)
                .account(8).account(9).account(10).account(11).events();
            assertThrows(JournalDamagedException.class, () -> append(journal, other.subList(10, 11)));
        }
    }

    @Test
    void shouldTellReadersThatContentWasThrownAway() throws IOException
    {
        try (EventJournal journal = EventJournal.open(directory))
        {
            append(journal, events);
            try (EventJournal.Reader reader = journal.reader())
            {
                assertTrue(reader.seek(10));
                journal.discard();
                assertFalse(reader.isCurrent());
                assertEquals(10, reader.next().eventSeq(), "old content stays readable until the reader goes");
                append(journal, events.subList(100, 200));
                try (EventJournal.Reader fresh = journal.reader())
                {
                    assertFalse(fresh.seek(100));
                    assertTrue(fresh.seek(101));
                    assertEquals(101, fresh.next().eventSeq());
                }
                append(journal, events.subList(200, events.size()));
                assertEquals(11, reader.next().eventSeq());
            }
            try (Stream<Path> folders = Files.list(directory))
            {
                assertEquals(1, folders.count(), "the old generation is deleted with its last reader");
            }
        }
    }

    @Test
    void shouldReadAcrossRollCyclesAndPurgeWhatEverySinkHolds() throws IOException
    {
        try (EventJournal journal = open(Long.MAX_VALUE);
            EventJournal.Reader reader = journal.reader())
        {
            for (int from = 0; from < 500; from += 100)
            {
                append(journal, events.subList(from, from + 100));
                nowMs += TimeUnit.MINUTES.toMillis(10);
            }
            assertEquals(5, files());
            journal.purge(99);
            assertEquals(5, files(), "no cycle lies wholly below event 100");
            journal.purge(350);
            assertEquals(2, files());
            assertEquals(301, journal.firstEventSeq());
            assertFalse(reader.seek(300));
            assertTrue(reader.seek(301));
            for (int eventSeq = 301; eventSeq <= 500; eventSeq++)
            {
                assertEquals(eventSeq, reader.next().eventSeq());
            }
            journal.purge(500);
            assertEquals(1, files(), "the cycle being written stays");
        }
        try (EventJournal journal = open(Long.MAX_VALUE))
        {
            assertEquals(SinkPosition.after(events.get(499)), new SinkPosition(journal.chainId(), journal.last()));
            assertEquals(401, journal.firstEventSeq());
        }
    }

    @Test
    void shouldEvictTheOldestEventsAtItsLimitEvenUnderAReader() throws IOException
    {
        try (EventJournal journal = open(MAX_BYTES);
            EventJournal.Reader late = journal.reader();
            EventJournal.Reader timely = journal.reader())
        {
            append(journal, MANY.subList(0, 1));
            assertTrue(late.seek(1));
            assertTrue(timely.seek(1));
            assertEquals(1, timely.next().eventSeq());
            for (final SettlementEvent event : MANY.subList(1, MANY.size()))
            {
                append(journal, List.of(event));
                assertEquals(event.eventSeq(), timely.next().eventSeq());
                assertTrue(journal.diskBytes() <= MAX_BYTES);
            }

            assertTrue(timely.isCurrent());
            assertFalse(late.isCurrent());
            assertNull(late.next());
            assertFalse(late.seek(journal.firstEventSeq() - 1));
            assertTrue(late.seek(journal.firstEventSeq()));
            assertTrue(files() >= 3 && files() <= 4, files() + " files of a MiB");
        }
        try (EventJournal journal = open(MAX_BYTES))
        {
            assertEquals(MANY.size(), journal.lastEventSeq());
            assertTrue(journal.diskBytes() > MAX_BYTES / 2, "the earlier run's files count");
        }
    }

    @Test
    void shouldNeverTakeAnEvictionForDamage() throws Exception
    {
        try (EventJournal journal = open(MAX_BYTES))
        {
            final CompletableFuture<Void> appends = CompletableFuture.runAsync(() -> append(journal, MANY));
            while (!appends.isDone())
            {
                try (EventJournal.Reader reader = journal.reader())
                {
                    long eventSeq = Math.max(1, journal.firstEventSeq());
                    for (SettlementEvent event = reader.seek(eventSeq) ? reader.next() : null;
                        null != event && 0 != eventSeq % 5_000; event = reader.next())
                    {
                        assertEquals(eventSeq++, event.eventSeq());
                    }
                }
            }
            appends.get();
            assertTrue(journal.firstEventSeq() > 1);
        }
    }

    @Test
    void shouldContinueInMemoryWhileTheDiskIsFull() throws IOException
    {
        try (EventJournal journal = open(MAX_BYTES))
        {
            append(journal, MANY.subList(0, 100));
            freeBytes = 0;
            append(journal, MANY.subList(100, 40_000));

            assertEquals(0, files());
            assertEquals(40_001 - MemoryGeneration.CAPACITY, journal.firstEventSeq());
            try (EventJournal.Reader reader = journal.reader())
            {
                assertFalse(reader.seek(journal.firstEventSeq() - 1));
                assertTrue(reader.seek(40_000));
                assertEquals(SinkPosition.after(MANY.get(39_999)), SinkPosition.after(reader.next()));

                freeBytes = DISK_BYTES;
                nowMs += TimeUnit.MINUTES.toMillis(1);
                append(journal, MANY.subList(40_000, 40_010));
                assertFalse(reader.isCurrent());
            }
        }
        try (EventJournal journal = open(MAX_BYTES))
        {
            assertEquals(List.of(40_001L, 40_010L), List.of(journal.firstEventSeq(), journal.lastEventSeq()));
        }
    }

    @Test
    void shouldEvictNothingThatTheNodesMayHaveLost()
    {
        try (EventJournal journal = open(Long.MAX_VALUE))
        {
            append(journal, MANY.subList(0, 20_000));
        }
        freeBytes = 0;

        final Path folder;
        try (EventJournal journal = open(MAX_BYTES))
        {
            journal.evict();
            folder = journal.setAside();
            append(journal, events);
            journal.evict();
        }
        open(MAX_BYTES).close();

        try (EventJournal old = EventJournal.inspect(folder); EventJournal.Reader reader = old.reader())
        {
            MANY.subList(0, 20_000).forEach((event) -> assertEquals(event.chainHash(), reader.next().chainHash()));
        }
    }

    @Test
    void shouldGiveSpaceToOtherProgramsWhileIdle() throws IOException
    {
        try (EventJournal journal = open(Long.MAX_VALUE))
        {
            append(journal, MANY.subList(0, 20_000));
            journal.evict();
            assertEquals(1, journal.firstEventSeq());
            final long files = files();

            freeBytes = 3 * JournalLimit.MIN_FREE_BYTES / 2;
            journal.evict();

            assertEquals(files - 1, files());
        }
    }

    @Test
    void shouldNameNoFileAfterTheFuture() throws IOException
    {
        nowMs = TimeUnit.MINUTES.toMillis(25);
        try (EventJournal journal = open(Long.MAX_VALUE))
        {
            append(journal, MANY.subList(0, 20_000));
            assertTrue(files() <= 2 && journal.firstEventSeq() > 1);
        }
    }

    /** Chronicle's appender visits every cycle from the first file to the last, which release 0.7.0 names after now. */
    @Test
    void shouldNameItsFilesAfterTheRecentPast() throws IOException
    {
        try (EventJournal journal = open(Long.MAX_VALUE))
        {
            append(journal, MANY.subList(0, 20_000));
            assertEquals(1, journal.firstEventSeq());
        }
        final LocalDate today = LocalDate.ofEpochDay(TimeUnit.MILLISECONDS.toDays(nowMs));
        try (Stream<Path> files = Files.walk(directory))
        {
            final List<LocalDate> days = files.map((file) -> file.getFileName().toString())
                .filter((name) -> name.endsWith(".cq4"))
                .map((name) -> LocalDate.parse(name.substring(0, 8), DateTimeFormatter.BASIC_ISO_DATE)).toList();
            assertTrue(days.size() > 1);
            days.forEach((day) -> assertTrue(day.isAfter(today.minusYears(1)) && day.isBefore(today), day.toString()));
        }
    }

    private long files() throws IOException
    {
        try (Stream<Path> files = Files.walk(directory))
        {
            return files.filter((file) -> file.toString().endsWith(".cq4")).count();
        }
    }

    private interface Damage
    {
        void apply(RandomAccessFile file) throws IOException;
    }

    /** Find some bytes in the journal's file and do something to the file from the middle of them on. */
    private void damage(final byte[] event, final Damage damage) throws IOException
    {
        final Path path;
        try (Stream<Path> files = Files.walk(directory))
        {
            path = files.filter((file) -> file.toString().endsWith(".cq4")).findFirst().orElseThrow();
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw"))
        {
            final byte[] head = new byte[4 * 1024 * 1024];
            file.read(head);
            final String haystack = new String(head, java.nio.charset.StandardCharsets.ISO_8859_1);
            final int at = haystack.indexOf(new String(event, java.nio.charset.StandardCharsets.ISO_8859_1));
            assertTrue(at > 0, "event is in the file");
            file.seek(at + event.length / 2);
            damage.apply(file);
        }
    }
}
