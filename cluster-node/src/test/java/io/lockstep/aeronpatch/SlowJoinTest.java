package io.lockstep.aeronpatch;

import io.aeron.Image;
import io.aeron.LogBuffers;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.driver.DutyCycleTracker;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.lockstep.node.ExchangeNode;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import static io.lockstep.aeronpatch.InterruptedRebuildTest.executor;
import static io.lockstep.aeronpatch.Reflection.field;
import static io.lockstep.aeronpatch.Reflection.read;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A follower on a slow host has to join its leader's log again. */
@Tag("system")
@Tag("slow")
@Timeout(240)
class SlowJoinTest
{
    private static final int NODES = 3;
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SET_UP_TIME = Duration.ofSeconds(6);

    private final AtomicInteger attempts = new AtomicInteger();
    private final ServiceHold serviceHold = new ServiceHold();
    private TestCluster cluster;
    private TestTrading trading;
    private int leaderId;
    private int followerId;
    private ExchangeNode follower;
    private ConsensusModule.Context context;
    private Object agent;
    private long delayedStateChangeNs;

    @BeforeEach
    void startCluster() throws ReflectiveOperationException
    {
        cluster = TestCluster.prepare(NODES);
        cluster.leaderTimeout(LEADER_TIMEOUT);
        for (int i = 0; i < NODES; i++)
        {
            cluster.start(i);
        }
        cluster.awaitReady();
        trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        trading.setUp();
        leaderId = cluster.awaitReady();
        followerId = (leaderId + 1) % NODES;
        follower = cluster.node(followerId);
        final ConsensusModule module = (ConsensusModule)read(follower, "consensusModule");
        context = module.context();
        agent = read(module, "conductor");
        final Object service = ((AgentRunner)read(read(follower, "container"), "serviceAgentRunner")).agent();
        field(service.getClass(), "dutyCycleTracker").set(service, serviceHold);
    }

    @AfterEach
    void closeCluster()
    {
        serviceHold.released.complete(null);
        cluster.close();
    }

    @Test
    void shouldJoinAlthoughEveryAttemptOutlastsTheLeaderTimeout() throws Exception
    {
        executor(follower).runAfterEachCycle(this::delaySetUp);

        // An attempt is not timed if the thread is descheduled until everything is in place.
        while (attempts.getAndSet(0) <= 1)
        {
            rejoin();
            Await.until("the follower has joined", follower::isReady);
        }

        Await.until("the timeout is restored", () -> LEADER_TIMEOUT.toNanos() == context.leaderHeartbeatTimeoutNs());
        // A task runs only after the previous duty cycle's hooks have returned.
        final FutureTask<Object> agentTimeoutNs = new FutureTask<>(() -> read(agent, "leaderHeartbeatTimeoutNs"));
        executor(follower).run(agentTimeoutNs);
        assertEquals(LEADER_TIMEOUT.toNanos(), agentTimeoutNs.get());
        cluster.awaitEvent(cluster.node(leaderId).status().eventSeq());
    }

    @Test
    void shouldFailANodeWhoseLogEndsBeforeItsServiceSubscribes() throws Exception
    {
        final AtomicBoolean isHeld = new AtomicBoolean();
        executor(follower).runAfterEachCycle(() ->
        {
            if (ElectionState.FOLLOWER_CATCHUP_AWAIT == state() && !isHeld.getAndSet(true))
            {
                serviceHold.hold();
            }
        });
        rejoin();
        final Thread thread = ((AgentRunner)read(read(follower, "consensusModule"), "conductorRunner")).thread();
        Await.until("the consensus module waits for the service",
            () -> isHeld.get() && isIn(thread, "awaitServicesReady"));
        final Image image = (Image)read(read(agent, "logAdapter"), "image");
        LogBufferDescriptor.isPublicationRevoked(((LogBuffers)read(image, "logBuffers")).metaDataBuffer(), true);
        Await.until("the stream has ended", image::isClosed);
        serviceHold.released.complete(null);
        final Object detector = read(follower, "joinStallDetector");
        field(detector.getClass(), "timeoutMs").setLong(detector, (Long)read(detector, "stalledMs") + 5_000);

        Await.until("the node fails, so that it is restarted", follower::hasFailed);
        assertTrue(isIn(thread, "awaitServicesReady"));

        cluster.stop(followerId);
        cluster.start(followerId);
        cluster.awaitEvent(cluster.node(cluster.awaitReady()).status().eventSeq());
    }

