package io.lockstep.settlement.loss;

import io.lockstep.restore.NodeDataCopier;
import io.lockstep.sbe.EventStream;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import static io.lockstep.settlement.loss.RestoreFixture.EVENTS_PER_FILE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The event archive and old nodes' disks as sources of a record. */
@Tag("system")
class ArchiveSourceTest
{
    @TempDir
    private Path directory;

    private RestoreFixture restore;
    private Path archive;
    private List<Path> files;
    /** The index of the file that has the first lost event. */
    private int fork;

    @BeforeEach
    void restore() throws IOException
    {
        restore = new RestoreFixture(directory.resolve("losses"), 1, 400, 1_200);
        archive = directory.resolve("archive");
        files = RestoreFixture.archive(archive, restore.lost);
        fork = restore.sharedSeq / EVENTS_PER_FILE;
        assertTrue(fork > 1 && fork + 2 < files.size(), fork + " of " + files.size());
    }

    @AfterEach
    void close()
    {
        restore.close();
    }

    private List<LossRecord> record(final EventStore... others) throws IOException
    {
        try (LossSources sources = new LossSources())
        {
            List.of(others).forEach(sources::add);
            sources.openArchive(archive);
            return restore.record(restore.sharedSeq, sources);
        }
    }

    private static void assertUnknown(final LossRecord record, final String what) throws IOException
    {
        final String summary = Files.readString(record.folder().resolve(LossRecord.SUMMARY));
        assertTrue(summary.substring(summary.indexOf("Unknown:")).contains(what), summary);
        assertFalse(summary.contains("no source has a later event"), summary);
        assertFalse(record.isComplete());
    }

    private void assertCorrectedByAllRecords() throws IOException
    {
        for (final LossRecord record : restore.records.all())
        {
            restore.apply(record);
        }
        // A withdrawal in a later record may have needed a deposit of an earlier gap.
        for (final LossRecord record : restore.records.all())
        {
            assertEquals(List.of(), restore.apply(record).stream().filter((it) -> !it.contains("RECONCILE")).toList());
        }
        assertEquals(new HistoryOutcome(restore.lost).totals, new HistoryOutcome(restore.restoredEvents()).totals);
    }

    @Test
    void shouldCorrectFromTheArchiveAloneBesideTheRestoredFilesAndADamagedOldOne() throws IOException
    {
        RestoreFixture.archive(archive, restore.restoredEvents());
        Files.write(files.get(0), new byte[1]);
        restore.damagedSeq = 1;

        final List<LossRecord> made = record();

        assertEquals(1, made.size());
        assertEquals(List.of(new EventRange(restore.sharedSeq + 1, restore.lost.size())), made.get(0).ranges());
        assertTrue(made.get(0).isComplete());
        assertCorrectedByAllRecords();
        assertEquals(List.of(), record());
    }

    @Test
    void shouldNotReadTheClustersOldEventsForAHistoryThatIsRecorded() throws IOException
    {
        restore.apply(record().get(0));
        restore.replaceSnapshots();
        restore.firstReadSeq = Long.MAX_VALUE;

        assertEquals(List.of(), record());
        assertEquals(restore.restoredEvents().size() + 1, restore.firstReadSeq);
    }

    @Test
    void shouldCallTheLossUnknownWhileTheArchiveIsUnreadable() throws IOException
    {
        archive = Files.createDirectory(directory.resolve("mount-point"));
        assertUnknown(record().get(0), "the event archive was not read");
        assertTrue(restore.records.hasOpenCorrections());
    }

    @Test
    void shouldNameADamagedFileListTheLaterOnesAndFillTheGapOnceItIsMended() throws IOException
    {
        final byte[] sound = Files.readAllBytes(files.get(fork));
        Files.write(files.get(fork), new byte[1]);

        final LossRecord first = record().get(0);

        final long nextFileSeq = (fork + 1L) * EVENTS_PER_FILE + 1;
        assertUnknown(first, files.get(fork) + " is truncated");
        assertEquals(List.of(new EventRange(nextFileSeq, restore.lost.size())), first.ranges());

        Files.write(files.get(fork), sound);
        final List<LossRecord> made = record();

        assertEquals(List.of(List.of(new EventRange(restore.sharedSeq + 1, nextFileSeq - 1))),
            made.stream().map(LossRecord::ranges).toList());
        assertEquals(List.of(), record());
        assertCorrectedByAllRecords();
    }

