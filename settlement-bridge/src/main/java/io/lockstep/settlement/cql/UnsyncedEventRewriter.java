package io.lockstep.settlement.cql;

import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.util.Threads;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Writes the events again that a store node may have lost, from the journal and on its own thread, so that new events
 * need not wait. Write timestamps derive from events, so an old row never replaces a new one. Thread-safe.
 */
final class UnsyncedEventRewriter implements AutoCloseable
{
    private static final long JOIN_TIMEOUT_MS = 5_000;

    /** Writes consecutive events, and blocks until the store has acknowledged their rows. */
    interface Target
    {
        /** @param isLast whether the batch ends the window. */
        void write(List<SettlementEvent> batch, boolean isLast) throws InterruptedException;
    }

    private record Window(long afterSeq, SinkPosition end)
    {
    }

    private final EventJournal journal;
    private final int batchEvents;
    private final Supplier<Target> targets;
    private final Thread thread;
    private Window window;
    private long rewrittenSeq;
    private long storedSeq;
    private Throwable failure;

    /**
     * @param targets supplies a new target, without state from earlier events, for each window of events to rewrite.
     */
    UnsyncedEventRewriter(
        final String name, final EventJournal journal, final int batchEvents, final Supplier<Target> targets)
    {
        this.journal = journal;
        this.batchEvents = batchEvents;
        this.targets = targets;
        this.thread = Threads.daemon(name, this::run);
    }

    void start()
    {
        thread.start();
    }

    /** Begins with the event after {@code afterSeq}. An unfinished window is abandoned, so this one must include it. */
    synchronized void rewrite(final long afterSeq, final SinkPosition end)
    {
        window = afterSeq < end.eventSeq() ? new Window(afterSeq, end) : null;
        rewrittenSeq = afterSeq;
        notifyAll();
    }

    /**
     * Lets the rewrite advance to this event. It must never overtake the first writer, whose aggregates would otherwise
     * continue from rows that the first writer does not know.
     */
    synchronized void onStored(final long eventSeq)
    {
        storedSeq = eventSeq;
        if (null != window)
        {
            notifyAll();
        }
    }

    /** @throws IllegalStateException when the rewrite has failed; the sink must then resume before the window. */
    synchronized boolean isDone()
    {
        if (null != failure)
        {
            throw new IllegalStateException("the latest events cannot be rewritten: " + failure.getMessage(), failure);
        }
        return null == window;
    }

    /** Blocks while a stored event up to this one has yet to be rewritten. */
    synchronized void await(final long eventSeq) throws InterruptedException
    {
        while (!isDone() && rewrittenSeq < Math.min(eventSeq, storedSeq))
        {
            wait();
        }
    }

    private void run()
    {
        try
        {
            while (true)
            {
                write(awaitWindow());
            }
        }
        catch (final InterruptedException | RuntimeException | Error ex)
        {
            fail(ex);
        }
    }

    private synchronized Window awaitWindow() throws InterruptedException
    {
        while (null == window)
        {
            wait();
        }
        return window;
    }

    private void write(final Window own) throws InterruptedException
    {
        try (EventJournal.Reader reader = journal.reader())
        {
            // The hash covers all earlier events, so another history is never written over the store's.
            final SettlementEvent last = reader.seek(own.end().eventSeq()) ? reader.next() : null;
            if (null == last || !own.end().equals(SinkPosition.after(last)) || !reader.seek(own.afterSeq() + 1))
            {
                throw missing(own);
            }
            final Target target = targets.get();
            long doneSeq = own.afterSeq();
            for (int count = awaitBatch(own, doneSeq); count > 0; count = awaitBatch(own, doneSeq))
            {
                final List<SettlementEvent> batch = new ArrayList<>(count);
                while (batch.size() < count)
                {
                    final SettlementEvent event = reader.next();
                    if (null == event)
                    {
                        throw missing(own);
                    }
                    batch.add(event);
                }
                doneSeq += count;
                target.write(batch, doneSeq == own.end().eventSeq());
            }
        }
    }

    private static IllegalStateException missing(final Window own)
    {
        return new IllegalStateException(
            "the journal lacks events from " + (own.afterSeq() + 1) + " to " + own.end().eventSeq());
    }

    /** Records progress, and returns the size of the next batch, or 0 when the window is done or replaced. */
    private synchronized int awaitBatch(final Window own, final long doneSeq) throws InterruptedException
    {
        if (own == window)
        {
            rewrittenSeq = doneSeq;
            window = doneSeq < own.end().eventSeq() ? own : null;
            notifyAll();
        }
        while (own == window && storedSeq <= doneSeq)
        {
            wait();
        }
        return own == window ? (int)Math.min(batchEvents, Math.min(storedSeq, own.end().eventSeq()) - doneSeq) : 0;
    }

    private synchronized void fail(final Throwable cause)
    {
        failure = cause;
        notifyAll();
    }

    @Override
    public void close()
    {
        fail(new IllegalStateException("the writer is closed"));
        thread.interrupt();
        Threads.join(thread, JOIN_TIMEOUT_MS);
    }
}
