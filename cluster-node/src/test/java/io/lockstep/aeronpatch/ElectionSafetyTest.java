package io.lockstep.aeronpatch;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.lockstep.sbe.client.NewOrderEncoder;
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
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One follower votes for the other, and the leader misses that ballot. Each test loses chosen consensus messages. */
@Tag("system")
@Timeout(180)
class ElectionSafetyTest
{
    private static final int NODES = 3;
    private static final int CANVASS = CanvassPositionDecoder.TEMPLATE_ID;
    private static final int REQUEST_VOTE = RequestVoteDecoder.TEMPLATE_ID;
    private static final int VOTE = VoteDecoder.TEMPLATE_ID;
    private static final int NEW_TERM = NewLeadershipTermDecoder.TEMPLATE_ID;
    private static final int COMMIT = CommitPositionDecoder.TEMPLATE_ID;

    private final List<LossyNode> nodes = new ArrayList<>();
    private TestCluster cluster;
    private TestTrading trading;
    private LossyNode leader;
    private LossyNode candidate;
    private LossyNode voter;

    @BeforeEach
    void startCluster() throws Exception
    {
        cluster = TestCluster.prepare(NODES);
        // The leader must outlast the restart of its only follower.
        cluster.leaderTimeout(Duration.ofSeconds(5));
        cluster.configure(Map.of("leader.host.timeout.ms", "5000"));
        for (int id = 0; id < NODES; id++)
        {
            cluster.start(id);
        }
        final int leaderId = cluster.awaitReady();
        trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        trading.setUp();
        for (int i = 0; i < NODES; i++)
        {
            nodes.add(new LossyNode(cluster.node((leaderId + i) % NODES)));
        }
        leader = nodes.get(0);
        candidate = nodes.get(1);
        voter = nodes.get(2);
    }

    @AfterEach
    void closeCluster()
    {
        nodes.forEach(LossyNode::resume);
        cluster.close();
    }

    @ParameterizedTest(name = "the voter restarts: {0}")
    @ValueSource(booleans = {false, true})
    void shouldKeepADepositAlthoughAPausedCandidateHasAMajority(final boolean restartsVoter) throws Exception
    {
        candidate.pauseAfterItsRequests();
        holdBallot();
        if (restartsVoter)
        {
            cluster.stop(voter.id);
            cluster.start(voter.id);
        }
        Await.until("the candidate is paused", candidate::isPaused);
        leader.loses();
        voter.loses();
        candidate.loses();
        Await.until("the voter has joined a leader", () -> cluster.node(voter.id).isReady());
        trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        assertEquals(RejectCode.NONE, trading.deposit(1001, TestTrading.BTC, TestTrading.ONE, "after-vote"));

        nodes.forEach(LossyNode::resume);

        Await.until("the candidate has joined, or a node has failed", () -> candidate.node.isReady() || hasFailed());
        assertFalse(hasFailed(), "a node has to give up committed entries");
        cluster.awaitEvent(nodes.stream().mapToLong((it) -> cluster.node(it.id).status().eventSeq()).max().orElse(0));
        assertFalse(hasFailed(), "a node has to give up committed entries");
    }

    @Test
    void shouldRejoinWithoutAnElectionOnceTheCandidateHasLost() throws Exception
    {
        final long termId = leader.termId();
        voter.stopStanding();
        holdBallot(VOTE);
        candidate.stopStanding();
        voter.loses(NEW_TERM);
        Await.until("the ballot has timed out",
            () -> ElectionState.CANVASS == candidate.state() && ElectionState.CANVASS == voter.state());

        candidate.loses();
        Await.until("the candidate has joined", candidate.node::isReady);
        voter.loses();

        Await.until("the voter has joined", voter.node::isReady);
        assertEquals(termId, voter.termId());
    }

