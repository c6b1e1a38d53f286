package io.lockstep.node;

import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.node.backup.BackupStore;
import io.lockstep.node.backup.FolderStore;
import io.lockstep.node.backup.RoomGuard;
import io.lockstep.node.backup.S3Client;
import io.lockstep.node.backup.S3Store;
import io.lockstep.node.integrity.BackupChainVerifier;
import io.lockstep.node.integrity.EventChainScanner;
import io.lockstep.node.integrity.HistoryFetcher;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.RecordedSegment;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import io.lockstep.util.UncheckedIo;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("system")
@Timeout(300)
class IncrementalBackupTest
{
    private static final long SEGMENT_LENGTH = 64 << 20;
    private static final String BUCKET = "s3://backups/venue";

    private final TailOptions whole = new TailOptions();
    @TempDir
    private Path dir;
    private Path archive;
    private TestCluster cluster;
    private TestClient client;
    private TestTrading trading;
    private Instant now = Instant.parse("2026-03-01T00:00:00Z");
    private int orderCount;

    @BeforeEach
    void start() throws IOException
    {
        cluster = TestCluster.prepare(1);
        archive = Files.createDirectory(cluster.dataDir(0).resolveSibling("event-archive"));
        Files.createFile(archive.resolve(EventArchive.MARKER));
        cluster.archiveEventsIn(archive);
        cluster.start(0);
        cluster.awaitReady();
        connect();
        trading.setUp();
    }

    @AfterEach
    void stop()
    {
        cluster.close();
    }

    @Test
    @Tag("slow")
    void shouldCopyOnlyNewSegmentsAndReplaceADamagedOne() throws IOException
    {
        final BackupStore store = new FolderStore(dir, false, true);
        tradeIntoSegment(1);
        final Path first = Path.of(backUp(store, 2, false));
        tradeIntoSegment(2);
        final Path second = Path.of(backUp(store, 2, false));
        assertEquals(List.of(true, false), sharing(first, second));
        final Path third = Path.of(backUp(store, 2, false));
        assertEquals(List.of(true, true, false), sharing(second, third));
        assertFalse(Files.exists(first));
        assertWhole(second);

        final Path damaged = segments(third).get(1);
        damage(damaged);
        assertFault(third, damaged.getFileName() + " is damaged");
        final Path fourth = Path.of(backUp(store, 2, true));
        assertEquals(List.of(true, false, false), sharing(third, fourth));
        assertWhole(fourth);
        assertRestores(fourth);

        final Path independent = Path.of(backUp(new FolderStore(dir, false, false), 2, false));
        assertEquals(List.of(false, false, false), sharing(fourth, independent));
        assertWhole(independent);

        final Path missing = segments(fourth).get(0);
        Files.delete(missing);
        assertFault(fourth, missing.getFileName() + " is missing");
    }

    @Test
    @Tag("slow")
    void shouldShareAndReplaceTheSegmentsAroundAnAcceptedLoss() throws IOException
    {
        tradeIntoSegment(2);
        final Path archiveDir = cluster.dataDir(0).resolve("archive");
        final StoredRecording events = CatalogImage.read(archiveDir).newestEvents();
        final long lost = SEGMENT_LENGTH - EventStream.TERM_LENGTH;
        try (RandomAccessFile file = new RandomAccessFile(events.files().file(0).toFile(), "rw"))
        {
            file.seek(lost);
            for (long position = lost; position < SEGMENT_LENGTH; position += 1 << 20)
            {
                file.write(RecordedFrames.padding(events, position, position + (1 << 20)));
            }
        }
        final BackupStore store = new FolderStore(dir, false, true);
        final Path first = Path.of(backUp(store, 9, true));
        final Path second = Path.of(backUp(store, 9, true));
        assertEquals(List.of(true, true, false), sharing(first, second));

        damage(segments(second).get(1));
        final Path third = Path.of(backUp(store, 9, true));
        assertEquals(List.of(true, false, false), sharing(second, third));
        assertWhole(third);
    }

    private static void damage(final Path segment) throws IOException
    {
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw"))
        {
            file.seek(1_000_000);
            file.write(new byte[100]);
        }
    }

    @Test
    @Tag("slow")
    void shouldShareNothingOfAHistoryThatARestoreHasLeft() throws IOException
    {
        final BackupStore store = new FolderStore(dir, false, true);
        tradeIntoSegment(1);
        final Path common = Path.of(backUp(store, 9, false));
        tradeIntoSegment(2);
        final Path lost = Path.of(backUp(store, 9, false));
        restore(common);
        tradeIntoSegment(3);
        final Path forked = Path.of(backUp(store, 9, false));
        assertEquals(List.of(true, false, false), sharing(lost, forked));
        assertWhole(lost);
        assertWhole(forked);

        final Path foreign = segments(forked).get(1);
        Files.delete(foreign);
        Files.copy(segments(lost).get(1), foreign);
        assertFault(forked, segments(forked).get(2).getFileName() + " breaks the hash chain");
    }

