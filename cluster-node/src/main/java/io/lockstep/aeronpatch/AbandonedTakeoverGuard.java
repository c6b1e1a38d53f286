package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the waits of an election for which Aeron Cluster 1.51 has no timeout. A follower waits for its new leader's
 * commit position, and neither votes nor follows another leader meanwhile. A new leader waits for a quorum to hold its
 * log, even if the others have elected its successor. It also waits if it can send but not receive, and its heartbeats
 * then keep the others from electing a successor.
 * <p>
 * Confined to the consensus module's thread.
 */
public final class AbandonedTakeoverGuard
{
    private static final Logger LOG = LoggerFactory.getLogger(AbandonedTakeoverGuard.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder newTerm = new NewLeadershipTermDecoder();
    private final CommitPositionDecoder commit = new CommitPositionDecoder();
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final AppendPositionDecoder append = new AppendPositionDecoder();
    private final ElectionInternals election;
    private final long leaderTimeoutNs;
    private final long takeoverTimeoutNs;
    private long leaderHeardNs;
    private boolean hasHeardPeer;
    private long silentSinceNs;
    private long previousCycleNs;
    private volatile boolean isAwaitingCommit;

    private AbandonedTakeoverGuard(final ConsensusModule consensusModule)
    {
        election = new ElectionInternals(consensusModule);
        leaderTimeoutNs = consensusModule.context().leaderHeartbeatTimeoutNs();
        takeoverTimeoutNs = takeoverTimeoutNs(consensusModule.context());
    }

    /**
     * How long a new leader may hear nothing. A follower sends clock probes even while it replays, and acknowledges a
     * copy as it proceeds. It is silent during a step of its join, which this timeout must outlast. Release 0.7.0 sends
     * no probes, so its long replay can cost one more election.
     */
    static long takeoverTimeoutNs(final ConsensusModule.Context context)
    {
        return context.leaderHeartbeatTimeoutNs() + JoinTimeoutExtender.MAX_TIMEOUT_NS;
    }

    /** Call it before the service container is launched, because the first election starts then. */
    public static AbandonedTakeoverGuard install(
        final ConsensusModule consensusModule, final ConsensusThreadExecutor executor)
    {
        final AbandonedTakeoverGuard guard = new AbandonedTakeoverGuard(consensusModule);
        guard.election.intercept(
            (next) -> (buffer, offset, length, frame) -> guard.onMessage(next, buffer, offset, length, frame));
        executor.runDuringElections(consensusModule.context().electionStateCounter(), guard::onCycle);
        return guard;
    }

    /** Whether the node follows a live leader that awaits its quorum. Any thread may call it. */
    public boolean isAwaitingCommit()
    {
        return isAwaitingCommit;
    }

    private void onMessage(
        final FragmentHandler next, final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        final long termId = switch (templateId)
        {
            case NewLeadershipTermDecoder.TEMPLATE_ID ->
                newTerm.wrapAndApplyHeader(buffer, offset, header).leadershipTermId();
            case CommitPositionDecoder.TEMPLATE_ID ->
                commit.wrapAndApplyHeader(buffer, offset, header).leadershipTermId();
            case CanvassPositionDecoder.TEMPLATE_ID ->
                canvass.wrapAndApplyHeader(buffer, offset, header).leadershipTermId();
            default -> Aeron.NULL_VALUE;
        };
        final ElectionState state = election.state();
        if (ElectionState.LEADER_LOG_REPLICATION == state && termId > election.leaderTermId())
        {
            // Aeron restarts the election on this event, and closes the log publication.
            throw new ClusterEvent("stepping down, because term " + termId + " has a leader");
        }
        // Aeron matches a heartbeat by its sender only. One of a later term would keep the follower in the earlier
        // term, and its commit position may stand for other entries.
        final boolean isHeartbeat =
            NewLeadershipTermDecoder.TEMPLATE_ID == templateId || CommitPositionDecoder.TEMPLATE_ID == templateId;
        if (isHeartbeat && JoinTimeoutExtender.isJoining(state) && termId > election.leaderTermId())
        {
            return;
        }

        hasHeardPeer |=
            ElectionState.LEADER_LOG_REPLICATION != state || !isAckOfEarlierTerm(templateId, buffer, offset);
        next.onFragment(buffer, offset, length, frame);

        if (isHeartbeat && ElectionState.FOLLOWER_REPLAY == election.state() && termId == election.leaderTermId())
        {
            leaderHeardNs = System.nanoTime();
        }
    }

    /**
     * A follower of release 0.7.0 lacks this guard, and stays in an earlier term of this leader. Its acknowledgements
     * no longer count. After a copy, only this leader's silence releases it, so they must not put off the timeout.
     * <p>
     * Do not make up a commit position to release a follower that waits to replay. After a partial replay it would
     * canvass with an earlier term, and then truncate committed entries. Its own watchdog ends that wait.
     */
    private boolean isAckOfEarlierTerm(final int templateId, final DirectBuffer buffer, final int offset)
    {
        return AppendPositionDecoder.TEMPLATE_ID == templateId &&
            append.wrapAndApplyHeader(buffer, offset, header).leadershipTermId() < election.leaderTermId();
    }

    private void onCycle()
    {
        // A follower opens no replay until it knows a commit position.
        isAwaitingCommit = ElectionState.FOLLOWER_REPLAY == election.state() && 0 == election.notifiedCommitPosition();
        if (isAwaitingCommit && System.nanoTime() - leaderHeardNs > leaderTimeoutNs)
        {
            LOG.warn("the leader of term {} has fallen silent during its takeover", election.leaderTermId());
            election.canvassAgain("the leader is silent");
        }
        stepDownIfNoPeerIsHeard();
    }

    private void stepDownIfNoPeerIsHeard()
    {
        final ElectionState state = election.state();
        final boolean awaitsPeers = election.members().length > 1 &&
            (ElectionState.LEADER_LOG_REPLICATION == state || ElectionState.LEADER_READY == state);
        final long nowNs = System.nanoTime();
        if (hasHeardPeer || !awaitsPeers)
        {
            silentSinceNs = nowNs;
        }
        // Messages are polled at the start of a duty cycle, so a long cycle says nothing about the peers.
        else if (previousCycleNs - silentSinceNs > takeoverTimeoutNs)
        {
            election.restart("stepping down, because no peer is heard in term " + election.leaderTermId());
        }
        hasHeardPeer = false;
        previousCycleNs = nowNs;
    }
}
