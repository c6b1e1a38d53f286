package io.lockstep.node.clock;

import io.aeron.cluster.service.Cluster;
import io.lockstep.clock.SlewedClock;
import io.lockstep.node.integrity.Watermark;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Real nodes, each with a system clock of its own. */
@Tag("system")
@Timeout(180)
class WrongClockTest
{
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration HOUR = Duration.ofHours(1);
    /** Less than the smallest error of a clock in these tests. */
    private static final long NEAR_NS = Duration.ofMinutes(1).toNanos();
    private static final int MESSAGE_BYTES = 10_000;

    private TestCluster cluster = TestCluster.prepare(3);
    private TestClient client;
    private TestTrading trading;
    private int depositCount;

    @AfterEach
    void close()
    {
        cluster.close();
    }

    /** Node 0 would otherwise win the first election. */
    @ParameterizedTest
    @ValueSource(strings = {"P365D", "-P365D"})
    void shouldNotElectANodeThatStartsWithAWrongClock(final Duration offset)
    {
        cluster.setClock(0, offset);
        final int leader = startAndSetUp(0, 1, 2);

        assertNotEquals(0, leader);
        assertRightTime(leader);
    }

    @Test
    void shouldLeadWithTheRightTimeOnceASlowClockIsStepped() throws IOException
    {
        cluster.setClock(0, HOUR.negated());
        cluster.start(1);
        cluster.start(2);
        cluster.awaitReady();
        startAndSetUp(0);

        cluster.setClock(0, Duration.ZERO);
        moveLeaderTo(0);
        assertRightTime(0);
    }

    @Test
    void shouldResignWithoutMovingTimeIfOnlyTheLeaderSteps()
    {
        final int leader = startAndSetUp(0, 1, 2);
        final long sessionId = client.sessionId();

        cluster.setClock(leader, Duration.ofMinutes(2));
        Await.until("the leader resigns", () ->
        {
            client.poll();
            return Cluster.Role.LEADER != cluster.node(leader).role();
        });
        final int next = cluster.awaitReady();

        assertNotEquals(leader, next);
        assertRightTime(next);
        assertEquals(sessionId, client.sessionId());
    }

    /** A laptop's suspend looks like the first step. The second must not stop the ticks. */
    @Test
    void shouldFollowAStepOfAllClocksWithoutATimeout()
    {
        cluster.leaderTimeout(Duration.ofSeconds(10));
        cluster.followClocksAtOnce();
        final int leader = startAndSetUp(0, 1, 2);
        final long sessionId = client.sessionId();
        final long termId = status(leader).leadershipTermId();

        for (final Duration offset : new Duration[]{HOUR, Duration.ZERO})
        {
            IntStream.range(0, 3).forEach((nodeId) -> cluster.setClock(nodeId, offset));
            IntStream.range(0, 3).forEach((nodeId) -> awaitTickAt(nodeId, offset));
            assertEquals(RejectCode.NONE, deposit());
        }
        assertEquals(termId, status(leader).leadershipTermId());
        assertEquals(sessionId, client.sessionId());
        IntStream.range(0, 3).forEach((nodeId) -> assertEquals(0, status(nodeId).errorCount()));
    }

    @Test
    void shouldLeaveNoTraceOfAShortStepOfAllClocks()
    {
        final int leader = startAndSetUp(0, 1, 2);

        IntStream.range(0, 3).forEach((nodeId) -> cluster.setClock(nodeId, HOUR));
        // Without the debounce, the nodes would follow within a few ticks.
        IntStream.range(0, 10).forEach((ignore) -> awaitTickAt(leader, Duration.ZERO));
        IntStream.range(0, 3).forEach((nodeId) -> cluster.setClock(nodeId, Duration.ZERO));

        assertRightTime(cluster.awaitReady());
    }

    @Test
    @Tag("slow")
    void shouldElectAnotherNodeAlthoughTheWrongOneHasTheLongestLog()
    {
        final int wrong = stopWithLongestLog();
        cluster.setClock(wrong, YEAR);
        IntStream.range(0, 3).forEach((i) -> cluster.start((wrong + i) % 3));
        final int leader = cluster.awaitReady();

        assertNotEquals(wrong, leader);
        assertRightTime(leader);
        awaitTickAt(wrong, Duration.ZERO);
    }

    /** Raft can elect only the wrong node, and no majority of clocks contradicts it. */
    @ParameterizedTest
    @ValueSource(strings = {"P365D", "-PT1H"})
    @Tag("slow")
    void shouldTakeTheSaferOfTwoClocks(final Duration offset)
    {
        final int wrong = stopWithLongestLog();
        cluster.setClock(wrong, offset);
        cluster.start(wrong);
        cluster.start((wrong + 1) % 3);

        assertEquals(wrong, cluster.awaitReady());
        assertRightTime(wrong);
    }

