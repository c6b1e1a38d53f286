package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Executes idempotent statements, with a bounded number in flight, until the store has acknowledged all of them.
 * <p>
 * After a timeout a write may or may not be applied, or may be applied late. That is harmless, because values and
 * timestamps derive from the event. So failed statements are retried with exponential backoff while the store has
 * replicas left. A permanent rejection halts the sink. One thread calls this; completions run on the driver's
 * thread.
 */
final class StatementRunner
{
    private static final Logger LOG = LoggerFactory.getLogger(StatementRunner.class);
    private static final long MIN_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_BACKOFF_NS = TimeUnit.SECONDS.toNanos(2);

    private final CqlSession session;
    private final SinkStatus status;
    private final Runnable beforeRepeat;
    private final Semaphore permits;
    private final Semaphore completions = new Semaphore(0);
    private final Queue<Request> failed = new ConcurrentLinkedQueue<>();
    private final AtomicReference<Throwable> lastFailure = new AtomicReference<>();
    private final AtomicReference<Throwable> fatal = new AtomicReference<>();
    private int uncompleted;

    private record Request(Statement<?> statement, Runnable onAcknowledged)
    {
    }

    /**
     * @param status updated when the store is slow.
     * @param beforeRepeat called before each retry. It throws if the sink must reopen instead.
     */
    StatementRunner(
        final CqlSession session, final SinkStatus status, final int maxInFlight, final Runnable beforeRepeat)
    {
        this(session, status, new Semaphore(maxInFlight), beforeRepeat);
    }

    private StatementRunner(
        final CqlSession session, final SinkStatus status, final Semaphore permits, final Runnable beforeRepeat)
    {
        this.session = session;
        this.status = status;
        this.beforeRepeat = beforeRepeat;
        this.permits = permits;
    }

    /** Returns a runner that shares this one's in-flight limit, but is awaited separately. */
    StatementRunner sibling()
    {
        return sibling(status);
    }

    /** As {@link #sibling()}, for a writer with a status of its own. */
    StatementRunner sibling(final SinkStatus ownStatus)
    {
        return new StatementRunner(session, ownStatus, permits, beforeRepeat);
    }

    /** Executes statements in any order and awaits them. After an interrupt it is unknown which were written. */
    void run(final List<? extends Statement<?>> statements) throws InterruptedException
    {
        for (final Statement<?> statement : statements)
        {
            send(statement);
        }
        await();
    }

    /** Sends a statement, blocking while the in-flight limit is reached. After an exception, discard this runner. */
    void send(final Statement<?> statement) throws InterruptedException
    {
        send(statement, null);
    }

    /** The callback runs on the driver's thread, before {@link #await} returns. It must not throw. */
    void send(final Statement<?> statement, final Runnable onAcknowledged) throws InterruptedException
    {
        permits.acquire();
        uncompleted++;
        final Request request = new Request(statement, onAcknowledged);
        session.executeAsync(statement).whenComplete((result, failure) -> onDone(request, failure));
    }

    /** Blocks until every sent statement is acknowledged. */
    void await() throws InterruptedException
    {
        if (awaitRound())
        {
            return;
        }
        LOG.warn("{} statements failed; retrying: {}", failed.size(), lastFailure.get().toString());
        status.writerRetries(true);
        try
        {
            long backoffNs = MIN_BACKOFF_NS;
            do
            {
                repeatAfter(backoffNs);
                backoffNs = Math.min(MAX_BACKOFF_NS, backoffNs * 2);
            }
            while (!awaitRound());
        }
        finally
        {
            status.writerRetries(false);
        }
        status.running();
    }

    /** Returns false when some statements have failed. */
    private boolean awaitRound() throws InterruptedException
    {
        completions.acquire(uncompleted);
        uncompleted = 0;
        if (null != fatal.get())
        {
            throw new SinkHaltedException("the CQL store rejected a statement: " + fatal.get() + "; run check-stores");
        }
        return failed.isEmpty();
    }

    private void repeatAfter(final long backoffNs) throws InterruptedException
    {
        final Throwable cause = lastFailure.get();
        status.retrying(cause.getClass().getSimpleName() + ": " + cause.getMessage());
        final List<Request> pending = new ArrayList<>(failed);
        failed.clear();
        LockSupport.parkNanos(backoffNs);
        if (Thread.interrupted())
        {
            throw new InterruptedException();
        }
        beforeRepeat.run();
        for (final Request request : pending)
        {
            send(request.statement(), request.onAcknowledged());
        }
    }

    private void onDone(final Request request, final Throwable failure)
    {
        if (null != failure)
        {
            if (CqlSessions.isPermanent(failure))
            {
                fatal.set(failure);
            }
            lastFailure.set(failure);
            failed.add(request);
        }
        else if (null != request.onAcknowledged())
        {
            request.onAcknowledged().run();
        }
        permits.release();
        completions.release();
    }
}
