package io.lockstep.settlement;

import io.lockstep.metrics.Histogram;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What a sink is doing, for the status page and for those who wait. Written by the sink's threads, read by any.
 */
public final class SinkStatus
{
    /** Stages of a sink. */
    public enum State
    {
        /** Events go in as they come. */
        RUNNING,
        /** The store is away or slow; tried again until it is back. */
        RETRYING,
        /** Another bridge writes; this one takes over when that one ends. */
        STANDBY,
        /** An operator has said to write nothing. */
        PAUSED,
        /** Stopped until a person has looked. */
        HALTED
    }

    /** The store has no tables that are written ahead. */
    public static final long NO_TRADES = -1;

    private volatile State state = State.RETRYING;
    private volatile String error = "not opened yet";
    private volatile SinkPosition position;
    private volatile SinkPosition synced;
    private volatile long eventTimeMs;
    private volatile long tradesEventSeq = NO_TRADES;
    private final Histogram eventAges = new Histogram();
    private final AtomicLong storedEvents = new AtomicLong();
    private final AtomicInteger retryingWriters = new AtomicInteger();
    private final AtomicLong batches = new AtomicLong();

    /**
     * A writer thread enters or leaves its retry loop. The sink is not RUNNING while any thread retries.
     *
     * @param isRetrying true first, and false later.
     */
    public void writerRetries(final boolean isRetrying)
    {
        retryingWriters.addAndGet(isRetrying ? 1 : -1);
    }

    /**
     * The store works.
     */
    public void running()
    {
        if (State.RUNNING != state && 0 == retryingWriters.get())
        {
            state = State.RUNNING;
            error = "";
        }
    }

    /**
     * The store is away or slow.
     *
     * @param reason in words.
     */
    public void retrying(final String reason)
    {
        error = reason;
        state = State.RETRYING;
    }

    /**
     * Another bridge writes.
     *
     * @param reason in words.
     */
    public void standingBy(final String reason)
    {
        error = reason;
        state = State.STANDBY;
    }

    /**
     * An operator has said to write nothing.
     *
     * @param reason in words.
     */
    public void paused(final String reason)
    {
        error = reason;
        state = State.PAUSED;
    }

    /**
     * The sink has stopped.
     *
     * @param reason in words.
     */
    public void halted(final String reason)
    {
        error = reason;
        state = State.HALTED;
    }

    /**
     * @param value position that the store has acknowledged.
     */
    public void position(final SinkPosition value)
    {
        position = value;
    }

    /**
     * @param value         position that the store has acknowledged.
     * @param clusterTimeNs of the event there.
     */
    public void wrote(final SinkPosition value, final long clusterTimeNs)
    {
        eventTimeMs = TimeUnit.NANOSECONDS.toMillis(clusterTimeNs);
        position = value;
    }

    /** The store has the trades and balances up to this event. */
    public void trades(final long eventSeq)
    {
        tradesEventSeq = eventSeq;
    }

    /** The last event whose trade and balances the store has, or {@link #NO_TRADES}. */
    public long tradesEventSeq()
    {
        return tradesEventSeq;
    }

    /**
     * @return when the last event was made that was written, ms since 1970; 0 while none was.
     */
    public long eventTimeMs()
    {
        return eventTimeMs;
    }

    /**
     * @return position that the store has acknowledged, or null while none was read yet.
     */
    public SinkPosition position()
    {
        return position;
    }

    /**
     * The store has taken a batch, which ends at the position.
     *
     * @param events of the batch.
     */
    void stored(final int events)
    {
        storedEvents.addAndGet(events);
        batches.incrementAndGet();
        eventAges.record(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - eventTimeMs));
    }

    long storedEvents()
    {
        return storedEvents.get();
    }

    long batches()
    {
        return batches.get();
    }

    /** Of the last event of each batch. */
    Histogram eventAges()
    {
        return eventAges;
    }

    /**
     * @param value position that survives a crash of the store.
     */
    public void synced(final SinkPosition value)
    {
        synced = value;
    }

    /**
     * @return position that survives a crash of the store, or null while none was read yet.
     */
    public SinkPosition synced()
    {
        return synced;
    }

    /**
     * @return the stage.
     */
    public State state()
    {
        return state;
    }

    /**
     * @return why it is not running, or empty.
     */
    public String error()
    {
        return error;
    }
}
