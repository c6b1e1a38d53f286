package io.lockstep.idle;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/**
 * Blocks a media driver's thread in select, and switches its group between sleeping and polling.
 */
final class DriverIdleStrategy implements IdleStrategy
{
    /** Polling continues this long after its last trigger, which covers the gaps between the steps of a handshake. */
    private static final long POLLING_PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /**
     * The driver wakes all agents after it has moved this many bytes. That is half of the smallest publication window,
     * so a back-pressured publisher is woken before the driver runs out of data to send.
     */
    private static final int BROADCAST_BYTES = 16 * 1024;

    private final WakeupGroup group;
    private DriverMonitor monitor;
    private long pollingDeadlineNs;
    private int bytes;

    DriverIdleStrategy(final WakeupGroup group)
    {
        this.group = group;
    }

    void start(final DriverMonitor driverMonitor)
    {
        monitor = driverMonitor;
    }

    @Override
    public void idle(final int workCount)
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
            final long timeoutNs = monitor.takeShortSend() || group.isPolling() ? POLL_INTERVAL_NS : group.maxSleepNs();
            group.driver().sleep(Math.min(timeoutNs, group.coalescer().onIdle()));
        }
    }

    private void onWork(final int workCount)
    {
        bytes += workCount;
        if (bytes >= BROADCAST_BYTES || group.isPolling())
        {
            bytes = 0;
            group.wakeAgents(null);
        }
        group.coalescer().onWork();
        group.driver().block(0);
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
