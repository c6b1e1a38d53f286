package io.lockstep.node;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.node.security.Principals;
import io.lockstep.node.storage.SnapshotJob;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Kills all nodes at each stage of a background snapshot. They must recover every acknowledged command. */
@Tag("system")
@Timeout(600)
class SnapshotProcessRunnerTest
{
    private static final int NODES = 3;
    private static final int ORDERS = 5_000;
    private static final long PRICE = 5_000_000;

    /** How far the first node is with a snapshot. */
    private enum Stage
    {
        /** The consensus module's part is there. */
        BEGUN,
        /** The service's part grows. */
        HALF_WRITTEN,
        /** All of it is there, and it is entered into the recording log at this moment, or was just now. */
        WRITTEN
    }

    private final TestCluster cluster = TestCluster.prepare(NODES);

    private AeronArchive connect()
    {
        final NodeConfiguration configuration = cluster.node(0).configuration();
        return AeronArchive.connect(NodeContexts.localArchive(
            configuration.aeronDirectoryName(), Principals.read(configuration.principalsFile())));
    }

    /** Of the first node: streams of snapshots that it has not entered, and whether they have come to their end. */
    private Map<Integer, Boolean> orphans(final AeronArchive archive)
    {
        final Set<Long> entered;
        try (RecordingLog recordingLog =
            new RecordingLog(cluster.node(0).configuration().dataDir().resolve("cluster").toFile(), false))
        {
            entered = recordingLog.entries().stream().map((entry) -> entry.recordingId).collect(Collectors.toSet());
        }
        final Map<Integer, Boolean> orphans = new TreeMap<>();
        archive.listRecordings(0, Integer.MAX_VALUE, (controlSessionId, correlationId, recordingId, startTimestamp,
            stopTimestamp, startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength,
            sessionId, streamId, strippedChannel, originalChannel, sourceIdentity) ->
        {
            if (strippedChannel.contains("alias=snapshot") && !entered.contains(recordingId))
            {
                orphans.put(streamId, AeronArchive.NULL_POSITION != stopPosition);
            }
        });
        return orphans;
    }

    private boolean isAt(final Stage stage, final Map<Integer, Boolean> orphans)
    {
        final Boolean hasEnded = orphans.get(ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT);
        switch (stage)
        {
            case BEGUN:
                return !orphans.isEmpty();

            case HALF_WRITTEN:
                return Boolean.FALSE.equals(hasEnded);

            default:
                return Boolean.TRUE.equals(hasEnded) || cluster.node(0).snapshotCount() > 0;
        }
    }

    private void wishForSnapshot(final int nodeId)
    {
        try
        {
            Files.write(cluster.node(nodeId).configuration().dataDir().resolve("take-snapshot"), new byte[0]);
        }
        catch (final IOException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private void startAll()
    {
        for (int i = 0; i < NODES; i++)
        {
            cluster.start(i);
        }
        cluster.awaitReady();
    }

    private void killAll()
    {
        for (int i = 0; i < NODES; i++)
        {
            cluster.kill(i);
        }
    }

    private RecordingLog.Entry newestSnapshot(final int nodeId)
    {
        try (RecordingLog recordingLog =
            new RecordingLog(cluster.node(nodeId).configuration().dataDir().resolve("cluster").toFile(), false))
        {
            return recordingLog.getLatestSnapshot(0);
        }
    }

    private void assertSameState(final StateHashReportDecoder expected)
    {
        final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
        final StateHashReportDecoder now = TestClient.stateHashReport(new TestTrading(client).stateHash());
        assertEquals(expected.stateHash(), now.stateHash());
        cluster.awaitEvent(now.eventSeq());
        for (int i = 0; i < NODES; i++)
        {
            assertEquals(expected.stateHash(), cluster.node(i).status().stateHash(), "state hash of node " + i);
        }
    }

    @Test
    @Tag("slow")
    void shouldLoseNothingWhenKilledAtAnyStage()
    {
        try (cluster)
        {
            cluster.snapshotMode(SnapshotMode.BACKGROUND);
            startAll();
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
            for (final Stage stage : Stage.values())
            {
                final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
                for (int i = 0; i < ORDERS; i++)
                {
                    trading.sendLimit(1001, Side.SELL, PRICE + i % 1_000, 10_000, stage.ordinal() + "-" + i);
                }
                final StateHashReportDecoder before = TestClient.stateHashReport(trading.stateHash());
                killWhenAt(stage);
                startAll();
                assertTrue(Stage.WRITTEN == stage || null == newestSnapshot(0), "a snapshot is entered at its end");
                try (AeronArchive archive = connect())
                {
                    assertEquals(Map.of(), orphans(archive), "what was left of the snapshot is purged");
                }
                assertSameState(before);
            }
            startFromSnapshots();
        }
    }

    private void killWhenAt(final Stage stage)
    {
        try (AeronArchive archive = connect())
        {
            wishForSnapshot(0);
            Await.until("the snapshot is " + stage, () -> isAt(stage, orphans(archive)));
            assertTrue(Stage.BEGUN != stage || isMadeAtLowPriority(), "commands go first");
        }
        killAll();
    }

    /** Linux shares processors between sessions first, where it groups processes by them. */
    private static boolean isMadeAtLowPriority()
    {
        return !Files.exists(Path.of("/proc/self/autogroup")) || ProcessHandle.current().children().anyMatch((maker) ->
        {
            try
            {
                return Files.readString(Path.of("/proc", Long.toString(maker.pid()), "autogroup"))
                    .endsWith(" nice " + SnapshotJob.NICENESS + '\n');
            }
            catch (final IOException ex)
            {
                // Another child of this process has ended.
                return false;
            }
        });
    }

    /** And when they are entered, the nodes start from them. */
    private void startFromSnapshots()
    {
        final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        final StateHashReportDecoder before = TestClient.stateHashReport(trading.stateHash());
        for (int i = 0; i < NODES; i++)
        {
            final int nodeId = i;
            wishForSnapshot(i);
            Await.until("node " + i + " has a snapshot", () -> cluster.node(nodeId).snapshotCount() > 0);
            assertTrue(newestSnapshot(i).logPosition > before.logPosition());
        }
        killAll();
        startAll();
        for (int i = 0; i < NODES; i++)
        {
            assertEquals(0, cluster.node(i).status().stateHashCount(), "nothing before the snapshot is replayed");
        }
        assertSameState(before);
    }
}
