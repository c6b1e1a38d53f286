package io.lockstep.settlement.cql;

import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;

/**
 * Holds back the requests of the other tables while a batch of trades is slow. A busy store serves requests in arrival
 * order, so the trades would wait behind ten times as many rows. The gate stays open at the start of each batch, so no
 * table starves. Thread-safe.
 */
final class TradePriorityGate
{
    static final long MIN_GRACE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** The gate reopens after this time, because trades that take longer are not waiting for the store's capacity. */
    static final long MAX_CLOSED_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int ROUND_TRIPS_OF_CHECK = 5;

    private final NanoClock clock;
    private boolean isWriting;
    private long beginNs;
    /**
     * The fastest write seen. It estimates the round trip, which is long for a distant store even when the store is
     * idle.
     */
    private long quickestNs;
    private long graceNs;
    private boolean hasStoredSinceCheck;

    TradePriorityGate(final NanoClock clock)
    {
        this.clock = clock;
    }

    synchronized void onTradesBegun()
    {
        begin(1);
    }

    /**
     * Call this when the writer of trades starts to renew its lease and record positions. The next trades wait for that
     * work, so it gets the same priority.
     */
    synchronized void onCheckBegun()
    {
        if (hasStoredSinceCheck)
        {
            hasStoredSinceCheck = false;
            begin(ROUND_TRIPS_OF_CHECK);
        }
    }

    private void begin(final int roundTrips)
    {
        isWriting = true;
        beginNs = clock.nanoTime();
        graceNs = Math.max(MIN_GRACE_NS, (roundTrips + 1) * quickestNs);
    }

    synchronized void onEnded(final boolean hasStoredRows)
    {
        if (hasStoredRows)
        {
            final long durationNs = clock.nanoTime() - beginNs;
            quickestNs = 0 == quickestNs ? durationNs : Math.min(quickestNs, durationNs);
            hasStoredSinceCheck = true;
        }
        isWriting = false;
        notifyAll();
    }

    /** Blocks until another table may send a request. */
    synchronized void awaitTurn() throws InterruptedException
    {
        for (long waitNs = closedForNs(); waitNs > 0; waitNs = closedForNs())
        {
            TimeUnit.NANOSECONDS.timedWait(this, waitNs);
        }
    }

    /** Returns the longest time for which the gate stays closed; 0 if it is open. */
    synchronized long closedForNs()
    {
        final long closedNs = clock.nanoTime() - beginNs - graceNs;
        return isWriting && closedNs >= 0 ? Math.max(0, MAX_CLOSED_NS - closedNs) : 0;
    }
}
