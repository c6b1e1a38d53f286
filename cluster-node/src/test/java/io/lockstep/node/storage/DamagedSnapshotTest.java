package io.lockstep.node.storage;

import io.aeron.cluster.RecordingLog;
import io.lockstep.node.SnapshotMode;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** If the newest snapshot is corrupt, the node recovers from the previous one and reaches the same state. */
@Tag("system")
@Tag("slow")
@Timeout(240)
class DamagedSnapshotTest
{
    private static final int SERVICE = 0;
    private static final int CONSENSUS_MODULE = -1;
    /** In the second record. */
    private static final int SPOILT_OFFSET = 132;

    private static RecordingLog.Entry newestSnapshot(final Path dataDir, final int serviceId)
    {
        try (RecordingLog recordingLog = new RecordingLog(dataDir.resolve("cluster").toFile(), false))
        {
            return recordingLog.getLatestSnapshot(serviceId);
        }
    }

    private static void flipByte(final Path file) throws IOException
    {
        try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw"))
        {
            content.seek(SPOILT_OFFSET);
            final int value = content.read();
            content.seek(SPOILT_OFFSET);
            content.write(value ^ 1);
        }
    }

    @Test
    void shouldStartAfterItWasKilledBeforeTheFirstTerm() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            final Path clusterDir = Files.createDirectories(cluster.dataDir(0).resolve("cluster"));
            new RecordingLog(clusterDir.toFile(), true).close();
            cluster.start(0);
            cluster.awaitReady();
        }
    }

    @ParameterizedTest(name = "of service {0}")
    @ValueSource(ints = {SERVICE, CONSENSUS_MODULE})
    void shouldStartFromTheSnapshotBeforeABrokenOne(final int serviceId) throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            cluster.snapshotMode(SnapshotMode.BACKGROUND);
            cluster.start(0);
            cluster.awaitReady();
            final Path dataDir = cluster.node(0).configuration().dataDir();
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            final long[] positions = new long[2];
            for (int i = 0; i < positions.length; i++)
            {
                trading.limit(1001, Side.SELL, 5_000_000, 10_000, "order" + i);
                final long before = cluster.node(0).snapshotCount();
                Files.write(dataDir.resolve("take-snapshot"), new byte[0]);
                Await.until("a snapshot is made", () -> cluster.node(0).snapshotCount() > before);
                positions[i] = newestSnapshot(dataDir, SERVICE).logPosition;
            }
            final StateHashReportDecoder expected = TestClient.stateHashReport(trading.stateHash());
            cluster.stop(0);

            flipByte(dataDir.resolve("archive").resolve(newestSnapshot(dataDir, serviceId).recordingId + "-0.rec"));
            cluster.start(0);
            cluster.awaitReady();
            assertEquals(positions[0], newestSnapshot(dataDir, SERVICE).logPosition);
            assertEquals(expected.stateHash(), TestClient.stateHashReport(
                new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).stateHash()).stateHash());
        }
    }
}
