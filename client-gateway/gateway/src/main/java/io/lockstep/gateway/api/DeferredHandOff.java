package io.lockstep.gateway.api;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Holds back a request's hand-offs to the cluster agent until its handler has returned. All stages are attached by
 * then, so they run on the agent's thread and never race with its reply. Later hand-offs, which those stages make, run
 * at once. The agent's queue publishes the release to that thread.
 */
final class DeferredHandOff implements Executor
{
    /** Null once released. */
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
