package io.lockstep.gateway.model.candle;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.TradeView;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Computes exact trade statistics over a sliding window, in bounded memory. Trades are grouped into time slices,
 * initially one millisecond long; the length doubles when there are too many slices. A slice expires as a whole, so the
 * window may start up to one slice late. The summary reports the actual start. Not thread-safe.
 */
public final class TradeWindow
{
    private final MantissaSum quantity = new MantissaSum();
    private final MantissaSum quoteAmount = new MantissaSum();
    private final long lengthMs;
    private final int maxSlices;
    private Deque<Slice> slices = new ArrayDeque<>(2);
    private int sliceBits;
    private long beginMs;
    private long count;
    private long previousPrice;
    private long highPrice;
    private long lowPrice;
    private boolean hasExtremes;

    /** The aggregated trades of one time slice. */
    private static final class Slice
    {
        private final MantissaSum quantity = new MantissaSum();
        private final MantissaSum quoteAmount = new MantissaSum();
        private final long firstMs;
        private final long firstTradeId;
        private final long openPrice;
        private long lastMs;
        private long lastTradeId;
        private long closePrice;
        private long highPrice;
        private long lowPrice;
        private long count;

        private Slice(final long timeMs, final TradeView trade)
        {
            firstMs = timeMs;
            firstTradeId = trade.tradeId();
            openPrice = trade.price();
            highPrice = trade.price();
            lowPrice = trade.price();
        }

        private void add(final long timeMs, final TradeView trade)
        {
            lastMs = Math.max(lastMs, timeMs);
            lastTradeId = trade.tradeId();
            closePrice = trade.price();
            highPrice = Math.max(highPrice, trade.price());
            lowPrice = Math.min(lowPrice, trade.price());
            count++;
            quantity.add(trade.quantity());
            quoteAmount.add(trade.quoteAmount());
        }

        /** Saves {@code known}, or loads a new instance. */
        private static Slice image(final ModelSerializer image, final Slice known)
        {
            final long firstMs = image.value(known.firstMs);
            final long firstTradeId = image.value(known.firstTradeId);
            final long openPrice = image.value(known.openPrice);
            final Slice slice = image.isReading() ?
                new Slice(firstMs, new TradeView(firstTradeId, openPrice, 0, 0, 0, false)) : known;
            slice.lastMs = image.value(slice.lastMs);
            slice.lastTradeId = image.value(slice.lastTradeId);
            slice.closePrice = image.value(slice.closePrice);
            slice.highPrice = image.value(slice.highPrice);
            slice.lowPrice = image.value(slice.lowPrice);
            slice.count = image.value(slice.count);
            slice.quantity.image(image);
            slice.quoteAmount.image(image);
            return slice;
        }

        private void add(final Slice next)
        {
            lastMs = next.lastMs;
            lastTradeId = next.lastTradeId;
            closePrice = next.closePrice;
            highPrice = Math.max(highPrice, next.highPrice);
            lowPrice = Math.min(lowPrice, next.lowPrice);
            count += next.count;
            quantity.add(next.quantity);
            quoteAmount.add(next.quoteAmount);
        }
    }

    /** {@code maxSlices} must be at least 4. */
    public TradeWindow(final long lengthMs, final int maxSlices)
    {
        this.lengthMs = lengthMs;
        this.maxSlices = maxSlices;
    }

    public int sliceCount()
    {
        return slices.size();
    }

    public void add(final TradeView trade)
    {
        final long timeMs = TimeUnit.NANOSECONDS.toMillis(trade.timeNs());
        evict(timeMs);
        fitSlices();
        Slice last = slices.peekLast();
        if (null == last || timeMs >> sliceBits > last.lastMs >> sliceBits)
        {
            last = new Slice(timeMs, trade);
            slices.addLast(last);
        }
        last.add(timeMs, trade);
        count++;
        quantity.add(trade.quantity());
        quoteAmount.add(trade.quoteAmount());
        if (hasExtremes)
        {
            highPrice = Math.max(highPrice, trade.price());
            lowPrice = Math.min(lowPrice, trade.price());
        }
    }

    /**
     * Summarizes the window that ends at the epoch time {@code nowMs}, or at the last trade if the cluster's clock is
     * ahead.
     */
    public TradeSummary summary(final long nowMs)
    {
        final long closeMs = slices.isEmpty() ? nowMs : Math.max(nowMs, slices.getLast().lastMs);
        evict(closeMs);
        final long openMs = Math.max(closeMs - lengthMs, beginMs);
        if (slices.isEmpty())
        {
            return new TradeSummary(
                openMs, closeMs, 0, -1, -1, previousPrice, 0, 0, 0, 0, quantity.value(), quoteAmount.value());
        }
        findExtremes();
        final Slice first = slices.getFirst();
        final Slice last = slices.getLast();
        return new TradeSummary(
            openMs, closeMs, count, first.firstTradeId, last.lastTradeId, previousPrice, first.openPrice, highPrice,
            lowPrice, last.closePrice, quantity.value(), quoteAmount.value());
    }

    /** Evicts the slices that begin before the window. */
    private void evict(final long closeMs)
    {
        for (Slice first = slices.peekFirst();
            null != first && first.firstMs < closeMs - lengthMs;
            first = slices.peekFirst())
        {
            slices.removeFirst();
            beginMs = first.lastMs + 1;
            previousPrice = first.closePrice;
            count -= first.count;
            quantity.subtract(first.quantity);
            quoteAmount.subtract(first.quoteAmount);
            hasExtremes &= first.highPrice < highPrice && first.lowPrice > lowPrice;
        }
    }

    /** Adapts the slice length. Slices are aligned to their length, so two short ones merge into one long one. */
    private void fitSlices()
    {
        if (sliceBits > 0 && slices.size() < maxSlices / 4)
        {
            sliceBits--;
        }
        while (slices.size() >= maxSlices)
        {
            sliceBits++;
            final Deque<Slice> longer = new ArrayDeque<>(maxSlices);
            for (final Slice next : slices)
            {
                final Slice last = longer.peekLast();
                if (null != last && last.lastMs >> sliceBits == next.firstMs >> sliceBits)
                {
                    last.add(next);
                }
                else
                {
                    longer.addLast(next);
                }
            }
            slices = longer;
        }
    }

    private void findExtremes()
    {
        if (!hasExtremes)
        {
            highPrice = Long.MIN_VALUE;
            lowPrice = Long.MAX_VALUE;
            for (final Slice slice : slices)
            {
                highPrice = Math.max(highPrice, slice.highPrice);
                lowPrice = Math.min(lowPrice, slice.lowPrice);
            }
            hasExtremes = true;
        }
    }

    public void image(final ModelSerializer image)
    {
        image.each(slices, new Slice(0, TradeView.NONE), (slice) -> Slice.image(image, slice));
        sliceBits = image.value(sliceBits);
        beginMs = image.value(beginMs);
        count = image.value(count);
        previousPrice = image.value(previousPrice);
        quantity.image(image);
        quoteAmount.image(image);
        hasExtremes &= !image.isReading();
    }

    /** Marks the trades up to and including {@code last} as unavailable. */
    public void markMissing(final TradeView last)
    {
        beginMs = TimeUnit.NANOSECONDS.toMillis(last.timeNs()) + 1;
        previousPrice = last.price();
    }
}
