package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.cql.Statement;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.util.Threads;

import java.util.List;

/**
 * The thread that drains an {@link EventBacklog} into the store. It pipelines two batches: the next is mapped and sent
 * while the previous is in flight. A batch's progress row is sent only after its rows and the previous progress row are
 * acknowledged.
 */
final class BacklogWriter implements AutoCloseable
{
    private static final long JOIN_TIMEOUT_MS = 5_000;

    /** Turns batches of events into statements. */
    interface Target
    {
        void sendRows(List<SettlementEvent> batch, StatementRunner runner) throws InterruptedException;

        /** Returns the statement that records progress. Called once all rows up to {@code last} are acknowledged. */
        Statement<?> progress(SettlementEvent last);

        /** Called on the driver's thread when the progress statement is acknowledged. */
        void onProgress(SettlementEvent last, int events);
    }

    private record InFlight(StatementRunner runner, SettlementEvent last, int events)
    {
    }

    private final EventBacklog backlog;
    private final StatementRunner runner;
    private final Target target;
    private final Thread thread;
    private InFlight previous;

    BacklogWriter(final String name, final EventBacklog backlog, final StatementRunner runner, final Target target)
    {
        this.backlog = backlog;
        this.runner = runner;
        this.target = target;
        this.thread = Threads.daemon(name, this::run);
    }

    void start()
    {
        thread.start();
    }

    /** Blocks until all earlier batches are stored. A target calls this before it reads from the store. */
    void awaitEarlierRows()
    {
        try
        {
            if (null != previous)
            {
                previous.runner().await();
            }
        }
        catch (final InterruptedException ex)
        {
            throw new IllegalStateException("the sink is closed", ex);
        }
    }

    private void run()
    {
        try
        {
            while (!thread.isInterrupted())
            {
                final List<SettlementEvent> batch = null == previous ? backlog.take() : backlog.pollFull();
                final StatementRunner current = runner.sibling();
                if (batch.isEmpty())
                {
                    complete(previous, current);
                    previous = null;
                    current.await();
                    continue;
                }
                target.sendRows(batch, current);
                if (null != previous)
                {
                    complete(previous, current);
                }
                previous = new InFlight(current, batch.get(batch.size() - 1), batch.size());
            }
        }
        catch (final InterruptedException | RuntimeException | Error ex)
        {
            backlog.fail(ex);
        }
    }

    private void complete(final InFlight batch, final StatementRunner next) throws InterruptedException
    {
        batch.runner().await();
        next.send(
            target.progress(batch.last()),
            () -> backlog.acknowledge(batch.events(), () -> target.onProgress(batch.last(), batch.events())));
    }

    /** Abandons the backlog. The sink resumes from the store's progress when it is reopened. */
    @Override
    public void close()
    {
        backlog.fail(new IllegalStateException("the sink is closed"));
        thread.interrupt();
        Threads.join(thread, JOIN_TIMEOUT_MS);
    }
}
