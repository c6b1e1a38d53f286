package io.lockstep.aeronpatch;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CatchupPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

import static io.aeron.Aeron.NULL_VALUE;

/**
 * Makes a leader commit the entries of its term only with acknowledgements of that term. Aeron Cluster 1.51 counts any
 * position that a member has reported within the leader timeout. A position from another term may lie beyond the
 * start of the new one, and then stands for other entries.
 * <p>
 * Confined to the consensus module's thread.
 */
public final class StaleAckFilter
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AppendPositionDecoder append = new AppendPositionDecoder();
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final CatchupPositionDecoder catchUp = new CatchupPositionDecoder();
    private final Long2LongHashMap catchUpTermIdByMember = new Long2LongHashMap(Long.MIN_VALUE);
    private final ElectionInternals election;
    /** It is below every term while the node does not lead. */
    private long ledTermId = NULL_VALUE;
    private long termBasePosition;

    private StaleAckFilter(final ConsensusModule consensusModule)
    {
        election = new ElectionInternals(consensusModule);
    }

    /** Call it before the service container is launched, because the first election starts then. */
    public static void install(final ConsensusModule consensusModule, final ConsensusThreadExecutor executor)
    {
        final StaleAckFilter filter = new StaleAckFilter(consensusModule);
        filter.election.interceptor().addForAllMessages(
            (next) -> (buffer, offset, length, frame) -> filter.onMessage(next, buffer, offset, length, frame));
        executor.runDuringElections(consensusModule.context().electionStateCounter(), filter::onCycle);
    }

    private void onCycle()
    {
        switch (election.state())
        {
            case LEADER_LOG_REPLICATION -> onTakeover();
            case LEADER_REPLAY, LEADER_INIT, LEADER_READY, CLOSED ->
            {
            }
            default -> ledTermId = NULL_VALUE;
        }
    }

    private void onTakeover()
    {
        ledTermId = election.leaderTermId();
        termBasePosition = election.appendPosition();
        for (final ClusterMember member : election.members())
        {
            capAtTermBase(member);
        }
    }

    private void onMessage(
        final FragmentHandler next, final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (AppendPositionDecoder.TEMPLATE_ID == templateId &&
            isStale(append.wrapAndApplyHeader(buffer, offset, header)))
        {
            return;
        }

        next.onFragment(buffer, offset, length, frame);

        if (CatchupPositionDecoder.TEMPLATE_ID == templateId)
        {
            catchUp.wrapAndApplyHeader(buffer, offset, header);
            catchUpTermIdByMember.put(catchUp.followerMemberId(), catchUp.leadershipTermId());
        }
        else if (CanvassPositionDecoder.TEMPLATE_ID == templateId && NULL_VALUE != ledTermId &&
            ledTermId != canvass.wrapAndApplyHeader(buffer, offset, header).logLeadershipTermId())
        {
            capAtTermBase(ClusterMember.findMember(election.members(), canvass.followerMemberId()));
        }
    }

    /** A follower that catches up with this term acknowledges with the last term that it has replayed. */
    private boolean isStale(final AppendPositionDecoder ack)
    {
        return ack.leadershipTermId() < ledTermId && ledTermId != catchUpTermIdByMember.get(ack.followerMemberId());
    }

    private void capAtTermBase(final ClusterMember member)
    {
        if (null != member)
        {
            member.logPosition(Math.min(member.logPosition(), termBasePosition));
        }
    }
}
