package io.lockstep.idle;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/** Parks a thread that handles only control traffic: an Aeron client's conductor, or the driver's executor. */
final class ConductorIdleStrategy extends Sleeper implements IdleStrategy
{
    /** Aeron's default. It matters only when the media driver runs in another process. */
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(16);
    /** Keep-alives are due twice a second, and closing a client waits for the current sleep to end. */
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
        // The driver waits for the executor's result, and a slow DNS lookup can outlast the polling period.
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
