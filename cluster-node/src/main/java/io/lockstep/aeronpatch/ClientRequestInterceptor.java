package io.lockstep.aeronpatch;

import io.aeron.ControlledFragmentAssembler;
import io.aeron.Image;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.BackupQueryDecoder;
import io.aeron.cluster.codecs.HeartbeatRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import java.lang.reflect.Field;
import java.util.function.UnaryOperator;

/**
 * Reads the requests of clients before the consensus module does, on that module's thread. It resolves and filters
 * their reply channels, drops those whose replies would have no room, and leaves a command in its sender's buffer until
 * it is admitted to the log.
 */
public final class ClientRequestInterceptor
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ControlledFragmentHandler ingress;
    private final Admission admission;
    private final LogBufferAllocator buffers;
    private final ReplyChannelFilter channelFilter;
    private final IngressLogonTracker logons;
    private final ReplyHostResolver replyHosts;

    /** Decides when a command enters the log. A command that is not admitted is offered again. */
    public interface Admission
    {
        /** @param imageId identifies the sender's connection. */
        boolean admit(int imageId, int length);
    }

    private ClientRequestInterceptor(
        final ControlledFragmentHandler ingress, final Admission admission, final LogBufferAllocator buffers,
        final ReplyHostResolver replyHosts, final String members, final Long2ObjectHashMap<?> openSessionById)
    {
        this.replyHosts = replyHosts;
        logons = new IngressLogonTracker(openSessionById, buffers);
        channelFilter = new ReplyChannelFilter(ClusterMember.ingressEndpoints(ClusterMember.parse(members)));
        this.buffers = buffers;
        this.ingress = ingress;
        this.admission = admission;
    }

    /**
     * Call it before the service container is launched, because the consensus module polls from then on.
     *
     * @param filter wraps the handler of admitted requests.
     */
    public static void install(
        final ConsensusModule consensusModule,
        final Admission admission,
        final LogBufferAllocator buffers,
        final ReplyHostResolver replyHosts,
        final UnaryOperator<ControlledFragmentHandler> filter)
    {
        try
        {
            final Object agent = Reflection.read(consensusModule, "conductor");
            final Object adapter = Reflection.read(agent, "ingressAdapter");
            final Field assembler = Reflection.field(adapter.getClass(), "udpFragmentAssembler");
            final ControlledFragmentHandler ingress = ((ControlledFragmentAssembler)assembler.get(adapter)).delegate();
            final ClientRequestInterceptor interceptor = new ClientRequestInterceptor(
                filter.apply(ingress), admission, buffers, replyHosts, consensusModule.context().clusterMembers(),
                (Long2ObjectHashMap<?>)Reflection.read(Reflection.read(agent, "sessionManager"), "sessionByIdMap"));
            assembler.set(adapter, new ControlledFragmentAssembler(interceptor::onIngress));

            ConsensusInterceptor.of(agent).add((next) -> (buffer, offset, length, frame) ->
            {
                if (interceptor.isQuery(buffer, offset))
                {
                    interceptor.forwardWithReplyChannel(buffer, offset, length, frame, next);
                }
                else
                {
                    next.onFragment(buffer, offset, length, frame);
                }
            });
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    private ControlledFragmentHandler.Action onIngress(
        final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        logons.onRequest(templateId, buffer, offset, length, imageId(frame));
        if (SessionMessageHeaderDecoder.TEMPLATE_ID == templateId && !admission.admit(frame.sessionId(), length))
        {
            return ControlledFragmentHandler.Action.ABORT;
        }
        if (SessionConnectRequestDecoder.TEMPLATE_ID == templateId)
        {
            // Aeron never aborts a connect request, so its action can be ignored.
            forwardWithReplyChannel(buffer, offset, length, frame, ingress::onFragment);
            return ControlledFragmentHandler.Action.CONTINUE;
        }
        return ingress.onFragment(buffer, offset, length, frame);
    }

    private void forwardWithReplyChannel(
        final DirectBuffer buffer, final int offset, final int length, final Header frame, final FragmentHandler next)
    {
        replyHosts.submit(buffer, offset, length, frame, (resolved, resolvedOffset, resolvedLength, resolvedFrame) ->
        {
            if (buffers.admitsRequest(imageId(resolvedFrame)))
            {
                final DirectBuffer request = channelFilter.filterRequest(resolved, resolvedOffset, resolvedLength);
                next.onFragment(request, 0, request.capacity(), resolvedFrame);
            }
        });
    }

    private static long imageId(final Header frame)
    {
        return ((Image)frame.context()).correlationId();
    }

    private boolean isQuery(final DirectBuffer buffer, final int offset)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        return BackupQueryDecoder.TEMPLATE_ID == templateId || HeartbeatRequestDecoder.TEMPLATE_ID == templateId;
    }
}
