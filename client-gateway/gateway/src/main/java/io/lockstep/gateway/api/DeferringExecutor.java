package io.lockstep.gateway.api;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Delays passing a request's commands and reads to the cluster agent until the request's handler has returned. By then
 * the handler has attached all stages to their futures, so the stages run on the agent's thread and never race with the
 * reply. Hand-offs that those stages make later run at once. The agent's concurrent queue makes the released state
 * visible to the agent's thread.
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
