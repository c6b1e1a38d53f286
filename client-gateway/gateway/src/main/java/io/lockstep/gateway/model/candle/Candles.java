package io.lockstep.gateway.model.candle;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.projection.Instrument;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Aggregates the trades of one instrument into candles of any interval and time zone. Five base intervals are stored,
 * and the others are merged from them on demand. Confined to the read model's thread.
 */
public final class Candles
{
    /** Candles retained across all instruments; about 70 MB. */
    public static final int MAX_CANDLES = 300_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final CandleEvictor pool;
    /** The base intervals, shortest first. Each is a multiple of the previous one. */
    private final List<CandleSeries> lengths;
    private long firstTradeMs = NEVER;
    private long lastTradeMs;
    private Instrument instrument;
    private long pastSeed;
    private SyntheticPast past;

    public Candles(final CandleEvictor pool)
    {
        this.pool = pool;
        // An eviction drops an eighth of a series. Each capacity is chosen so that the remaining candles still cover
        // 1,000 candles of each interval, and a 7-day ticker window.
        this.lengths = List.of(
            pool.open(TimeUnit.SECONDS.toMillis(1), 2_000),
            pool.open(TimeUnit.MINUTES.toMillis(1), 12_000),
            pool.open(TimeUnit.MINUTES.toMillis(15), 10_000),
            pool.open(TimeUnit.HOURS.toMillis(1), 50_000),
            pool.open(TimeUnit.DAYS.toMillis(1), 50_000));
    }

    /** Epoch time of the last trade. It is cluster time, and may be ahead of the gateway's clock. */
    public long lastTradeMs()
    {
        return lastTradeMs;
    }

    /** Precedes the first trade with a {@link SyntheticPast}. */
    public void enablePast(final long seed, final Instrument ofInstrument)
    {
        pastSeed = seed;
        instrument = ofInstrument;
    }

    /** The epoch time before which the candles are made up; empty if none are. */
    public OptionalLong syntheticUntilMs()
    {
        return null == past() ? OptionalLong.empty() : OptionalLong.of(past.endMs());
    }

    /** Null if the past is not enabled, or the first trade is not known. */
    private SyntheticPast past()
    {
        if (null == past && null != instrument)
        {
            final long firstPrice = lengths.getLast().firstPrice();
            past = 0 == firstPrice ? null : new SyntheticPast(pastSeed, instrument, firstTradeMs, firstPrice);
        }
        return past;
    }

    /** The price of the last trade; 0 if there is none. */
    public long lastPrice()
    {
        final CandleSeries seconds = lengths.get(0);
        return seconds.priceBefore(seconds.size());
    }

    public void add(final TradeView trade)
    {
        final long timeMs = TimeUnit.NANOSECONDS.toMillis(trade.timeNs());
        firstTradeMs = Math.min(firstTradeMs, timeMs);
        lastTradeMs = Math.max(lastTradeMs, timeMs);
        for (final CandleSeries series : lengths)
        {
            pool.add(series, timeMs, trade);
        }
    }

    /**
     * Returns the last {@code limit} candles, up to the one that contains the epoch time {@code nowMs}.
     *
     * @param offsetMs the time zone's offset from UTC, in whole minutes.
     */
    public CandlePage newest(final CandleInterval interval, final long offsetMs, final long nowMs, final int limit)
    {
        final long lastBeginMs = interval.beginOf(nowMs, offsetMs);
        return page(interval, offsetMs, interval.shift(lastBeginMs, 1L - limit, offsetMs), lastBeginMs, limit);
    }

    /**
     * Returns the first {@code limit} candles that open within an inclusive range of epoch times.
     *
     * @param offsetMs the time zone's offset from UTC, in whole minutes.
     */
    public CandlePage oldest(
        final CandleInterval interval, final long offsetMs, final long startMs, final long endMs, final int limit)
    {
        final long beginMs = interval.beginOf(startMs, offsetMs);
        return page(
            interval, offsetMs, beginMs < startMs ? interval.shift(beginMs, 1, offsetMs) : beginMs,
            interval.beginOf(endMs, offsetMs), limit);
    }

