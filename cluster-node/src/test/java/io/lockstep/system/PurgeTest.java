package io.lockstep.system;

import io.aeron.cluster.RecordingLog;
import io.lockstep.aeronpatch.VoteFile;
import io.lockstep.node.integrity.SetAsideStore;
import io.lockstep.sbe.client.SettlementAckEncoder;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestStandby;
import io.lockstep.testing.TestTrading;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Nodes purge old log segments and events. A node that was offline still rejoins, and so does one without data. */
@Tag("system")
@Tag("slow")
@Timeout(240)
class PurgeTest
{
    private static final int NODES = 3;
    private static final int MESSAGE_BYTES = 16_000;
    /** More than a file of the log. */
    private static final int MESSAGES = 4_500;

    private int snapshots;

    @Test
    void shouldPurgeWhatNobodyNeedsAndLetEveryNodeComeBack()
    {
        try (TestCluster cluster = TestCluster.launch(NODES))
        {
            final int away = (cluster.awaitReady() + 1) % NODES;
            final int present = (away + 1) % NODES;
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            final TestTrading trading = new TestTrading(client);
            trading.setUp();
            trading.limit(1001, Side.SELL, 5_000_000, 10_000, "rests");
            cluster.awaitEvent(cluster.node(present).status().eventSeq());
            final Path first = firstLogFile(cluster, present);

            cluster.stop(away);
            for (int i = 0; i < 2; i++)
            {
                fillLog(client);
                takeSnapshot(cluster, client);
            }
            takeSnapshot(cluster, client);
            Await.until("old snapshots go meanwhile", () -> 2 * 2 + 2 == recordingCount(cluster, present));
            assertTrue(Files.exists(first), "the node that is away needs the beginning");

            cluster.start(away);
            cluster.awaitReady();
            assertSame(cluster, trading);
            takeSnapshot(cluster, client);
            Await.until("the beginning of the log is purged", () -> !Files.exists(first));

            cluster.stop(away);
            cluster.wipe(away);
            cluster.start(away);
            cluster.awaitReady();
            assertSame(cluster, trading);
        }
    }

    @Test
    void shouldPurgeWithoutANodeThatStaysDownAndRebuildItWhenItReturns() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.configure(Map.of("log.keep.for.peers.mb", "1"));
            IntStream.range(0, NODES).forEach(cluster::start);
            final int away = (cluster.awaitReady() + 1) % NODES;
            final List<Integer> others = List.of((away + 1) % NODES, (away + 2) % NODES);
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            new TestTrading(client).setUp();
            cluster.awaitEvent(cluster.node(cluster.awaitReady()).status().eventSeq());
            final List<Path> firstFiles = others.stream().map((id) -> firstLogFile(cluster, id)).toList();

            cluster.stop(away);
            fillLog(client);
            new TestTrading(client).limit(1001, Side.SELL, 5_000_000, 10_000, "rests");
            takeSnapshot(cluster, client);
            takeSnapshot(cluster, client);
            others.forEach((id) -> Await.until("two snapshots", () -> cluster.node(id).snapshotCount() >= 2));
            others.forEach(cluster::stop);
            others.forEach(cluster::start);
            Await.until("peers that have never reached it purge", () -> firstFiles.stream().noneMatch(Files::exists));
            cluster.awaitReady();

            others.forEach(cluster::stop);
            cluster.start(away);
            others.forEach(cluster::start);
            Await.until("a node that has started before the leader stops", cluster.node(away)::hasFailed);
            cluster.stop(away);
            cluster.awaitReady();
            final Path clusterDir = cluster.dataDir(away).resolve("cluster");
            final long votedTermId = VoteFile.readTermId(clusterDir) + 20;
            VoteFile.create(clusterDir, votedTermId);

