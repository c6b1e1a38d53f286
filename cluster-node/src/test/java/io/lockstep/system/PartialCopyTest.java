package io.lockstep.system;

import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.RecordingLog;
import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.node.BackupPreparer;
import io.lockstep.node.DetachedArchive;
import io.lockstep.node.NodeBackup;
import io.lockstep.node.NodeConfiguration;
import io.lockstep.node.PeerHttpClient;
import io.lockstep.node.TailOptions;
import io.lockstep.node.storage.HistoryMarker;
import io.lockstep.node.storage.NodeRebuilder;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RecordedSegment;
import io.lockstep.sbe.EventStream;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestStandby;
import io.lockstep.testing.TestTrading;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A running cluster, whose events fill one segment and begin a second, is copied. */
@Tag("system")
@Tag("slow")
@Timeout(180)
class PartialCopyTest
{
    private static final int NODES = 3;

    private static TestCluster cluster;
    private static TestClient client;
    private static long filledMs;

    @TempDir
    private Path dir;

    @BeforeAll
    static void fill()
    {
        cluster = TestCluster.prepare(NODES);
        cluster.configure(Map.of("history.in.background", "true"));
        cluster.leaderTimeout(Duration.ofSeconds(5));
        IntStream.range(0, NODES).forEach(cluster::start);
        cluster.awaitReady();
        client = cluster.connect(TestPrincipals.GATEWAY);
        new TestTrading(client).setUp();
        new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).fillEventSegment();
        filledMs = System.currentTimeMillis();
        takeSnapshot();
    }

    @AfterAll
    static void close()
    {
        CloseHelper.close(cluster);
    }

    @Test
    void shouldCopyTheLastSegmentAndAttachOlderOnes() throws IOException
    {
        try (DetachedArchive archive = archive())
        {
            NodeRebuilder.copyFrom(archive.storage(), () -> Long.MAX_VALUE);
        }
        final StoredRecording source = events(cluster.dataDir(0));
        final StoredRecording copy = events(dir);
        final long length = source.files().fileLength();
        assertEquals(length, copy.startPosition());
        assertEquals(1, RecordedSegment.list(dir.resolve("archive"), EventStream.STREAM_ID).size());

        final CatalogImage catalog = CatalogImage.read(dir.resolve("archive"));
        assertEquals(length, catalog.attachSegments(copy.id()));
        Files.copy(source.files().file(0), copy.files().file(0));
        assertEquals(0, catalog.attachSegments(copy.id()));
        assertEquals(copy.stopPosition(),
            new FrameScanner(events(dir)).scan(0, copy.stopPosition(), FrameScanner.FrameHandler.NONE));
    }

    @Test
    void shouldIgnoreASnapshotThatIsTakenDuringTheCopy()
    {
        final AtomicInteger updates = new AtomicInteger();
        final long[] first = new long[1];
        try (DetachedArchive archive = archive())
        {
            NodeRebuilder.copyFrom(queryingOften(archive.storage(), updates), () ->
            {
                first[0] = snapshotPosition(dir);
                takeSnapshot();
                final int before = updates.get();
                Await.until("the agent has repeated its query", () -> updates.get() > before + 1);
                return Long.MAX_VALUE;
            });
        }
        assertTrue(snapshotPosition(cluster.dataDir(0)) > first[0]);
        assertEquals(first[0], snapshotPosition(dir));
    }

    @Test
    void shouldJoinBeforeTheOlderEventsAndFetchThemAfterARestart() throws IOException
    {
        final int leader = cluster.awaitReady();
        final int replaced = (leader + 1) % NODES;
        final Path dataDir = cluster.dataDir(replaced);
        cluster.stop(replaced);
        cluster.wipe(replaced);
        // A file in the place of its folder stops the fetch.
        Files.createFile(Files.createDirectories(dataDir).resolve("fetched-segment"));
        cluster.start(replaced);
        cluster.awaitReady();
        final long length = events(dataDir).files().fileLength();
        final NodeConfiguration.Member member = cluster.node(replaced).configuration().self();
        assertEquals(length, events(dataDir).startPosition());
        assertTrue(PeerHttpClient.status(member).lacksHistory());
        assertTrue(PeerHttpClient.get(member, "/metrics").contains("lockstep_history_missing_bytes " + length));

        cluster.stop(replaced);
        Files.delete(dataDir.resolve("fetched-segment"));
        cluster.start(replaced);
        cluster.awaitReady();
        Await.until("the older events", () -> 0 == cluster.node(replaced).integrity().missingHistoryBytes());
        assertEquals(0, cluster.firstEventPosition(replaced));
        assertHasFirstSegmentOf(leader, dataDir);
        assertTrue(Files.getLastModifiedTime(events(dataDir).files().file(0)).toMillis() <= filledMs, "its age");

        cluster.stop(replaced);
        cluster.start(replaced);
        cluster.awaitReady();
        assertEquals(0, cluster.firstEventPosition(replaced));
        assertEquals(0, cluster.node(replaced).integrity().repairCount());
    }

    @Test
    void shouldFollowBeforeTheStandbyHasTheOlderEvents() throws IOException
    {
        final Properties properties = TestStandby.properties(cluster);
        properties.setProperty("seed.history.in.background", "true");
        properties.setProperty("fence.payouts", "false");
        properties.setProperty("data.dir", dir.toString());
        Files.createFile(Files.createDirectories(dir.resolve("seed")).resolve("fetched-segment"));
        final Path replica = dir.resolve("replica");
        try (TestStandby standby = new TestStandby(cluster, properties))
        {
            standby.awaitLog();
            assertEquals(events(replica).files().fileLength(), events(replica).startPosition());

            Files.delete(replica.resolve("fetched-segment"));
            Await.until("the older events", () -> new HistoryMarker(replica).read().isEmpty());
            assertHasFirstSegmentOf(0, replica);
        }
    }

    @Test
    void shouldRestoreTheTailAndFetchTheRestFromTheBackup() throws IOException
    {
        final Path backup = dir.resolve("backup");
        final Path prepared = dir.resolve("prepared");
        NodeBackup.run(cluster.node(0).configuration(), backup);
        BackupPreparer.prepare(backup, prepared, null, new TailOptions(true, null), System.out::println);
        assertEquals(1, RecordedSegment.list(prepared.resolve("archive"), EventStream.STREAM_ID).size());

        Files.move(backup, dir.resolve("elsewhere"));
        try (TestCluster restored = TestCluster.prepare(1))
        {
            PreparedBackup.open(prepared).copyTo(restored.dataDir(0), System.out::println);
            restored.start(0);
            restored.awaitReady();
            assertEquals(events(prepared).files().fileLength(), restored.node(0).integrity().missingHistoryBytes());
            final String message = assertThrows(IllegalStateException.class,
                () -> NodeBackup.run(restored.node(0).configuration(), dir.resolve("next"))).getMessage();
            assertTrue(message.contains("still fetching older events"), message);

            Files.move(dir.resolve("elsewhere"), backup);
            Await.until("the older events", () -> 0 == restored.node(0).integrity().missingHistoryBytes());
            assertHasFirstSegmentOf(0, restored.dataDir(0));
        }
    }

    private static void assertHasFirstSegmentOf(final int nodeId, final Path dataDir) throws IOException
    {
        assertEquals(0, events(dataDir).startPosition());
        assertEquals(checksums(events(cluster.dataDir(nodeId))), checksums(events(dataDir)));
    }

    /** Sums those of the first segment's events. Padding keeps its publication's session id, so the files differ. */
    private static long checksums(final StoredRecording events)
    {
        final MutableLong sum = new MutableLong();
        final long length = events.files().fileLength();
        assertEquals(length, new FrameScanner(events).scan(0, length, (position, buffer, frame) ->
            sum.addAndGet(RecordedFrames.isPadding(buffer, frame) ? 0 : RecordedFrames.checksum(buffer, frame))));
        return sum.get();
    }

    /** Turns the agent's hour into a moment, and counts the answers to its queries. */
    private static StorageContext queryingOften(final StorageContext storage, final AtomicInteger updates)
    {
        return proxy(StorageContext.class, (self, method, args) ->
        {
            final Object result = method.invoke(storage, args);
            if (result instanceof ClusterBackup.Context context)
            {
                final ClusterBackupEventsListener listener = context.eventsListener();
                context.clusterBackupIntervalNs(TimeUnit.MILLISECONDS.toNanos(100))
                    .eventsListener(proxy(ClusterBackupEventsListener.class, (it, event, values) ->
                    {
                        updates.addAndGet("onBackupResponse".equals(event.getName()) ? 1 : 0);
                        return event.invoke(listener, values);
                    }));
            }
            return result;
        });
    }

    private static <T> T proxy(final Class<T> type, final InvocationHandler handler)
    {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{ type }, handler));
    }

    private DetachedArchive archive()
    {
        final Properties properties = cluster.properties(0);
        properties.setProperty("node.id", "" + NODES);
        properties.setProperty("data.dir", dir.toString());
        properties.merge("cluster.members", ",127.0.0.1:" + cluster.freePort(), (old, more) -> "" + old + more);
        properties.merge("aeron.dir", "-copy", (old, more) -> "" + old + more);
        return new DetachedArchive(NodeConfiguration.of(properties), Throwable::printStackTrace);
    }

    private static void takeSnapshot()
    {
        final long before = cluster.node(cluster.awaitReady()).status().logPosition();
        Await.until("a snapshot is accepted", client::requestSnapshot);
        Await.until("each node has the snapshot", () -> cluster.node(0).configuration().members().stream()
            .allMatch((node) -> PeerHttpClient.status(node).snapshotLogPosition() >= before));
    }

    private static long snapshotPosition(final Path dataDir)
    {
        try (RecordingLog recordingLog = RecordingLogFile.open(dataDir.resolve("cluster").toFile()))
        {
            return recordingLog.getLatestSnapshot(0).logPosition;
        }
    }

    private static StoredRecording events(final Path dataDir) throws IOException
    {
        return CatalogImage.read(dataDir.resolve("archive")).newestEvents();
    }
}