    @Test
    void shouldStopBeforeTheDiskIsFullAndNameAHole() throws IOException
    {
        final BackupStore store = new FolderStore(dir, false, true);
        tradeIntoSegment(0);
        final Path backup = Path.of(backUp(store, 1, false));
        final ScheduledBackup next = new ScheduledBackup(cluster.node(0).configuration(), store, 1, null);
        final long allMb = dir.toFile().getTotalSpace() >> 20;
        assertThrows(RoomGuard.NoRoomException.class, () -> next.run(now.plusSeconds(1), allMb, false));
        assertEquals(List.of(backup), UncheckedIo.list(dir));

        // Release 0.7.0 could pair a later snapshot with earlier events.
        final Path archiveDir = backup.resolve("archive");
        final CatalogImage catalog = CatalogImage.read(archiveDir);
        final long end = RecordedSegment.list(archiveDir, EventStream.STREAM_ID).get(0).first(0).orElseThrow()
            .endPosition();
        catalog.storeStopPosition(catalog.newestEvents().id(), end, 0);
        assertFault(backup, "a hole after eventSeq 1, from position " + end);
    }

    @Test
    @Tag("slow")
    void shouldUploadOnlyNewSegmentsAndRestoreFromS3() throws IOException
    {
        try (TestS3Server s3 = new TestS3Server(dir.resolve("s3")))
        {
            final Path work = dir.resolve("work");
            final BackupStore store = new S3Store(new S3Client(BUCKET, s3.environment(TestS3Server.SECRET)), work);
            tradeIntoSegment(1);
            final String first = backUp(store, 2, false);
            tradeIntoSegment(2);
            s3.takeCalls();
            final String second = backUp(store, 2, false);
            final List<String> calls = s3.takeCalls();
            assertEquals(List.of("events/" + String.format("%018d", SEGMENT_LENGTH), "data.zip", "manifest"),
                calls.stream().filter((call) -> call.contains("--no-check-dest"))
                .map((call) -> call.replaceFirst(".*venue/(.*Z/)?", "").replaceFirst("-.*", "")).toList());
            assertFalse(calls.toString().contains(TestS3Server.SECRET));
            assertFalse(Files.exists(work));

            final String key = s3.run("lsf", ":s3:backups/venue/events").get(0);
            s3.run("copyto", Files.writeString(dir.resolve("junk"), "junk").toString(),
                ":s3:backups/venue/events/" + key);
            assertFetchFails(s3, second, TestS3Server.SECRET, key + " is missing or damaged");
            final String unused = key.replaceFirst("0000-", "0032-");
            s3.run("copyto", dir.resolve("junk").toString(), ":s3:backups/venue/events/" + unused);
            backUp(store, 2, true);
            assertEquals(2 + 2 * 2, s3.run("lsf", "-R", "--files-only", ":s3:backups/venue").size());
            assertFetchFails(s3, first, TestS3Server.SECRET, "has no backup");
            assertFetchFails(s3, second, "wrong", "rclone lsf failed");

            for (final String location : List.of(second, BUCKET))
            {
                BackupReader.fetch(location, dir.resolve("fetched"), whole, s3.environment(TestS3Server.SECRET));
                assertWhole(dir.resolve("fetched"));
            }
            awaitArchive(2);
            s3.takeCalls();
            BackupReader.fetch(
                BUCKET, dir.resolve("tail"), new TailOptions(false, archive), s3.environment(TestS3Server.SECRET));
            assertEquals(List.of(), s3.takeCalls().stream().filter((call) -> call.contains("/events/")).toList());
            assertRestores(dir.resolve("fetched"));
            restore(dir.resolve("tail"));
            awaitAllEvents();

            BackupReader.fetch(BUCKET, dir.resolve("tail"), new TailOptions(false, dir.resolve("not-mounted")),
                s3.environment(TestS3Server.SECRET));
            assertWhole(dir.resolve("tail"));
        }
    }

