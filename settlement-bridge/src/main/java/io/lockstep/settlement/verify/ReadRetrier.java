package io.lockstep.settlement.verify;

import io.lockstep.settlement.sink.ConfigurationException;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Retries a read until it succeeds, or until three attempts have failed and the timeout has passed. Immutable. */
final class ReadRetrier
{
    private static final int MIN_ATTEMPTS = 3;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final long timeoutNs;

    ReadRetrier(final long timeoutMs)
    {
        timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    <T> T call(final String action, final Callable<T> read)
    {
        final long startNs = System.nanoTime();
        for (int attempt = 1; true; attempt++)
        {
            try
            {
                return read.call();
            }
            catch (final ConfigurationException ex)
            {
                throw ex;
            }
            catch (final Exception ex)
            {
                final Throwable cause = ex instanceof ExecutionException ? ex.getCause() : ex;
                if (attempt >= MIN_ATTEMPTS && System.nanoTime() - startNs >= timeoutNs)
                {
                    throw new UnreadableStoreException(
                        "cannot " + action + " in " + attempt + " attempts: " + cause, cause);
                }
                if (1 == attempt)
                {
                    System.err.println("verify: cannot " + action + ", retrying: " + cause);
                }
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    /** Returns when the condition holds or the timeout has passed. After a timeout, the comparison reports the lag. */
    void await(final BooleanSupplier condition)
    {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean() && System.nanoTime() - startNs < timeoutNs)
        {
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
