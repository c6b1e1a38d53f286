package io.lockstep.idle;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Blocks one consumer thread until a producer signals. A signal that comes while the consumer is awake cancels its next
 * sleep, so none is lost between a poll that found nothing and the sleep. It costs the producer a system call only when
 * the consumer sleeps.
 */
public class Sleeper
{
    private static final int AWAKE = 0;
    private static final int SIGNALLED = 1;
    private static final int ASLEEP = 2;

    private final AtomicInteger state = new AtomicInteger();
    private volatile Thread thread;

    /** Any thread calls this after it has published the work. */
    public final void wake()
    {
        if (ASLEEP == state.getAndSet(SIGNALLED))
        {
            unblock();
        }
    }

    /**
     * It may return early, so the consumer polls in a loop.
     *
     * @param timeoutNs of the sleep.
     */
    public final void sleep(final long timeoutNs)
    {
        final Thread current = Thread.currentThread();
        if (current != thread)
        {
            thread = current;
        }
        block(state.compareAndSet(AWAKE, ASLEEP) ? timeoutNs : 0);
        // The swap makes the work behind a discarded signal visible to the next poll.
        state.getAndSet(AWAKE);
    }

    void block(final long timeoutNs)
    {
        LockSupport.parkNanos(timeoutNs);
    }

    void unblock()
    {
        LockSupport.unpark(thread);
    }
}
