package io.lockstep.idle;

import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;

/** Runs a media driver's duty cycles on an agent's thread, which must have {@linkplain DriverLender borrowed} it. */
final class DriverBorrower
{
    /**
     * A busy driver returns control to the agent after this many cycles. Each cycle moves at most one datagram per
     * stream.
     */
    private static final int MAX_CYCLES = 8;

    private final SocketSleeper sleeper;
    private final DriverIdleStrategy idleStrategy;
    private final Agent driver;
    private final ErrorHandler errorHandler;
    private boolean isDrained;

    DriverBorrower(
        final SocketSleeper sleeper,
        final DriverIdleStrategy idleStrategy,
        final Agent driver,
        final ErrorHandler errorHandler)
    {
        this.sleeper = sleeper;
        this.idleStrategy = idleStrategy;
        this.driver = driver;
        this.errorHandler = errorHandler;
    }

    /** Sends what has been offered, and receives what the last select has found. */
    void run()
    {
        for (int cycle = 0; cycle < MAX_CYCLES; cycle++)
        {
            isDrained = !runCycle();
            if (isDrained)
            {
                return;
            }
            sleeper.block(0);
        }
        // Work may be left, so the next sleep must not block.
        sleeper.wake();
    }

    /**
     * Sends a short answer without a select, if the driver's last run has drained the sockets. That saves two system
     * calls. It never succeeds twice in a row, so a busy agent cannot starve the sockets.
     *
     * @return false if the caller must still select and {@link #run}.
     */
    boolean tryFlush()
    {
        if (!isDrained)
        {
            return false;
        }
        isDrained = false;
        final boolean hasSent = runCycle();
        // Only a cycle without work shows that nothing is left to send.
        return !hasSent || !runCycle();
    }

    /** Returns whether the driver had work. */
    private boolean runCycle()
    {
        sleeper.clearSignal();
        final int workCount = doWork();
        idleStrategy.afterCycle(workCount);
        return workCount > 0;
    }

    /** Blocks until a socket is readable, or a thread wakes the driver. */
    void sleep(final long timeoutNs)
    {
        idleStrategy.sleep(timeoutNs);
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
