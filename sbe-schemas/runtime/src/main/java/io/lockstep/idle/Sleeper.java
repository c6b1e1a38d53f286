package io.lockstep.idle;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Blocks one consumer thread until a producer signals. A signal that arrives while the consumer is awake cancels its
 * next sleep, so no wake-up is lost between an empty poll and the sleep. The producer makes a system call only when the
 * consumer is asleep.
 */
public class Sleeper
{
    private static final int AWAKE = 0;
    private static final int SIGNALLED = 1;
    private static final int ASLEEP = 2;

    private final AtomicInteger state = new AtomicInteger();
    private volatile Thread thread;

    /** Wakes the consumer. Any thread may call this after publishing work. */
    public final void wake()
    {
        if (ASLEEP == state.getAndSet(SIGNALLED))
        {
            unblock();
        }
    }

    /** Sleeps until a signal or the timeout. It may return spuriously, so the consumer must poll in a loop. */
    public final void sleep(final long timeoutNs)
    {
        awaitSignal(timeoutNs);
    }

    /** As {@link #sleep}. Returns whether a producer has signalled. */
    final boolean awaitSignal(final long timeoutNs)
    {
        final Thread current = Thread.currentThread();
        if (current != thread)
        {
            thread = current;
        }
        block(state.compareAndSet(AWAKE, ASLEEP) ? timeoutNs : 0);
        return SIGNALLED == state.getAndSet(AWAKE);
    }

    /** Discards a signal. The consumer must poll afterwards, and then sees the work that the signal announced. */
    final void clearSignal()
    {
        // Unlike a plain store, the swap makes the signalling thread's earlier writes visible.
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