    private CandlePage page(
        final CandleInterval interval,
        final long offsetMs,
        final long firstBeginMs,
        final long lastBeginMs,
        final int limit)
    {
        final List<Candle> candles = new ArrayList<>();
        final CandleSeries series = longestPartOf(interval, offsetMs);
        if (NEVER == firstTradeMs)
        {
            return new CandlePage(candles, series.pricedFromMs(), null);
        }
        final boolean hasPast = null != past();
        long beginMs = Math.max(firstBeginMs, interval.beginOf(hasPast ? past.beginMs() : firstTradeMs, offsetMs));
        final boolean isBeforeTrades = Math.min(lastBeginMs, interval.shift(beginMs, limit - 1L, offsetMs)) <
            interval.beginOf(firstTradeMs, offsetMs);
        if (beginMs <= lastBeginMs && beginMs < series.pricedFromMs() && !isBeforeTrades)
        {
            return new CandlePage(candles, series.pricedFromMs(), new EvictedCandlePage(
                interval, offsetMs, beginMs, lastBeginMs, limit, series.lengthMs(), series.pricedFromMs(),
                series.kept(interval, offsetMs, limit), series.tradeIdAfterEvicted(), past));
        }
        int index = series.indexOf(beginMs);
        long price = hasPast && beginMs <= firstTradeMs ? past.lastPrice() : series.priceBefore(index);
        while (beginMs <= lastBeginMs && candles.size() < limit)
        {
            final long nextMs = interval.shift(beginMs, 1, offsetMs);
            final CandleAccumulator sums = new CandleAccumulator(beginMs, price);
            index = series.addTo(sums, index, nextMs);
            candles.add(sums.toCandle(nextMs - 1));
            price = sums.closePrice;
            beginMs = nextMs;
        }
        if (hasPast)
        {
            past.addTo(candles);
        }
        return new CandlePage(candles, series.pricedFromMs(), null);
    }

    private CandleSeries longestPartOf(final CandleInterval interval, final long offsetMs)
    {
        CandleSeries longest = lengths.get(0);
        for (final CandleSeries series : lengths)
        {
            if (interval.isMadeOf(series.lengthMs(), offsetMs))
            {
                longest = series;
            }
        }
        return longest;
    }

    /**
     * Returns trade statistics for a rolling window. The window starts later if its first candles were evicted.
     *
     * @param openMs epoch time, aligned to a minute.
     * @param closeMs epoch time, not before the last trade.
     */
    public TradeSummary since(final long openMs, final long closeMs)
    {
        CandleAccumulator sums = null;
        long previousPrice = 0;
        long beginMs = openMs;
        for (int i = 0; i < lengths.size(); i++)
        {
            final CandleSeries series = lengths.get(i);
            // Use each base interval only up to the first boundary of the next longer one.
            final long partMs = i + 1 < lengths.size() ? lengths.get(i + 1).lengthMs() : 0;
            final long endMs = 0 == partMs ? Long.MAX_VALUE : beginMs + Math.floorMod(-beginMs, partMs);
            if (beginMs < endMs)
            {
                final boolean isBegin = null == sums || beginMs < series.keptFromMs();
                beginMs = Math.max(beginMs, series.keptFromMs());
                final int index = series.indexOf(beginMs);
                if (isBegin)
                {
                    previousPrice = series.priceBefore(index);
                    sums = new CandleAccumulator(beginMs, previousPrice);
                }
                series.addTo(sums, index, endMs);
                beginMs = Math.max(beginMs, endMs);
            }
        }
        return new TradeSummary(
            sums.beginMs, closeMs, sums.count, sums.firstTradeId, sums.lastTradeId, previousPrice,
            sums.openPrice, sums.highPrice, sums.lowPrice, sums.closePrice, sums.quantity.value(),
            sums.quoteAmount.value());
    }

    public void image(final ModelSerializer image)
    {
        lengths.forEach((series) -> pool.image(image, series));
        firstTradeMs = image.value(firstTradeMs);
        lastTradeMs = image.value(lastTradeMs);
    }

    /** Takes over candles of another pool, which must not be used afterwards. */
    public void take(final Candles other)
    {
        for (int i = 0; i < lengths.size(); i++)
        {
            pool.take(lengths.get(i), other.lengths.get(i));
        }
        firstTradeMs = other.firstTradeMs;
        lastTradeMs = other.lastTradeMs;
    }

    /** Marks the trades up to and including {@code last} as unavailable. */
    public void markMissing(final TradeView last)
    {
        firstTradeMs = 0;
        lastTradeMs = TimeUnit.NANOSECONDS.toMillis(last.timeNs());
        lengths.forEach((series) -> series.markMissing(lastTradeMs, last.price()));
    }
}
