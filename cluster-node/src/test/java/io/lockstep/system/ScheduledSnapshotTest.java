package io.lockstep.system;

import io.lockstep.node.SnapshotMode;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Real nodes take snapshots on schedule, without a request. */
@Tag("system")
@Tag("slow")
@Timeout(240)
class ScheduledSnapshotTest
{
    private static final long PRICE = 5_000_000;
    private static final long QUANTITY = 10_000;
    private static final Pattern POSITION =
        Pattern.compile("\"snapshotLogPosition\":(-?\\d+),\"snapshotAgeSeconds\":\\d+");

    private static final Pattern DURATION =
        Pattern.compile("(?m)^clustered_service_max_snapshot_duration(?:\\{.*\\})? (\\S+)$");

    private final HttpClient http = HttpClient.newHttpClient();

    /** As /status tells it; -1 as long as there is none. */
    private long snapshotPosition(final TestCluster cluster, final int nodeId)
    {
        final Matcher matcher = POSITION.matcher(get(cluster, nodeId, "/status"));
        return matcher.find() ? Long.parseLong(matcher.group(1)) : -1;
    }

    /** Whether the service itself has ever taken a snapshot. */
    private boolean hasStoodStill(final TestCluster cluster, final int nodeId)
    {
        final Matcher matcher = DURATION.matcher(get(cluster, nodeId, "/metrics"));
        assertTrue(matcher.find(), "the metric is there");
        return Double.parseDouble(matcher.group(1)) > 0;
    }

    private String get(final TestCluster cluster, final int nodeId, final String path)
    {
        try
        {
            return http.send(
                HttpRequest.newBuilder(
                    URI.create("http://127.0.0.1:" + cluster.node(nodeId).httpPort() + path)).build(),
                HttpResponse.BodyHandlers.ofString()).body();
        }
        catch (final IOException | InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    @ParameterizedTest
    @CsvSource({"PAUSE, 3, 500", "BACKGROUND, 1, 5000"})
    void shouldStartFromASnapshotAndReplayNothingBeforeIt(
        final SnapshotMode mode, final int nodes, final int intervalMs)
    {
        try (TestCluster cluster = TestCluster.prepare(nodes))
        {
            cluster.snapshotMode(mode);
            cluster.snapshotEvery(Duration.ofMillis(intervalMs));
            startNodes(cluster, 0, nodes);
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            trading.limit(1001, Side.SELL, PRICE, QUANTITY, "resting");
            final StateHashReportDecoder before = TestClient.stateHashReport(trading.stateHash());
            for (int i = 0; i < nodes; i++)
            {
                final int nodeId = i;
                Await.until("snapshot of node " + i + " behind the state hash",
                    () -> snapshotPosition(cluster, nodeId) > before.logPosition());
                assertEquals(1, cluster.node(i).status().stateHashCount());
                assertEquals(SnapshotMode.PAUSE == mode, hasStoodStill(cluster, i), "node " + i + " stood still");
            }
            if (nodes > 1)
            {
                assertReportsTermAfterRestart(cluster, (cluster.awaitReady() + 1) % nodes);
            }
            for (int i = 0; i < nodes; i++)
            {
                cluster.stop(i);
            }

            cluster.snapshotEvery(Duration.ZERO);
            // One node of three has no quorum, so no entry follows the snapshot.
            cluster.start(0);
            Await.until("the snapshot is loaded", cluster.node(0).status()::isStarted);
            assertTrue(cluster.node(0).status().logPosition() > before.logPosition(), "the snapshot's position");
            startNodes(cluster, 1, nodes);
            for (int i = 0; i < nodes; i++)
            {
                assertEquals(0, cluster.node(i).status().stateHashCount(), "nothing before the snapshot is replayed");
                assertTrue(snapshotPosition(cluster, i) > before.logPosition(), "the node still knows the snapshot");
            }
            final StateHashReportDecoder after = TestClient.stateHashReport(trading.stateHash());
            assertEquals(before.stateHash(), after.stateHash());
            assertEquals(before.eventSeq() + 1, after.eventSeq(), "a state hash is an event");
        }
    }

    /** A follower rejoins its term, whose first entry lies before the snapshot. */
    private void assertReportsTermAfterRestart(final TestCluster cluster, final int nodeId)
    {
        cluster.stop(nodeId);
        cluster.start(nodeId);
        Await.until(() -> "the leader's term in " + get(cluster, nodeId, "/status"), () ->
        {
            final int leader = cluster.awaitReady();
            final long termId = cluster.node(leader).status().leadershipTermId();
            return get(cluster, nodeId, "/status").contains(
                "\"leaderId\":" + leader + ",\"raftTermId\":" + termId + ",\"leadershipTermId\":" + termId + ",");
        });
    }

    private static void startNodes(final TestCluster cluster, final int firstId, final int nodes)
    {
        for (int i = firstId; i < nodes; i++)
        {
            cluster.start(i);
        }
        cluster.awaitReady();
    }
}
