package io.lockstep.idle;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/**
 * Parks a thread that uses a media driver until another thread of its {@link WakeupGroup} has work for it. It waits for
 * no lock, reads no clock and allocates nothing. Set it up before its thread starts.
 */
public final class AgentIdleStrategy extends Sleeper implements IdleStrategy
{
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    /** Fewer messages than fill a receiver window, so flow control sees progress before the sender stalls. */
    private static final int BROADCAST_WORK_COUNT = 64;

    private final WakeupGroup group;
    private final IntPredicate streams;
    private IntConsumer onWork;
    private LongSupplier timeoutNs = () -> Long.MAX_VALUE;
    private int broadcastWorkCount = BROADCAST_WORK_COUNT;
    private int workSinceBroadcast;
    private boolean wasLastCycleEmpty;

    AgentIdleStrategy(final WakeupGroup group, final IntPredicate streams)
    {
        this.group = group;
        this.streams = streams;
        onWork = (workCount) -> {};
    }

    /**
     * @param wakeConsumers takes the work count of a duty cycle, and wakes the threads that read its output.
     * @return this.
     */
    public AgentIdleStrategy onWork(final IntConsumer wakeConsumers)
    {
        onWork = wakeConsumers;
        return this;
    }

    /**
     * @param untilDeadlineNs is asked before each sleep, and can only shorten it.
     * @return this.
     */
    public AgentIdleStrategy timeoutNs(final LongSupplier untilDeadlineNs)
    {
        timeoutNs = untilDeadlineNs;
        return this;
    }

    /**
     * A consumer's progress is work for a back-pressured producer, so all threads are woken now and then.
     *
     * @param workCount between two such broadcasts, for an agent that does not count messages.
     * @return this.
     */
    public AgentIdleStrategy broadcastEvery(final int workCount)
    {
        broadcastWorkCount = workCount;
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
            // A poll that passes the padding at the end of a term reports no work, although a message may follow.
            if (wasLastCycleEmpty)
            {
                sleep(Math.min(timeoutNs.getAsLong(), group.isPolling() ? POLL_INTERVAL_NS : group.maxSleepNs()));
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
    }

    /** A wait within a duty cycle, for a condition that no thread signals. */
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
