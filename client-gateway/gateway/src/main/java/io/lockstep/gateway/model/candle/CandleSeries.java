package io.lockstep.gateway.model.candle;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.TradeView;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The recent candles of one instrument and one interval. Candles without trades are not stored. Confined to the read
 * model's thread.
 */
final class CandleSeries
{
    /** Each eviction drops 1/DROPPED_PART of the retained candles. */
    private static final int DROPPED_PART = 8;

    private final List<CandleAccumulator> candles = new ArrayList<>(2);
    private final long lengthMs;
    private final int maxCandles;
    private long keptFromMs = Long.MIN_VALUE;
    private long previousPrice;

    CandleSeries(final long lengthMs, final int maxCandles)
    {
        this.lengthMs = lengthMs;
        this.maxCandles = maxCandles;
    }

    long lengthMs()
    {
        return lengthMs;
    }

    int size()
    {
        return candles.size();
    }

    /** The epoch time from which the series is complete. */
    long keptFromMs()
    {
        return keptFromMs;
    }

    /** As {@link #keptFromMs}, but without the empty candles whose price is unknown. */
    long pricedFromMs()
    {
        return Long.MIN_VALUE == keptFromMs || 0 != previousPrice || candles.isEmpty() ? keptFromMs :
            Math.max(keptFromMs, candles.get(0).beginMs);
    }

    /** The price of the market's first trade; 0 if there is none, or its candle was evicted. */
    long firstPrice()
    {
        return candles.isEmpty() || Long.MIN_VALUE != keptFromMs ? 0 : candles.get(0).openPrice;
    }

    /** Returns whether the trade opened a new candle. A trade with an earlier time joins the newest candle. */
    boolean add(final long timeMs, final TradeView trade)
    {
        final long beginMs = timeMs - Math.floorMod(timeMs, lengthMs);
        final CandleAccumulator last = candles.isEmpty() ? null : candles.getLast();
        if (null != last && beginMs <= last.beginMs)
        {
            last.add(trade);
            return false;
        }
        final CandleAccumulator next = new CandleAccumulator(beginMs, trade.price());
        next.add(trade);
        candles.add(next);
        return true;
    }

    boolean isFull()
    {
        return candles.size() > maxCandles;
    }

    /** Evicts a batch of the oldest candles and returns their number. */
    int dropOldest()
    {
        final List<CandleAccumulator> dropped = candles.subList(0, Math.max(1, candles.size() / DROPPED_PART));
        final int count = dropped.size();
        final CandleAccumulator last = dropped.get(count - 1);
        keptFromMs = last.beginMs + lengthMs;
        previousPrice = last.closePrice;
        dropped.clear();
        return count;
    }

    /** The index of the first candle that opens at or after a time. */
    int indexOf(final long timeMs)
    {
        int low = 0;
        int high = candles.size();
        while (low < high)
        {
            final int middle = (low + high) >>> 1;
            if (candles.get(middle).beginMs < timeMs)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }
        return low;
    }

    /** The close price before the candle at an index; 0 if there is none. */
    long priceBefore(final int index)
    {
        return 0 == index ? previousPrice : candles.get(index - 1).closePrice;
    }

    /** Merges the candles from {@code index} on that open before {@code endMs}. Returns the next index. */
    int addTo(final CandleAccumulator sums, final int index, final long endMs)
    {
        int next = index;
        while (next < candles.size() && candles.get(next).beginMs < endMs)
        {
            sums.add(candles.get(next++));
        }
        return next;
    }

    /** Merges the complete candles into the first {@code limit} candles of a longer interval that have trades. */
    List<Candle> kept(final CandleInterval interval, final long offsetMs, final int limit)
    {
        final List<Candle> merged = new ArrayList<>();
        int index = indexOf(keptFromMs);
        while (index < candles.size() && merged.size() < limit)
        {
            final CandleAccumulator sums =
                new CandleAccumulator(interval.beginOf(candles.get(index).beginMs, offsetMs), 0);
            final long endMs = interval.shift(sums.beginMs, 1, offsetMs);
            index = addTo(sums, index, endMs);
            merged.add(sums.toCandle(endMs - 1));
        }
        return merged;
    }

    /**
     * The trade id that the store must have reached to supply the evicted candles; 0 if no trade has followed them. It
     * lies in the first retained candle, which lacks its beginning after a start from a node snapshot. For a candle
     * longer than a second it is the first trade, because the store never catches up with a candle that is still open.
     */
    long tradeIdAfterEvicted()
    {
        if (candles.isEmpty())
        {
            return 0;
        }
        return lengthMs > TimeUnit.SECONDS.toMillis(1) ? candles.get(0).firstTradeId : candles.get(0).lastTradeId;
    }

    void image(final ModelSerializer image)
    {
        image.each(candles, new CandleAccumulator(0, 0), (sums) -> CandleAccumulator.image(image, sums));
        keptFromMs = image.value(keptFromMs);
        previousPrice = image.value(previousPrice);
    }

    void take(final CandleSeries other)
    {
        candles.clear();
        candles.addAll(other.candles);
        keptFromMs = other.keptFromMs;
        previousPrice = other.previousPrice;
    }

    /** Marks the candles up to and including the one at {@code timeMs} as unavailable. */
    void markMissing(final long timeMs, final long price)
    {
        keptFromMs = timeMs - Math.floorMod(timeMs, lengthMs) + lengthMs;
        previousPrice = price;
    }
}
