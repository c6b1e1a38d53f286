package io.lockstep.gateway.stream;

import io.lockstep.gateway.model.history.TradeView;
import io.netty.util.concurrent.EventExecutor;

import java.util.List;

/**
 * A subscription to one market's data as values, for a protocol that encodes each subscriber's messages itself. It
 * starts with {@link StreamHub#watch}.
 */
public final class MarketWatch
{
    /** Every kind but {@link #TRADES} starts with {@link Listener#onBook}, within 100 ms. */
    public enum Kind
    {
        /** {@link Listener#onTrades} after each command that trades. */
        TRADES,
        /** {@link Listener#onBook} after each command that changes the best level of a side. */
        BEST_PRICES,
        /** {@link Listener#onBook} every 100 ms if any level has changed. */
        BEST_LEVELS,
        /** {@link Listener#onChanges} every 100 ms, with the changes of all levels. */
        CHANGES
    }

    /** Receives the data in order, on the subscriber's event loop. The arguments are shared and must not be changed. */
    public interface Listener
    {
        void onBook(BookLevels book);

        void onChanges(List<LevelChange> changes, long lastUpdateId);

        void onTrades(List<TradeView> trades);

        /** Data was lost, and the watch has ended. */
        void onLoss();
    }

    final int instrumentId;
    final Kind kind;
    final int levels;
    final EventExecutor loop;
    final Listener listener;
    private volatile boolean isCancelled;

    /** @param levels the most levels per side that {@link Listener#onBook} gets. */
    public MarketWatch(
        final int instrumentId, final Kind kind, final int levels, final EventExecutor loop, final Listener listener)
    {
        this.instrumentId = instrumentId;
        this.kind = kind;
        this.levels = levels;
        this.loop = loop;
        this.listener = listener;
    }

    /** Call it on the subscriber's event loop. The listener then gets nothing more. */
    public void cancel()
    {
        isCancelled = true;
    }

    boolean isCancelled()
    {
        return isCancelled;
    }
}
