package io.lockstep.settlement.cql;

import io.lockstep.settlement.source.SettlementEvent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A bounded queue of events whose trades and balances are stored, but whose other rows are not. One producer appends;
 * one consumer takes batches and acknowledges them later. After the first failure the queue is unusable.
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

    /** @param intervalNs minimum time between the starts of two batches. A full batch starts without waiting. */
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

    /** Returns a full batch, or an empty list. A partial batch keeps growing until the previous one is acknowledged. */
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

    /** Runs the callback unless the backlog has failed, so that a closed sink reports nothing. */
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

    /** Rethrows the consumer's failure, if any. */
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
            throw new IllegalStateException("the backlog writer has terminated", failure);
        }
    }
}