    /** One node is its own majority. */
    @Test
    void shouldMoveMoneyAgainOnceAMajorityThatWasAheadIsCorrected()
    {
        cluster.close();
        cluster = TestCluster.prepare(1);
        cluster.followClocksAtOnce();
        startAndSetUp(0);
        assertEquals(RejectCode.NONE, trading.withdraw(1001, TestTrading.BTC, 5, "before"));
        cluster.stop(0);
        cluster.setClock(0, YEAR);
        cluster.start(0);
        cluster.awaitReady();
        connect();
        assertEquals(RejectCode.STALE_REQUEST, deposit());

        cluster.setClock(0, Duration.ZERO);
        awaitTickAt(0, Duration.ZERO);
        assertEquals(RejectCode.NONE, deposit());
        assertEquals(RejectCode.NONE, trading.withdraw(1001, TestTrading.BTC, 5, "after"));
        final long eventSeq = status(0).eventSeq();
        assertEquals(RejectCode.NONE, trading.withdraw(1001, TestTrading.BTC, 5, "before"));
        assertEquals(eventSeq, status(0).eventSeq(), "the retry is a duplicate");
    }

    private int startAndSetUp(final int... nodeIds)
    {
        IntStream.of(nodeIds).forEach(cluster::start);
        final int leader = cluster.awaitReady();
        connect();
        trading.setUp();
        return leader;
    }

    private void connect()
    {
        client = cluster.connect(TestPrincipals.GATEWAY);
        trading = new TestTrading(client);
    }

    /** Stops all nodes, and returns the one that has entries which the others lack. */
    private int stopWithLongestLog()
    {
        // A leader without followers takes commands until then.
        cluster.leaderTimeout(Duration.ofMinutes(1));
        final int leader = startAndSetUp(0, 1, 2);
        awaitTickAt(leader, Duration.ZERO);
        // Followers that stop cleanly disconnect the log, and the leader then appends nothing.
        cluster.kill((leader + 1) % 3);
        cluster.kill((leader + 2) % 3);
        final long longerPosition = appendedPosition(leader) + MESSAGE_BYTES;
        IntStream.range(0, 50).forEach((i) -> client.send(new UnsafeBuffer(new byte[MESSAGE_BYTES]), MESSAGE_BYTES));
        Await.until("the leader has appended them", () -> appendedPosition(leader) >= longerPosition);
        cluster.kill(leader);
        client.close();
        client = null;
        cluster.leaderTimeout(Duration.ofSeconds(1));
        return leader;
    }

    private long appendedPosition(final int nodeId)
    {
        return Watermark.read(cluster.dataDir(nodeId)).appendedPosition();
    }

    private void moveLeaderTo(final int nodeId) throws IOException
    {
        while (cluster.awaitReady() != nodeId)
        {
            final long termId = status(nodeId).leadershipTermId();
            Files.createFile(cluster.dataDir(nodeId).resolve("move-leader-to-" + nodeId));
            Await.until("a new term", () -> status(nodeId).leadershipTermId() > termId);
        }
    }

    private ServiceStatus status(final int nodeId)
    {
        return cluster.node(nodeId).status();
    }

    private RejectCode deposit()
    {
        return trading.deposit(1001, TestTrading.BTC, 1, "d" + depositCount++);
    }

    /** Waits for two ticks, so that the second one was scheduled by that time too. */
    private void awaitTickAt(final int nodeId, final Duration offset)
    {
        for (int i = 0; i < 2; i++)
        {
            final long beforeNs = status(nodeId).counters().tickTimeNs();
            Await.until("a tick at an offset of " + offset, () ->
            {
                client.poll();
                final long tickNs = status(nodeId).counters().tickTimeNs();
                return tickNs != beforeNs && isNear(tickNs - offset.toNanos());
            });
        }
    }

    private void assertRightTime(final int leader)
    {
        if (null == client)
        {
            connect();
        }
        assertEquals(RejectCode.NONE, deposit());
        assertTrue(isNear(status(leader).termStart().timeNs()), "the term's first entry has the right time");
        awaitTickAt(leader, Duration.ZERO);
        assertTrue(isNear(status(leader).counters().clusterTimeNs()), "no entry was ahead");
    }

    private static boolean isNear(final long timeNs)
    {
        return Math.abs(timeNs - SlewedClock.systemNs()) < NEAR_NS;
    }
}
