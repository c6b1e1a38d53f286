package io.lockstep.aeronpatch;

import io.aeron.FragmentAssembler;
import io.aeron.logbuffer.FragmentHandler;

import java.lang.reflect.Field;
import java.util.function.UnaryOperator;

/** Puts a handler in front of the one with which the consensus module reads the messages of its peers. */
final class ConsensusInterceptor
{
    private ConsensusInterceptor()
    {
    }

    /**
     * Call it before the service container is launched, because the consensus module polls from then on.
     *
     * @param wrapper receives the current handler, and returns its replacement.
     */
    static void install(final Object agent, final UnaryOperator<FragmentHandler> wrapper)
        throws ReflectiveOperationException
    {
        final Object adapter = Reflection.read(agent, "consensusAdapter");
        final Field assembler = Reflection.field(adapter.getClass(), "fragmentAssembler");
        final FragmentHandler handler = ((FragmentAssembler)assembler.get(adapter)).delegate();
        assembler.set(adapter, new FragmentAssembler(wrapper.apply(handler)));
    }
}
