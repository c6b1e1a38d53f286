package io.lockstep.gateway.stream;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs a periodic task for every market, in slices over several duty cycles, so that orders do not wait for thousands
 * of markets. If a pass becomes due while the previous pass is running, it starts when the previous pass ends. Not
 * thread-safe.
 */
final class SlicedMarketTask
{
    static final int MAX_SLICE_MARKETS = 64;
    static final int MAX_SLICE_EVENTS = 32;
    private static final int MIN_SLICE_MARKETS = 4;

    private final Collection<MarketStreams> markets;
    private final Outbox outbox;
    private Iterator<MarketStreams> rest;
    private boolean isDue;

    SlicedMarketTask(final Collection<MarketStreams> markets, final Outbox outbox)
    {
        this.markets = markets;
        this.outbox = outbox;
    }

    void schedule()
    {
        isDue = true;
    }

    /** Starts a pass if one is due and none is running. Returns whether it started. */
    boolean tryBegin()
    {
        if (!isDue || isRunning())
        {
            return false;
        }
        isDue = false;
        rest = List.copyOf(markets).iterator();
        return true;
    }

    boolean isPending()
    {
        return isDue || isRunning();
    }

    boolean isRunning()
    {
        return null != rest;
    }

    /** Runs the task for the next markets. Returns true if the pass is complete. */
    boolean runSlice(final Consumer<MarketStreams> work)
    {
        final long eventLimit = outbox.eventCount() + MAX_SLICE_EVENTS;
        for (int done = 0; rest.hasNext(); done++)
        {
            if (MAX_SLICE_MARKETS == done || done >= MIN_SLICE_MARKETS && outbox.eventCount() >= eventLimit)
            {
                return false;
            }
            work.accept(rest.next());
        }
        rest = null;
        return true;
    }

    /** Aborts the pass after a failure, which may have left a message half written. */
    void abandon()
    {
        rest = null;
    }
}
