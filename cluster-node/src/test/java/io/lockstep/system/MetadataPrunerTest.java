package io.lockstep.system;

import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.restore.NodeDataCopier;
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
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("system")
@Timeout(120)
class MetadataPrunerTest
{
    private static final int SNAPSHOTS = 30;
    /** The log, the events, and two snapshots of two parts. */
    private static final int RECORDINGS = 6;

    @Test
    void shouldStartWithMetadataThatDoesNotGrowWithItsSnapshots() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final Path archiveDir = cluster.dataDir(0).resolve("archive");
            final Path catalog = archiveDir.resolve(CatalogImage.FILE);
            final Path recordingLog = cluster.dataDir(0).resolve("cluster").resolve("recording.log");
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            new TestTrading(client).setUp();
            new TestTrading(client).limit(1001, Side.SELL, 5_000_000, 10_000, "rests");
            takeSnapshots(cluster, client, SNAPSHOTS);
            final long chainHash = cluster.node(0).status().chainHash();
            restart(cluster, chainHash);
            Await.until("old snapshots are purged",
                () -> RECORDINGS == Stream.of(archiveDir.toFile().list()).filter((it) -> it.endsWith(".rec")).count());
            final byte[] oldCatalog = Files.readAllBytes(catalog);

            restart(cluster, chainHash);
            assertEquals((3 + 4) * 64, Files.size(recordingLog), "three terms and two snapshots");
            assertTrue(Files.size(cluster.dataDir(0).resolve(NodeDataCopier.METADATA_COPY)) < 4096);

            // A crash between the two files leaves the new recording log, the old catalog, and no copy.
            cluster.stop(0);
            Files.delete(cluster.dataDir(0).resolve(NodeDataCopier.METADATA_COPY));
            Files.write(catalog, oldCatalog);
            cluster.start(0);
            cluster.awaitReady();
            assertEquals(0, cluster.node(0).integrity().repairCount());

            takeSnapshots(cluster, cluster.connect(TestPrincipals.GATEWAY), 1);
            restart(cluster, cluster.node(0).status().chainHash());
        }
    }

    private static void takeSnapshots(final TestCluster cluster, final TestClient client, final int count)
    {
        for (int i = 0; i < count; i++)
        {
            final long before = cluster.node(0).snapshotCount();
            assertTrue(client.requestSnapshot());
            Await.until("a snapshot is taken", () -> cluster.node(0).snapshotCount() > before);
        }
    }

    private static void restart(final TestCluster cluster, final long chainHash)
    {
        cluster.kill(0);
        cluster.start(0);
        cluster.awaitReady();
        assertEquals(chainHash, cluster.node(0).status().chainHash());
        assertEquals(0, cluster.node(0).integrity().repairCount());
    }
}
