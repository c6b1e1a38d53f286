package io.lockstep.aeronpatch;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.lockstep.node.integrity.Watermark;
import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Drives elections through rare orders of events, by losing chosen consensus messages and pausing nodes. */
@Tag("system")
@Timeout(180)
class ElectionSafetyTest
{
    private static final int NODES = 3;
    private static final int FORK_LENGTH = 32 * 1024;
    private static final long STALE_POSITION = 1L << 30;
    private static final int CATCH_UP_FLAG = 1;
    private static final int ACK = AppendPositionDecoder.TEMPLATE_ID;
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

    private void start(final int nodeCount) throws Exception
    {
        cluster = TestCluster.prepare(nodeCount);
        nodes.addAll(LossyNode.startAll(cluster, nodeCount));
        trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        trading.setUp();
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
        start(NODES);
        candidate.pauseAfterItsRequests();
        holdBallot();
        Await.until("the candidate is paused", candidate::isPaused);
        if (restartsVoter)
        {
            cluster.stop(voter.id);
            cluster.start(voter.id);
        }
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
        start(NODES);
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
        start(NODES);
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
        commitAnOrderOfAnEarlierTerm();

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

    @ParameterizedTest(name = "missing: {0}, empty: {1}")
    @CsvSource({"watermark,", "metadata.copy, watermark", "watermark cluster/node-state.dat,"})
    void shouldNotVoteAfterLosingItsAcceptedTermInAnUnfinishedElection(final String missing, final String emptied)
        throws Exception
    {
        commitAnOrderOfAnEarlierTerm();
        final long eventSeq = leader.node.status().eventSeq();
        final long termId = leader.votedTermId();
        cluster.kill(leader.id);
        cluster.stop(voter.id);
        for (final String file : missing.split(" "))
        {
            Files.delete(cluster.dataDir(voter.id).resolve(file));
        }
        if (null != emptied)
        {
            Files.write(cluster.dataDir(voter.id).resolve(emptied), new byte[0]);
        }
        cluster.start(voter.id);
        final CompletableFuture<Boolean> hasWon = new CompletableFuture<>();
        candidate.runOnce(
            () -> candidate.votedTermId() > termId && ElectionState.CANDIDATE_BALLOT != candidate.state(),
            () -> hasWon.complete(candidate.isElected()));
        candidate.ignoresLeader(leader);
        candidate.loses();
        candidate.resume();

        assertFalse(hasWon.get(), "the candidate lacks the order");

        candidate.hearsEveryLeader();
        cluster.start(leader.id);
        assertEquals(leader.id, cluster.awaitReady());
        cluster.awaitEvent(eventSeq);
        assertFalse(hasFailed());
    }

    @Test
    void shouldElectAfterAllNodesHaveLostTheirWatermarksOutsideAnElection() throws Exception
    {
        start(NODES);
        // A running node would start an election as soon as its leader stops.
        for (final LossyNode node : nodes)
        {
            node.stopStanding();
        }
        for (final LossyNode node : nodes)
        {
            cluster.stop(node.id);
            Files.delete(cluster.dataDir(node.id).resolve(Watermark.FILE));
        }

        nodes.forEach((node) -> cluster.start(node.id));

        cluster.awaitReady();
        trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        assertEquals(RejectCode.NONE, trading.deposit(1001, TestTrading.BTC, TestTrading.ONE, "after-restart"));
    }

    @Test
    void shouldNotCountTheVoteOfAForkedLogAsAnAcknowledgement() throws Exception
    {
        start(NODES);
        final LossyNode forked = leader;
        forked.ignoresLeader(candidate);
        forked.stopStanding();
        voter.stopStanding();
        candidate.pauseOnce(candidate::isElected);
        holdBallot();
        Await.until("the candidate has won", candidate::isPaused);
        final long forkPosition = forked.publishedPosition();
        Await.until("the old leader has a long fork", () ->
        {
            trading.sendLimit(1002, Side.BUY, 5_000_000, 100_000, "forked");
            return forked.publishedPosition() > forkPosition + FORK_LENGTH;
        });
        Await.until("it is recorded", () -> forked.recordedPosition() > forkPosition + FORK_LENGTH);
        candidate.loses();
        voter.loses();
        candidate.resume();
        Await.until("the next term runs", () -> candidate.node.isReady() && voter.node.isReady());
        candidate.keepQuorum();
        voter.ignoresLeader(candidate);
        AbandonedLeaderTest.abandonLeader(voter.node);
        Await.until("the voter has left", () -> ElectionState.CANVASS == voter.state());
        Await.until("only the leader has the last entry", () ->
        {
            trading.sendLimit(1002, Side.BUY, 5_000_000, 100_000, "in-the-next-term");
            return candidate.publishedPosition() > voter.appendedPosition();
        });
        Await.until("it is recorded", () -> candidate.recordedPosition() > voter.appendedPosition());

        forked.loses(COMMIT);
        candidate.runOnce(candidate::isElected, () -> candidate.loses(CANVASS));
        final AtomicInteger cyclesAsLeader = new AtomicInteger();
        final CompletableFuture<ElectionState> state = new CompletableFuture<>();
        candidate.runOnce(() -> candidate.isElected() && cyclesAsLeader.incrementAndGet() > 1,
            () -> state.complete(candidate.state()));
        Await.until("the forked leader resigns", forked::resign);
        Await.until("the next leader resigns", candidate::resign);

        assertEquals(ElectionState.LEADER_LOG_REPLICATION, state.get(), "no quorum has the leader's log");
    }

    @Test
    void shouldRecordATermBeforeItAcknowledgesItsEntries() throws Exception
    {
        start(NODES);
        voter.stopStanding();
        voter.loses(NEW_TERM);
        final long missedTermId = electAgain();
        final long termId = electAgain();
        final AtomicLong recordedInCopy = new AtomicLong();
        final CompletableFuture<Long> recordedInCatchUp = new CompletableFuture<>();
        voter.runOnce(() ->
        {
            if (ElectionState.FOLLOWER_LOG_REPLICATION == voter.state() && voter.recordedTermId() <= missedTermId)
            {
                recordedInCopy.set(voter.recordedTermId());
            }
            return ElectionState.FOLLOWER_CATCHUP_AWAIT == voter.state();
        }, () -> recordedInCatchUp.complete(voter.recordedTermId()));

        voter.loses();

        assertEquals(termId, recordedInCatchUp.get());
        assertEquals(missedTermId, recordedInCopy.get());
    }

    @Test
    void shouldNotCommitWithVotersThatHaveNotHeardWhoWonAmongFiveNodes() throws Exception
    {
        start(5);
        final CompletableFuture<ElectionState> state = new CompletableFuture<>();
        for (final LossyNode node : nodes)
        {
            node.loses(NEW_TERM);
            final AtomicInteger cyclesAsLeader = new AtomicInteger();
            node.runOnce(() -> node.isElected() && cyclesAsLeader.incrementAndGet() > 1,
                () -> state.complete(node.state()));
        }
        Await.until("the leader resigns", leader::resign);

        assertEquals(ElectionState.LEADER_LOG_REPLICATION, state.get());

        nodes.forEach(LossyNode::loses);
        cluster.awaitReady();
        assertEquals(RejectCode.NONE, trading.deposit(1001, TestTrading.BTC, TestTrading.ONE, "after-election"));
    }

    /** The voter reports a longer log than the winner's, and crashes. */
    @ParameterizedTest(name = "it canvasses in {0}")
    @CsvSource({"CANDIDATE_BALLOT, 0", "LEADER_INIT, 10"})
    void shouldNotCommitEntriesOfItsTermWithPositionsFromAnotherTerm(final ElectionState state, final int termsAhead)
        throws Exception
    {
        start(NODES);
        final long earlierTermId = leader.termId();
        cluster.stop(voter.id);
        final CompletableFuture<LossyNode> elected = new CompletableFuture<>();
        final AtomicLong termBase = new AtomicLong();
        for (final LossyNode node : List.of(leader, candidate))
        {
            node.runOnce(() -> state == node.state(), () ->
            {
                node.receivesCanvass(voter, earlierTermId + termsAhead, STALE_POSITION, earlierTermId + termsAhead);
                node.receiveNow();
            });
            node.runOnce(() -> node.termId() > earlierTermId && node.isLeading(), () ->
            {
                node.loses(ACK);
                termBase.set(node.commitPosition());
                elected.complete(node);
            });
            node.keepQuorum();
        }
        Await.until("the leader resigns", leader::resign);
        final LossyNode winner = elected.get();
        Await.until("only the winner knows of its first entry", () -> winner.recordedPosition() > termBase.get());
        assertEquals(termBase.get(), winner.commitPositionAfterReceipt(), "after a canvass during the election");

        winner.receivesCanvass(voter, earlierTermId, STALE_POSITION, earlierTermId);
        assertEquals(termBase.get(), winner.commitPositionAfterReceipt(), "after a late canvass");
        winner.receivesAck(voter, STALE_POSITION, earlierTermId, 0);
        assertEquals(termBase.get(), winner.commitPositionAfterReceipt(), "after a late acknowledgement");
        winner.receivesAck(voter, STALE_POSITION, earlierTermId, CATCH_UP_FLAG);
        assertEquals(termBase.get(), winner.commitPositionAfterReceipt(), "after one from an earlier catch-up");

        winner.receivesCatchUpRequest(voter, termBase.get(), winner.termId(), cluster.freePort());
        winner.receivesAck(voter, winner.recordedPosition(), earlierTermId, CATCH_UP_FLAG);
        assertTrue(winner.commitPositionAfterReceipt() > termBase.get(), "a catch-up with this term counts");
    }

    /** The voter has accepted the leader's term without recording it. The paused candidate lacks the order. */
    private void commitAnOrderOfAnEarlierTerm() throws Exception
    {
        start(NODES);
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
    }

    /** Returns the next term, once it has committed an entry. The voter takes no part in it. */
    private long electAgain()
    {
        final long termId = Math.max(leader.termId(), candidate.termId());
        Await.until("the leader resigns", () -> leader.resign() || candidate.resign());
        Await.until("the next term runs", () -> Stream.of(leader, candidate)
            .allMatch((node) -> node.node.isReady() && node.node.status().leadershipTermId() > termId));
        return leader.termId();
    }

    /** The leader is paused meanwhile, so that both followers leave with equal logs. */
    private void holdBallot(final Integer... lostByCandidate) throws Exception
    {
        leader.keepQuorum();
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
