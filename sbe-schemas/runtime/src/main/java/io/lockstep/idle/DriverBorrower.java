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
    private boolean isDeferred;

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
        isDeferred = false;
        for (int cycle = 0; cycle < MAX_CYCLES; cycle++)
        {
            isDrained = isLastCycle(runCycle());
            if (isDrained)
            {
                return;
            }
        }
        // Work may be left, so the next sleep must not block.
        sleeper.wake();
    }

    /** Selects for the next cycle, if there may be one. */
    private boolean isLastCycle(final int workCount)
    {
        if (workCount <= 0)
        {
            return true;
        }
        sleeper.block(0);
        // A driver counts a datagram's bytes as work. If it has counted nothing else, it has nothing to send.
        if (workCount != sleeper.takeReceivedBytes() || sleeper.hasFoundData())
        {
            return false;
        }
        idleStrategy.afterCycle(0);
        return true;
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
        isDrained = true;
        // The sleep may have consumed a signal for the driver, so the next sleep must not block.
        sleeper.wake();
        return true;
    }

    /**
     * Sends a short answer without a select, if the last one has left the sockets drained. That saves two system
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
        isDeferred = false;
        final boolean hasSent = runCycle() > 0;
        // Only a cycle without work shows that nothing is left to send.
        return !hasSent || runCycle() <= 0;
    }

    /** Returns the driver's work count. */
    private int runCycle()
    {
        sleeper.takeReceivedBytes();
        sleeper.clearSignal();
        final int workCount = doWork();
        idleStrategy.afterCycle(workCount);
        return workCount;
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
