package io.lockstep.settlement.cql;

import io.lockstep.settlement.SettlementEvent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The events whose trades and balances are in the store, and whose other rows are not yet. A bounded queue from one
 * producer to one consumer, which takes batches and acknowledges them later. Its first failure ends it.
 */
final class EventBacklog
{
    private final Deque<SettlementEvent> events = new ArrayDeque<>();
    private final long maxBytes;
    private final int batchEvents;
    private final long intervalNs;
    private long bytes;
    private long unacknowledged;
    private long nextBatchNs = System.nanoTime();
    private boolean isFlushing;
    private Throwable failure;

    /** A batch that is not full begins no sooner than the interval after the one before. */
    EventBacklog(final long maxBytes, final int batchEvents, final long intervalNs)
    {
        this.maxBytes = maxBytes;
        this.batchEvents = batchEvents;
        this.intervalNs = intervalNs;
    }

    /** Blocks while the backlog is full. */
    synchronized void put(final List<SettlementEvent> batch) throws InterruptedException
    {
        while (null == failure && bytes >= maxBytes)
        {
            wait();
        }
        requireSound();
        final boolean wasEmpty = events.isEmpty();
        for (final SettlementEvent event : batch)
        {
            events.addLast(event);
            bytes += event.bytes().length;
        }
        unacknowledged += batch.size();
        if (wasEmpty || isFull())
        {
            notifyAll();
        }
    }

    /** Blocks until all events are acknowledged. */
    synchronized void flush() throws InterruptedException
    {
        isFlushing = true;
        notifyAll();
        while (null == failure && unacknowledged > 0)
        {
            wait();
        }
        isFlushing = false;
        requireSound();
    }

    /** Blocks until a batch is due. */
    synchronized List<SettlementEvent> take() throws InterruptedException
    {
        while (!isDue())
        {
            TimeUnit.NANOSECONDS.timedWait(this, events.isEmpty() ? Long.MAX_VALUE : nextBatchNs - System.nanoTime());
        }
        return removeBatch();
    }

    /** A full batch, or an empty list. A smaller one gathers events until the store has acknowledged the last. */
    synchronized List<SettlementEvent> pollFull()
    {
        return isFull() ? removeBatch() : List.of();
    }

    private boolean isFull()
    {
        return events.size() >= batchEvents || bytes >= maxBytes;
    }

    private boolean isDue()
    {
        return !events.isEmpty() && (isFlushing || isFull() || System.nanoTime() - nextBatchNs >= 0);
    }

    private List<SettlementEvent> removeBatch()
    {
        nextBatchNs = System.nanoTime() + intervalNs;
        final List<SettlementEvent> batch = new ArrayList<>();
        while (batch.size() < batchEvents && !events.isEmpty())
        {
            bytes -= events.getFirst().bytes().length;
            batch.add(events.removeFirst());
        }
        notifyAll();
        return batch;
    }

    /** Runs the report unless the backlog has ended, so that nothing is reported of a sink that was closed. */
    synchronized void acknowledge(final int count, final Runnable report)
    {
        if (null == failure)
        {
            try
            {
                report.run();
                unacknowledged -= count;
            }
            catch (final RuntimeException | Error ex)
            {
                failure = ex;
            }
            notifyAll();
        }
    }

    synchronized void fail(final Throwable cause)
    {
        failure = null == failure ? cause : failure;
        notifyAll();
    }

    /** Throws the consumer's failure. */
    synchronized void requireSound()
    {
        if (failure instanceof RuntimeException ex)
        {
            throw ex;
        }
        if (failure instanceof Error error)
        {
            throw error;
        }
        if (null != failure)
        {
            throw new IllegalStateException("the writer of the tables has ended", failure);
        }
    }
}
