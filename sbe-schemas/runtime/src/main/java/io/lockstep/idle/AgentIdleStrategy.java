package io.lockstep.idle;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/**
 * Parks an agent's thread until another thread of its {@link WakeupGroup} has work for it. Unless it
 * {@linkplain #borrowDriver borrows the driver}, it takes no lock, reads no clock and allocates nothing. Configure it
 * before the thread starts.
 */
public final class AgentIdleStrategy extends Sleeper implements IdleStrategy
{
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    /**
     * By default, an agent wakes all threads of the group after this many messages. Unless they are batches, that is
     * fewer than fit in Aeron's receiver window, so flow control sees progress before the sender stalls.
     */
    private static final int BROADCAST_WORK_COUNT = 64;

    private final WakeupGroup group;
    private final IntPredicate streams;
    private IntConsumer onWork;
    private LongSupplier timeoutNs = () -> Long.MAX_VALUE;
    private int broadcastWorkCount = BROADCAST_WORK_COUNT;
    private int workSinceBroadcast;
    private boolean wasLastCycleEmpty;
    /** Whether the thread sleeps in the driver's select, where an unpark does not reach it. */
    private volatile boolean hasDriver;

    AgentIdleStrategy(final WakeupGroup group, final IntPredicate streams)
    {
        this.group = group;
        this.streams = streams;
        onWork = (workCount) -> {};
    }

    /** Sets a callback that receives each duty cycle's positive work count, and wakes the consumers of its output. */
    public AgentIdleStrategy onWork(final IntConsumer wakeConsumers)
    {
        onWork = wakeConsumers;
        return this;
    }

    /**
     * Sets a supplier of the time until the agent's next deadline. It is called before each sleep and can only shorten
     * it.
     */
    public AgentIdleStrategy timeoutNs(final LongSupplier untilDeadlineNs)
    {
        timeoutNs = untilDeadlineNs;
        return this;
    }

    /**
     * Sets the work count after which all threads of the group are woken, because a consumer's progress may unblock a
     * back-pressured producer. Override the default for an agent whose work count is not in messages.
     */
    public AgentIdleStrategy broadcastEvery(final int workCount)
    {
        broadcastWorkCount = workCount;
        return this;
    }

    /**
     * Lets this thread run the group's media driver between its duty cycles, unless the group polls. Its messages then
     * reach and leave the sockets without a switch of threads. The group's network waits during each duty cycle, so the
     * cycles should be short. Only one agent of a group borrows the driver: the last that asked.
     */
    public AgentIdleStrategy borrowDriver()
    {
        group.lendTo(this);
        return this;
    }

    boolean reads(final int streamId)
    {
        return streams.test(streamId);
    }

    @Override
    public void idle(final int workCount)
    {
        if (workCount <= 0)
        {
            // Sleep only after two empty cycles: a poll that skips term padding reports no work, although a message may
            // follow.
            if (wasLastCycleEmpty)
            {
                final long sleepNs =
                    Math.min(timeoutNs.getAsLong(), group.isPolling() ? POLL_INTERVAL_NS : group.maxSleepNs());
                if (!tryRunDriver(sleepNs, false))
                {
                    sleep(sleepNs);
                }
            }
            wasLastCycleEmpty = !wasLastCycleEmpty;
            return;
        }
        wasLastCycleEmpty = false;
        onWork.accept(workCount);
        workSinceBroadcast += workCount;
        if (workSinceBroadcast >= broadcastWorkCount || group.isPolling())
        {
            workSinceBroadcast = 0;
            group.wakeDriver();
            group.wakeAgents(this);
        }
        tryRunDriver(0, true);
    }

    /**
     * @param sleepNs how long to wait for a datagram or a signal first.
     * @param hasWorked whether the agent's duty cycle had work, and so may have offered messages.
     */
    private boolean tryRunDriver(final long sleepNs, final boolean hasWorked)
    {
        if (!group.tryBorrowDriver(this))
        {
            return false;
        }
        try
        {
            hasDriver = true;
            runDriver(group.borrowedDriver(), sleepNs, hasWorked);
            // The driver has signalled this thread for what it received. The next duty cycle polls that data anyway.
            clearSignal();
            return true;
        }
        finally
        {
            hasDriver = false;
            group.lender().giveBack();
        }
    }

    private void runDriver(final DriverBorrower driver, final long sleepNs, final boolean hasWorked)
    {
        if (hasWorked && driver.tryFlush())
        {
            return;
        }
        final boolean isSignalled = awaitSignal(sleepNs);
        if (hasWorked || !isSignalled || !driver.tryDefer())
        {
            driver.run();
        }
    }

    @Override
    void block(final long sleepNs)
    {
        if (hasDriver)
        {
            group.borrowedDriver().sleep(sleepNs);
        }
        else
        {
            super.block(sleepNs);
        }
    }

    @Override
    void unblock()
    {
        if (hasDriver)
        {
            group.wakeDriver();
        }
        else
        {
            super.unblock();
        }
    }

    /** Waits within a duty cycle for a condition that no thread signals, so it switches the group to polling. */
    @Override
    public void idle()
    {
        group.startPolling();
        sleep(POLL_INTERVAL_NS);
    }

    @Override
    public void reset()
    {
    }
}
