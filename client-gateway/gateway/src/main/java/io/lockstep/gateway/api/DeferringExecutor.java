package io.lockstep.gateway.api;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Buffers a request's commands and queries until its handler has returned, and then hands them to the cluster agent.
 * By then the handler has attached all callbacks to their futures. So the callbacks run on the agent's thread, and
 * never race with the reply. After {@link #release}, a callback's hand-offs run at once. The agent's concurrent queue
 * establishes a happens-before relation, so the agent's thread sees that this executor is released.
 */
final class DeferringExecutor implements Executor
{
    /** The delayed hand-offs; null after {@link #release}. */
    private List<Runnable> deferred = new ArrayList<>(1);

    @Override
    public void execute(final Runnable handOff)
    {
        if (null == deferred)
        {
            handOff.run();
        }
        else
        {
            deferred.add(handOff);
        }
    }

    void release()
    {
        final List<Runnable> handOffs = deferred;
        deferred = null;
        handOffs.forEach(Runnable::run);
    }
}
