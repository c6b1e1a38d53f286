package io.lockstep.system;

import io.lockstep.json.Json;
import io.lockstep.node.storage.SnapshotTrigger;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.NodeProcesses;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

/**
 * Times a node's start on many events, interleaved with that of an earlier release on the same folder. So each also
 * reads what the other has written, as after a rollback.
 */
@Tag("long")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class NodeStartTest
{
    private static final long EVENT_BYTES = Long.getLong("start.megabytes", 10_000) << 20;
    private static final int ROUNDS = Integer.getInteger("start.rounds", 7);
    private static final long PRICE = 5_000_000;
    private static final long QUANTITY = 1_000_000;
    private static final int ICEBERGS = 10;

    private NodeProcesses nodes;

    @Test
    void shouldStartOnWhatEitherReleaseHasLeft(@TempDir final Path dir) throws IOException
    {
        final String checkout = System.getProperty("start.release");
        assertNotNull(checkout, "-Dstart.release must name a built checkout");
        final String released = NodeProcesses.classPathWith(
            Stream.of("cluster-node", "sbe-schemas/runtime", "sbe-schemas")
            .map((module) -> Path.of(checkout, module, "target", "classes")).toArray(Path[]::new));
        nodes = new NodeProcesses(dir).jvmOptions(NodeProcesses.BASIC_OPTIONS);
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            cluster.configure(Map.of("snapshot.mode", "pause"));
            nodes.start(cluster, 0, released);
            nodes.awaitReady(0);
            fill(cluster);
            cluster.forceToDisk();
            for (final boolean isKilled : List.of(false, true))
            {
                final List<Long> ownMs = new ArrayList<>();
                final List<Long> releasedMs = new ArrayList<>();
                for (int round = 0; round <= ROUNDS; round++)
                {
                    ownMs.add(restart(cluster, System.getProperty("java.class.path"), isKilled));
                    assertEquals(0, status("repairs"));
                    releasedMs.add(restart(cluster, released, isKilled));
                }
                System.out.printf("start after %s with %d MB of events, median: %d ms, the release %d ms; %s, %s%n",
                    isKilled ? "SIGKILL" : "SIGTERM", status("eventPosition") >> 20, median(ownMs), median(releasedMs),
                    ownMs, releasedMs);
            }
        }
        finally
        {
            nodes.close();
        }
    }

    private void fill(final TestCluster cluster)
    {
        final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
        final TestTrading trading = new TestTrading(client);
        trading.setUpAtFirstLevel();
        client.batchesPerPoll(1_000);
        assertEquals(RejectCode.NONE, trading.deposit(1001, TestTrading.BTC, 1_000_000 * TestTrading.ONE, "more-1"));
        assertEquals(
            RejectCode.NONE, trading.deposit(1002, TestTrading.USDT, 50_000_000_000L * TestTrading.ONE, "more-2"));
        for (int round = 0; 0 != round % 100 || status("eventPosition") < EVENT_BYTES; round++)
        {
            for (int i = 0; i < ICEBERGS; i++)
            {
                trading.sendIceberg(1001, PRICE, QUANTITY, round + "-" + i);
            }
            trading.limit(1002, Side.BUY, PRICE, ICEBERGS * QUANTITY, "buy-" + round);
            client.discardReplies();
            if (0 == round % 1_000)
            {
                System.out.println((status("eventPosition") >> 20) + " MB of events");
            }
        }
        new SnapshotTrigger(cluster.dataDir(0)).request();
        Await.until("a snapshot", () -> status("snapshotCount") > 0);
    }

    /** Returns the milliseconds from the start of the process until it is ready. */
    private long restart(final TestCluster cluster, final String classPath, final boolean isKilled) throws IOException
    {
        final long eventSeq = status("eventSeq");
        if (isKilled)
        {
            nodes.kill(0);
        }
        else
        {
            nodes.stop(0);
        }
        // A killed driver's files would make its successor wait.
        IoUtil.delete(new File(cluster.properties(0).getProperty("aeron.dir")), true);

        final long beginNs = System.nanoTime();
        nodes.start(cluster, 0, classPath);
        nodes.awaitReady(0);
        final long durationMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs);
        assertEquals(eventSeq, status("eventSeq"));
        return durationMs;
    }

    private long status(final String field)
    {
        return Json.number(Json.asObject(Json.parse(nodes.read(0, "/status"))).get(field));
    }

    /** The first round warms the page cache, and writes what the other release has none of. */
    private static long median(final List<Long> values)
    {
        return values.stream().skip(1).sorted().toList().get(ROUNDS / 2);
    }
}
