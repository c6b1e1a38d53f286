package io.lockstep.aeronpatch;

import io.aeron.ExclusivePublication;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.LongSupplier;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Asks the other members for their system clocks. The messages travel on the consensus channel, so they reach every
 * peer that can vote, even if its status port is closed. Aeron ignores their template ids, so a node of an older
 * release does not answer. Confined to the consensus module's thread.
 */
public final class ClockProber
{
    private static final int REQUEST_TEMPLATE_ID = 60_001;
    private static final int RESPONSE_TEMPLATE_ID = 60_002;
    private static final int SENT_NS_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int SYSTEM_NS_OFFSET = SENT_NS_OFFSET + Long.BYTES;
    private static final int MEMBER_ID_OFFSET = SYSTEM_NS_OFFSET + Long.BYTES;
    private static final int LENGTH = MEMBER_ID_OFFSET + Integer.BYTES;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder newTerm = new NewLeadershipTermDecoder();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[LENGTH]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder().wrap(message, 0);
    private final int selfId;
    private final LongSupplier systemNs;
    private final Listener listener;
    private final ClusterMember[] members;

    /** Receives the times of the other members. */
    public interface Listener
    {
        /** @param sentNs the argument of the {@link #probe} that the member answers. */
        void onResponse(int memberId, long sentNs, long systemNs);

        /** A leader of any release states its cluster clock when a follower joins it. */
        void onLeaderTime(int memberId, long timeNs);
    }

    /** Call it before the service container is launched. */
    public ClockProber(final ConsensusModule consensusModule, final LongSupplier systemNs, final Listener listener)
    {
        this.systemNs = systemNs;
        this.listener = listener;
        selfId = consensusModule.context().clusterMemberId();
        messageHeader.blockLength(LENGTH - SENT_NS_OFFSET).schemaId(MessageHeaderDecoder.SCHEMA_ID);
        try
        {
            final Object agent = Reflection.read(consensusModule, "conductor");
            members = (ClusterMember[])Reflection.read(agent, "activeMembers");
            ConsensusInterceptor.of(agent).add((next) -> (buffer, offset, length, frame) ->
            {
                onMessage(buffer, offset, length);
                next.onFragment(buffer, offset, length, frame);
            });
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    /** Sends a request to each peer. One that is lost is not repeated. */
    public void probe(final long sentNs)
    {
        for (int memberId = 0; memberId < members.length; memberId++)
        {
            if (isPeer(memberId))
            {
                send(memberId, REQUEST_TEMPLATE_ID, sentNs);
            }
        }
    }

    private boolean isPeer(final int memberId)
    {
        return memberId >= 0 && memberId < members.length && memberId != selfId;
    }

    private void send(final int memberId, final int templateId, final long sentNs)
    {
        final ExclusivePublication publication = members[memberId].publication();
        if (null != publication)
        {
            messageHeader.templateId(templateId);
            message.putLong(SENT_NS_OFFSET, sentNs, LITTLE_ENDIAN);
            message.putLong(SYSTEM_NS_OFFSET, systemNs.getAsLong(), LITTLE_ENDIAN);
            message.putInt(MEMBER_ID_OFFSET, selfId, LITTLE_ENDIAN);
            publication.offer(message, 0, LENGTH);
        }
    }

    private void onMessage(final DirectBuffer buffer, final int offset, final int length)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (NewLeadershipTermDecoder.TEMPLATE_ID == templateId)
        {
            newTerm.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
            if (isPeer(newTerm.leaderMemberId()))
            {
                listener.onLeaderTime(newTerm.leaderMemberId(), newTerm.timestamp());
            }
        }
        else if ((REQUEST_TEMPLATE_ID == templateId || RESPONSE_TEMPLATE_ID == templateId) && length >= LENGTH)
        {
            final int memberId = buffer.getInt(offset + MEMBER_ID_OFFSET, LITTLE_ENDIAN);
            final long sentNs = buffer.getLong(offset + SENT_NS_OFFSET, LITTLE_ENDIAN);
            if (isPeer(memberId) && REQUEST_TEMPLATE_ID == templateId)
            {
                send(memberId, RESPONSE_TEMPLATE_ID, sentNs);
            }
            else if (isPeer(memberId))
            {
                listener.onResponse(memberId, sentNs, buffer.getLong(offset + SYSTEM_NS_OFFSET, LITTLE_ENDIAN));
            }
        }
    }
}
