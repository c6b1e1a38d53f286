package io.lockstep.settlement.sink;

import io.lockstep.metrics.Histogram;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A sink's state, positions and counters. Written by the sink's threads; readable from any thread. */
public final class SinkStatus
{
    /** The states that the status page reports. */
    public enum State
    {
        /** Writing events as they arrive. */
        RUNNING,
        /** The store is unavailable or slow; the sink retries indefinitely. */
        RETRYING,
        /** Another bridge holds the writer lease; this one takes over when the lease is free. */
        STANDBY,
        /** Paused by an operator. */
        PAUSED,
        /** Halted until an operator intervenes. */
        HALTED
    }

    /**
     * The state of one group of tables.
     *
     * @param haltedEventSeq 0 unless a single event has halted the group.
     * @param isFilling whether the group is being filled from the first event. The sink's position then ignores it.
     */
    public record Group(String name, long eventSeq, State state, String error, long haltedEventSeq, boolean isFilling)
    {
    }

    /** Sentinel of {@link #tradesEventSeq()}: this sink does not write trades ahead of its other data. */
    public static final long NO_TRADES = -1;

    private volatile State state = State.RETRYING;
    private volatile String error = "not opened yet";
    private volatile String product = "";
    private volatile SinkPosition position;
    private volatile SinkPosition synced;
    private volatile long haltedEventSeq;
    private volatile long eventTimeMs;
    private volatile long takenEventSeq;
    private volatile long tradesEventSeq = NO_TRADES;
    private volatile List<Group> groups = List.of();
    private final Histogram eventAges = new Histogram();
    private final AtomicLong storedEvents = new AtomicLong();
    private final AtomicInteger retryingWriters = new AtomicInteger();
    private final AtomicLong batches = new AtomicLong();

    /**
     * Records that a writer thread has entered (true) or left (false) its retry loop. The sink is not RUNNING while any
     * thread retries.
     */
    public void writerRetries(final boolean isRetrying)
    {
        retryingWriters.addAndGet(isRetrying ? 1 : -1);
    }

    public void running()
    {
        if (State.RUNNING != state && 0 == retryingWriters.get())
        {
            state = State.RUNNING;
            error = "";
        }
    }

    public void retrying(final String reason)
    {
        error = reason;
        state = State.RETRYING;
    }

    public void standingBy(final String reason)
    {
        error = reason;
        state = State.STANDBY;
    }

    public void paused(final String reason)
    {
        error = reason;
        state = State.PAUSED;
    }

    public void halted(final String reason)
    {
        halted(reason, 0);
    }

    void halted(final String reason, final long eventSeq)
    {
        haltedEventSeq = eventSeq;
        error = reason;
        state = State.HALTED;
    }

    /** Sets the position that the store has acknowledged. */
    public void position(final SinkPosition value)
    {
        position = value;
    }

    /** Sets the acknowledged position, with the cluster timestamp of its event. */
    public void wrote(final SinkPosition value, final long clusterTimeNs)
    {
        eventTimeMs = TimeUnit.NANOSECONDS.toMillis(clusterTimeNs);
        position = value;
    }

    /** Sets the position of a sink with projections, and counts the events up to it as one batch. */
    public void advance(final String sink, final SinkPosition value, final long clusterTimeNs, final int events)
    {
        wrote(value, clusterTimeNs);
        stored(events);
        EventLogger.stored(sink, value.eventSeq(), events);
    }

    public void groups(final List<Group> value)
    {
        groups = value;
    }

    /** Returns the groups of tables that trail the trades. The list is empty while the sink is closed. */
    public List<Group> groups()
    {
        return groups;
    }

    /** Returns the group whose failure stands for the sink's state, or null. */
    private Group failedGroup()
    {
        Group failed = null;
        if (State.RUNNING == state || State.STANDBY == state)
        {
            for (final Group group : groups)
            {
                if (State.HALTED == group.state && (null == failed || State.HALTED != failed.state) ||
                    State.RETRYING == group.state && null == failed)
                {
                    failed = group;
                }
            }
        }
        return failed;
    }

    /** Sets the last event whose rows are all stored, or held back on purpose. */
    public void taken(final long eventSeq)
    {
        takenEventSeq = eventSeq;
    }

    public long takenEventSeq()
    {
        return takenEventSeq;
    }

    /** Sets the last event whose trade and balances are stored. */
    public void trades(final long eventSeq)
    {
        tradesEventSeq = eventSeq;
    }

    /** Returns the last event whose trade and balances are stored, or {@link #NO_TRADES}. */
    public long tradesEventSeq()
    {
        return tradesEventSeq;
    }

    /** Returns the epoch timestamp of the last written event, or 0 before the first write. */
    public long eventTimeMs()
    {
        return eventTimeMs;
    }

    /** Returns the position that the store has acknowledged, or null before the sink has first opened. */
    public SinkPosition position()
    {
        return position;
    }

    /** Counts a durable batch. Call {@link #wrote} first, because the batch's age is taken from there. */
    void stored(final int events)
    {
        storedEvents.addAndGet(events);
        batches.incrementAndGet();
        eventAges.record(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - eventTimeMs));
    }

    public long storedEvents()
    {
        return storedEvents.get();
    }

    public long batches()
    {
        return batches.get();
    }

    /** Returns the histogram of event ages, sampled at the last event of each batch. */
    public Histogram eventAges()
    {
        return eventAges;
    }

    public void synced(final SinkPosition value)
    {
        synced = value;
    }

    /** Returns the position that survives a crash of the store, or null before the sink has first opened. */
    public SinkPosition synced()
    {
        return synced;
    }

    public void product(final String nameAndVersion)
    {
        product = nameAndVersion;
    }

    /** Returns the store's name and version, or an empty string while that is unknown. */
    public String product()
    {
        return product;
    }

    public State state()
    {
        final Group failed = failedGroup();
        return null == failed ? state : failed.state;
    }

    /** Returns the event at which the sink has halted, or 0 if it has not, or if no single event is the cause. */
    public long haltedEventSeq()
    {
        final Group failed = failedGroup();
        return null != failed ? failed.haltedEventSeq : State.HALTED == state ? haltedEventSeq : 0;
    }

    /** Returns the reason why the sink is not running, or an empty string. */
    public String error()
    {
        final Group failed = failedGroup();
        return null == failed ? error : "tables " + failed.name + ": " + failed.error;
    }
}
