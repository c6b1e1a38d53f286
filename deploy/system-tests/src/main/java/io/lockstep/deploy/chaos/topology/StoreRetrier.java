package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Retries an idempotent request to a store that may still be starting or electing a leader. Stateless. */
final class StoreRetrier
{
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(3);
    private static final long BACKOFF_MS = 250;

    private StoreRetrier()
    {
    }

    /** @param purpose verb phrase for the error message "cannot ...". */
    static <T> T retried(final String purpose, final Callable<T> request)
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (true)
        {
            try
            {
                return request.call();
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
                throw new CommandFailure("interrupted", ex);
            }
            catch (final Exception ex)
            {
                if (System.nanoTime() - deadlineNs >= 0)
                {
                    throw new CommandFailure("cannot " + purpose + ": " + ex.getMessage(), ex);
                }
                Await.until(BACKOFF_MS, () -> false);
            }
        }
    }
}
