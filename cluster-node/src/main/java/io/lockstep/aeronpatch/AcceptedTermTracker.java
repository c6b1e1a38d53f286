package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;

import java.util.function.Consumer;

/**
 * Makes ballots compare logs by their {@link AcceptedTerm}, as Zab and Viewstamped Replication do.
 * <p>
 * A new leader of Aeron Cluster 1.51 commits the entries of earlier terms as soon as a quorum holds them. The nodes
 * record its term only afterwards. Until then they would vote for the leader of a term in between, which may lack those
 * entries. This is figure 8 of the Raft paper. The tracker also makes a follower record a term before it acknowledges
 * that term's entries.
 * <p>
 * Confined to the consensus module's thread.
 */
public final class AcceptedTermTracker
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder newTerm = new NewLeadershipTermDecoder();
    private final VoteDecoder vote = new VoteDecoder();
    private final ConsensusModule.Context context;
    private final ElectionInternals election;
    private final Consumer<AcceptedTerm> store;
    private AcceptedTerm accepted;

    private AcceptedTermTracker(
        final ConsensusModule consensusModule, final AcceptedTerm stored, final Consumer<AcceptedTerm> store)
    {
        context = consensusModule.context();
        election = new ElectionInternals(consensusModule);
        accepted = stored;
        this.store = store;
    }

    /**
     * Call it after each {@link CandidacyGuard} is installed, so that the guards also compare by the accepted term.
     *
     * @param store persists a change. The node acknowledges nothing until it has returned.
     */
    public static void install(
        final ConsensusModule consensusModule, final ConsensusThreadExecutor executor, final AcceptedTerm stored,
        final Consumer<AcceptedTerm> store)
    {
        final AcceptedTermTracker tracker = new AcceptedTermTracker(consensusModule, stored, store);
        tracker.election.intercept(
            (next) -> (buffer, offset, length, frame) -> tracker.onMessage(next, buffer, offset, length, frame));
        executor.runDuringElections(tracker.context.electionStateCounter(), tracker::onCycle);
        TakeoverQuorumFilter.install(consensusModule, executor, () -> tracker.accepted.pendingBasePosition());
    }

    private void onMessage(
        final FragmentHandler next, final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (RequestVoteDecoder.TEMPLATE_ID == templateId && ElectionState.CLOSED != election.state())
        {
            // Only the ballot may see the accepted term. The recorded one tells where two logs fork.
            final long logTermId = election.logTermId();
            election.logTermId(termId());
            try
            {
                next.onFragment(buffer, offset, length, frame);
            }
            finally
            {
                election.logTermId(logTermId);
            }
        }
        else if (NewLeadershipTermDecoder.TEMPLATE_ID == templateId && !isCopyingOrReplaying())
        {
            next.onFragment(buffer, offset, length, frame);
            if (isCopyingOrReplaying())
            {
                onLeader(newTerm.wrapAndApplyHeader(buffer, offset, header));
            }
        }
        else if (VoteDecoder.TEMPLATE_ID == templateId && ElectionState.CANDIDATE_BALLOT == election.state())
        {
            next.onFragment(buffer, offset, length, frame);
            onVote(vote.wrapAndApplyHeader(buffer, offset, header));
        }
        else
        {
            next.onFragment(buffer, offset, length, frame);
        }
    }

    /** Aeron has truncated any fork by now, so the log is a prefix of the leader's. */
    private void onLeader(final NewLeadershipTermDecoder leader)
    {
        accept(leader.leadershipTermId(), leader.termBaseLogPosition());
        // Aeron records a term only after it has copied and acknowledged it. An interrupted copy would be truncated.
        final boolean copiesNextTerm = ElectionState.FOLLOWER_LOG_REPLICATION == election.state() &&
            election.appendPosition() == leader.nextTermBaseLogPosition() &&
            election.appendPosition() < leader.nextLogPosition();
        if (copiesNextTerm)
        {
            election.recordTerm(leader.nextLeadershipTermId());
        }
    }

    /** Aeron counts a voter's position as an acknowledgement, but a log of another term may be a fork. */
    private void onVote(final VoteDecoder ballot)
    {
        final ClusterMember voter = ClusterMember.findMember(election.members(), ballot.followerMemberId());
        if (null != voter && ballot.logLeadershipTermId() != termId())
        {
            voter.logPosition(0);
        }
    }

    private boolean isCopyingOrReplaying()
    {
        final ElectionState state = election.state();
        return ElectionState.FOLLOWER_LOG_REPLICATION == state || ElectionState.FOLLOWER_REPLAY == state;
    }

    private void onCycle()
    {
        switch (election.state())
        {
            case CANVASS -> onCanvass();
            case CANDIDATE_BALLOT -> requestVotes();
            case LEADER_LOG_REPLICATION -> accept(election.leaderTermId(), election.appendPosition());
            case LEADER_REPLAY -> beforeReplay(election.appendPosition());
            case FOLLOWER_REPLAY -> beforeReplay(election.notifiedCommitPosition());
            case FOLLOWER_CATCHUP_INIT -> beforeCatchUp();
            default ->
            {
            }
        }
    }

    /**
     * Records the leader's term before the node applies entries, if a term was skipped. The winner of the skipped term
     * has recorded an earlier end for the term of those entries. It would otherwise take them for a fork.
     */
    private void beforeReplay(final long commitPosition)
    {
        if (recordedTermId() + 1 < election.leaderTermId() && commitPosition >= election.appendPosition())
        {
            election.recordTerm(election.leaderTermId());
        }
    }

    /** If the node led with entries of a term that it has not recorded, it would not find a peer's fork. */
    private void beforeCatchUp()
    {
        if (recordedTermId() < election.leaderTermId())
        {
            election.recordTerm(election.leaderTermId());
        }
    }

    private long recordedTermId()
    {
        final RecordingLog.Entry lastTerm = context.recordingLog().findLastTerm();
        return null == lastTerm ? Aeron.NULL_VALUE : lastTerm.leadershipTermId;
    }

    private void onCanvass()
    {
        // A replay sets the log's term to that of the replayed entries, and may end before the last term.
        election.logTermId(Math.max(election.logTermId(), recordedTermId()));
        // A restart forgets the followed term. The canvass must report it, so that a superseded winner steps down.
        election.leaderTermId(Math.max(election.leaderTermId(), accepted.pendingTermId()));
        // The node must stand if it would reject the others.
        final ClusterMember self = ClusterMember.findMember(election.members(), context.clusterMemberId());
        self.leadershipTermId(Math.max(self.leadershipTermId(), termId()));
    }

    /** Aeron would send the requests in its next duty cycle, with the recorded term. */
    private void requestVotes()
    {
        for (final ClusterMember member : election.members())
        {
            if (!member.isBallotSent())
            {
                member.isBallotSent(
                    election.requestVote(member, termId(), election.appendPosition(), election.candidateTermId()));
            }
        }
    }

    private void accept(final long termId, final long basePosition)
    {
        if (termId != accepted.pendingTermId() || basePosition != accepted.pendingBasePosition())
        {
            final AcceptedTerm changed =
                new AcceptedTerm(accepted.termIdAt(election.appendPosition()), termId, basePosition);
            store.accept(changed);
            accepted = changed;
        }
    }

    private long termId()
    {
        return Math.max(election.logTermId(), accepted.termIdAt(election.appendPosition()));
    }
}