    @Test
    void shouldUseTheFilesAfterAMissingOneOnlyIfAnotherSourceLinksThem() throws IOException
    {
        Files.delete(files.get(fork + 1));
        final int nextFileSeq = (fork + 2) * EVENTS_PER_FILE + 1;

        assertUnknown(record().get(0), "events " + nextFileSeq + "-" + restore.lost.size() + " in the archive's files");

        assertTrue(record(restore.store(1, nextFileSeq)).get(0).isComplete());
        assertCorrectedByAllRecords();
    }

    @Test
    void shouldTakeNoCorrectionFromTheFilesOfAnotherExchange() throws IOException
    {
        try (RestoreFixture other = new RestoreFixture(directory.resolve("other"), 2, 0, 1_200))
        {
            archive = directory.resolve("foreign");
            for (final Path file : RestoreFixture.archive(archive, other.lost).subList(0, fork + 1))
            {
                Files.delete(file);
            }
        }

        final LossRecord record = record().get(0);

        assertUnknown(record, "nothing links them to this exchange");
        assertEquals(List.of(), record.ranges());
    }

    /** Opening a named pipe blocks as a hung mount does. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldGiveUpAHungArchive() throws Exception
    {
        final Path last = files.getLast();
        Files.delete(last);
        assertEquals(0, new ProcessBuilder("mkfifo", last.toString()).start().waitFor());

        try (LossSources sources = new LossSources())
        {
            sources.openArchive(archive, Duration.ofMillis(200));
            assertUnknown(restore.record(restore.sharedSeq, sources).get(0), "has not answered within");
        }
        assertTrue(restore.records.hasOpenCorrections());
    }

    @Test
    void shouldFillADamagedNodesGapFromAStandbysCopy() throws IOException
    {
        final int damagedSeq = restore.sharedSeq + 50;
        disk("node", restore.lost.subList(10, restore.lost.size()), damagedSeq);
        disk("standby/replica", restore.lost.subList(0, damagedSeq + 5), 0);

        assertUnknown(recordFromDisks("node").get(0), "events " + damagedSeq + "-" + damagedSeq + ": no source");
        assertTrue(recordFromDisks("node", "standby").get(0).isComplete());
        assertCorrectedByAllRecords();
    }

    @Test
    void shouldTakeNoCorrectionFromADivergedOrForeignDisk() throws IOException
    {
        disk("diverged", restore.lost, 0);
        Files.createFile(directory.resolve("diverged").resolve(NodeDataCopier.DIVERGED_MARK));
        try (RestoreFixture other = new RestoreFixture(directory.resolve("other"), 2, 0, 1_200))
        {
            disk("foreign", other.lost.subList(restore.sharedSeq, other.lost.size()), 0);
        }

        final LossRecord record = recordFromDisks("diverged", "foreign").get(0);

        assertUnknown(record, "nothing links them to this exchange");
        assertEquals(List.of(), record.ranges());
    }

    private List<LossRecord> recordFromDisks(final String... names) throws IOException
    {
        try (LossSources sources = new LossSources())
        {
            Stream.of(names).map(directory::resolve).forEach(sources::addOldData);
            return restore.record(restore.sharedSeq, sources);
        }
    }

    private void disk(final String name, final List<SettlementEvent> events, final long damagedSeq) throws IOException
    {
        final ByteBuffer segment = ByteBuffer.allocate(1 << 21).order(ByteOrder.LITTLE_ENDIAN);
        for (final SettlementEvent event : events)
        {
            final int length = (int)EventStream.positionAfter(0, event.bytes().length);
            final int frame = (int)event.position() - length;
            final CRC32C crc = new CRC32C();
            crc.update(segment.put(frame + 32, event.bytes()).slice(frame + 32, length - 32));
            segment.putInt(frame, 32 + event.bytes().length).putShort(frame + 6, (short)1)
                .putInt(frame + 12, damagedSeq == event.eventSeq() ? 0 : (int)crc.getValue())
                .putInt(frame + 16, EventStream.STREAM_ID);
        }
        final Path folder = Files.createDirectories(directory.resolve(name).resolve("archive"));
        Files.write(folder.resolve("1-0.rec"), segment.array());
    }
}
