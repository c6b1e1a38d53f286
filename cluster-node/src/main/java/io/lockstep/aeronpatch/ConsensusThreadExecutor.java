package io.lockstep.aeronpatch;

import io.aeron.cluster.ElectionState;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.AtomicCounter;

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
    private volatile Runnable[] duringElections = {};
    private volatile AtomicCounter electionState;
    /** The tasks that have already run since the election closed; null during an election. */
    private Runnable[] settled = duringElections;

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

    /**
     * Runs a task after each duty cycle of an election, and once after the election has closed. Outside elections the
     * task would only cost cache misses on every wake-up.
     */
    public synchronized void runDuringElections(final AtomicCounter stateCounter, final Runnable task)
    {
        electionState = stateCounter;
        duringElections = ArrayUtil.add(duringElections, task);
    }

    private void runElectionTasks()
    {
        final Runnable[] tasks = duringElections;
        final boolean isClosed = 0 == tasks.length || ElectionState.CLOSED.code() == electionState.getPlain();
        if (!isClosed || tasks != settled)
        {
            for (final Runnable task : tasks)
            {
                task.run();
            }
            settled = isClosed ? tasks : null;
        }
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
        runElectionTasks();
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
