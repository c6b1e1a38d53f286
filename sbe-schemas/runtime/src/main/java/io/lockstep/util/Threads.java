package io.lockstep.util;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Starts and awaits background threads. An interrupt ends a wait early, and stays set. */
public final class Threads
{
    private Threads()
    {
    }

    /** Returns a daemon thread that is not started. */
    public static Thread daemon(final String name, final Runnable task)
    {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    public static void join(final Thread thread)
    {
        join(thread, 0);
    }

    /** @param timeoutMs 0 for no limit. */
    public static void join(final Thread thread, final long timeoutMs)
    {
        try
        {
            thread.join(timeoutMs);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false if the executor still runs a task after the timeout, or after an interrupt. */
    public static boolean awaitTermination(final ExecutorService executor, final long timeout, final TimeUnit unit)
    {
        try
        {
            return executor.awaitTermination(timeout, unit);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return executor.isTerminated();
        }
    }
}
