package io.lockstep.idle;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/**
 * Blocks the thread that runs a media driver in select, and switches its group between sleeping and polling. The
 * driver's own thread lends the driver instead, if an agent wants it.
 */
final class DriverIdleStrategy implements IdleStrategy, DriverBorrower.Scheduler
{
    /** Polling continues this long after its last trigger, which covers the gaps between the steps of a handshake. */
    private static final long POLLING_PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /**
     * The driver wakes all agents after it has moved this many bytes. That is half of the smallest publication window,
     * so a back-pressured publisher is woken before the driver runs out of data to send.
     */
    private static final int BROADCAST_BYTES = 16 * 1024;
    /**
     * This many sleeps after a broadcast are short. A few batches fill a flow control window, and their consumer does
     * not wake the driver for so few messages. The sender would then wait for a status message until the sleep ends.
     */
    private static final int SHORT_SLEEPS = 16;

    private final WakeupGroup group;
    private final Runnable wakeBorrower;
    private DriverMonitor monitor;
    private long pollingDeadlineNs;
    private int bytes;
    private int shortSleepsLeft;

    DriverIdleStrategy(final WakeupGroup group)
    {
        this.group = group;
        wakeBorrower = group::wakeBorrower;
    }

    void start(final DriverMonitor driverMonitor)
    {
        monitor = driverMonitor;
    }

    @Override
    public void idle(final int workCount)
    {
        afterCycle(workCount);
        if (workCount > 0)
        {
            group.driver().block(0);
            return;
        }
        if (group.lender().isWanted())
        {
            group.lender().lend(group.maxSleepNs(), wakeBorrower);
        }
        else
        {
            sleep(Long.MAX_VALUE);
        }
    }

    @Override
    public void afterCycle(final int workCount)
    {
        final boolean hasControlTraffic = monitor.takeControlTraffic();
        // While the group polls, the counter ids from the last scan may be stale.
        final boolean hasGap = 0 == workCount && !group.isPolling() && monitor.hasGap();
        if (group.takePollingRequest() || hasControlTraffic || hasGap)
        {
            pollingDeadlineNs = System.nanoTime() + POLLING_PERIOD_NS;
            if (!group.isPolling() || hasControlTraffic)
            {
                group.isPolling(true);
                group.wakeConductors();
                group.wakeAgents(null);
            }
        }
        else if (group.isPolling() && System.nanoTime() - pollingDeadlineNs >= 0)
        {
            pollingDeadlineNs = System.nanoTime() + POLLING_PERIOD_NS;
            group.isPolling(!monitor.scan(group::isMember));
            // A polling request that arrived during the scan did not wake the driver, so run another cycle.
            group.wakeDriver();
        }

        if (workCount > 0)
        {
            onWork(workCount);
        }
        else
        {
            group.coalescer().onIdle();
        }
    }

    @Override
    public boolean isCoalescing()
    {
        return group.coalescer().isActive();
    }

    @Override
    public void sleep(final long timeoutNs)
    {
        final boolean mustRetry = timeoutNs > 0 && monitor.takeShortSend();
        final boolean isAfterBurst = timeoutNs > 0 && shortSleepsLeft > 0;
        shortSleepsLeft -= isAfterBurst ? 1 : 0;
        final long limitNs = mustRetry || isAfterBurst || group.isPolling() ? POLL_INTERVAL_NS : group.maxSleepNs();
        group.driver().sleep(Math.min(Math.min(timeoutNs, limitNs), group.coalescer().untilResumeNs()));
    }

    private void onWork(final int workCount)
    {
        bytes += workCount;
        if (bytes >= BROADCAST_BYTES || group.isPolling())
        {
            bytes = 0;
            shortSleepsLeft = SHORT_SLEEPS;
            group.wakeAgents(null);
        }
        group.coalescer().onWork();
    }

    @Override
    public void idle()
    {
        idle(0);
    }

    @Override
    public void reset()
    {
    }
}
