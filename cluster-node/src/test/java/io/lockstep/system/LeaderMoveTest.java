package io.lockstep.system;

import io.aeron.cluster.service.Cluster;
import io.lockstep.net.StatusServer;
import io.lockstep.node.ExchangeNode;
import io.lockstep.node.NodeConfiguration;
import io.lockstep.node.PeerHttpClient;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The leader timeout is long, so every election is one that a file has asked for. */
@Tag("system")
@Timeout(120)
class LeaderMoveTest
{
    private static final int NODES = 3;

    @Test
    void shouldMoveTheLeaderOnlyForAFileOnAnyNode() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.leaderTimeout(Duration.ofSeconds(10));
            for (int i = 0; i < NODES; i++)
            {
                cluster.start(i);
            }
            cluster.awaitReady();
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();

            // The file lies on the leader, on the third node and on the target, in turn.
            for (int asked = 0; asked < NODES; asked++)
            {
                final int leader = cluster.awaitReady();
                final ExchangeNode old = cluster.node(leader);
                trading.limit(1001, Side.SELL, 5_000_000, 10_000, "inTerm" + asked);
                final long termId = old.status().leadershipTermId();
                for (int from = 0; from <= NODES; from++)
                {
                    assertEquals("", PeerHttpClient.get(old.configuration().self(), "/leader-notify?from=" + from));
                }
                trading.limit(1001, Side.SELL, 5_000_000, 10_000, "before" + asked);
                assertEquals(termId, old.status().leadershipTermId());

                final int target = (leader + 2) % NODES;
                final Path file = cluster.dataDir((leader + asked) % NODES).resolve("move-leader-to-" + target);
                if (0 == asked)
                {
                    createWhileBusy(file, cluster.node(target));
                }
                else
                {
                    Files.createFile(file);
                }
                Await.until("a new term", () -> old.status().leadershipTermId() > termId);
                cluster.awaitReady();
                assertEquals(Cluster.Role.LEADER, cluster.node(target).role());
                assertEquals(OrderStatus.NEW, TestClient.report(trading.query(1001, "before" + asked)).orderStatus());
            }
        }
    }

    /** Half requests occupy the peer's status server, until a request that follows the move's has timed out. */
    private static void createWhileBusy(final Path file, final ExchangeNode node) throws IOException
    {
        final NodeConfiguration.Member peer = node.configuration().self();
        final List<Socket> stalled = new ArrayList<>();
        try
        {
            for (int i = 0; i < StatusServer.THREADS; i++)
            {
                stalled.add(new Socket(peer.host(), node.httpPort()));
                stalled.get(i).getOutputStream().write('G');
            }
            Await.until("the peer is busy", () -> PeerHttpClient.get(peer, "/livez").isEmpty());
            Files.createFile(file);
            Await.until("the file is taken", () -> Files.notExists(file));
            assertEquals("", PeerHttpClient.get(peer, "/livez") + PeerHttpClient.get(peer, "/livez"));
        }
        finally
        {
            CloseHelper.closeAll(stalled);
        }
    }
}