    /** Such a leader waits for a follower without a timeout, and ignores a vote request. */
    @Test
    void shouldDeposeALeaderThatIsStillInItsElection() throws Exception
    {
        nodes.forEach((node) -> node.loses(NEW_TERM, COMMIT));
        final CompletableFuture<Void> hasWinner = new CompletableFuture<>();
        for (final LossyNode node : nodes)
        {
            node.runOnce(() -> node.isElected() && !hasWinner.isDone(), () ->
            {
                nodes.forEach((each) -> each.loses(NEW_TERM, COMMIT, REQUEST_VOTE));
                hasWinner.complete(null);
            });
        }
        Await.until("the leader resigns", leader::resign);
        hasWinner.get();
        nodes.sort(Comparator.comparing(LossyNode::isElected).thenComparing(LossyNode::appendedPosition).reversed());
        leader = nodes.get(0);
        candidate = nodes.get(1);
        voter = nodes.get(2);
        voter.loses(NEW_TERM, COMMIT, CANVASS);
        final long wonTermId = leader.votedTermId();
        candidate.pauseAfterItsRequests();
        Await.until("the vote is granted", () -> candidate.isPaused() && voter.votedTermId() > wonTermId);

        leader.loses();
        voter.loses();

        Await.until("two nodes are ready", () -> leader.node.isReady() && voter.node.isReady());
        assertTrue(voter.termId() > candidate.votedTermId());
    }

    /** Figure 8 of the Raft paper. The candidate wins a term that no other node sees, and then stands again. */
    @ParameterizedTest(name = "the voter restarts: {0}")
    @ValueSource(booleans = {false, true})
    void shouldKeepAnOrderOfAnEarlierTermThatANewLeaderHasCommitted(final boolean restartsVoter) throws Exception
    {
        leader.ignoresLeader(candidate);
        voter.ignoresLeader(candidate);
        candidate.pauseOnce(() -> ElectionState.LEADER_READY == candidate.state());
        holdBallot();
        Await.until("the candidate has won", candidate::isPaused);
        final long eventSeq = leader.node.status().eventSeq();
        final long position = leader.publishedPosition();
        trading.sendLimit(1002, Side.BUY, 5_000_000, 100_000, "in-an-earlier-term");
        Await.until("the leader has the order",
            () -> leader.recordedPosition() > position + NewOrderEncoder.BLOCK_LENGTH);
        voter.runOnce(() -> ElectionState.FOLLOWER_LOG_REPLICATION == voter.state(), () -> voter.ignoresLeader(leader));
        leader.loses();
        voter.loses();
        Await.until("the leader has applied the order", () -> leader.node.status().eventSeq() > eventSeq);
        Await.until("the voter has copied it", () -> ElectionState.CANVASS == voter.state());

        cluster.kill(leader.id);
        if (restartsVoter)
        {
            cluster.stop(voter.id);
            cluster.start(voter.id);
        }
        candidate.ignoresLeader(leader);
        candidate.loses();
        candidate.resume();

        assertEquals(voter.id, cluster.awaitReady(), "only the voter has the order");
        cluster.start(leader.id);
        cluster.awaitEvent(cluster.node(cluster.awaitReady()).status().eventSeq());
        assertFalse(hasFailed());
    }

    /** The leader is paused meanwhile, so that both followers leave with equal logs. */
    private void holdBallot(final Integer... lostByCandidate) throws Exception
    {
        leader.loses(REQUEST_VOTE, COMMIT);
        voter.loses(NEW_TERM, CANVASS);
        candidate.loses(Stream.concat(Stream.of(NEW_TERM), Stream.of(lostByCandidate)).toArray(Integer[]::new));
        leader.pauseOnce(() -> true);
        Await.until("both followers have the whole log", () -> leader.isPaused() &&
            Stream.of(voter, candidate).allMatch((node) -> node.recordedPosition() == leader.publishedPosition()));
        AbandonedLeaderTest.abandonLeader(voter.node);
        AbandonedLeaderTest.abandonLeader(candidate.node);
        leader.resume();
        Await.until("the vote is granted", () -> voter.votedTermId() > leader.termId());
    }

    private boolean hasFailed()
    {
        return nodes.stream().anyMatch((node) -> cluster.node(node.id).hasFailed());
    }
}
