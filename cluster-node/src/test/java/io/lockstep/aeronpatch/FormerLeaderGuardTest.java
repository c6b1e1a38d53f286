package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;
import io.lockstep.node.ExchangeNode;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Map;

import static io.lockstep.aeronpatch.Reflection.field;
import static io.lockstep.aeronpatch.Reflection.method;
import static io.lockstep.aeronpatch.Reflection.read;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Puts a follower into the state of a leader that returns from a partition, which one JVM cannot produce. */
@Tag("system")
@Timeout(120)
class FormerLeaderGuardTest
{
    private static final int NODES = 3;

    @Test
    void shouldNotDeposeTheLeaderOverOutdatedCanvassMessages() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.leaderTimeout(Duration.ofSeconds(10));
            cluster.configure(Map.of("leader.host.timeout.ms", "1000"));
            for (int i = 0; i < NODES; i++)
            {
                cluster.start(i);
            }
            final int leader = cluster.awaitReady();
            final ExchangeNode node = cluster.node((leader + 1) % NODES);
            final ConsensusModule module = (ConsensusModule)read(node, "consensusModule");
            final long termId = module.context().leadershipTermIdCounter().get();
            Await.until("the term is committed", () -> node.status().logPosition() > 0);

            final Object internals = read(read(node, "leaderMover"), "consensus");
            ((ConsensusThreadExecutor)read(internals, "executor")).run(() -> returnFromPartition(module, termId));

            assertEquals(leader, cluster.awaitReady());
            assertEquals(termId, module.context().leadershipTermIdCounter().get());
        }
    }

    private static void returnFromPartition(final ConsensusModule module, final long termId)
    {
        try
        {
            final Object agent = read(module, "conductor");
            final Class<?> type = agent.getClass();
            field(type, "leaderMember").set(agent, read(agent, "thisMember"));
            method(type, "enterElection", boolean.class, String.class).invoke(agent, false, "cut off by the test");
            for (int peer = 0; peer < NODES; peer++)
            {
                method(type, "onCanvassPosition", long.class, long.class, long.class, int.class, int.class)
                    .invoke(agent, termId, 0L, termId, peer, ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
            }
            final Object election = read(agent, "election");
            method(election.getClass(), "doWork", long.class)
                .invoke(election, module.context().clusterClock().timeNanos());
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }
}
