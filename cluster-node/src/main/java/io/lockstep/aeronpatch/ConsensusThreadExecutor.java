package io.lockstep.aeronpatch;

import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs short tasks on the consensus module's thread between duty cycles. Only that thread may modify Aeron's recording
 * log, because it caches the log in memory. Thread-safe.
 */
public final class ConsensusThreadExecutor
{
    private static final long TIMEOUT_MS = TimeUnit.SECONDS.toMillis(30);

    private final AtomicReference<FutureTask<Void>> next = new AtomicReference<>();
    private volatile Runnable[] afterEachCycle = {};

    /** Wraps the consensus module's idle strategy so that it runs the pending task first. */
    public IdleStrategy runWith(final IdleStrategy idleStrategy)
    {
        return new DutyCycleHook(this::runNext, idleStrategy);
    }

    /** Adds a task that runs after every duty cycle. It must be very cheap when it has no work. */
    public synchronized void runAfterEachCycle(final Runnable task)
    {
        afterEachCycle = ArrayUtil.add(afterEachCycle, task);
    }

    private void runNext()
    {
        // A plain read avoids the atomic swap in the usual case, in which no task is pending.
        if (null != next.get())
        {
            final FutureTask<Void> task = next.getAndSet(null);
            if (null != task)
            {
                task.run();
            }
        }
        for (final Runnable always : afterEachCycle)
        {
            always.run();
        }
    }

    /**
     * Runs a short task and waits for it to complete.
     *
     * @throws IllegalStateException if the task fails or the consensus module does not run it in time.
     */
    synchronized void run(final Runnable action) throws InterruptedException
    {
        final FutureTask<Void> task = new FutureTask<>(action, null);
        next.set(task);
        try
        {
            task.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        }
        catch (final TimeoutException ex)
        {
            // Cancellation fails only if the task has completed meanwhile, and then its effect stands.
            if (task.cancel(false))
            {
                throw new IllegalStateException("timed out waiting for the consensus module to run a task", ex);
            }
        }
        catch (final ExecutionException ex)
        {
            throw new IllegalStateException(ex.getCause().toString(), ex);
        }
    }
}
