package io.lockstep.gateway.model.candle;

import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.TradeView;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A page of candles that begins before the oldest candle in the model, so its earlier part must come from the store.
 * Immutable, so that it can be completed on a thread that may block.
 *
 * @param offsetMs the time zone's offset from UTC.
 * @param firstBeginMs the epoch time at which the page's first candle opens, unless the market's first trade is later.
 * @param lastBeginMs the latest epoch time at which a candle may open.
 * @param partMs the length of the stored candles from which the page is merged.
 * @param keptFromMs the epoch time from which the model's candles are complete; a multiple of {@code partMs}.
 * @param kept the model's candles from that time on that have trades. The first may be only the last part of a candle.
 * @param tradeId the store must have the trades up to this one; 0 for the market's last trade.
 * @param past the market's synthetic past; null if it has none.
 */
public record EvictedCandlePage(
    CandleInterval interval,
    long offsetMs,
    long firstBeginMs,
    long lastBeginMs,
    int limit,
    long partMs,
    long keptFromMs,
    List<Candle> kept,
    long tradeId,
    SyntheticPast past)
{
    /** Returns the candles, oldest first. It blocks. */
    public List<Candle> complete(
        final CandleStore store, final int instrumentId, final long chainId, final long lastTradeId)
    {
        final long neededId = 0 == tradeId ? lastTradeId : tradeId;
        final List<TradeView> before = firstBeginMs <= 0 ? List.of() :
            store.marketTrades(query(instrumentId, 0, firstBeginMs, false, 1), chainId, neededId);
        long beginMs = firstBeginMs;
        if (before.isEmpty() && null == past)
        {
            final List<TradeView> first =
                store.marketTrades(query(instrumentId, 0, keptFromMs, true, 1), chainId, neededId);
            final long firstTradeMs =
                first.isEmpty() ? keptFromMs : TimeUnit.NANOSECONDS.toMillis(first.get(0).timeNs());
            beginMs = Math.max(firstBeginMs, interval.beginOf(firstTradeMs, offsetMs));
        }
        final long endMs =
            Math.min(interval.shift(lastBeginMs, 1, offsetMs), interval.shift(beginMs, limit, offsetMs));
        final Map<Long, Candle> traded = new HashMap<>();
        final Consumer<Candle> merger = (part) -> traded.compute(
            interval.beginOf(part.openTimeMs(), offsetMs),
            (openMs, known) -> (null == known ? empty(openMs, 0) : known).plus(part));
        store.candles(
            query(instrumentId, beginMs, Math.min(endMs, keptFromMs), true, Integer.MAX_VALUE), partMs, chainId,
            neededId, merger);
        kept.forEach(merger);

        final List<Candle> candles = new ArrayList<>();
        final long firstPrice = null == past ? 0 : past.lastPrice();
        long price = before.isEmpty() ? firstPrice : before.get(0).price();
        for (long openMs = beginMs; openMs < endMs; openMs = interval.shift(openMs, 1, offsetMs))
        {
            final Candle candle = traded.getOrDefault(openMs, empty(openMs, price));
            candles.add(candle);
            price = candle.closePrice();
        }
        if (null != past)
        {
            past.addTo(candles);
        }
        return candles;
    }

    private Candle empty(final long openMs, final long price)
    {
        return new CandleAccumulator(openMs, price).toCandle(interval.shift(openMs, 1, offsetMs) - 1);
    }

    /** {@code untilMs} is exclusive. */
    private static HistoryQuery query(
        final int instrumentId, final long fromMs, final long untilMs, final boolean isOldestFirst, final int limit)
    {
        return new HistoryQuery(
            instrumentId, HistoryQuery.ANY_ORDER, 0, TimeUnit.MILLISECONDS.toNanos(fromMs),
            TimeUnit.MILLISECONDS.toNanos(untilMs) - 1, false, isOldestFirst, limit);
    }
}
