package io.lockstep.aeronpatch;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.service.Cluster;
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

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Interrupts the takeover of a new leader among five nodes. */
@Tag("system")
@Tag("slow")
@Timeout(180)
class InterruptedTakeoverTest
{
    private static final int NODES = 5;
    private static final int MAJORITY = 3;

    private TestCluster cluster;
    private List<LossyNode> nodes = List.of();
    private TestTrading trading;
    private LossyNode leader;

    @BeforeEach
    void startCluster() throws Exception
    {
        cluster = TestCluster.prepare(NODES);
        nodes = LossyNode.startAll(cluster, NODES);
        leader = nodes.get(0);
        trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        trading.setUp();
    }

    @AfterEach
    void closeCluster()
    {
        nodes.forEach(LossyNode::resume);
        cluster.close();
    }

    @Test
    void shouldElectAgainIfTheWinnerDiesBeforeItAnnouncesItsCommitPosition() throws Exception
    {
        final CountDownLatch waitingFollowers = new CountDownLatch(MAJORITY);
        for (final LossyNode node : nodes)
        {
            node.loses(CommitPositionDecoder.TEMPLATE_ID);
            node.runOnce(() -> ElectionState.FOLLOWER_REPLAY == node.state(), waitingFollowers::countDown);
        }
        sendAnOrderThatTheLeaderApplies();
        leader.resign();
        waitingFollowers.await();

        nodes.stream().filter((it) -> Cluster.Role.LEADER == it.node.role() || it.isElected()).findFirst()
            .ifPresent((winner) -> cluster.kill(winner.id));
        nodes.forEach(LossyNode::loses);

        assertTakesCommands();
    }

    @Test
    void shouldFollowALaterLeaderIfNobodyHasHeardOfItsOwnWin() throws Exception
    {
        final AtomicReference<LossyNode> firstWinner = new AtomicReference<>();
        for (final LossyNode node : nodes)
        {
            node.pauseOnce(() -> node.isElected() && firstWinner.compareAndSet(null, node));
        }
        Await.until("the leader resigns", leader::resign);
        Await.until("a node has won", () -> null != firstWinner.get());
        final LossyNode winner = firstWinner.get();
        final long wonTermId = winner.votedTermId();
        Await.until("the others are in a later term",
            () -> nodes.stream().allMatch((it) -> it == winner || it.node.isReady() && it.termId() > wonTermId));

        winner.resume();

        Await.until("the first winner has joined", winner.node::isReady);
        assertTrue(winner.termId() > wonTermId);
        assertTakesCommands();
    }

    @Test
    void shouldCountAFollowerThatRestartsBeforeItsFirstAcknowledgementArrives() throws Exception
    {
        final List<LossyNode> majority = nodes.subList(1, 1 + MAJORITY);
        cluster.stop(nodes.get(NODES - 1).id);
        // With entries left to apply, a follower would record the next term only after its acknowledgement.
        leader.pauseOnce(() -> majority.stream().allMatch((it) -> it.commitPosition() == leader.publishedPosition()));
        Await.until("the leader is paused", leader::isPaused);
        final long termId = leader.termId();
        final CompletableFuture<LossyNode> follower = new CompletableFuture<>();
        for (final LossyNode node : majority)
        {
            node.loses(AppendPositionDecoder.TEMPLATE_ID);
            node.runOnce(() -> node.recordedTermId() > termId, () -> follower.complete(node));
        }

        cluster.stop(follower.get().id);
        cluster.start(follower.get().id);
        nodes.forEach(LossyNode::loses);

        Await.until("the majority is ready", () -> majority.stream().allMatch((it) -> cluster.node(it.id).isReady()));
        leader.resume();
        assertTakesCommands();
    }

    /** A node that catches up with a later leader records the skipped terms too, and canvasses with them. */
    @Test
    void shouldNotCountTheCanvassOfANodeThatHasSkippedItsTerm() throws Exception
    {
        final LossyNode winner = electWithoutFollowers();
        final long termId = winner.votedTermId();
        final long position = winner.appendedPosition();

        others(winner).forEach((node) -> winner.receivesCanvass(node, termId, position, termId));
        assertEquals(ElectionState.LEADER_LOG_REPLICATION, winner.stateAfterReceipt());

        winner.receivesCanvass(others(winner).get(0), termId - 1, position, termId + 1);
        assertNotEquals(ElectionState.LEADER_LOG_REPLICATION, winner.stateAfterReceipt(), "a later term has a leader");
    }

