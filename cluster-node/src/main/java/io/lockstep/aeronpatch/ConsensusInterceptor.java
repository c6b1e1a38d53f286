package io.lockstep.aeronpatch;

import io.aeron.FragmentAssembler;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.lang.reflect.Field;
import java.nio.ByteOrder;
import java.util.function.UnaryOperator;

/**
 * Puts handlers in front of the one with which the consensus module reads the messages of its peers.
 * <p>
 * Every command causes append and commit positions, and each handler would cost them cache misses. Outside an election
 * they therefore bypass all handlers that have not asked for them.
 */
final class ConsensusInterceptor implements FragmentHandler
{
    private final AtomicCounter electionState;
    private FragmentHandler handler;
    private FragmentHandler positionHandler;

    ConsensusInterceptor(final AtomicCounter electionState, final FragmentHandler adapter)
    {
        this.electionState = electionState;
        handler = adapter;
        positionHandler = adapter;
    }

    /** Add handlers before the service container is launched, because the consensus module polls from then on. */
    static ConsensusInterceptor of(final Object agent) throws ReflectiveOperationException
    {
        final Object adapter = Reflection.read(agent, "consensusAdapter");
        final Field assembler = Reflection.field(adapter.getClass(), "fragmentAssembler");
        final FragmentHandler current = ((FragmentAssembler)assembler.get(adapter)).delegate();
        if (current instanceof ConsensusInterceptor installed)
        {
            return installed;
        }

        final ConsensusModule.Context context = (ConsensusModule.Context)Reflection.read(agent, "ctx");
        final ConsensusInterceptor interceptor = new ConsensusInterceptor(context.electionStateCounter(), current);
        assembler.set(adapter, new FragmentAssembler(interceptor));
        return interceptor;
    }

    /**
     * Adds a handler that sees append and commit positions only during elections.
     *
     * @param wrapper receives the current handler, and returns its replacement.
     */
    void add(final UnaryOperator<FragmentHandler> wrapper)
    {
        handler = wrapper.apply(handler);
    }

    /** Adds a handler that sees every message. The wrapper is applied twice, and both results are used. */
    void addForAllMessages(final UnaryOperator<FragmentHandler> wrapper)
    {
        add(wrapper);
        positionHandler = wrapper.apply(positionHandler);
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        final int templateId =
            buffer.getChar(offset + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        final boolean isPosition =
            AppendPositionDecoder.TEMPLATE_ID == templateId || CommitPositionDecoder.TEMPLATE_ID == templateId;
        if (isPosition && ElectionState.CLOSED.code() == electionState.getPlain())
        {
            positionHandler.onFragment(buffer, offset, length, frame);
        }
        else
        {
            handler.onFragment(buffer, offset, length, frame);
        }
    }
}
