package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.Cluster;
import org.agrona.concurrent.status.AtomicCounter;

import java.lang.reflect.Field;
import java.util.function.BooleanSupplier;

/**
 * Keeps a leader from reading commands while a condition is false. They wait in its buffers, and timers go on. It runs
 * on the consensus module's thread, between the end of an election and the first read.
 */
public final class IngressValve implements Runnable
{
    private static final int LEADER = Cluster.Role.LEADER.code();

    private final AtomicCounter role;
    private final int fragmentLimit;
    private final BooleanSupplier mayAdmit;
    private final Object ingress;
    private final Field pollLimit;
    private boolean isOpen = true;

    /** @param mayAdmit evaluated in each duty cycle of a leader. */
    public IngressValve(final ConsensusModule consensusModule, final BooleanSupplier mayAdmit)
    {
        this.mayAdmit = mayAdmit;
        role = consensusModule.context().clusterNodeRoleCounter();
        fragmentLimit = consensusModule.context().ingressFragmentLimit();
        try
        {
            ingress = Reflection.read(Reflection.read(consensusModule, "conductor"), "ingressAdapter");
            pollLimit = Reflection.field(ingress.getClass(), "fragmentPollLimit");
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    @Override
    public void run()
    {
        // A follower only redirects clients.
        final boolean mustBeOpen = LEADER != role.getPlain() || mayAdmit.getAsBoolean();
        if (mustBeOpen != isOpen)
        {
            isOpen = mustBeOpen;
            try
            {
                pollLimit.setInt(ingress, isOpen ? fragmentLimit : 0);
            }
            catch (final IllegalAccessException ex)
            {
                throw Reflection.unreachable(ex);
            }
        }
    }
}
