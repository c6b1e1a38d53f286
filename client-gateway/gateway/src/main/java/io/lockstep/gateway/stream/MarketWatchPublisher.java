package io.lockstep.gateway.stream;

import io.lockstep.gateway.model.BookView;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.sbe.common.Side;

import java.util.ArrayList;
import java.util.List;

/** Serves the watches of one instrument. Confined to the read model's thread. */
final class MarketWatchPublisher
{
    private final BookView book;
    private final LevelChangeDetector sinceTick;
    private final WatchGroup ofTrades = new WatchGroup();
    private final WatchGroup ofBestPrices = new WatchGroup();
    private final WatchGroup ofBestLevels = new WatchGroup();
    private final WatchGroup ofChanges = new WatchGroup();
    /**
     * New watches, which get their first book at the next tick. They thus share one copy of the book, and their first
     * changes start exactly from it.
     */
    private final WatchGroup starting = new WatchGroup();
    private final List<WatchGroup> groups = List.of(ofTrades, ofBestPrices, ofBestLevels, ofChanges, starting);
    private List<TradeView> trades = new ArrayList<>();
    private BookLevels lastBest;

    MarketWatchPublisher(final BookView book)
    {
        this.book = book;
        this.sinceTick = new LevelChangeDetector(book);
    }

    /** Call it between commands. */
    void add(final MarketWatch watch)
    {
        (MarketWatch.Kind.TRADES == watch.kind ? ofTrades : starting).add(watch);
    }

    void onLevel(final Side side, final long price, final long quantityDelta)
    {
        if (!ofChanges.isEmpty())
        {
            sinceTick.add(side, price, quantityDelta);
        }
    }

    void onTrade(final TradeView trade)
    {
        if (!ofTrades.isEmpty())
        {
            trades.add(trade);
        }
    }

    void onCommandEnd()
    {
        if (!trades.isEmpty())
        {
            final List<TradeView> ofCommand = trades;
            trades = new ArrayList<>();
            ofTrades.deliver((watch) -> watch.listener.onTrades(ofCommand));
        }
        if (!ofBestPrices.isEmpty())
        {
            final BookLevels best = BookLevels.of(book, 1);
            if (!best.bids().equals(lastBest.bids()) || !best.asks().equals(lastBest.asks()))
            {
                lastBest = best;
                ofBestPrices.deliver((watch) -> watch.listener.onBook(best));
            }
        }
    }

    /** Called every 100 ms. */
    void onTick(final boolean hasChanges)
    {
        if (!ofChanges.isEmpty())
        {
            final List<LevelChange> changes = sinceTick.take();
            final long lastUpdateId = book.lastUpdateId();
            if (!changes.isEmpty())
            {
                ofChanges.deliver((watch) -> watch.listener.onChanges(changes, lastUpdateId));
            }
        }
        groups.forEach(WatchGroup::removeCancelled);
        if (hasChanges && !ofBestLevels.isEmpty())
        {
            deliverBook(ofBestLevels);
        }
        if (!starting.isEmpty())
        {
            lastBest = deliverBook(starting).limit(1);
            starting.watches().forEach((watch) -> groupOf(watch.kind).add(watch));
            starting.clear();
        }
    }

    void loseAll()
    {
        groups.forEach(WatchGroup::lose);
        sinceTick.take();
        trades = new ArrayList<>();
    }

    private BookLevels deliverBook(final WatchGroup group)
    {
        final BookLevels levels = BookLevels.of(book, group.watches().mapToInt((each) -> each.levels).max().orElse(1));
        group.deliver((watch) -> watch.listener.onBook(levels.limit(watch.levels)));
        return levels;
    }

    private WatchGroup groupOf(final MarketWatch.Kind kind)
    {
        return switch (kind)
        {
            case TRADES -> ofTrades;
            case BEST_PRICES -> ofBestPrices;
            case BEST_LEVELS -> ofBestLevels;
            case CHANGES -> ofChanges;
        };
    }
}