    /** A leader ends the catch-up once the follower has recorded the log. Its service may yet have to read it. */
    @Test
    void shouldJoinAlthoughTheCatchUpEndsBeforeTheServiceHasReadIt() throws Exception
    {
        final CompletableFuture<Void> hasRecorded = new CompletableFuture<>();
        final CompletableFuture<Void> isRevoked = new CompletableFuture<>();
        executor(follower).runAfterEachCycle(() ->
        {
            if (ElectionState.FOLLOWER_CATCHUP == state() && !hasRecorded.isDone())
            {
                serviceHold.hold();
                final long position = context.commitPositionCounter().get();
                Await.until("the consensus module is ahead of the service", () -> pollCatchUp() > position);
                hasRecorded.complete(null);
                isRevoked.join();
            }
        });
        rejoin();
        hasRecorded.get();
        final CountersReader leaders =
            ((ConsensusModule)read(cluster.node(leaderId), "consensusModule")).context().aeron().countersReader();
        revokeCatchUp();
        Await.until("the leader has closed the stream", () -> !hasCatchUpStream(leaders));
        isRevoked.complete(null);
        Await.until("the catch-up has ended", () -> ElectionState.FOLLOWER_CATCHUP != state());
        serviceHold.released.complete(null);

        final long position = cluster.node(leaderId).status().logPosition();
        Await.until("the follower applies the log",
            () -> follower.hasFailed() || follower.isReady() && follower.status().logPosition() >= position);
        assertFalse(follower.hasFailed());
    }

    /** Returns the commit position. */
    private long pollCatchUp()
    {
        final long nowNs = context.clusterClock().timeNanos();
        assertDoesNotThrow(() -> Reflection.method(agent.getClass(), "catchupPoll", long.class, long.class)
            .invoke(agent, read(read(agent, "election"), "notifiedCommitPosition"), nowNs));
        return context.commitPositionCounter().get();
    }

    private static boolean hasCatchUpStream(final CountersReader counters)
    {
        final List<String> labels = new ArrayList<>();
        counters.forEach((id, label) -> labels.add(label));
        return labels.stream().anyMatch((label) -> label.startsWith("snd-pos") && label.contains("catchup-followerId"));
    }

    /** The follower misses a part of the log before it canvasses, so it has to catch up. */
    private void rejoin() throws Exception
    {
        final AtomicBoolean hasMissed = new AtomicBoolean();
        executor(follower).runAfterEachCycle(() ->
        {
            if (ElectionState.CANVASS == state() && !hasMissed.getAndSet(true))
            {
                trading.stateHash();
            }
        });
        AbandonedLeaderTest.abandonLeader(follower);
    }

    /** Backdates each attempt, as if it had taken that long to create its subscription. */
    private void delaySetUp()
    {
        if (ElectionState.FOLLOWER_CATCHUP_AWAIT == state())
        {
            try
            {
                final Object election = read(agent, "election");
                final Field stateChangeNs = field(election.getClass(), "timeOfLastStateChangeNs");
                if (delayedStateChangeNs != stateChangeNs.getLong(election))
                {
                    delayedStateChangeNs = stateChangeNs.getLong(election) - SET_UP_TIME.toNanos();
                    stateChangeNs.setLong(election, delayedStateChangeNs);
                    attempts.incrementAndGet();
                }
            }
            catch (final ReflectiveOperationException ex)
            {
                throw Reflection.unreachable(ex);
            }
        }
    }

    /** Stops the service's thread at the start of a duty cycle. */
    private static final class ServiceHold extends DutyCycleTracker
    {
        private final CompletableFuture<Void> held = new CompletableFuture<>();
        private final CompletableFuture<Void> released = new CompletableFuture<>();
        private volatile boolean isRequested;

        void hold()
        {
            isRequested = true;
            held.join();
        }

        @Override
        public void reportMeasurement(final long durationNs)
        {
            if (isRequested)
            {
                held.complete(null);
                released.join();
            }
        }
    }

    private void revokeCatchUp() throws Exception
    {
        final Object leader = read(read(cluster.node(leaderId), "consensusModule"), "conductor");
        final FutureTask<Object> task =
            new FutureTask<>(() -> Reflection.method(leader.getClass(), "stopAllCatchups").invoke(leader));
        executor(cluster.node(leaderId)).run(task);
        task.get();
    }

    private ElectionState state()
    {
        return ElectionState.get(context.electionStateCounter());
    }

    static boolean isIn(final Thread thread, final String method)
    {
        return Arrays.stream(thread.getStackTrace()).anyMatch((frame) -> method.equals(frame.getMethodName()));
    }
}
