package io.lockstep.settlement.cql;

import io.lockstep.settlement.sink.EventFeed;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** Cuts the events of a pass into batches, and decides when each is due. Single-threaded. */
final class PacedEvents implements BatchPipeline.Source, AutoCloseable
{
    private static final long MAX_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(2);
    /** The nodes deliver events in small portions, which are gathered for this long. */
    private static final long GATHER_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final EventFeed.Cursor cursor;
    private final Semaphore wakeUps = new Semaphore(0);
    private final LongSupplier limit;
    private final int maxEvents;
    private final long intervalNs;
    private final long singlyUntil;
    private long readSeq;
    private long batchNs;
    private long idleNs;

    /**
     * @param limit the last event that may be read.
     * @param singlyUntil up to this event, each is a batch of its own, and none is due while another is in flight.
     */
    PacedEvents(
        final EventFeed feed,
        final SettlementConfiguration configuration,
        final SinkPosition after,
        final LongSupplier limit,
        final long singlyUntil)
    {
        cursor = feed.after(after);
        readSeq = after.eventSeq();
        this.limit = limit;
        this.singlyUntil = singlyUntil;
        maxEvents = configuration.batchMaxEvents();
        intervalNs = TimeUnit.MILLISECONDS.toNanos(configuration.cqlBatchIntervalMs());
        batchNs = System.nanoTime() - intervalNs;
    }

    @Override
    public List<SettlementEvent> poll(final boolean isBusy) throws Exception
    {
        final long available = limit.getAsLong() - readSeq;
        final boolean isSingle = readSeq < singlyUntil;
        final boolean isFull = available >= maxEvents;
        final long pauseNs = isSingle || isFull ? 0 : intervalNs;
        final long nowNs = System.nanoTime();
        idleNs = available <= 0 ? MAX_IDLE_NS : Math.min(MAX_IDLE_NS, batchNs + pauseNs - nowNs);
        if (idleNs > 0 || isBusy && (readSeq <= singlyUntil || !isFull))
        {
            return List.of();
        }
        final int wanted = isSingle ? 1 : (int)Math.min(available, maxEvents);
        final List<SettlementEvent> batch = new ArrayList<>(wanted);
        while (batch.size() < wanted)
        {
            final SettlementEvent event = cursor.next();
            if (null != event)
            {
                batch.add(event);
            }
            else if (System.nanoTime() - nowNs > GATHER_NS || Thread.currentThread().isInterrupted())
            {
                break;
            }
            else
            {
                LockSupport.parkNanos(RETRY_NS);
            }
        }
        readSeq += batch.size();
        batchNs = nowNs;
        return batch;
    }

    @Override
    public void idle() throws InterruptedException
    {
        if (wakeUps.tryAcquire(idleNs, TimeUnit.NANOSECONDS))
        {
            wakeUps.drainPermits();
        }
    }

    /** Ends the current or the next {@link #idle}. Any thread may call this. */
    void wake()
    {
        if (0 == wakeUps.availablePermits())
        {
            wakeUps.release();
        }
    }

    @Override
    public void close()
    {
        cursor.close();
    }
}
