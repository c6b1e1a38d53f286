package io.lockstep.system;

import io.aeron.Counter;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.Cluster;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.ConsensusInternals;
import io.lockstep.aeronpatch.ConsensusThreadExecutor;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.aeronpatch.VoteFile;
import io.lockstep.core.ExchangeEvents;
import io.lockstep.node.BackupPreparer;
import io.lockstep.node.ExchangeNode;
import io.lockstep.node.NodeBackup;
import io.lockstep.node.SnapshotMode;
import io.lockstep.node.integrity.Finding;
import io.lockstep.node.integrity.IntegrityStatus;
import io.lockstep.node.integrity.Scrubber;
import io.lockstep.node.integrity.SegmentRepairer;
import io.lockstep.node.integrity.SetAsideStore;
import io.lockstep.node.integrity.StorageRepairer;
import io.lockstep.node.integrity.TruncationGuard;
import io.lockstep.node.integrity.Watermark;
import io.lockstep.node.storage.SnapshotTrigger;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.RecordedSegment;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.ExchangeClusteredService;
import io.lockstep.testing.Await;
import io.lockstep.testing.LoopDisk;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestStandby;
import io.lockstep.testing.TestTrading;
import io.lockstep.util.UncheckedIo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Damage and lost data on real nodes. {@code chaos cluster --disks} combines them with crashes of processes. */
@Tag("system")
@Timeout(180)
class StorageRepairTest
{
    private static final int NODES = 3;
    private static final int ACCOUNT = 1001;
    private static final int TYPE = DataHeaderFlyweight.TYPE_FIELD_OFFSET;
    private static final int PAYLOAD = DataHeaderFlyweight.HEADER_LENGTH + 1;
    /** A stall of a busy machine must not move the leadership. */
    private static final Duration STEADY_LEADER = Duration.ofSeconds(5);

    @Test
    void shouldNeverReplayADamagedFrameAndRepairItWhileItRuns() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.leaderTimeout(STEADY_LEADER);
            cluster.snapshotMode(SnapshotMode.PAUSE);
            IntStream.range(0, NODES).forEach(cluster::start);
            final int leader = cluster.awaitReady();
            final int lagging = (leader + 1) % NODES;
            final TestTrading trading = setUp(cluster);
            cluster.stop(lagging);
            deposit(trading, "hidden");
            cluster.awaitEvent(cluster.node(leader).status().eventSeq());

            // With this bit, the command looks like padding.
            flip(cluster.dataDir(leader), StoredRecording.LOG_STREAM_ID, "hidden", TYPE);
            cluster.start(lagging);
            cluster.awaitReady();
            assertSameState(cluster);
            final IntegrityStatus status = cluster.node(leader).integrity();
            Await.until("the repair is counted", () -> 1 == status.repairCount());

            final List<byte[]> events = cluster.recordedEvents(leader);
            flip(cluster.dataDir(leader), EventStream.STREAM_ID, "hidden", PAYLOAD);
            scrub(cluster, leader);
            assertEquals(2, status.repairCount());
            assertArrayEquals(events.toArray(), cluster.recordedEvents(leader).subList(0, events.size()).toArray());

            final long damaged = snapshot(cluster, leader);
            flip(cluster.dataDir(leader), ConsensusModule.Configuration.SNAPSHOT_STREAM_ID_DEFAULT, "", PAYLOAD);
            scrub(cluster, leader);
            Await.until("a new snapshot", () -> latestSnapshot(cluster, leader) > damaged);
            assertEquals(3, status.repairCount());
            assertEquals(2, new SetAsideStore(cluster.dataDir(leader)).entries().size(), "frames");

