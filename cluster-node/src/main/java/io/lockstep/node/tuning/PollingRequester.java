package io.lockstep.node.tuning;

import io.lockstep.idle.WakeupGroup;
import org.agrona.concurrent.IdleStrategy;

/** Keeps a wake-up group polling while a thread waits for an answer to a request that has woken no thread. */
record PollingRequester(WakeupGroup group, IdleStrategy idleStrategy) implements IdleStrategy
{
    @Override
    public void idle(final int workCount)
    {
        group.startPolling();
        idleStrategy.idle(workCount);
    }

    @Override
    public void idle()
    {
        idle(0);
    }

    @Override
    public void reset()
    {
        group.wakeDriver();
        idleStrategy.reset();
    }
}
