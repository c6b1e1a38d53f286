package io.lockstep.client;

import io.lockstep.util.Threads;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Flushes a batch whose owner has stopped polling. A program may send a burst and then sleep, and its commands must not
 * wait until it wakes. The watchdog's thread starts with the first batch, and sleeps while no batch is open.
 */
final class BatchWatchdog implements AutoCloseable
{
    private static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(2);

    /** Counts the openings and closings of batches, so it is odd while one is open. Written under the owner's lock. */
    private final AtomicLong changeCount = new AtomicLong();
    private final Runnable flush;
    private Thread thread;
    private volatile boolean isAsleep;
    private volatile boolean isClosed;

    BatchWatchdog(final Runnable flush)
    {
        this.flush = flush;
    }

    void onBatchOpened()
    {
        changeCount.set(changeCount.get() | 1);
        if (null == thread)
        {
            thread = Threads.daemon("lockstep-batch-watchdog", this::watch);
            thread.start();
        }
        else if (isAsleep)
        {
            LockSupport.unpark(thread);
        }
    }

    void onBatchClosed()
    {
        changeCount.lazySet((changeCount.get() | 1) + 1);
    }

    private void watch()
    {
        while (!isClosed)
        {
            final long before = changeCount.get();
            LockSupport.parkNanos(LOOK_INTERVAL_NS);
            if (before != changeCount.get())
            {
                continue;
            }
            if (0 != (before & 1))
            {
                flushSafely();
                continue;
            }
            isAsleep = true;
            while (before == changeCount.get() && !isClosed)
            {
                LockSupport.park();
            }
            isAsleep = false;
        }
    }

    private void flushSafely()
    {
        try
        {
            flush.run();
        }
        catch (final RuntimeException ignore)
        {
            // The unsent batch is kept, so the owner gets the same exception on its own thread at its next poll.
        }
    }

    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
