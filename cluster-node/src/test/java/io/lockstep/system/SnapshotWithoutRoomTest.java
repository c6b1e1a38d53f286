package io.lockstep.system;

import io.lockstep.node.SnapshotMode;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.testing.Await;
import io.lockstep.testing.LoopDisk;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

import static io.lockstep.testing.LoopDisk.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Three nodes share a disk that fills up. Their snapshots fail and trading continues. Mounting the disk needs root. */
@Tag("system")
@Tag("slow")
@Timeout(120)
class SnapshotWithoutRoomTest
{
    private static final int NODES = 3;
    private static final int MEGABYTES_LEFT = 100;

    @TempDir
    private Path dir;
    private LoopDisk loopDisk;
    private Path disk;

    @BeforeEach
    void mount() throws Exception
    {
        loopDisk = LoopDisk.mount(dir);
        disk = loopDisk.root();
    }

    @AfterEach
    void unmount()
    {
        CloseHelper.close(loopDisk);
    }

    private static void await(final String what, final TestCluster cluster, final ToLongFunction<Integer> count)
    {
        Await.until(what, () -> IntStream.range(0, NODES).allMatch((node) -> count.applyAsLong(node) > 0));
    }

    private static long snapshotFiles(final Path disk, final int nodeId) throws IOException
    {
        try (var files = Files.list(disk.resolve("node" + nodeId).resolve("archive")))
        {
            return files.filter((file) -> file.toString().endsWith(".rec")).count();
        }
    }

    private void fill() throws IOException
    {
        final long length = disk.toFile().getUsableSpace() - ((long)MEGABYTES_LEFT << 20);
        run("fallocate", "-l", Long.toString(length), disk.resolve("filler").toString());
    }

    private void start(final TestCluster cluster, final int nodeCount) throws IOException
    {
        for (int i = 0; i < nodeCount; i++)
        {
            Files.createSymbolicLink(cluster.dataDir(i), Files.createDirectory(disk.resolve("node" + i)));
            cluster.start(i);
        }
        cluster.awaitReady();
    }

    @Test
    void shouldTradeOnWhenOneMayMakeNoFile() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            start(cluster, NODES);
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            final String archive = disk.resolve("node0").resolve("archive").toString();
            run("chattr", "+i", archive);
            try
            {
                cluster.connect(TestPrincipals.ADMIN).requestSnapshot();
                Await.until("two nodes have a snapshot, and the third says why it has none", () ->
                    cluster.node(0).status().failedSnapshotCount() > 0 &&
                    cluster.node(1).snapshotCount() > 0 && cluster.node(2).snapshotCount() > 0);
                assertEquals(RejectCode.NONE, trading.deposit(1001, TestTrading.BTC, 1, "two-snapshots"));
                assertFalse(cluster.node(0).hasFailed());
            }
            finally
            {
                run("chattr", "-i", archive);
            }
        }
    }

    @Test
    void shouldTradeOnAndTakeTheNextSnapshot() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            start(cluster, NODES);
            final TestClient admin = cluster.connect(TestPrincipals.ADMIN);
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            final long fileCount = snapshotFiles(disk, 0);

            fill();
            admin.requestSnapshot();
            await("every node says that it has no snapshot", cluster,
                (node) -> cluster.node(node).status().failedSnapshotCount());
            assertEquals(RejectCode.NONE, trading.deposit(1001, TestTrading.BTC, 1, "without-room"));
            for (int i = 0; i < NODES; i++)
            {
                assertFalse(cluster.node(i).hasFailed(), "failure of node " + i);
                assertEquals(0, cluster.node(i).snapshotCount(), "snapshots of node " + i);
            }
            Await.until("nothing is left of the snapshot", () -> null == cluster.node(0).status().abortedSnapshot());
            assertEquals(fileCount, snapshotFiles(disk, 0));

            Files.delete(disk.resolve("filler"));
            admin.requestSnapshot();
            await("every node has a snapshot", cluster, (node) -> cluster.node(node).snapshotCount());
            assertEquals(RejectCode.NONE, trading.deposit(1001, TestTrading.BTC, 1, "with-room"));
        }
    }

    /** And with it all that came after that one. */
    @ParameterizedTest
    @EnumSource
    void shouldStartFromTheOlderSnapshot(final SnapshotMode mode) throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            cluster.snapshotMode(mode);
            start(cluster, 1);
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            wishForSnapshot(cluster);
            Await.until("there is a snapshot", () -> 1 == cluster.node(0).snapshotCount());
            trading.deposit(1001, TestTrading.BTC, 1, "after-it");
            final StateHashReportDecoder before = TestClient.stateHashReport(trading.stateHash());

            fill();
            wishForSnapshot(cluster);
            Await.until("there is no second one", () -> cluster.node(0).status().failedSnapshotCount() > 0);
            final long next = TestClient.stateHashReport(trading.stateHash()).logPosition();
            assertTrue(next > before.logPosition());
            assertEquals(1, cluster.node(0).status().failedSnapshotCount(), "nor does trading stand still for one");
            cluster.kill(0);
            Files.delete(disk.resolve("filler"));
            cluster.start(0);
            cluster.awaitReady();
            assertEquals(2, cluster.node(0).status().stateHashCount(), "what came after the snapshot is replayed");
            assertEquals(before.stateHash(), cluster.node(0).status().stateHash());
        }
    }

    private static void wishForSnapshot(final TestCluster cluster) throws IOException
    {
        Files.write(cluster.dataDir(0).resolve("take-snapshot"), new byte[0]);
    }
}