    /** The leader may have truncated the follower's last entries between its two terms. */
    @Test
    void shouldIgnoreACommitPositionThatItsLeaderAnnouncesForALaterTerm() throws Exception
    {
        final LossyNode follower = nodes.get(1);
        final LossyNode winner = electWithOneWaitingFollower(follower);
        final long termId = winner.votedTermId();

        follower.receivesCommit(winner, winner.appendedPosition(), termId + 2);

        assertEquals(ElectionState.FOLLOWER_REPLAY, follower.stateAfterReceipt());
        assertEquals(0, follower.notifiedCommitPosition());
    }

    /** The winner would otherwise never get this follower's acknowledgement. */
    @Test
    void shouldLeaveATermOnceItsWinnerHasWonALaterOne() throws Exception
    {
        final LossyNode follower = nodes.get(1);
        follower.stopStanding();
        follower.loses(NewLeadershipTermDecoder.TEMPLATE_ID, CommitPositionDecoder.TEMPLATE_ID);
        AbandonedLeaderTest.abandonLeader(follower.node);
        Await.until("the follower has left", () -> ElectionState.CANVASS == follower.state());
        sendAnOrderThatTheLeaderApplies();
        final LossyNode winner = electWithoutFollowers();
        follower.loses(CommitPositionDecoder.TEMPLATE_ID);
        Await.until("the follower copies", () -> ElectionState.FOLLOWER_LOG_REPLICATION == follower.state());
        final long laterTermId = winner.votedTermId() + 1;

        follower.hearsLeadersAnnounce(laterTermId);

        Await.until("the follower has joined the later term", () -> laterTermId == follower.votedTermId());
    }

    /** The follower has accepted the term, but has not recorded it yet. */
    @Test
    void shouldCanvassWithTheFollowedTermAfterARestart() throws Exception
    {
        final LossyNode follower = nodes.get(1);
        final LossyNode winner = electWithOneWaitingFollower(follower);
        final long termId = winner.votedTermId();
        final LossyNode observer = others(winner).stream().filter((it) -> it != follower).findFirst().orElseThrow();
        cluster.stop(follower.id);
        cluster.kill(winner.id);

        final Set<Long> canvassedTermIds = observer.termsCanvassedBy(follower);
        cluster.start(follower.id);

        Await.until("the follower reports the term", () -> canvassedTermIds.contains(termId));
    }

    /** A node shuts down if its join stalls, but a restart would not give its leader a quorum. */
    @Test
    void shouldExcuseAFollowerOnlyWhileItsLeaderLacksAQuorum() throws Exception
    {
        final LossyNode follower = nodes.get(1);
        electWithOneWaitingFollower(follower);
        Await.until("the follower is excused", follower::isAwaitingCommit);

        nodes.forEach(LossyNode::loses);

        assertTakesCommands();
        assertFalse(follower.isAwaitingCommit());
    }

    /** Returns the winner. The follower has an entry to apply, and waits for the commit position. */
    private LossyNode electWithOneWaitingFollower(final LossyNode follower) throws Exception
    {
        follower.stopStanding();
        follower.loses(CommitPositionDecoder.TEMPLATE_ID);
        final long position = sendAnOrderThatTheLeaderApplies();
        Await.until("the follower has the order", () -> follower.recordedPosition() >= position);
        final LossyNode winner = electWithoutFollowers();
        follower.loses(CommitPositionDecoder.TEMPLATE_ID);
        Await.until("the follower waits", () -> ElectionState.FOLLOWER_REPLAY == follower.state());
        return winner;
    }

    /** Returns the end of the leader's log. */
    private long sendAnOrderThatTheLeaderApplies()
    {
        final long eventSeq = leader.node.status().eventSeq();
        trading.sendLimit(1002, Side.BUY, 5_000_000, 100_000, "not-applied");
        Await.until("the leader has applied the order", () -> leader.node.status().eventSeq() > eventSeq);
        return leader.publishedPosition();
    }

    /** Returns a winner of whom the others do not hear. They do not stand against it. */
    private LossyNode electWithoutFollowers() throws Exception
    {
        final CompletableFuture<LossyNode> winner = new CompletableFuture<>();
        for (final LossyNode node : nodes)
        {
            node.loses(NewLeadershipTermDecoder.TEMPLATE_ID, CommitPositionDecoder.TEMPLATE_ID);
            node.standsWhile(() -> !winner.isDone());
            node.runOnce(node::isElected, () -> winner.complete(node));
        }
        Await.until("the leader resigns", leader::resign);
        return winner.get();
    }

    private List<LossyNode> others(final LossyNode node)
    {
        return nodes.stream().filter((it) -> it != node).toList();
    }

    private void assertTakesCommands()
    {
        cluster.awaitReady();
        assertEquals(RejectCode.NONE, trading.deposit(1001, TestTrading.BTC, TestTrading.ONE, "after-election"));
    }
}
