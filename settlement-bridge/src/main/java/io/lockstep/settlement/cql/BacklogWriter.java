package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.cql.Statement;
import io.lockstep.settlement.SettlementEvent;

import java.util.List;

/**
 * A thread that writes the batches of a backlog. Two batches overlap: the next is mapped and sent while the store still
 * works on the last. A batch's progress is sent when all its rows and the progress before it are acknowledged.
 */
final class BacklogWriter implements AutoCloseable
{
    private static final long JOIN_TIMEOUT_MS = 5_000;

    /** The statements of a batch. */
    interface Target
    {
        /** Sends the rows. */
        void sendRows(List<SettlementEvent> batch, StatementRunner runner) throws InterruptedException;

        /** The rows up to this event are acknowledged. Returns the statement that says so. */
        Statement<?> progress(SettlementEvent last);

        /** That statement is acknowledged. Called on the driver's thread. */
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
        this.thread = new Thread(this::run, name);
        thread.setDaemon(true);
    }

    void start()
    {
        thread.start();
    }

    /** For a target that reads the store: afterwards it holds the rows of all earlier batches. */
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

    /** Abandons the backlog. The next opening of the sink goes on from the store's progress. */
    @Override
    public void close()
    {
        backlog.fail(new IllegalStateException("the sink is closed"));
        thread.interrupt();
        try
        {
            thread.join(JOIN_TIMEOUT_MS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