    @Test
    @Tag("slow")
    void shouldRestoreWithoutTheEventsThatTheArchiveHasAndFetchThemFromThere() throws IOException
    {
        tradeIntoSegment(1);
        awaitArchive(1);
        final Path backup = Path.of(backUp(new FolderStore(dir, false, true), 1, false));
        final TailOptions tail = new TailOptions(false, archive);
        final Path first = new EventArchive(archive).files().get(0);

        Files.move(first, dir.resolve("hidden"));
        assertEquals(HistorySplit.NONE, HistorySplit.of(backup, null, tail, System.out::println));
        Files.move(dir.resolve("hidden"), first);
        final long snapshot = HistoryFetcher.snapshotLogPosition(backup);
        assertEquals(HistorySplit.NONE, HistorySplit.of(backup, new LogPoint(snapshot, 0, 0), tail, (line) -> {}));
        assertTrue(HistorySplit.of(backup, new LogPoint(snapshot + 1, 0, 0), tail, (line) -> {}).isArchived());

        final Path prepared = dir.resolve("prepared");
        BackupPreparer.prepare(backup, prepared, null, tail, System.out::println);
        assertEquals(1, segments(prepared).size());
        IoUtil.delete(backup.toFile(), false);
        restore(prepared);
        awaitAllEvents();
    }

    private void awaitArchive(final int segmentCount)
    {
        Await.until("the archive's files", () -> UncheckedIo.get(() -> new EventArchive(archive).files()).size() >=
            segmentCount * SEGMENT_LENGTH / EventStream.TERM_LENGTH);
    }

    private void awaitAllEvents() throws DamagedFileException
    {
        Await.until("the older events", () -> 0 == cluster.firstEventPosition(0));
        cluster.stop(0);
        assertWhole(cluster.dataDir(0));
    }

    private void assertFetchFails(final TestS3Server s3, final String location, final String secret, final String words)
    {
        final String message = assertThrows(IOException.class,
            () -> BackupReader.fetch(location, dir.resolve("fetched"), whole, s3.environment(secret))).getMessage();
        assertTrue(message.contains(words), message);
        assertFalse(Files.exists(dir.resolve("fetched")));
    }

    private void connect()
    {
        client = cluster.connect(TestPrincipals.GATEWAY);
        trading = new TestTrading(client);
    }

    /** Ends with a snapshot, whose last event lies in the segment with this index. */
    private void tradeIntoSegment(final int index)
    {
        final TestClient sender = cluster.connect(TestPrincipals.GATEWAY);
        final TestTrading bulk = new TestTrading(sender);
        while (cluster.node(0).status().eventPosition() <= index * SEGMENT_LENGTH)
        {
            for (int i = 0; i < 100; i++)
            {
                bulk.sendIceberg(1001, 5_000_000, 100_000, "s" + orderCount);
                bulk.sendLimit(1002, Side.BUY, 5_000_000, 100_000, "b" + orderCount++);
            }
            bulk.stateHash();
            sender.discardReplies();
        }
        final long count = cluster.node(0).snapshotCount();
        assertTrue(client.requestSnapshot());
        Await.until("the snapshot", () -> cluster.node(0).snapshotCount() > count);
        trading.limit(1001, Side.SELL, 9_000_000, 10_000, "after" + orderCount++);
    }

    private String backUp(final BackupStore store, final int kept, final boolean isRecheck) throws IOException
    {
        now = now.plus(Duration.ofDays(1));
        return new ScheduledBackup(cluster.node(0).configuration(), store, kept, null).run(now, 0L, isRecheck);
    }

    private static List<Path> segments(final Path backup)
    {
        return RecordedSegment.list(backup.resolve("archive"), EventStream.STREAM_ID).stream()
            .map(RecordedSegment::file).toList();
    }

    /** For each event segment of the earlier backup, whether the later one has the same file. */
    private static List<Boolean> sharing(final Path earlier, final Path later) throws IOException
    {
        final List<Boolean> sharing = new ArrayList<>();
        for (final Path segment : segments(earlier))
        {
            sharing.add(Files.isSameFile(segment, segments(later).get(sharing.size())));
        }
        return sharing;
    }

    private static String check(final Path backup) throws DamagedFileException
    {
        final List<String> lines = new ArrayList<>();
        new BackupChainVerifier(new EventChainScanner(EventChainScanner.UNKNOWN_HASH), lines::add).verify(backup);
        return lines.getLast();
    }

    private static void assertWhole(final Path backup) throws DamagedFileException
    {
        final String result = check(backup);
        assertTrue(result.contains("intact from eventSeq 1 to the snapshot"), result);
    }

    private static void assertFault(final Path backup, final String words)
    {
        final String message = assertThrows(DamagedFileException.class, () -> check(backup)).getMessage();
        assertTrue(message.contains(words), message);
    }

    private void restore(final Path backup)
    {
        cluster.stop(0);
        cluster.wipe(0);
        NodeDataCopier.copy(backup, cluster.dataDir(0), (line) -> {});
        cluster.start(0);
        cluster.awaitReady();
        connect();
    }

    private void assertRestores(final Path backup)
    {
        final long stateHash = TestClient.stateHashReport(trading.stateHash()).stateHash();
        restore(backup);
        assertEquals(stateHash, TestClient.stateHashReport(trading.stateHash()).stateHash());
        assertEquals(0, cluster.firstEventPosition(0));
    }
}
