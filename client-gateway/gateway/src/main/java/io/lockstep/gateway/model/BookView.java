package io.lockstep.gateway.model;

import io.lockstep.sbe.common.Side;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Price levels and last trades of one instrument. Mutable; only the read model's thread touches it, but for
 * {@link #isAt}.
 */
public final class BookView
{
    /** Receives price levels, best first. */
    public interface LevelVisitor
    {
        /**
         * One level.
         *
         * @param price    mantissa of the instrument.
         * @param quantity of all its orders, mantissa of the instrument; it may be more than a long holds.
         */
        void onLevel(long price, BigInteger quantity);
    }

    private static final int MAX_AGGREGATES = 5_000;
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    /** Slices of 33 s fit in a day. */
    private static final int MAX_DAY_SLICES = 2_700;
    private static final long AVERAGE_MS = TimeUnit.MINUTES.toMillis(5);
    /** Slices of a second fit in five minutes. */
    private static final int MAX_AVERAGE_SLICES = 300;

    private TreeMap<Long, Level> bids = new TreeMap<>(Collections.reverseOrder());
    private TreeMap<Long, Level> asks = new TreeMap<>();
    private Deque<TradeView> trades = new ArrayDeque<>();
    private AggregateTrades aggregateTrades = new AggregateTrades(MAX_AGGREGATES);
    private TradeWindow day = new TradeWindow(DAY_MS, MAX_DAY_SLICES);
    private TradeWindow fiveMinutes = new TradeWindow(AVERAGE_MS, MAX_AVERAGE_SLICES);
    private Candles candles;
    private final int maxTrades;
    private final AtomicLong lastUpdateId = new AtomicLong();
    private long restoredEventSeq;
    private long lastForgottenTradeId = -1;
    private long lastForgottenTradeNs = -1;

    /** All orders at one price, as far as they show. */
    private static final class Level
    {
        private final MantissaSum quantity = new MantissaSum();
        private int orderCount;
    }

    BookView(final int maxTrades, final CandlePool candlePool)
    {
        this.maxTrades = maxTrades;
        this.candles = new Candles(candlePool);
    }

    /**
     * The event that changed the levels last.
     *
     * @return its eventSeq, or 0.
     */
    public long lastUpdateId()
    {
        return lastUpdateId.getPlain();
    }

    /**
     * Whether the levels are still those of an update. Any thread may ask.
     *
     * @param updateId that was the last when they were read.
     * @return true if nothing has changed them since.
     */
    public boolean isAt(final long updateId)
    {
        return updateId == lastUpdateId.getAcquire();
    }

    /**
     * Visit levels, best first.
     *
     * @param side    of the book.
     * @param limit   levels at most.
     * @param visitor to call.
     */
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

    /**
     * Find one level.
     *
     * @param side  of the book.
     * @param price mantissa of the instrument.
     * @return quantity of all its orders, mantissa of the instrument; zero when there are none.
     */
    public BigInteger quantity(final Side side, final long price)
    {
        final Level level = (Side.BUY == side ? bids : asks).get(price);
        return null == level ? BigInteger.ZERO : level.quantity.value();
    }

    /**
     * Count the orders of one level.
     *
     * @param side  of the book.
     * @param price mantissa of the instrument.
     * @return orders that show something there.
     */
    public int orderCount(final Side side, final long price)
    {
        final Level level = (Side.BUY == side ? bids : asks).get(price);
        return null == level ? 0 : level.orderCount;
    }

    /**
     * The last trades.
     *
     * @param limit trades at most.
     * @return them, oldest first.
     */
    public List<TradeView> trades(final int limit)
    {
        final List<TradeView> latest = new ArrayList<>(Math.min(limit, trades.size()));
        final Iterator<TradeView> newestFirst = trades.descendingIterator();
        while (newestFirst.hasNext() && latest.size() < limit)
        {
            latest.add(newestFirst.next());
        }
        Collections.reverse(latest);
        return latest;
    }

    /**
     * A page of trades.
     *
     * @param query which; of whatever order.
     * @return them, oldest first; not whole when some that are no longer kept may belong to it.
     */
    public HistoryPage<TradeView> trades(final HistoryQuery query)
    {
        return query.page(
            trades.stream().filter((trade) -> query.isWanted(trade.tradeId(), trade.timeNs())).toList(),
            lastForgottenTradeId, lastForgottenTradeId, lastForgottenTradeNs);
    }

    /**
     * The last trades, with the fills of one order at one price put together.
     *
     * @return them, to be read at once.
     */
    public AggregateTrades aggregateTrades()
    {
        return aggregateTrades;
    }

    /**
     * Sum up the trades of the last 24 hours.
     *
     * @param nowMs milliseconds since the epoch.
     * @return what they come to.
     */
    public TradeSummary lastDay(final long nowMs)
    {
        return day.summary(nowMs);
    }

    /**
     * Sum up the trades of the last five minutes.
     *
     * @param nowMs milliseconds since the epoch.
     * @return what they come to.
     */
    public TradeSummary lastFiveMinutes(final long nowMs)
    {
        return fiveMinutes.summary(nowMs);
    }

    /**
     * Candles of all intervals.
     *
     * @return them, to be read at once.
     */
    public Candles candles()
    {
        return candles;
    }

    long heapBytes()
    {
        return HeapEstimate.MARKET_BYTES + (bids.size() + asks.size()) * HeapEstimate.LEVEL_BYTES +
            (trades.size() + aggregateTrades.size()) * HeapEstimate.MARKET_TRADE_BYTES +
            (day.sliceCount() + fiveMinutes.sliceCount()) * HeapEstimate.WINDOW_SLICE_BYTES;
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
        if (trades.size() == maxTrades)
        {
            final TradeView forgotten = trades.removeFirst();
            lastForgottenTradeId = forgotten.tradeId();
            lastForgottenTradeNs = forgotten.timeNs();
        }
        trades.addLast(trade);
        day.add(trade);
        fiveMinutes.add(trade);
        candles.add(trade);
    }

    /** The last event that it had when its image was made; that and earlier ones must not change its trades again. */
    long restoredEventSeq()
    {
        return restoredEventSeq;
    }

    /** All but the levels, which follow from the open orders. */
    void image(final ModelImage image, final long eventSeq)
    {
        restoredEventSeq = image.value(image.isReading() ? 0 : eventSeq);
        lastUpdateId.setRelease(image.value(lastUpdateId()));
        lastForgottenTradeId = image.value(lastForgottenTradeId);
        lastForgottenTradeNs = image.value(lastForgottenTradeNs);
        image.each(trades, TradeView.NONE, (trade) -> trade.image(image));
        aggregateTrades.image(image);
        day.image(image);
        fiveMinutes.image(image);
        candles.image(image);
    }

    /** Trades may be missing, up to this one. */
    void miss(final TradeView last)
    {
        lastForgottenTradeId = last.tradeId();
        lastForgottenTradeNs = last.timeNs();
        aggregateTrades.miss(last);
        day.miss(last);
        fiveMinutes.miss(last);
        candles.miss(last);
    }

    /** Become another book, which is not to be used any more. */
    void take(final BookView other)
    {
        bids = other.bids;
        asks = other.asks;
        trades = other.trades;
        aggregateTrades = other.aggregateTrades;
        day = other.day;
        fiveMinutes = other.fiveMinutes;
        candles = other.candles;
        lastUpdateId.setRelease(other.lastUpdateId());
        restoredEventSeq = other.restoredEventSeq;
        lastForgottenTradeId = other.lastForgottenTradeId;
        lastForgottenTradeNs = other.lastForgottenTradeNs;
    }
}
