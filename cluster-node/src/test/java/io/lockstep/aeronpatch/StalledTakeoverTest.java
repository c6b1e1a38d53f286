package io.lockstep.aeronpatch;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CatchupPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Keeps the winner of an election among three nodes from getting its quorum. */
@Tag("system")
@Tag("slow")
@Timeout(180)
class StalledTakeoverTest
{
    private static final int NODES = 3;
    private static final int ACK = AppendPositionDecoder.TEMPLATE_ID;
    private static final int CANVASS = CanvassPositionDecoder.TEMPLATE_ID;
    private static final int NEW_TERM = NewLeadershipTermDecoder.TEMPLATE_ID;
    private static final int COMMIT = CommitPositionDecoder.TEMPLATE_ID;

    private TestCluster cluster;
    private TestTrading trading;
    private LossyNode leader;
    private LossyNode follower;
    private LossyNode third;
    private volatile boolean mayFollowersStand;

    @BeforeEach
    void startCluster() throws Exception
    {
        cluster = TestCluster.prepare(NODES);
        final List<LossyNode> nodes = LossyNode.startAll(cluster, NODES);
        leader = nodes.get(0);
        follower = nodes.get(1);
        third = nodes.get(2);
        follower.standsWhile(() -> mayFollowersStand);
        third.standsWhile(() -> mayFollowersStand);
        trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        trading.setUp();
    }

    @AfterEach
    void closeCluster()
    {
        cluster.close();
    }

    @ParameterizedTest(name = "it waits in {0}")
    @EnumSource(names = {"LEADER_LOG_REPLICATION", "LEADER_READY"})
    void shouldElectAnotherLeaderIfTheWinnerHearsNothing(final ElectionState state) throws Exception
    {
        appendAnOrderThatOnlyTheLeaderHas();
        final CompletableFuture<Long> wonTermId = new CompletableFuture<>();
        leader.runOnce(() -> state == leader.state(), () ->
        {
            leader.hearsOnly();
            wonTermId.complete(leader.votedTermId());
        });
        electTheLeaderAgain();
        final long termId = wonTermId.get();
        mayFollowersStand = true;

        Await.until("a follower leads", () -> follower.isLeading() || third.isLeading());

        leader.loses();
        Await.until("the winner has joined", () -> leader.node.isReady() && leader.termId() > termId);
        assertTakesCommands();
    }

    /** The winner gets no clock probes, as from a follower of release 0.7.0. */
    @Test
    void shouldKeepAWinnerWhoseFollowerCopiesSlowly() throws Exception
    {
        cluster.stop(third.id);
        appendAnOrderThatOnlyTheLeaderHas();
        final AtomicLong withheldBytes =
            leader.hearsAcksAdvanceByteByByte(leader.heartbeatsInTakeoverTimeout() * 5 / 4);
        final CompletableFuture<Long> wonTermId = new CompletableFuture<>();
        leader.runOnce(leader::isElected, () ->
        {
            leader.hearsOnly(ACK);
            wonTermId.complete(leader.votedTermId());
        });
        electTheLeaderAgain();
        final long termId = wonTermId.get();

        Await.until("the copy has ended, or the winner has stepped down",
            () -> 0 == withheldBytes.get() || !leader.isElected());
        leader.loses();

        cluster.awaitReady();
        assertEquals(termId, leader.termId());
    }

    @Test
    void shouldReleaseAnOldFollowerThatHasCopiedInTheWinnersEarlierTerm() throws Exception
    {
        leaveAnOldFollowerInAnEarlierTerm(ElectionState.FOLLOWER_LOG_REPLICATION);

        assertTakesCommands();
    }

    /** A follower of 0.7.0 that replays only a part of its log forgets its last term, and then truncates that term. */
    @Test
    void shouldSendNoCommitPositionToAnOldFollowerAndResumeAfterItsRestart() throws Exception
    {
        leaveAnOldFollowerInAnEarlierTerm(ElectionState.FOLLOWER_REPLAY);
        Await.until("the winner has stopped waiting", () -> !leader.isElected());
        assertEquals(ElectionState.FOLLOWER_REPLAY, follower.state());

        leader.loses();
        cluster.stop(follower.id);
        cluster.start(follower.id);

        assertTakesCommands();
    }

    /** The follower acts as one of release 0.7.0. The leader gets its acknowledgements only in its next term. */
    private void leaveAnOldFollowerInAnEarlierTerm(final ElectionState state) throws Exception
    {
        follower.dropGuards();
        if (ElectionState.FOLLOWER_REPLAY == state)
        {
            follower.loses(COMMIT);
            final long position = sendAnOrder();
            Await.until("the follower has the order", () -> follower.recordedPosition() > position);
        }
        else
        {
            appendAnOrderThatOnlyTheLeaderHas();
        }
        third.loses(NEW_TERM, COMMIT);
        leader.losesIf((id) -> ACK == id ||
            CANVASS == id && ElectionState.CANVASS != leader.state() && ElectionState.NOMINATE != leader.state());
        leader.runOnce(leader::isElected, leader::forgetPeerPositions);
        electTheLeaderAgain();
        Await.until("the follower waits", () -> state == follower.state());
        follower.loses();
        final long termId = leader.votedTermId();
        leader.restartElection();
        Await.until("the leader has won again", () -> leader.votedTermId() > termId && leader.isElected());

        cluster.stop(third.id);
        // Release 0.7.0 sends no clock probes.
        leader.hearsOnly(ACK, CANVASS, VoteDecoder.TEMPLATE_ID, CatchupPositionDecoder.TEMPLATE_ID);
    }

    private void appendAnOrderThatOnlyTheLeaderHas() throws Exception
    {
        leader.keepQuorum();
        for (final LossyNode node : List.of(follower, third))
        {
            if (null != cluster.node(node.id))
            {
                node.ignoresLeader(leader);
                AbandonedLeaderTest.abandonLeader(node.node);
                Await.until("the follower has left", () -> ElectionState.CANVASS == node.state());
            }
        }
        sendAnOrder();
    }

    /** Returns the position at which the leader's log ended before. */
    private long sendAnOrder()
    {
        final long position = leader.publishedPosition();
        trading.sendLimit(1002, Side.BUY, 5_000_000, 100_000, "before-election");
        Await.until("the leader has the order", () -> leader.recordedPosition() > position);
        return position;
    }

    private void electTheLeaderAgain()
    {
        final long termId = leader.termId();
        Await.until("the leader resigns", leader::resign);
        Await.until("the leader stands", () -> leader.votedTermId() > termId);
        follower.hearsEveryLeader();
        third.hearsEveryLeader();
    }

    private void assertTakesCommands()
    {
        cluster.awaitReady();
        trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        assertEquals(RejectCode.NONE, trading.deposit(1001, TestTrading.BTC, TestTrading.ONE, "after-election"));
    }
}
