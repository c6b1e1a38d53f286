package io.lockstep.idle;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/** Parks a thread that handles only control traffic: an Aeron client's conductor, or the driver's executor. */
final class ConductorIdleStrategy extends Sleeper implements IdleStrategy
{
    /**
     * The sleep time while the group polls, equal to Aeron's default. It matters only when the media driver runs in
     * another process and so cannot wake this thread.
     */
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(16);
    /**
     * The longest sleep. It is short because a client must send a keep-alive twice a second, and because closing a
     * client waits for the current sleep to end.
     */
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
        // Wake the driver, which may be waiting for its executor's result. After a slow DNS lookup the driver may
        // already have stopped polling.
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
