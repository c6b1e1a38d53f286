package io.lockstep.idle;

import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;

/**
 * Runs a media driver's duty cycles on an agent's thread, which must have {@linkplain DriverLender borrowed} it. Each
 * select and each cycle costs system calls, so those that cannot find work are skipped.
 */
final class DriverBorrower
{
    /** After this time, the result of a select is too old to rely on. */
    static final long SELECT_VALIDITY_NS = TimeUnit.MICROSECONDS.toNanos(100);
    /**
     * A busy driver returns control to the agent after this many cycles. Each cycle moves about one datagram per
     * stream.
     */
    private static final int MAX_CYCLES = 8;

    private final SocketSleeper sleeper;
    private final Scheduler scheduler;
    private final Agent driver;
    private final ErrorHandler errorHandler;
    private final NanoClock clock;
    private boolean isDrained;
    private long drainedNs;
    private boolean isDeferred;

    /** Decides how long the driver sleeps, and whom its work wakes. */
    interface Scheduler
    {
        /** A work count of 0 means that the driver is idle. The scheduler then looks for lost datagrams. */
        void afterCycle(int workCount);

        void sleep(long timeoutNs);

        /** Whether a socket is paused, or its backlog is being read. */
        boolean isCoalescing();
    }

    DriverBorrower(
        final SocketSleeper sleeper,
        final Scheduler scheduler,
        final Agent driver,
        final ErrorHandler errorHandler,
        final NanoClock clock)
    {
        this.sleeper = sleeper;
        this.scheduler = scheduler;
        this.driver = driver;
        this.errorHandler = errorHandler;
        this.clock = clock;
    }

    /** Sends what has been offered, and receives what has arrived. The caller must have selected just before. */
    void run()
    {
        isDrained = false;
        for (int cycle = 0; cycle < MAX_CYCLES; cycle++)
        {
            final int workCount = runCycle();
            if (workCount <= 0)
            {
                onDrained();
                return;
            }
            sleeper.block(0);
            // A driver counts a datagram's bytes as work. If it has counted nothing else, the next cycle would be idle.
            if (workCount == sleeper.takeReceivedBytes() && !sleeper.hasFoundData())
            {
                scheduler.afterCycle(0);
                onDrained();
                return;
            }
        }
        // Work may be left, so the next sleep must not block.
        sleeper.wake();
    }

    private void onDrained()
    {
        isDrained = true;
        drainedNs = clock.nanoTime();
    }

    /**
     * Lets a signalled agent work first, unless the last select has found data. The driver's cycle then follows that
     * work, and also sends its result. It never succeeds twice without a cycle in between.
     *
     * @return false if the caller must still {@link #run}.
     */
    boolean tryDefer()
    {
        if (isDeferred || sleeper.hasFoundData())
        {
            return false;
        }
        isDeferred = true;
        onDrained();
        // The sleep may have consumed a signal for the driver, so the next sleep must not block.
        sleeper.wake();
        return true;
    }

    /**
     * Sends a short answer without a select, if the sockets were drained a moment ago. It never succeeds twice in a
     * row, so a busy agent cannot starve the sockets.
     *
     * @return false if the caller must still select and {@link #run}.
     */
    boolean tryFlush()
    {
        if (!isDrained || clock.nanoTime() - drainedNs > SELECT_VALIDITY_NS || scheduler.isCoalescing())
        {
            return false;
        }
        isDrained = false;
        final boolean hasSent = runCycle() > 0;
        // Only a cycle without work shows that nothing is left to send.
        return !hasSent || runCycle() <= 0;
    }

    /** Blocks until a socket is readable, or a thread wakes the driver. */
    void sleep(final long timeoutNs)
    {
        scheduler.sleep(timeoutNs);
    }

    /** Returns the driver's work count. */
    private int runCycle()
    {
        isDeferred = false;
        sleeper.takeReceivedBytes();
        sleeper.clearSignal();
        final int workCount = doWork();
        scheduler.afterCycle(workCount);
        return workCount;
    }

    /** Runs one driver cycle. Its exceptions go to the driver's error handler, and not to the borrowing agent. */
    private int doWork()
    {
        try
        {
            return driver.doWork();
        }
        catch (final Exception ex)
        {
            errorHandler.onError(ex);
            return 1;
        }
    }
}
