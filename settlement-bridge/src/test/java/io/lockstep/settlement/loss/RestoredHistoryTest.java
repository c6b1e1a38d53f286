package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventType;
import io.lockstep.client.event.EventView;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Beginning at a snapshot gives what a replay from the first event gives, and needs no older event. */
@Tag("system")
class RestoredHistoryTest
{
    @TempDir
    private Path directory;

    private RestoreFixture restore(final String name, final long seed)
    {
        return new RestoreFixture(directory.resolve(name), seed, 600, 1_200);
    }

    /** Each file's checksum, except that of the corrections' floor of ids, which is taken from the clock. */
    private static List<String> content(final LossRecord record) throws IOException
    {
        final List<String> lines = Files.readAllLines(record.folder().resolve(LossRecord.SUMS));
        lines.removeIf((line) -> line.endsWith(LossRecord.PROPOSED));
        Files.readAllLines(record.folder().resolve(LossRecord.PROPOSED))
            .forEach((line) -> lines.add(line.replaceFirst("idFloor=\\d+", "idFloor")));
        return lines;
    }

    private static LossRecord record(final RestoreFixture restore, final boolean isFromRows) throws IOException
    {
        // The store that lags ends before every snapshot.
        final EventStore lagging = restore.store(1, 20);
        return (isFromRows ? restore.record(restore.sharedSeq, restore.unauditedTables(restore.lost.size()), lagging) :
            restore.record(LossRecorder.UNKNOWN, null, restore.store(1, restore.lost.size()), lagging)).get(0);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void shouldRecordAndCorrectAsTheFullReplayDoes(final long seed) throws IOException
    {
        try (RestoreFixture full = restore("full", seed);
            RestoreFixture quick = restore("quick", seed))
        {
            full.snapshots.clear();
            quick.damagedSeq = 2;

            final LossRecord expected = record(full, 0 == seed % 2);
            final LossRecord actual = record(quick, 0 == seed % 2);

            assertEquals(content(expected), content(actual));
            assertEquals(full.apply(expected), quick.apply(actual));
            assertEquals(new HistoryOutcome(full.restoredEvents()).totals,
                new HistoryOutcome(quick.restoredEvents()).totals);
            assertEquals(1, full.firstReadSeq);
            assertEquals(quick.snapshots().get(0).last().eventSeq() + 1, quick.firstReadSeq);
        }
    }

    @Test
    void shouldTellAMovementFromOneWhoseIdHasTheSameHashCode() throws IOException
    {
        try (RestoreFixture restore = restore("similar", 1);
            RestoredHistory history = restore.history())
        {
            final EventView view = new EventView();
            final long eventSeq = restore.restoredEvents().stream()
                .filter((event) -> EventType.BALANCE_CHANGED == view.wrap(event.buffer(), 0).type())
                .filter((event) -> view.balance().transferId().length() > 1).findFirst().orElseThrow().eventSeq();
            final String id = view.balance().transferId();
            final String twin = "" + (char)(id.charAt(0) - 1) + (char)(id.charAt(1) + 31) + id.substring(2);
            assertEquals(id.hashCode(), twin.hashCode());

            assertTrue(history.isMovement(eventSeq, view.balance().accountId(), id));
            assertFalse(history.isMovement(eventSeq, view.balance().accountId(), twin));
        }
    }

    @Test
    void shouldBeginAtTheFirstEventIfNoSnapshotPrecedesTheFork() throws IOException
    {
        try (RestoreFixture full = restore("full", 1);
            RestoreFixture late = restore("late", 1))
        {
            full.snapshots.clear();
            late.replaceSnapshots();
            late.damagedSeq = 2;
            assertTrue(assertThrows(LossException.class, late::recordAll).getMessage().contains("event 2 is damaged"));

            late.damagedSeq = 0;
            assertEquals(content(full.recordAll()), content(late.recordAll()));
        }
    }

    @Test
    void shouldNotRepeatACorrectionThatPrecedesTheNewestSnapshot() throws IOException
    {
        try (RestoreFixture restore = restore("losses", 1))
        {
            final LossRecord record = restore.recordAll();
            restore.apply(record);
            Files.delete(record.folder().resolve("corrections.log"));
            restore.pass(Duration.ofDays(8));
            restore.replaceSnapshots();

            assertEquals(List.of(), restore.apply(record));
            assertEquals(new HistoryOutcome(restore.lost).totals, new HistoryOutcome(restore.restoredEvents()).totals);
        }
    }

    @Test
    void shouldGoOnAndSaySoIfAnOldSourceCannotBeCompared() throws IOException
    {
        try (RestoreFixture restore = restore("losses", 1))
        {
            restore.damagedSeq = 21;

            final LossRecord record = record(restore, false);

            assertEquals(List.of(new EventRange(restore.sharedSeq + 1, restore.lost.size())), record.ranges());
            assertFalse(record.isComplete());
            assertTrue(Files.readString(record.folder().resolve(LossRecord.SUMMARY))
                .contains("the cluster's event 20 cannot be read"));
        }
    }
}