            cluster.start(away);
            cluster.awaitReady();
            assertEquals(1, new SetAsideStore(cluster.dataDir(away)).entries().stream()
                .filter((entry) -> entry.toString().endsWith("-data")).count());
            assertEquals(0, cluster.node(away).integrity().repairCount(), "no disk is damaged");
            assertTrue(cluster.node(away).status().leadershipTermId() > votedTermId, "the vote still binds");
            assertSame(cluster, new TestTrading(cluster.connect(TestPrincipals.GATEWAY)));
        }
    }

    @Test
    void shouldDeleteOldEventsAndFillAnEmptyNodeWithTheRest()
    {
        try (TestCluster cluster = TestCluster.prepare(NODES); TestStandby standby = new TestStandby(cluster))
        {
            cluster.deleteUnneededEvents();
            for (int i = 0; i < NODES; i++)
            {
                cluster.start(i);
            }
            cluster.awaitReady();
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            final TestTrading trading = new TestTrading(client);
            trading.setUp();
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).fillEventSegment();
            final TestClient bridge = cluster.connect(TestPrincipals.BRIDGE);
            assertSameChain(cluster, trading);
            takeSnapshot(cluster, client);
            standby.copySnapshot(client);
            final List<String> segments = standby.segments();
            assertEquals(0, cluster.firstEventPosition(0), "the bridge has stored none");

            acknowledge(bridge, cluster.node(0).status());
            for (int i = 0; i < NODES; i++)
            {
                final int nodeId = i;
                Await.until("node " + i + " deletes events", () -> cluster.firstEventPosition(nodeId) > 0);
            }
            // Only the events have a second segment.
            final String firstEvents = segments.stream().filter((name) -> !name.endsWith("-0.rec")).findAny()
                .orElseThrow().replaceFirst("-.*", "-0.rec");
            assertTrue(segments.contains(firstEvents), segments.toString());
            standby.copySnapshot(cluster.connect(TestPrincipals.GATEWAY));
            Await.until("the standby deletes events", () -> !standby.segments().contains(firstEvents));
            standby.stop();

            final int emptied = (cluster.awaitReady() + 1) % NODES;
            cluster.stop(emptied);
            cluster.wipe(emptied);
            cluster.start(emptied);
            cluster.awaitReady();
            trading.limit(1001, Side.SELL, 5_000_000, 10_000, "goes on");
            assertSameChain(cluster, trading);
            assertTrue(cluster.firstEventPosition(emptied) > 0);
        }
    }

    private static void acknowledge(final TestClient bridge, final ServiceStatus status)
    {
        final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
        new SettlementAckEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .eventSeq(status.eventSeq()).position(status.eventPosition());
        bridge.send(buffer, MessageHeaderEncoder.ENCODED_LENGTH + SettlementAckEncoder.BLOCK_LENGTH);
    }

    private static void fillLog(final TestClient client)
    {
        final UnsafeBuffer garbage = new UnsafeBuffer(new byte[MESSAGE_BYTES]);
        garbage.setMemory(0, MESSAGE_BYTES, (byte)0x55);
        for (int i = 0; i < MESSAGES; i++)
        {
            client.send(garbage, MESSAGE_BYTES);
        }
    }

    private void takeSnapshot(final TestCluster cluster, final TestClient client)
    {
        final int leader = cluster.awaitReady();
        final long before = cluster.node(leader).snapshotCount();
        assertTrue(client.requestSnapshot());
        Await.until("snapshot " + ++snapshots, () -> cluster.node(leader).snapshotCount() > before);
    }

    private static void assertSameChain(final TestCluster cluster, final TestTrading trading)
    {
        cluster.awaitEvent(TestClient.stateHashReport(trading.stateHash()).eventSeq());
        for (int i = 1; i < NODES; i++)
        {
            assertEquals(cluster.node(0).status().chainHash(), cluster.node(i).status().chainHash(), "node " + i);
        }
    }

    private static void assertSame(final TestCluster cluster, final TestTrading trading)
    {
        final StateHashReportDecoder report = TestClient.stateHashReport(trading.stateHash());
        cluster.awaitEvent(report.eventSeq());
        for (int i = 0; i < NODES; i++)
        {
            assertEquals(report.stateHash(), cluster.node(i).status().stateHash(), "state hash of node " + i);
            assertArrayEquals(
                cluster.recordedEvents(0).toArray(), cluster.recordedEvents(i).toArray(), "events of node " + i);
        }
    }

    private static long recordingCount(final TestCluster cluster, final int nodeId)
    {
        return Stream.of(cluster.dataDir(nodeId).resolve("archive").toFile().list())
            .filter((name) -> name.endsWith("-0.rec")).count();
    }

    private static Path firstLogFile(final TestCluster cluster, final int nodeId)
    {
        final Path dataDir = cluster.node(nodeId).configuration().dataDir();
        try (RecordingLog recordingLog = new RecordingLog(dataDir.resolve("cluster").toFile(), false))
        {
            final Path file = dataDir.resolve("archive").resolve(recordingLog.findLastTermRecordingId() + "-0.rec");
            assertTrue(Files.exists(file), file.toString());
            return file;
        }
    }
}
