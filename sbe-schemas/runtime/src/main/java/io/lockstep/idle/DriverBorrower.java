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

    /** Sends what has been offered, and receives what has arrived. */
    void run()
    {
        for (int cycle = 0; cycle < MAX_CYCLES; cycle++)
        {
            sleeper.clearSignal();
            final int workCount = doWork();
            idleStrategy.afterCycle(workCount);
            if (workCount <= 0)
            {
                return;
            }
        }
        // Work may be left, so the next sleep must not block.
        sleeper.wake();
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
