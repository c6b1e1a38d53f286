package io.lockstep.aeronpatch;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2LongHashMap;

import java.util.function.LongSupplier;

import static io.aeron.Aeron.NULL_VALUE;

/**
 * Makes a new leader commit only with members that have accepted its term. Aeron also counts the position in a vote or
 * a canvass, whose sender may not know who has won, and may later elect a node without those entries.
 * <p>
 * Three nodes need no filter. If a rival lacks entries that the two others hold, one of those has copied them since the
 * rival's election, and both have then accepted a later term. Confined to the consensus module's thread.
 */
final class TakeoverQuorumFilter
{
    private static final int MAX_UNFILTERED_MEMBERS = 3;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AppendPositionDecoder append = new AppendPositionDecoder();
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final CanvassPositionEncoder cappedCanvass = new CanvassPositionEncoder();
    private final ExpandableArrayBuffer copy = new ExpandableArrayBuffer();
    private final Long2LongHashMap ackedPositionByMember = new Long2LongHashMap(NULL_VALUE);
    private final ElectionInternals election;
    private final LongSupplier leaderBasePosition;
    private long ledTermId = NULL_VALUE;

    private TakeoverQuorumFilter(final ElectionInternals election, final LongSupplier leaderBasePosition)
    {
        this.election = election;
        this.leaderBasePosition = leaderBasePosition;
    }

    /** @param leaderBasePosition where the term of the leader starts that this node follows. */
    static void install(
        final ConsensusModule consensusModule, final ConsensusThreadExecutor executor,
        final LongSupplier leaderBasePosition)
    {
        final ElectionInternals election = new ElectionInternals(consensusModule);
        if (election.members().length > MAX_UNFILTERED_MEMBERS)
        {
            final TakeoverQuorumFilter filter = new TakeoverQuorumFilter(election, leaderBasePosition);
            election.intercept(
                (next) -> (buffer, offset, length, frame) -> filter.onMessage(next, buffer, offset, length, frame));
            executor.runDuringElections(consensusModule.context().electionStateCounter(), filter::onCycle);
        }
    }

    private void onCycle()
    {
        if (ElectionState.LEADER_LOG_REPLICATION == election.state() && ledTermId != election.leaderTermId())
        {
            ledTermId = election.leaderTermId();
            ackedPositionByMember.clear();
            for (final ClusterMember member : election.members())
            {
                member.logPosition(0);
            }
        }
    }

    private void onMessage(
        final FragmentHandler next, final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        if (ElectionState.LEADER_LOG_REPLICATION == election.state())
        {
            onMessageToLeader(next, buffer, offset, length, frame);
            return;
        }

        next.onFragment(buffer, offset, length, frame);
        // Below the start of its term, a leader announces the position of members that have yet to accept the term.
        if (ElectionState.FOLLOWER_REPLAY == election.state() &&
            election.notifiedCommitPosition() < leaderBasePosition.getAsLong())
        {
            election.forgetCommitPosition();
        }
    }

    private void onMessageToLeader(
        final FragmentHandler next, final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (AppendPositionDecoder.TEMPLATE_ID == templateId)
        {
            if (ledTermId == append.wrapAndApplyHeader(buffer, offset, header).leadershipTermId())
            {
                ackedPositionByMember.put(append.followerMemberId(), append.logPosition());
                next.onFragment(buffer, offset, length, frame);
            }
        }
        else if (CanvassPositionDecoder.TEMPLATE_ID == templateId)
        {
            answerIfRecorded(canvass.wrapAndApplyHeader(buffer, offset, header));
            final long ackedPosition = Math.max(0, ackedPositionByMember.get(canvass.followerMemberId()));
            copy.putBytes(0, buffer, offset, length);
            cappedCanvass.wrap(copy, MessageHeaderDecoder.ENCODED_LENGTH)
                .logPosition(Math.min(canvass.logPosition(), ackedPosition));
            next.onFragment(copy, 0, length, frame);
        }
        else
        {
            next.onFragment(buffer, offset, length, frame);
        }
    }

    /**
     * Aeron ignores a member that has recorded the term, and so would never get its acknowledgement. The record itself
     * is none, because a member also records the terms that it skips.
     */
    private void answerIfRecorded(final CanvassPositionDecoder request)
    {
        final ClusterMember member = ClusterMember.findMember(election.members(), request.followerMemberId());
        if (null != member && ledTermId == request.logLeadershipTermId())
        {
            election.announceTerm(member, ledTermId);
        }
    }
}
