package io.lockstep.util;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A loop that runs on its own daemon thread until it is stopped. Any thread may stop or close it. */
public abstract class StoppableLoop implements Runnable, AutoCloseable
{
    private static final long GRACE_PERIOD_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long JOIN_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(10);

    private final Thread thread;
    private volatile boolean stopped;
    private volatile long stoppedNs;

    protected StoppableLoop(final String threadName)
    {
        thread = Threads.daemon(threadName, this::runUntilStopped);
    }

    private void runUntilStopped()
    {
        run();
        if (!stopped)
        {
            throw new IllegalStateException("the loop ended without being stopped");
        }
    }

    public void start()
    {
        thread.start();
    }

    /**
     * Asks the loop to end without interrupting it, so that a batch in flight can finish and connections close cleanly.
     */
    public final void stop()
    {
        if (!stopped)
        {
            stoppedNs = System.nanoTime();
            stopped = true;
        }
        LockSupport.unpark(thread);
    }

    protected final boolean isStopped()
    {
        return stopped;
    }

    public final boolean isAlive()
    {
        return thread.isAlive();
    }

    /** The loop's thread if it has ended without being stopped; otherwise null. */
    public final Thread crashedThread()
    {
        return Thread.State.TERMINATED == thread.getState() && !stopped ? thread : null;
    }

    /** Sleeps for the duration, or until the loop is stopped. */
    protected final void pause(final long durationNs)
    {
        final long deadlineNs = System.nanoTime() + durationNs;
        for (long leftNs = durationNs; leftNs > 0 && !stopped; leftNs = deadlineNs - System.nanoTime())
        {
            LockSupport.parkNanos(leftNs);
        }
    }

    /** Stops the loop, and waits for its end without interrupting it. */
    protected final void stopAndJoin(final long timeoutMs)
    {
        stop();
        Threads.join(thread, timeoutMs);
    }

    /** Stops the loop, and interrupts it if it has not ended after a grace period. */
    @Override
    public void close()
    {
        stop();
        try
        {
            thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(stoppedNs + GRACE_PERIOD_NS - System.nanoTime())));
            if (thread.isAlive())
            {
                // The thread is blocked on a store that may never respond.
                thread.interrupt();
                thread.join(JOIN_TIMEOUT_MS);
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
