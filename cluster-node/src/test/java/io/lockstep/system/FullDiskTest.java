package io.lockstep.system;

import io.lockstep.node.PeerHttpClient;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Each of three nodes has a tmpfs, which the test resizes. Mounting needs root. */
@Tag("system")
@Timeout(180)
class FullDiskTest
{
    private static final int NODES = 3;

    private final List<Path> disks = new ArrayList<>();
    @TempDir
    private Path dir;
    private int orderCount;

    @AfterEach
    void unmount() throws Exception
    {
        for (final Path disk : disks)
        {
            run("umount", "--lazy", disk.toString());
        }
    }

    @Test
    void shouldRejectOrdersWhileNoMajorityHasRoomAndResume() throws Exception
    {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can mount a disk");
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            start(cluster);
            final int leader = cluster.awaitReady();
            final int first = (leader + 1) % NODES;
            final int second = (leader + 2) % NODES;
            TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            assertEquals(RejectCode.NONE, trading.deposit(1001, TestTrading.BTC, TestTrading.ONE, "funds"));
            resize(first, "250m");
            assertEquals(RejectCode.NONE, order(trading));

            // Both are below half of their reserve, so the senders are throttled too.
            resize(second, "250m");
            Await.until("the guard is set", () -> cluster.node(leader).status().isDiskFull());
            final long eventSeq = cluster.node(leader).status().eventSeq();
            for (int i = 0; i < 100; i++)
            {
                assertEquals(RejectCode.BUSY, order(trading));
            }
            assertEquals(eventSeq, cluster.node(leader).status().eventSeq());
            assertEquals(RejectCode.NONE, code(trading.cancel(1001, "o0")));
            assertEquals(RejectCode.NONE, trading.withdraw(1001, TestTrading.BTC, 1, "payout"));
            final String metrics = PeerHttpClient.get(cluster.node(second).configuration().self(), "/metrics");
            assertTrue(metrics.contains("\nlockstep_disk_days_left 0"), metrics);

            cluster.stop(leader);
            final int successor = cluster.awaitReady();
            trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            assertEquals(RejectCode.BUSY, order(trading));

            resize(first, "2g");
            resize(second, "2g");
            Await.until("the guard is lifted", () -> !cluster.node(successor).status().isDiskFull());
            assertEquals(RejectCode.NONE, order(trading));
        }
    }

    private void start(final TestCluster cluster) throws Exception
    {
        cluster.configure(Map.of("disk.reserve.percent", "5"));
        cluster.leaderTimeout(Duration.ofSeconds(5));
        for (int i = 0; i < NODES; i++)
        {
            final Path disk = Files.createDirectory(dir.resolve("disk" + i));
            run("mount", "-t", "tmpfs", "-o", "size=2g", "tmpfs", disk.toString());
            disks.add(disk);
            Files.createSymbolicLink(cluster.dataDir(i), disk);
            cluster.start(i);
        }
    }

    private RejectCode order(final TestTrading trading)
    {
        return code(trading.limit(1001, Side.SELL, 5_000_000, 1_000, "o" + orderCount++).get(0));
    }

    private static RejectCode code(final DirectBuffer reply)
    {
        return ExecutionReportDecoder.TEMPLATE_ID == new MessageHeaderDecoder().wrap(reply, 0).templateId() ?
            RejectCode.NONE : TestClient.result(reply).code();
    }

    private void resize(final int nodeId, final String size) throws Exception
    {
        run("mount", "-o", "remount,size=" + size, disks.get(nodeId).toString());
    }

    private static void run(final String... command) throws IOException, InterruptedException
    {
        assertEquals(0, new ProcessBuilder(command).inheritIO().start().waitFor(), String.join(" ", command));
    }
}
