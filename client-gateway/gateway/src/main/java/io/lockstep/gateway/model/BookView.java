package io.lockstep.gateway.model;

import io.lockstep.gateway.model.candle.CandleEvictor;
import io.lockstep.gateway.model.candle.Candles;
import io.lockstep.gateway.model.candle.MantissaSum;
import io.lockstep.gateway.model.candle.TradeSummary;
import io.lockstep.gateway.model.candle.TradeWindow;
import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.AggregateTrades;
import io.lockstep.gateway.model.history.HistoryPage;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.TradeRing;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.sbe.common.Side;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The price levels, recent trades and trade statistics of one instrument. Confined to the read model's thread, except
 * for {@link #isAt}.
 */
public final class BookView
{
    /** Receives price levels, best first. */
    public interface LevelVisitor
    {
        /** Price and total quantity are mantissas at the instrument's scales. The total may exceed a {@code long}. */
        void onLevel(long price, BigInteger quantity);
    }

    private static final int SINCE_OPENING_PRICE = 7;
    private static final int SINCE_STATED_PRICE = 8;
    private static final int SINCE_SET_PRICE = 12;
    private static final int MAX_AGGREGATES = 5_000;
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    /** Enough slices to cover a day at a resolution of 33 s. */
    private static final int MAX_DAY_SLICES = 2_700;
    private static final long AVERAGE_MS = TimeUnit.MINUTES.toMillis(5);
    /** Enough slices to cover five minutes at a resolution of one second. */
    private static final int MAX_AVERAGE_SLICES = 300;

    private TreeMap<Long, Level> bids = new TreeMap<>(Collections.reverseOrder());
    private TreeMap<Long, Level> asks = new TreeMap<>();
    private TradeRing<TradeView> trades;
    private AggregateTrades aggregateTrades = new AggregateTrades(MAX_AGGREGATES);
    private TradeWindow day = new TradeWindow(DAY_MS, MAX_DAY_SLICES);
    private TradeWindow fiveMinutes = new TradeWindow(AVERAGE_MS, MAX_AVERAGE_SLICES);
    private Candles candles;
    private final AtomicLong lastUpdateId = new AtomicLong();
    private long restoredEventSeq;
    /** The instrument's reference price at its creation; 0 for none. */
    private long openingPrice;
    /** The reference price that the latest change of the market has set. The next trade resets it to 0. */
    private long statedPrice;
    /** Whether an operator has set the price since the last trade. */
    private boolean isPriceSet;
    private long lastEvictedTradeId = -1;
    private long lastEvictedTradeNs = -1;

    /** The displayed quantity and the number of orders at one price. */
    private static final class Level
    {
        private final MantissaSum quantity = new MantissaSum();
        private int orderCount;
    }

    BookView(final int maxTrades, final CandleEvictor candlePool)
    {
        this.trades = TradeRing.ofTrades(maxTrades);
        this.candles = new Candles(candlePool);
    }

    /** The sequence of the last event that changed a price level, or 0. */
    public long lastUpdateId()
    {
        return lastUpdateId.getPlain();
    }

    /** Whether no level has changed since the given {@link #lastUpdateId()}. Callable from any thread. */
    public boolean isAt(final long updateId)
    {
        return updateId == lastUpdateId.getAcquire();
    }

    /** Visits up to {@code limit} levels, best first. */
    public void levels(final Side side, final int limit, final LevelVisitor visitor)
    {
        int left = limit;
        for (final Map.Entry<Long, Level> level : (Side.BUY == side ? bids : asks).entrySet())
        {
            if (0 == left--)
            {
                break;
            }
            visitor.onLevel(level.getKey(), level.getValue().quantity.value());
        }
    }

    /** The total displayed quantity at a price, as a mantissa; zero for an empty level. */
    public BigInteger quantity(final Side side, final long price)
    {
        final Level level = (Side.BUY == side ? bids : asks).get(price);
        return null == level ? BigInteger.ZERO : level.quantity.value();
    }

    /** The number of orders with displayed quantity at a price. */
    public int orderCount(final Side side, final long price)
    {
        final Level level = (Side.BUY == side ? bids : asks).get(price);
        return null == level ? 0 : level.orderCount;
    }

    /** Returns the latest {@code limit} trades, oldest first. */
    public List<TradeView> trades(final int limit)
    {
        return new ArrayList<>(trades.subList(Math.max(0, trades.size() - limit), trades.size()));
    }

    /**
     * Returns a page, oldest first, ignoring the query's order id. It is not whole if evicted trades could belong to
     * it.
     */
    public HistoryPage<TradeView> trades(final HistoryQuery query)
    {
        return query.page(
            trades.stream().filter((trade) -> query.isWanted(trade.tradeId(), trade.timeNs())).toList(),
            lastEvictedTradeId, lastEvictedTradeId, lastEvictedTradeNs);
    }

    /** A live view; read it before the next event is applied. */
    public AggregateTrades aggregateTrades()
    {
        return aggregateTrades;
    }

    /** Trade statistics of the 24 hours before the epoch time {@code nowMs}. */
    public TradeSummary lastDay(final long nowMs)
    {
        return day.summary(nowMs);
    }

    /** Trade statistics of the five minutes before the epoch time {@code nowMs}. */
    public TradeSummary lastFiveMinutes(final long nowMs)
    {
        return fiveMinutes.summary(nowMs);
    }

    /** A live view; read it before the next event is applied. */
    public Candles candles()
    {
        return candles;
    }

    /** The price of the last trade, even if that trade is no longer kept; 0 before the first. */
    public long lastPrice()
    {
        return trades.isEmpty() ? candles.lastPrice() : trades.newest().price();
    }

    /** The id of the last trade, or of a later one in another market; negative before the first. */
    public long lastTradeId()
    {
        return trades.isEmpty() ? lastEvictedTradeId : trades.newest().tradeId();
    }

    /**
     * The last price as used for the price band and for triggering stops. It need not be a multiple of the tick size. 0
     * if it is unknown.
     */
    public long effectiveLastPrice()
    {
        return 0 != statedPrice || trades.isEmpty() ? statedPrice : lastPrice();
    }

    /** {@code price} is negative before the first trade. */
    void effectiveLastPrice(final long price)
    {
        statedPrice = Math.max(0, price);
    }

    void setReferencePrice(final long price)
    {
        statedPrice = price;
        isPriceSet = true;
    }

    /** Whether {@link #referencePrice} comes from a trade, and not from an operator. */
    public boolean isPricedByTrade()
    {
        return !isPriceSet && 0 != lastPrice();
    }

    /** The centre of the price band: the last price, or before the first trade the configured one. 0 for none. */
    public long referencePrice()
    {
        return 0 != statedPrice ? statedPrice : 0 == lastPrice() ? openingPrice : lastPrice();
    }

    /** {@code price} is negative if the instrument has none. */
    void openingPrice(final long price)
    {
        openingPrice = Math.max(0, price);
    }

    long heapBytes()
    {
        return HeapEstimator.MARKET_BYTES + (bids.size() + asks.size()) * HeapEstimator.LEVEL_BYTES +
            (trades.size() + aggregateTrades.size()) * HeapEstimator.MARKET_TRADE_BYTES +
            (day.sliceCount() + fiveMinutes.sliceCount()) * HeapEstimator.WINDOW_SLICE_BYTES;
    }

    void change(
        final Side side, final long price, final long quantityDelta, final int orderDelta, final long eventSeq)
    {
        if (0 != quantityDelta)
        {
            final TreeMap<Long, Level> levels = Side.BUY == side ? bids : asks;
            final Level level = levels.computeIfAbsent(price, (key) -> new Level());
            level.quantity.add(quantityDelta);
            level.orderCount += orderDelta;
            if (level.quantity.isZero())
            {
                levels.remove(price);
            }
            lastUpdateId.setRelease(Math.max(lastUpdateId(), eventSeq));
        }
    }

    void add(final TradeView trade)
    {
        if (trades.isFull())
        {
            final TradeView evicted = trades.removeOldest();
            lastEvictedTradeId = evicted.tradeId();
            lastEvictedTradeNs = evicted.timeNs();
        }
        trades.add(trade);
        statedPrice = 0;
        isPriceSet = false;
        day.add(trade);
        fiveMinutes.add(trade);
        candles.add(trade);
    }

    /** The last event applied to this book before it was saved. Replay skips trades up to this event. */
    long restoredEventSeq()
    {
        return restoredEventSeq;
    }

    /** Saves or loads the book, except its levels, which are rebuilt from the open orders. */
    void image(final ModelSerializer image, final long eventSeq)
    {
        restoredEventSeq = image.value(image.isReading() ? 0 : eventSeq);
        lastUpdateId.setRelease(image.value(lastUpdateId()));
        lastEvictedTradeId = image.value(lastEvictedTradeId);
        lastEvictedTradeNs = image.value(lastEvictedTradeNs);
        image.each(trades, TradeView.NONE, (trade) -> trade.image(image));
        aggregateTrades.image(image);
        day.image(image);
        fiveMinutes.image(image);
        candles.image(image);
    }

    /**
     * Saves or loads the opening price. Older formats lack it, so a market from such a file has no reference price
     * until it trades.
     */
    void imageOfOpeningPrice(final ModelSerializer image)
    {
        if (image.isSince(SINCE_OPENING_PRICE))
        {
            openingPrice = image.value(openingPrice);
        }
        if (image.isSince(SINCE_STATED_PRICE))
        {
            statedPrice = image.value(statedPrice);
        }
        if (image.isSince(SINCE_SET_PRICE))
        {
            isPriceSet = image.value(isPriceSet);
        }
    }

    /** Marks the trades up to and including {@code last} as unavailable. */
    void markMissing(final TradeView last)
    {
        lastEvictedTradeId = last.tradeId();
        lastEvictedTradeNs = last.timeNs();
        aggregateTrades.markMissing(last);
        day.markMissing(last);
        fiveMinutes.markMissing(last);
        candles.markMissing(last);
    }

    boolean hasTrades()
    {
        return !trades.isEmpty();
    }

    /**
     * Marks the trade ids before the first backfilled trade as missing. A backfill knows its start time in advance, but
     * learns a market's first covered trade id only from that trade.
     */
    void onCollected(final long tradeId)
    {
        if (0 == lastEvictedTradeId && trades.isEmpty())
        {
            markMissing(new TradeView(tradeId - 1, 0, 0, 0, lastEvictedTradeNs, false));
        }
    }

    /** Takes over the trades, statistics and candles of another model's book, which must not be used afterwards. */
    void takeTrades(final BookView other)
    {
        trades = other.trades;
        aggregateTrades = other.aggregateTrades;
        day = other.day;
        fiveMinutes = other.fiveMinutes;
        candles.take(other.candles);
        lastEvictedTradeId = other.lastEvictedTradeId;
        lastEvictedTradeNs = other.lastEvictedTradeNs;
    }

    /** Takes over the contents of another book, which must not be used afterwards. */
    void take(final BookView other)
    {
        bids = other.bids;
        asks = other.asks;
        trades = other.trades;
        aggregateTrades = other.aggregateTrades;
        day = other.day;
        fiveMinutes = other.fiveMinutes;
        candles = other.candles;
        openingPrice = other.openingPrice;
        statedPrice = other.statedPrice;
        isPriceSet = other.isPriceSet;
        lastUpdateId.setRelease(other.lastUpdateId());
        restoredEventSeq = other.restoredEventSeq;
        lastEvictedTradeId = other.lastEvictedTradeId;
        lastEvictedTradeNs = other.lastEvictedTradeNs;
    }
}
