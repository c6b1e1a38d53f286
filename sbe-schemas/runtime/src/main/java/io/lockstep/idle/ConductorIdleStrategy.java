package io.lockstep.idle;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/**
 * Parks a thread that serves control traffic only: a client's conductor, or the driver's executor.
 */
final class ConductorIdleStrategy extends Sleeper implements IdleStrategy
{
    /** Aeron's default. Only the clients of another process's driver depend on it. */
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(16);
    /** Keep-alives are due twice a second, and closing waits for the end of a sleep. */
    private static final long MAX_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final WakeupGroup group;

    ConductorIdleStrategy(final WakeupGroup group)
    {
        this.group = group;
    }

    @Override
    public void idle(final int workCount)
    {
        if (workCount <= 0)
        {
            idle();
            return;
        }
        // The driver waits for the executor's result, and a slow name lookup outlasts the polling.
        group.wakeDriver();
        if (group.isPolling())
        {
            group.wakeAgents(null);
        }
    }

    @Override
    public void idle()
    {
        sleep(group.isPolling() ? POLL_INTERVAL_NS : MAX_SLEEP_NS);
    }

    @Override
    public void reset()
    {
    }
}
