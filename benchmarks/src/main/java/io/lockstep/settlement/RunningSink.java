package io.lockstep.settlement;

import io.lockstep.settlement.journal.EventJournal;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A sink with the bridge's own loop, which brings it what a journal holds. Lives in this package because that loop is
 * nobody else's business. Any thread may ask how far it is.
 */
public final class RunningSink implements AutoCloseable
{
    /** How far a sink is that has not opened its store. */
    public static final long NOT_OPEN = -1;

    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(30);

    private final SinkStatus status;
    private final SinkRunner runner;

    /**
     * @param sink      to drive.
     * @param status    that the sink tells too.
     * @param journal   that reaches back to the first event.
     * @param folder    where an operator's orders would be.
     * @param maxEvents most events of a batch.
     */
    public RunningSink(
        final EventSink sink, final SinkStatus status, final EventJournal journal, final Path folder,
        final int maxEvents)
    {
        this.status = status;
        this.runner = new SinkRunner(sink, status, journal,
            (chainId, checkpoint, handler) ->
            {
                throw new IllegalStateException("the journal does not reach back to the first event");
            },
            new SinkOrders(folder, sink.name()),
            (damage) -> status.halted("the journal is damaged: " + damage), maxEvents);
        runner.start();
    }

    /**
     * @return the last event that the store has, or {@link #NOT_OPEN}.
     * @throws IllegalStateException when the sink has halted.
     */
    public long storedSeq()
    {
        if (SinkStatus.State.HALTED == status.state())
        {
            throw new IllegalStateException(runner.name() + " has halted: " + status.error());
        }
        return null == status.position() ? NOT_OPEN : status.position().eventSeq();
    }

    /** The last event whose trade and balances the CQL store has. */
    public long tradesSeq()
    {
        return status.tradesEventSeq();
    }

    /**
     * Wait until the store has an event.
     *
     * @param eventSeq of it; 0 to wait until the store is open.
     */
    public void await(final long eventSeq)
    {
        final long deadlineNs = System.nanoTime() + PATIENCE_NS;
        while (storedSeq() < eventSeq)
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new IllegalStateException(runner.name() + " stays at event " + storedSeq() + " of " + eventSeq +
                    ": " + status.error());
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    @Override
    public void close()
    {
        runner.close();
    }
}
