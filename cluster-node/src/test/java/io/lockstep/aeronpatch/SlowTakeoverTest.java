package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.DefaultNameResolver;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NameResolver;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.concurrent.AgentRunner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import static io.lockstep.aeronpatch.Reflection.field;
import static io.lockstep.aeronpatch.Reflection.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A leader needs longer than the leader timeout to open the reply channels of its sessions. */
@Tag("system")
@Timeout(120)
class SlowTakeoverTest
{
    private static final int NODES = 3;
    private static final int SESSIONS = 16;
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration TIME_PER_CHANNEL = Duration.ofMillis(150);

    private final CompletableFuture<Takeover> firstTakeover = new CompletableFuture<>();
    private final CompletableFuture<Void> testEnded = new CompletableFuture<>();
    private final AtomicInteger slowLookupCount = new AtomicInteger();
    private TestCluster cluster;
    private int oldLeaderId;

    private record Takeover(int nodeId, long termId)
    {
    }

    @BeforeEach
    void startCluster()
    {
        cluster = TestCluster.prepare(NODES);
        cluster.leaderTimeout(LEADER_TIMEOUT);
        // Otherwise the driver timeout would end a takeover that is stuck.
        cluster.configure(Map.of("pause.limit.ms", "300000"));
        for (int i = 0; i < NODES; i++)
        {
            cluster.start(i);
        }
        oldLeaderId = cluster.awaitReady();
    }

    @AfterEach
    void closeCluster()
    {
        testEnded.complete(null);
        cluster.close();
    }

    @Test
    void shouldKeepALeaderThatMakesProgress() throws Exception
    {
        final List<TestClient> clients = new ArrayList<>();
        for (int i = 0; i < SESSIONS; i++)
        {
            clients.add(cluster.connect(TestPrincipals.GATEWAY));
            clients.forEach(TestClient::poll);
        }

        assertKeepsLeading(failOver(TIME_PER_CHANNEL));
        assertTrue(slowLookupCount.get() >= SESSIONS, slowLookupCount + " slow lookups");
    }

    @Test
    void shouldAbandonALeaderThatIsStuck() throws Exception
    {
        cluster.connect(TestPrincipals.GATEWAY);
        final int leaderId = failOver(Duration.ofHours(1)).nodeId();
        final int followerId = NODES - oldLeaderId - leaderId;
        final ConsensusModule.Context follower = module(followerId).context();
        final long electionCount = follower.electionCounter().get();

        Await.until("the follower starts an election", () -> follower.electionCounter().get() > electionCount);
    }

    private Takeover failOver(final Duration timePerChannel) throws Exception
    {
        for (int nodeId = 0; nodeId < NODES; nodeId++)
        {
            final Object conductor = read(read(driver(nodeId).context(), "driverConductorProxy"), "driverConductor");
            field(conductor.getClass(), "nameResolver").set(conductor, new SlowResolver(nodeId, timePerChannel));
        }
        cluster.kill(oldLeaderId);
        return firstTakeover.get();
    }

    private void assertKeepsLeading(final Takeover takeover) throws ReflectiveOperationException
    {
        cluster.awaitReady();
        new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).stateHash();
        assertEquals(takeover.termId(), module(takeover.nodeId()).context().leadershipTermIdCounter().get());
    }

    private ConsensusModule module(final int nodeId) throws ReflectiveOperationException
    {
        return (ConsensusModule)read(cluster.node(nodeId), "consensusModule");
    }

    private MediaDriver driver(final int nodeId) throws ReflectiveOperationException
    {
        return (MediaDriver)read(cluster.node(nodeId), "mediaDriver");
    }

    /** Is slow only during a takeover, so that the other steps of the election meet their timeouts. */
    private final class SlowResolver extends DefaultNameResolver
    {
        private final ConsensusModule module;
        private final Thread consensusThread;
        private final Duration delay;
        private final NameResolver resolver;

        SlowResolver(final int nodeId, final Duration delay) throws ReflectiveOperationException
        {
            this.delay = delay;
            resolver = driver(nodeId).context().nameResolver();
            module = module(nodeId);
            consensusThread = ((AgentRunner)read(module, "conductorRunner")).thread();
        }

        @Override
        public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution)
        {
            if (SlowJoinTest.isIn(consensusThread, "prepareSessionsForNewTerm"))
            {
                final ConsensusModule.Context context = module.context();
                slowLookupCount.incrementAndGet();
                firstTakeover.complete(
                    new Takeover(context.clusterMemberId(), context.leadershipTermIdCounter().get()));
                testEnded.copy().completeOnTimeout(null, delay.toMillis(), TimeUnit.MILLISECONDS).join();
            }
            return resolver.resolve(name, uriParamName, isReResolution);
        }
    }
}
