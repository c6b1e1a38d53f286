package io.lockstep.settlement;

import io.lockstep.settlement.sink.EventSink;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A store in memory that can be away. */
final class MemorySink implements EventSink
{
    final String name;
    final SinkStatus status = new SinkStatus();
    final List<SettlementEvent> held = new CopyOnWriteArrayList<>();
    final List<String> skipped = new CopyOnWriteArrayList<>();
    volatile SinkPosition start = SinkPosition.EMPTY;
    /** Rows beyond the position that the sink resumes from. */
    volatile SinkPosition furthest = SinkPosition.EMPTY;
    volatile SinkPosition recent = SinkPosition.EMPTY;
    volatile String otherWriter;
    volatile boolean away;
    volatile RuntimeException refusal;
    volatile long poison = -1;
    volatile long batchIntervalNs;
    volatile int lastBatchLength;
    /** Appended events become durable, or are rejected, only with the next check or flush. */
    volatile boolean isPipelined;
    private final List<SettlementEvent> inFlight = new ArrayList<>();
    private Listener listener;

    MemorySink(final String name)
    {
        this.name = name;
    }

    @Override
    public String name()
    {
        return name;
    }

    @Override
    public SinkPosition open() throws IOException
    {
        failWhenAway();
        return held.isEmpty() ? start : SinkPosition.after(held.getLast());
    }

    @Override
    public SinkPosition furthest() throws IOException
    {
        return furthest.eventSeq() > eventSeq() ? furthest : open();
    }

    @Override
    public String otherWriter()
    {
        return otherWriter;
    }

    @Override
    public void write(final List<SettlementEvent> batch) throws IOException
    {
        failWhenAway();
        if (batch.stream().anyMatch((event) -> poison == event.eventSeq()))
        {
            throw new SinkHaltedException("poison");
        }
        held.addAll(batch);
        lastBatchLength = batch.size();
    }

    @Override
    public void append(final List<SettlementEvent> batch, final Listener durability) throws IOException
    {
        listener = durability;
        inFlight.addAll(batch);
        if (!isPipelined)
        {
            flush();
        }
    }

    @Override
    public void flush() throws IOException
    {
        if (!inFlight.isEmpty())
        {
            write(inFlight);
            listener.onDurable(inFlight.getLast(), inFlight.size());
            inFlight.clear();
        }
    }

    @Override
    public long batchIntervalNs()
    {
        return batchIntervalNs;
    }

    @Override
    public SinkPosition check() throws IOException
    {
        flush();
        return open();
    }

    private void failWhenAway() throws IOException
    {
        if (null != refusal)
        {
            throw refusal;
        }
        if (away)
        {
            throw new IOException("store is away");
        }
    }

    @Override
    public void skip(final SettlementEvent event, final String reason)
    {
        held.add(event);
        skipped.add(event.eventSeq() + " " + reason);
    }

    @Override
    public void wipe(final String what)
    {
        held.clear();
        start = SinkPosition.EMPTY;
        furthest = SinkPosition.EMPTY;
    }

    @Override
    public SinkPosition recentPosition()
    {
        return recent;
    }

    @Override
    public void cutRecentBackTo(final SinkPosition fork)
    {
        recent = fork;
    }

    @Override
    public void wipeToRecent()
    {
        wipe("");
        start = recent;
    }

    @Override
    public void close()
    {
        inFlight.clear();
    }

    long eventSeq()
    {
        return held.isEmpty() ? start.eventSeq() : held.getLast().eventSeq();
    }
}
