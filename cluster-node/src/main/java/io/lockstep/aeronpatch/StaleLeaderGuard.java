package io.lockstep.aeronpatch;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.Map;

import static io.aeron.Aeron.NULL_VALUE;

/**
 * Enforces the Raft rule that a node never follows a leader whose term is below that of its own vote. In Aeron Cluster
 * 1.51, a voter whose ballot has timed out follows any leader. That leader then commits entries with the voter's
 * acknowledgement, while a slow candidate still counts the vote. The candidate wins without those entries.
 * <p>
 * A vote no longer binds once its candidate shows that it has lost. If the candidate stays silent, the voter deposes
 * the stale leader, so that a later term begins. Confined to the consensus module's thread.
 */
public final class StaleLeaderGuard implements FragmentHandler
{
    private static final Logger LOG = LoggerFactory.getLogger(StaleLeaderGuard.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder newTerm = new NewLeadershipTermDecoder();
    private final RequestVoteDecoder request = new RequestVoteDecoder();
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    /** Keyed by the candidate's stream, because a restarted candidate may have forgotten that it won. */
    private final Map<Integer, Long> votedTermIdBySession = new HashMap<>();
    private final ConsensusModule.Context context;
    private final ElectionInternals election;
    /** The vote file does not tell for whom the node voted, so a vote from before the start always binds. */
    private final long initialTermId;
    private FragmentHandler next;
    private long staleTermId = NULL_VALUE;
    private long deposalDeadlineNs;

    private StaleLeaderGuard(final ConsensusModule consensusModule)
    {
        context = consensusModule.context();
        election = new ElectionInternals(consensusModule);
        initialTermId = context.nodeStateFile().candidateTerm().candidateTermId();
    }

    /** Call it before the service container is launched, because the first election starts then. */
    public static void install(final ConsensusModule consensusModule)
    {
        final StaleLeaderGuard guard = new StaleLeaderGuard(consensusModule);
        guard.election.intercept((handler) ->
        {
            guard.next = handler;
            return guard;
        });
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (NewLeadershipTermDecoder.TEMPLATE_ID == templateId && ElectionState.CANVASS == election.state() &&
            !admits(newTerm.wrapAndApplyHeader(buffer, offset, header)))
        {
            return;
        }

        next.onFragment(buffer, offset, length, frame);

        if (RequestVoteDecoder.TEMPLATE_ID == templateId && ElectionState.FOLLOWER_BALLOT == election.state())
        {
            // This may include a request that the node has rejected, which is safe.
            final long termId = request.wrapAndApplyHeader(buffer, offset, header).candidateTermId();
            votedTermIdBySession.merge(frame.sessionId(), termId, Math::max);
        }
        else if (CanvassPositionDecoder.TEMPLATE_ID == templateId)
        {
            // A member that canvasses has ended its ballots, and has won none beyond the term that it reports.
            final long termId = canvass.wrapAndApplyHeader(buffer, offset, header).leadershipTermId();
            votedTermIdBySession.computeIfPresent(frame.sessionId(), (id, voted) -> Math.min(voted, termId));
        }
    }

    private boolean admits(final NewLeadershipTermDecoder leader)
    {
        final long termId = leader.leadershipTermId();
        final long knownTermId = Math.max(initialTermId, election.leaderTermId());
        votedTermIdBySession.values().removeIf((voted) -> voted <= knownTermId);
        final long minTermId = votedTermIdBySession.values().stream().reduce(knownTermId, Math::max);
        if (termId < minTermId)
        {
            onStaleLeader(leader.leaderMemberId(), termId, minTermId);
            return false;
        }
        staleTermId = NULL_VALUE;
        // A leader that the node has followed binds it like a vote, also after a restart.
        context.nodeStateFile()
            .proposeMaxCandidateTermId(termId, election.appendPosition(), context.epochClock().time());
        return true;
    }

    private void onStaleLeader(final int leaderId, final long termId, final long minTermId)
    {
        // Within this time a running candidate has either taken over, or shown that it has lost.
        final long graceNs = 2 * context.electionTimeoutNs();
        final long nowNs = System.nanoTime();
        if (termId != staleTermId)
        {
            staleTermId = termId;
            deposalDeadlineNs = nowNs + graceNs;
        }
        else if (nowNs - deposalDeadlineNs >= 0)
        {
            deposalDeadlineNs = nowNs + graceNs;
            LOG.warn("deposing node {}, because it leads term {} and this node has seen a ballot for term {}",
                leaderId, termId, minTermId);
            depose(ClusterMember.findMember(election.members(), leaderId), minTermId);
        }
    }

    /** Uses Aeron's own messages, which a leader of an earlier release also obeys. */
    private void depose(final ClusterMember leader, final long termId)
    {
        if (null == leader)
        {
            return;
        }
        // The first request makes a leader start an election, and the second raises its term. It rejects both, because
        // they show no log.
        for (int i = 0; i < 2; i++)
        {
            election.requestVote(leader, NULL_VALUE, NULL_VALUE, termId);
        }
        // A leader that is still in its election steps down only for a log of a later term.
        election.canvass(leader, termId, 0, termId);
    }
}
