package io.lockstep.aeronpatch;

import org.agrona.concurrent.IdleStrategy;

/** An idle strategy that also runs a task on the agent's thread after each duty cycle. */
final class DutyCycleHook implements IdleStrategy
{
    private final Runnable task;
    private final IdleStrategy idleStrategy;

    /** @param task must be very cheap when it has no work. */
    DutyCycleHook(final Runnable task, final IdleStrategy idleStrategy)
    {
        this.task = task;
        this.idleStrategy = idleStrategy;
    }

    @Override
    public void idle(final int workCount)
    {
        task.run();
        idleStrategy.idle(workCount);
    }

    @Override
    public void idle()
    {
        idleStrategy.idle();
    }

    @Override
    public void reset()
    {
        idleStrategy.reset();
    }
}
