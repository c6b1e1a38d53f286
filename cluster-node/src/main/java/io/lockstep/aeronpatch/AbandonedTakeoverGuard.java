package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends two waits of an election for which Aeron Cluster 1.51 has no timeout. A follower waits for its new leader's
 * commit position, and neither votes nor follows another leader meanwhile. A new leader waits for a quorum to hold its
 * log, even if the others have elected its successor.
 * <p>
 * Confined to the consensus module's thread.
 */
public final class AbandonedTakeoverGuard
{
    private static final Logger LOG = LoggerFactory.getLogger(AbandonedTakeoverGuard.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder newTerm = new NewLeadershipTermDecoder();
    private final CommitPositionDecoder commit = new CommitPositionDecoder();
    private final ElectionInternals election;
    private final long leaderTimeoutNs;
    private long leaderHeardNs;

    private AbandonedTakeoverGuard(final ConsensusModule consensusModule)
    {
        election = new ElectionInternals(consensusModule);
        leaderTimeoutNs = consensusModule.context().leaderHeartbeatTimeoutNs();
    }

    /** Call it before the service container is launched, because the first election starts then. */
    public static void install(final ConsensusModule consensusModule, final ConsensusThreadExecutor executor)
    {
        final AbandonedTakeoverGuard guard = new AbandonedTakeoverGuard(consensusModule);
        guard.election.intercept((next) -> (buffer, offset, length, frame) ->
        {
            next.onFragment(buffer, offset, length, frame);
            guard.afterMessage(buffer, offset);
        });
        executor.runDuringElections(consensusModule.context().electionStateCounter(), guard::onCycle);
    }

    private void afterMessage(final DirectBuffer buffer, final int offset)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (NewLeadershipTermDecoder.TEMPLATE_ID == templateId)
        {
            onHeartbeat(newTerm.wrapAndApplyHeader(buffer, offset, header).leadershipTermId());
        }
        else if (CommitPositionDecoder.TEMPLATE_ID == templateId)
        {
            onHeartbeat(commit.wrapAndApplyHeader(buffer, offset, header).leadershipTermId());
        }
    }

    private void onHeartbeat(final long termId)
    {
        final ElectionState state = election.state();
        if (ElectionState.FOLLOWER_REPLAY == state && termId == election.leaderTermId())
        {
            leaderHeardNs = System.nanoTime();
        }
        else if (ElectionState.LEADER_LOG_REPLICATION == state && termId > election.leaderTermId())
        {
            // Aeron restarts the election on this event, and closes the log publication.
            throw new ClusterEvent("stepping down, because term " + termId + " has a leader");
        }
    }

    private void onCycle()
    {
        // A follower opens no replay until it knows a commit position.
        final boolean awaitsCommit =
            ElectionState.FOLLOWER_REPLAY == election.state() && 0 == election.notifiedCommitPosition();
        if (awaitsCommit && System.nanoTime() - leaderHeardNs > leaderTimeoutNs)
        {
            LOG.warn("the leader of term {} has fallen silent during its takeover", election.leaderTermId());
            election.canvassAgain("the leader is silent");
        }
    }
}
