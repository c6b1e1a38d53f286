package io.lockstep.system;

import io.lockstep.node.NodeBackup;
import io.lockstep.node.NodeConfiguration;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.settings.SettingsException;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** All nodes lose their disks, and recover from a backup that was taken during trading. */
@Tag("system")
@Timeout(120)
class BackupTest
{
    private static final int NODES = 3;

    @TempDir
    private Path folder;

    @Test
    void shouldRestoreAllNodesFromOneBackup() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(NODES))
        {
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            final TestTrading trading = new TestTrading(client);
            trading.setUp();
            trading.limit(1001, Side.SELL, 5_000_000, 10_000, "before the snapshot");
            assertTrue(client.requestSnapshot());
            Await.until("snapshot", () -> cluster.node(cluster.awaitReady()).snapshotCount() > 0);
            trading.limit(1001, Side.SELL, 5_000_000, 10_000, "after it");
            final StateHashReportDecoder before = TestClient.stateHashReport(trading.stateHash());
            cluster.awaitEvent(before.eventSeq());
            final List<byte[]> events = cluster.recordedEvents(0);

            final NodeConfiguration node = cluster.node(0).configuration();
            NodeBackup.run(node, folder);
            assertThrows(SettingsException.class, () -> NodeBackup.run(node, folder), "the folder is not empty");

            for (int i = 0; i < NODES; i++)
            {
                cluster.stop(i);
                cluster.wipe(i);
                copy(folder, node.dataDir().resolveSibling("node" + i));
            }
            for (int i = 0; i < NODES; i++)
            {
                cluster.start(i);
            }
            cluster.awaitReady();
            final StateHashReportDecoder after = TestClient.stateHashReport(
                new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).stateHash());
            assertEquals(before.stateHash(), after.stateHash());
            cluster.awaitEvent(after.eventSeq());
            for (int i = 0; i < NODES; i++)
            {
                assertArrayEquals(
                    events.toArray(), cluster.recordedEvents(i).subList(0, events.size()).toArray(), "node " + i);
            }
        }
    }

    private static void copy(final Path from, final Path to) throws IOException
    {
        try (Stream<Path> files = Files.walk(from))
        {
            for (final Path file : files.toList())
            {
                final Path copy = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file))
                {
                    Files.createDirectories(copy);
                }
                else
                {
                    Files.copy(file, copy);
                }
            }
        }
    }
}