            cluster.stop(leader);
            cluster.start(leader);
            cluster.awaitReady();
            assertEquals(0, cluster.node(leader).integrity().repairCount(), "the start finds nothing more");
            assertSameState(cluster);
        }
    }

    @Test
    void shouldRepairDamageThatThePageCacheHides(@TempDir final Path dir) throws IOException
    {
        try (LoopDisk disk = LoopDisk.mount(dir); TestCluster cluster = TestCluster.prepare(1))
        {
            Files.createSymbolicLink(cluster.dataDir(0), Files.createDirectory(disk.root().resolve("node")));
            cluster.snapshotMode(SnapshotMode.PAUSE);
            cluster.start(0);
            cluster.awaitReady();
            setUp(cluster);
            snapshot(cluster, 0);
            final Path segment =
                find(cluster.dataDir(0), ConsensusModule.Configuration.SNAPSHOT_STREAM_ID_DEFAULT, "").segment().file();
            final int intact = Files.readAllBytes(segment)[PAYLOAD] & 0xFF;
            try (RandomAccessFile device = disk.openBeneath(segment, PAYLOAD))
            {
                final long offset = device.getFilePointer();
                device.write(intact ^ 1);

                scrub(cluster, 0);
                Await.until("the repair", () -> cluster.node(0).integrity().repairCount() > 0);
                device.seek(offset);
                assertEquals(intact, device.read());
            }
        }
    }

    @Test
    void shouldKeepCommittedEntriesThatTheOthersHaveLost() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(NODES))
        {
            final int leader = cluster.awaitReady();
            final int lagging = (leader + 1) % NODES;
            final int rolledBack = (leader + 2) % NODES;
            setUp(cluster);
            cluster.stop(lagging);
            cluster.stop(rolledBack);
            final Path earlier = copy(cluster.dataDir(rolledBack));
            cluster.start(rolledBack);
            cluster.awaitReady();
            deposit(new TestTrading(cluster.connect(TestPrincipals.GATEWAY)), "acknowledged");
            cluster.awaitEvent(cluster.node(cluster.awaitReady()).status().eventSeq());
            cluster.stop(leader);
            cluster.stop(rolledBack);

            // No running node has seen the later folder, so nothing can tell.
            cluster.wipe(rolledBack);
            Files.move(earlier, cluster.dataDir(rolledBack));
            cluster.start(rolledBack);
            cluster.start(lagging);
            cluster.awaitReady();

            final Path dataDir = cluster.dataDir(leader);
            final long committed = Watermark.read(dataDir).committedPosition();
            // First the new log is the shorter one, and then it has other entries at the same positions.
            for (final long position : new long[]{0, committed})
            {
                Await.until("the new log grows", () -> cluster.node(lagging).status().logPosition() > position);
                final String message = assertThrows(RuntimeException.class, () -> cluster.start(leader)).getMessage();
                assertTrue(message.endsWith("lockstep restore " + dataDir), message);
            }

            // A running node is asked by its new leader.
            final RecordedSegment.Frame kept = find(dataDir, StoredRecording.LOG_STREAM_ID, "acknowledged");
            final List<String> conflicts = new ArrayList<>();
            assertFalse(new TruncationGuard(dataDir, Watermark.open(dataDir), conflicts::add)
                .permits(kept.segment().recordingId(), kept.position()));
            assertEquals(List.of(TruncationGuard.describeConflict(dataDir, committed)), conflicts);
        }
    }

    @Test
    void shouldRebuildAFolderThatAPeerHasSeenFurtherOn() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(NODES))
        {
            final int leader = cluster.awaitReady();
            final int follower = (leader + 1) % NODES;
            final TestTrading trading = setUp(cluster);
            cluster.awaitEvent(cluster.node(leader).status().eventSeq());
            cluster.stop(follower);
            final Path earlier = copy(cluster.dataDir(follower));
            cluster.start(follower);
            deposit(trading, "later");
            final long position = cluster.node(leader).status().logPosition();
            Await.until("the leader has seen the follower",
                () -> Watermark.read(cluster.dataDir(leader)).peerPosition(follower) >= position);

            cluster.stop(follower);
            cluster.wipe(follower);
            Files.move(earlier, cluster.dataDir(follower));
            cluster.start(follower);
            cluster.awaitReady();

            assertEquals(1, cluster.node(follower).integrity().repairCount());
            final Path setAside = new SetAsideStore(cluster.dataDir(follower)).entries().get(0);
            assertNotNull(find(setAside, StoredRecording.LOG_STREAM_ID, "dep-1"));
            assertSameState(cluster);
        }
    }

    @Test
    void shouldNotVoteWithAnEmptyFolderEvenIfNoStatusPortAnswers() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.configure(Map.of("http.port", "0"));
            IntStream.range(0, NODES).forEach(cluster::start);
            cluster.awaitReady();
            setUp(cluster);
            cluster.awaitEvent(cluster.node(cluster.awaitReady()).status().eventSeq());
            IntStream.range(0, NODES).forEach(cluster::stop);
            cluster.wipe(1);
            cluster.wipe(2);

            final Path clusterDir = cluster.dataDir(0).resolve(StorageContext.CLUSTER_FOLDER);
            final long termId = VoteFile.readTermId(clusterDir);
            IntStream.range(0, NODES).forEach(cluster::start);
            Await.until("node 0 has lost two elections", () ->
            {
                IntStream.range(0, NODES).forEach((id) -> assertFalse(cluster.node(id).isReady(), "node " + id));
                return UncheckedIo.get(() -> VoteFile.readTermId(clusterDir)) > termId + 2;
            });
        }
    }

    @Test
    @Tag("slow")
    void shouldTakeNoCommandWhileNoMajorityHasTheLeadersChain()
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.leaderTimeout(STEADY_LEADER);
            final AtomicInteger faulty = new AtomicInteger(-1);
            IntStream.range(0, 2).forEach((id) -> cluster.start(id, (status) ->
                new ExchangeClusteredService(status, (events) -> droppingEvents(events, () -> id == faulty.get()))));
            final int leader = cluster.awaitReady();
            final ExchangeNode node = cluster.node(leader);
            final TestTrading trading = setUp(cluster);
            faulty.set(leader);
            deposit(trading, "without-event");
            faulty.set(-1);

            Await.until("the leader is not ready", () -> !node.isReady());
            awaitTicks(node, 2);
            final long eventSeq = node.status().eventSeq();
            trading.sendLimit(ACCOUNT, Side.SELL, 5_000_000, 10_000, "held");
            awaitTicks(node, 10);
            assertEquals(Cluster.Role.LEADER, node.role());
            assertEquals(eventSeq, node.status().eventSeq(), "the order waits");

            cluster.start(2);
            Await.until("the majority stops the leader", node::hasFailed);
            assertEquals(eventSeq, node.status().eventSeq());
            Await.until("node 2 has caught up, and so may vote", cluster.node(2)::isReady);
            cluster.kill(leader);
            cluster.awaitReady();
            assertSameState(cluster);
        }
    }

    @Test
    void shouldTakeNoCommandAfterACatchUpUntilAMajorityHasTheChain() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.leaderTimeout(STEADY_LEADER);
            final AtomicInteger faulty = new AtomicInteger(-1);
            IntStream.range(0, NODES).forEach((id) -> cluster.start(id, (status) ->
                new ExchangeClusteredService(status, (events) -> droppingEvents(events, () -> id == faulty.get()))));
            final int former = cluster.awaitReady();
            final TestTrading trading = setUp(cluster);
            final int leader = moveLeader(cluster, (former + 1) % NODES);
            final ExchangeNode node = cluster.node(former);
            // The client must find each new leader first, because a node that is held for 10 s exits.
            deposit(trading, "first-move");
            whileInElection(node, () -> deposit(trading, "intact"));
            cluster.awaitEvent(cluster.node(leader).status().eventSeq());
            cluster.awaitReady();
            assertEquals(former, moveLeader(cluster, former), "a majority has confirmed it again");
            deposit(trading, "second-move");
            moveLeader(cluster, leader);
            deposit(trading, "third-move");

            // The election comes before the next comparison.
            field(node, "divergenceMonitor", AutoCloseable.class).close();
            whileInElection(node, () ->
            {
                faulty.set(former);
                deposit(trading, "misread");
            });
            final long position = cluster.node(leader).status().logPosition();
            Await.until("the catch-up", () -> node.isReady() && node.status().logPosition() >= position);
            faulty.set(-1);

            Files.createFile(cluster.dataDir(leader).resolve("move-leader-to-" + former));
            Await.until("it leads", () -> Cluster.Role.LEADER == node.role());
            awaitTicks(node, 2);
            final long eventSeq = node.status().eventSeq();
            trading.sendLimit(ACCOUNT, Side.SELL, 5_000_000, 10_000, "held");
            awaitTicks(node, 10);
            assertEquals(eventSeq, node.status().eventSeq(), "the order waits");
            assertFalse(node.isReady());
        }
    }

    private static int moveLeader(final TestCluster cluster, final int target) throws IOException
    {
        Files.createFile(cluster.dataDir(target).resolve("move-leader-to-" + target));
        Await.until("node " + target + " leads", () -> Cluster.Role.LEADER == cluster.node(target).role());
        return cluster.awaitReady();
    }

    /** Holds a running follower in an election, so that it must fetch the action's entries from the leader's disk. */
    private static void whileInElection(final ExchangeNode follower, final Runnable action) throws Exception
    {
        final ConsensusInternals consensus =
            field(field(follower, "leaderMover", Object.class), "consensus", ConsensusInternals.class);
        final Counter state = field(follower, "consensusModule", ConsensusModule.class).context()
            .electionStateCounter();
        final CompletableFuture<Void> held = new CompletableFuture<>();
        final CompletableFuture<Void> released = new CompletableFuture<>();
        field(consensus, "executor", ConsensusThreadExecutor.class).runAfterEachCycle(() ->
        {
            if (ElectionState.CANVASS.code() == state.get() && held.complete(null))
            {
                released.join();
            }
        });
        try
        {
            consensus.abandon(consensus.followedLeader(), "a test");
            Await.until("the election", held::isDone);
            action.run();
        }
        finally
        {
            released.complete(null);
        }
    }

    private static <T> T field(final Object owner, final String name, final Class<T> type) throws Exception
    {
        return type.cast(ReflectionSupport.tryToReadFieldValue(owner.getClass().getDeclaredField(name), owner).get());
    }

    private static void awaitTicks(final ExchangeNode node, final int count)
    {
        for (int tick = 0; tick < count; tick++)
        {
            final long position = node.status().logPosition();
            Await.until("a tick", () -> node.status().logPosition() > position);
        }
    }

    private static ExchangeEvents droppingEvents(final ExchangeEvents events, final BooleanSupplier isDropping)
    {
        return (ExchangeEvents)Proxy.newProxyInstance(
            ExchangeEvents.class.getClassLoader(), new Class<?>[]{ExchangeEvents.class}, (proxy, method, arguments) ->
            isDropping.getAsBoolean() && void.class == method.getReturnType() ?
            null : method.invoke(events, arguments));
    }

    @Test
    void shouldStopAndNameTheWaysOutIfNoCopyOfAnEventIsIntact() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final Path dataDir = cluster.dataDir(0);
            deposit(setUp(cluster), "precious");
            snapshot(cluster, 0);
            final List<byte[]> events = cluster.recordedEvents(0);
            cluster.stop(0);
            final Path backup = copy(dataDir);

            cluster.start(0);
            cluster.awaitReady();
            final long position = flip(dataDir, EventStream.STREAM_ID, "precious", PAYLOAD);
            Files.createFile(dataDir.resolve(Scrubber.TRIGGER));
            Await.until("the node stops", cluster.node(0)::hasFailed);
            cluster.stop(0);
            final String message = assertThrows(IllegalStateException.class, () -> cluster.start(0)).getMessage();
            assertTrue(message.contains("positions " + position + " to "), message);

            final Path link = Files.createSymbolicLink(named(message, "ln -s FOLDER "), backup);
            cluster.start(0);
            cluster.awaitReady();
            assertArrayEquals(events.toArray(), cluster.recordedEvents(0).subList(0, events.size()).toArray());

            cluster.stop(0);
            Files.delete(link);
            flip(dataDir, EventStream.STREAM_ID, "precious", TYPE);
            assertThrows(IllegalStateException.class, () -> cluster.start(0));
            Files.createFile(named(message, "touch "));
            cluster.start(0);
            cluster.awaitReady();
            scrub(cluster, 0);
            deposit(new TestTrading(cluster.connect(TestPrincipals.GATEWAY)), "afterwards");
            assertFalse(cluster.node(0).hasFailed());
            assertEquals(0, cluster.node(0).integrity().damageCount());

            final Path later = dataDir.resolveSibling("later-backup");
            NodeBackup.run(cluster.node(0).configuration(), later);
            final IntegrityStatus ofBackup = new IntegrityStatus();
            assertEquals(Finding.State.INTACT, new StorageRepairer(later, List.of(), ofBackup).repair().state());
            assertEquals(0, ofBackup.damageCount());
            assertNotNull(find(later, EventStream.STREAM_ID, "afterwards"));
        }
    }

    @Test
    void shouldReportASegmentThatCannotBeOpenedAndFinishThePass() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            deposit(setUp(cluster), "precious");
            snapshot(cluster, 0);
            final IntegrityStatus status = cluster.node(0).integrity();
            final Path segment = find(cluster.dataDir(0), EventStream.STREAM_ID, "precious").segment().file();
            final Path moved = Files.move(segment, cluster.dataDir(0).resolveSibling("moved"));
            // Unlike a file without permissions, a link to itself stops root too.
            Files.createSymbolicLink(segment, segment);

            scrub(cluster, 0);
            assertEquals(1, status.damageCount());

            Files.move(moved, segment, StandardCopyOption.ATOMIC_MOVE);
            Await.until("the segment counts as intact", () -> 0 == status.damageCount());
            assertEquals(0, status.repairCount());
        }
    }

    @Test
    void shouldRepairRestoredEventsFromTheBackupButNotFromAnotherExchange() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            final Path dataDir = cluster.dataDir(0);
            runUntilSnapshot(cluster);
            final Path other = Files.move(dataDir, dataDir.resolveSibling("other"));
            runUntilSnapshot(cluster);
            final Path restored = dataDir.resolveSibling("restored");
            BackupPreparer.prepare(dataDir, restored, (line) -> {});
            // No frame precedes the first, so only the next one can tell the histories apart.
            assertEquals(0, flip(restored, EventStream.STREAM_ID, "", PAYLOAD));

            final Path link = Files.createSymbolicLink(restored.resolve("repair-from"), other);
            final Finding refused = new StorageRepairer(restored, List.of(), new IntegrityStatus()).repair();
            assertEquals(Finding.State.HISTORY_LOST, refused.state());
            assertTrue(refused.description().contains("Nor has " + link), refused.description());

            Files.delete(link);
            Files.createSymbolicLink(link, dataDir);
            assertEquals(
                Finding.State.INTACT, new StorageRepairer(restored, List.of(), new IntegrityStatus()).repair().state());
        }
    }

    @Test
    void shouldListAllMissingEventSegmentsBeforeItStops() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            runUntilSnapshot(cluster);
            final Path dataDir = cluster.dataDir(0);
            final Path archiveDir = dataDir.resolve(StorageContext.ARCHIVE_FOLDER);
            final CatalogImage catalog =
                new CatalogImage(archiveDir, Files.readAllBytes(archiveDir.resolve(CatalogImage.FILE)));
            final StoredRecording events =
                catalog.recordings().stream().filter(StoredRecording::isEvents).findAny().orElseThrow();
            final long length = events.files().fileLength();
            catalog.storeStopPosition(events.id(), 2 * length, 0);
            Files.delete(events.files().file(0));
            final List<Object> stops = new ArrayList<>();

            repairerOfStopped(dataDir, new IntegrityStatus(), stops).repair(events.segmentName(0));

            assertEquals(1, stops.size());
            assertEquals(List.of("0", "" + length), Files.readAllLines(dataDir.resolve("lost-events")));
        }
    }

    @Test
    void shouldFinishAPassWhileSuspectsKeepWaiting() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            runUntilSnapshot(cluster);
            final Path dataDir = cluster.dataDir(0);
            final IntegrityStatus status = new IntegrityStatus();
            final SegmentRepairer repairer = repairerOfStopped(dataDir, status, new ArrayList<>());
            try (Scrubber scrubber = new Scrubber(dataDir, repairer, status, 8))
            {
                // Each takes a tenth of a second, so the queue outlasts the test.
                IntStream.range(0, 5_000).forEach((i) -> scrubber.suspect((1_000 + i) + "-0.rec"));
                Files.createFile(dataDir.resolve(Scrubber.TRIGGER));
                scrubber.start();
                Await.until("a pass of the scrub", () -> status.scrubPassCount() > 0);
            }
            assertEquals(0, status.damageCount());
        }
    }

    /** @param stops gets the reason of each stop that the repairer asks for. */
    private static SegmentRepairer repairerOfStopped(
        final Path dataDir, final IntegrityStatus status, final List<Object> stops)
    {
        return new SegmentRepairer(dataDir, List.of(), status, (SegmentRepairer.Owner)Proxy.newProxyInstance(
            StorageRepairTest.class.getClassLoader(), new Class<?>[]{SegmentRepairer.Owner.class},
            (proxy, method, arguments) -> null == arguments ? (Object)0L : (Object)stops.add(arguments[0])));
    }

    private static void runUntilSnapshot(final TestCluster cluster)
    {
        cluster.snapshotMode(SnapshotMode.PAUSE);
        cluster.start(0);
        cluster.awaitReady();
        setUp(cluster);
        snapshot(cluster, 0);
        cluster.stop(0);
    }

    @Test
    void shouldRestoreADamagedLogOnlyUpToTheDamageAndOnlyIfAsked() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final Path dataDir = cluster.dataDir(0);
            final TestTrading trading = setUp(cluster);
            final long eventSeq = cluster.node(0).status().eventSeq();
            deposit(trading, "damaged");
            deposit(trading, "behind-it");
            cluster.stop(0);
            flip(dataDir, StoredRecording.LOG_STREAM_ID, "damaged", TYPE);

            final String advice = assertThrows(IllegalStateException.class, () -> cluster.start(0)).getMessage();
            final Path target = dataDir.resolveSibling("prepared");
            final String refusal = assertThrows(
                IllegalStateException.class, () -> BackupPreparer.prepare(dataDir, target, (line) -> {})).getMessage();
            final String point = named(advice, "--before ").toString();
            assertTrue(refusal.endsWith("--before " + point), refusal);

            assertEquals(eventSeq,
                BackupPreparer.prepare(dataDir, target, LogPoint.parse(point), (line) -> {}).lastCommonEventSeq());
        }
    }

    @Test
    void shouldRepairAStandbysCopyOrMakeANewOne() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final TestTrading trading = setUp(cluster);
            try (TestStandby standby = new TestStandby(cluster))
            {
                final Path replica = standby.configuration().dataDir().resolve(NodeDataCopier.REPLICA);
                standby.copySnapshot(cluster.connect(TestPrincipals.GATEWAY));
                deposit(trading, "copied");
                standby.awaitLog();
                standby.stop();
                flip(replica, StoredRecording.LOG_STREAM_ID, "copied", TYPE);
                standby.start();
                standby.awaitLog();
                assertNotNull(find(replica, StoredRecording.LOG_STREAM_ID, "copied"));

                standby.stop();
                Files.write(replica.resolve("archive/archive.catalog"), new byte[1]);
                standby.start();
                standby.awaitLog();
                standby.stop();
                assertEquals(Finding.State.INTACT,
                    new StorageRepairer(replica, List.of(), new IntegrityStatus()).ofCopy(true).repair().state());
            }
        }
    }

    /** The word that follows a text in a message. */
    private static Path named(final String message, final String text)
    {
        final Matcher word = Pattern.compile(Pattern.quote(text) + "(\\S*[^\\s.])").matcher(message);
        assertTrue(word.find(), message);
        return Path.of(word.group(1));
    }

    private static TestTrading setUp(final TestCluster cluster)
    {
        final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        trading.setUp();
        return trading;
    }

    private static void deposit(final TestTrading trading, final String transferId)
    {
        assertEquals(RejectCode.NONE, trading.deposit(ACCOUNT, TestTrading.BTC, 1, transferId));
    }

    private static void scrub(final TestCluster cluster, final int nodeId) throws IOException
    {
        final IntegrityStatus status = cluster.node(nodeId).integrity();
        final long passes = status.scrubPassCount();
        Files.createFile(cluster.dataDir(nodeId).resolve(Scrubber.TRIGGER));
        Await.until("a pass of the scrub", () -> status.scrubPassCount() > passes);
    }

    private static long snapshot(final TestCluster cluster, final int nodeId)
    {
        final long before = latestSnapshot(cluster, nodeId);
        new SnapshotTrigger(cluster.dataDir(nodeId)).request();
        Await.until("a snapshot", () -> latestSnapshot(cluster, nodeId) > before);
        return latestSnapshot(cluster, nodeId);
    }

    private static long latestSnapshot(final TestCluster cluster, final int nodeId)
    {
        try (RecordingLog log = RecordingLogFile.open(cluster.dataDir(nodeId).resolve("cluster").toFile()))
        {
            final RecordingLog.Entry latest = log.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
            return null == latest ? 0 : latest.logPosition;
        }
    }

    private static void assertSameState(final TestCluster cluster)
    {
        final StateHashReportDecoder report =
            TestClient.stateHashReport(new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).stateHash());
        IntStream.range(0, NODES).mapToObj(cluster::node).filter(Objects::nonNull).forEach((node) ->
        {
            Await.until("the state is hashed", () -> node.status().stateHashLogPosition() == report.logPosition());
            assertEquals(report.stateHash(), node.status().stateHash());
        });
    }

    private static Path copy(final Path dataDir) throws IOException
    {
        final Path copy = dataDir.resolveSibling(dataDir.getFileName() + "-copy");
        NodeDataCopier.copy(dataDir, copy, (line) -> {});
        for (final String name : List.of(Watermark.FILE, NodeDataCopier.METADATA_COPY))
        {
            Files.copy(dataDir.resolve(name), copy.resolve(name));
        }
        return copy;
    }

    /** The first intact frame of a stream's newest recording that contains a text, or null. */
    private static RecordedSegment.Frame find(final Path dataDir, final int streamId, final String text)
    {
        return RecordedSegment.list(dataDir.resolve(StorageContext.ARCHIVE_FOLDER), streamId).stream()
            .max(Comparator.comparingLong(RecordedSegment::recordingId)).orElseThrow()
            .find(0, (frame) -> new String(frame.payload().byteArray(), StandardCharsets.ISO_8859_1).contains(text))
            .orElse(null);
    }

    /** Flips the lowest bit of a byte of that frame, and returns the frame's position. */
    private static long flip(final Path dataDir, final int streamId, final String text, final int offset)
        throws IOException
    {
        Await.until(text + " is recorded", () -> null != find(dataDir, streamId, text));
        final RecordedSegment.Frame frame = find(dataDir, streamId, text);
        try (RandomAccessFile file = new RandomAccessFile(frame.segment().file().toFile(), "rw"))
        {
            file.seek(frame.position() + offset);
            final int value = file.read();
            file.seek(frame.position() + offset);
            file.write(value ^ 1);
        }
        return frame.position();
    }
}
