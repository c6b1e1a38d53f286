package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;
import io.lockstep.node.ExchangeNode;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.concurrent.AgentRunner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import static io.lockstep.aeronpatch.Reflection.field;
import static io.lockstep.aeronpatch.Reflection.read;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A follower gives up its leader while the log still flows, as it does when a network is slow and not dead. */
@Tag("system")
@Tag("slow")
@Timeout(240)
class AbandonedLeaderTest
{
    private static final int NODES = 3;
    private static final int FALSE_ALARMS = 5;

    @Test
    void shouldRejoinAfterEveryFalseAlarm() throws Exception
    {
        try (TestCluster cluster = TestCluster.launch(NODES))
        {
            final ExchangeNode follower = cluster.node((cluster.awaitReady() + 1) % NODES);
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            final TestTrading trading = new TestTrading(client);
            trading.setUp();
            final AtomicBoolean isDone = new AtomicBoolean();
            final CompletableFuture<Void> load = CompletableFuture.runAsync(() ->
            {
                while (!isDone.get())
                {
                    trading.stateHash();
                }
            });
            try
            {
                for (int i = 0; i < FALSE_ALARMS; i++)
                {
                    abandonLeader(follower);
                    final long position = follower.status().logPosition();
                    Await.until("the follower applies the log again", () -> follower.status().errorCount() > 0 ||
                        follower.isReady() && follower.status().logPosition() > position);
                    assertEquals(0, follower.status().errorCount(), "errors after false alarm " + i);
                }
            }
            finally
            {
                isDone.set(true);
                load.join();
            }
        }
    }

    @Test
    void shouldFailANodeWhoseServiceCannotJoinTheLog() throws Exception
    {
        try (TestCluster cluster = TestCluster.launch(NODES))
        {
            final int leader = cluster.awaitReady();
            final ExchangeNode follower = cluster.node((leader + 1) % NODES);
            Await.until("the term is committed", () -> follower.status().logPosition() > 0);
            final Object service = ((AgentRunner)read(read(follower, "container"), "serviceAgentRunner")).agent();

            final Field position = field(service.getClass(), "logPosition");
            final CompletableFuture<Void> kill = CompletableFuture.runAsync(() -> cluster.kill(leader));

            // Each entry that the old leader still commits sets the position right again.
            Await.until("the node fails, so that it is restarted", () ->
            {
                assertDoesNotThrow(() -> position.setLong(service, 1L << 40));
                return follower.hasFailed();
            });
            kill.join();
        }
    }

    static void abandonLeader(final ExchangeNode node) throws Exception
    {
        final ConsensusModule.Context context = ((ConsensusModule)read(node, "consensusModule")).context();
        final ConsensusInternals consensus = (ConsensusInternals)read(read(node, "leaderMover"), "consensus");
        final long elections = context.electionCounter().get();
        Await.until("a leader", () -> null != consensus.followedLeader());
        consensus.abandon(consensus.followedLeader(), "a false alarm");
        Await.until("an election", () -> context.electionCounter().get() > elections);
    }
}
