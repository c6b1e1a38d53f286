package io.lockstep.benchmarks.load;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a benchmark's other threads, outside the measured path. */
public final class Polling
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private Polling()
    {
    }

    /** Returns whether the condition held before the timeout. */
    public static boolean until(final long timeoutNs, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                return false;
            }
            LockSupport.parkNanos(INTERVAL_NS);
        }
        return true;
    }
}
