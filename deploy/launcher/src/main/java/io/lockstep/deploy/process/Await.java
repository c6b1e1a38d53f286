package io.lockstep.deploy.process;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls a condition until a deadline. Stateless. */
public final class Await
{
    /**
     * Generous timeout for events that are certain to happen, even on a busy machine. Callers print the reason for a
     * long wait, so that the user can give up earlier.
     */
    public static final long TIMEOUT_MS = TimeUnit.MINUTES.toMillis(10);

    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private Await()
    {
    }

    /**
     * Polls the condition on the calling thread, and returns whether it held before the timeout.
     *
     * @throws CommandFailure if the thread is interrupted while the condition is false.
     */
    public static boolean until(final long timeoutMs, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (true)
        {
            if (condition.getAsBoolean())
            {
                return true;
            }
            if (System.nanoTime() - deadlineNs >= 0)
            {
                return false;
            }
            pause();
        }
    }

    /** Like {@link #until}, but a timeout throws a {@link CommandFailure} with the given message. */
    public static void require(final long timeoutMs, final BooleanSupplier condition, final Supplier<String> failure)
    {
        if (!until(timeoutMs, condition))
        {
            throw new CommandFailure(failure.get());
        }
    }

    /** Parks for one poll interval. */
    public static void pause()
    {
        park(POLL_INTERVAL_NS);
    }

    /** Parks longer than {@link #pause}, for conditions that are expensive to poll. */
    static void rest()
    {
        park(REST_NS);
    }

    private static void park(final long durationNs)
    {
        LockSupport.parkNanos(durationNs);
        // An interrupted thread no longer parks, so the caller would busy-spin.
        if (Thread.currentThread().isInterrupted())
        {
            throw new CommandFailure("interrupted");
        }
    }
}
