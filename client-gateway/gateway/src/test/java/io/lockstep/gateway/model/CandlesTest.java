package io.lockstep.gateway.model;

import io.lockstep.gateway.model.candle.Candle;
import io.lockstep.gateway.model.candle.CandleEvictor;
import io.lockstep.gateway.model.candle.CandleInterval;
import io.lockstep.gateway.model.candle.CandlePage;
import io.lockstep.gateway.model.candle.Candles;
import io.lockstep.gateway.model.candle.TradeSummary;
import io.lockstep.gateway.model.history.TradeView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CandlesTest
{
    private static final long BEGIN_MS = Instant.parse("2023-11-14T22:13:20Z").toEpochMilli();
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;
    private static final long DAY_MS = 24 * HOUR_MS;

    private final Candles candles = new Candles(new CandleEvictor(Candles.MAX_CANDLES));
    private final List<TradeView> trades = new ArrayList<>();

    private void trade(final long timeMs, final long price, final long quantity)
    {
        final TradeView trade = new TradeView(
            trades.size() + 1, price, quantity, Long.MAX_VALUE - quantity, TimeUnit.MILLISECONDS.toNanos(timeMs) + 999,
            0 == price % 2);
        trades.add(trade);
        candles.add(trade);
    }

    @Test
    void shouldCountTheFirstBackfilledTradeAndMakeUpNoEarlierPrice()
    {
        final long tradeMs = BEGIN_MS + 5 * HOUR_MS;
        final long nowMs = BEGIN_MS + 25 * HOUR_MS;
        candles.markMissing(new TradeView(0, 0, 0, 0, TimeUnit.MILLISECONDS.toNanos(BEGIN_MS), false));
        trade(tradeMs, 70, 1);

        assertEquals(1, candles.since((nowMs - DAY_MS) / MINUTE_MS * MINUTE_MS, nowMs).count());
        assertNull(candles.newest(CandleInterval.HOUR_1, 0, nowMs, 21).evicted());
        assertEquals(tradeMs / HOUR_MS * HOUR_MS,
            candles.newest(CandleInterval.HOUR_1, 0, nowMs, 22).evicted().keptFromMs());
    }

    /** Against all trades added up one by one, for every interval, in several time zones. */
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 330", "3, -720", "4, 840", "5, 345", "6, 7"})
    void shouldPutTradesIntoTheirCandles(final long seed, final long offsetMinutes)
    {
        final long offsetMs = offsetMinutes * MINUTE_MS;
        final SplittableRandom random = new SplittableRandom(seed);
        long timeMs = BEGIN_MS;
        for (int i = 0; i < 1_500; i++)
        {
            timeMs += random.nextLong(0 == random.nextInt(20) ? 6 * HOUR_MS : 20_000);
            trade(timeMs, random.nextLong(1, 1_000), random.nextLong(1, Long.MAX_VALUE));
        }
        final long nowMs = timeMs + random.nextLong(3 * MINUTE_MS);
        for (final CandleInterval interval : CandleInterval.values())
        {
            final String what = "seed " + seed + " interval " + interval;
            final List<Candle> newest = candles.newest(interval, offsetMs, nowMs, 1_000).candles();
            final Candle last = newest.getLast();
            assertTrue(last.openTimeMs() <= nowMs && nowMs <= last.closeTimeMs(), what);
            check(newest, what);
            final List<Candle> oldest = candles.oldest(interval, offsetMs, 0, nowMs, 1_000).candles();
            assertEquals(1, oldest.get(0).firstTradeId(), what);
            check(oldest, what);
            if (newest.size() < 1_000)
            {
                assertEquals(oldest, newest, what);
            }
        }
    }

    private void check(final List<Candle> page, final String what)
    {
        for (int i = 0; i < page.size(); i++)
        {
            final Candle candle = page.get(i);
            assertTrue(0 == i || page.get(i - 1).closeTimeMs() + 1 == candle.openTimeMs(), what);
            final List<TradeView> traded = trades.stream().filter((trade) ->
                trade.timeNs() / 1_000_000 >= candle.openTimeMs() &&
                trade.timeNs() / 1_000_000 <= candle.closeTimeMs()).toList();
            if (traded.isEmpty())
            {
                final long price = 0 == i ? candle.openPrice() : page.get(i - 1).closePrice();
                assertEquals(new Candle(
                    candle.openTimeMs(), candle.closeTimeMs(), price, price, price, price, BigInteger.ZERO,
                    BigInteger.ZERO, BigInteger.ZERO, BigInteger.ZERO, 0, -1, -1), candle, what);
                continue;
            }
            final Predicate<TradeView> isTakerBuy = (trade) -> !trade.buyerIsMaker();
            assertEquals(new Candle(
                candle.openTimeMs(), candle.closeTimeMs(), traded.get(0).price(),
                traded.stream().mapToLong(TradeView::price).max().orElseThrow(),
                traded.stream().mapToLong(TradeView::price).min().orElseThrow(),
                traded.getLast().price(),
                sum(traded, TradeView::quantity, (trade) -> true),
                sum(traded, TradeView::quoteAmount, (trade) -> true),
                sum(traded, TradeView::quantity, isTakerBuy), sum(traded, TradeView::quoteAmount, isTakerBuy),
                traded.size(), traded.get(0).tradeId(), traded.getLast().tradeId()), candle, what);
        }
    }

    private static BigInteger sum(
        final List<TradeView> traded, final ToLongFunction<TradeView> value, final Predicate<TradeView> which)
    {
        return traded.stream().filter(which).map((trade) -> BigInteger.valueOf(value.applyAsLong(trade)))
            .reduce(BigInteger.ZERO, BigInteger::add);
    }

    /** A day before the leap day, in UTC and in Kathmandu. */
    @ParameterizedTest
    @CsvSource({
        "1s, 0, 2024-02-28T23:59:59Z", "1m, 0, 2024-02-28T23:59:00Z", "15m, 0, 2024-02-28T23:45:00Z",
        "12h, 0, 2024-02-28T12:00:00Z", "1d, 0, 2024-02-28T00:00:00Z", "1w, 0, 2024-02-26T00:00:00Z",
        "1M, 0, 2024-02-01T00:00:00Z", "1m, 345, 2024-02-28T23:59:00Z", "1h, 345, 2024-02-28T23:15:00Z",
        "1d, 345, 2024-02-28T18:15:00Z", "1w, 345, 2024-02-25T18:15:00Z", "1M, 345, 2024-01-31T18:15:00Z"
    })
    void shouldBeginWhereTheCalendarSays(final String code, final long offsetMinutes, final String begin)
    {
        final CandleInterval interval = CandleInterval.of(code);
        final long offsetMs = offsetMinutes * MINUTE_MS;
        final long beginMs =
            interval.beginOf(Instant.parse("2024-02-28T23:59:59.999Z").toEpochMilli(), offsetMs);
        assertEquals(Instant.parse(begin), Instant.ofEpochMilli(beginMs));
        assertEquals(beginMs, interval.beginOf(beginMs, offsetMs));
        assertEquals(beginMs, interval.beginOf(interval.shift(beginMs, 1, offsetMs) - 1, offsetMs));
        assertEquals(beginMs, interval.shift(interval.shift(beginMs, 40, offsetMs), -40, offsetMs));
    }

    @Test
    void shouldTellMinutesFromMonths()
    {
        assertEquals(CandleInterval.MINUTE_1, CandleInterval.of("1m"));
        assertEquals(CandleInterval.MONTH_1, CandleInterval.of("1M"));
        assertNull(CandleInterval.of("1D"));
    }

    @Test
    void shouldHaveNoCandlesBeforeTheFirstTrade()
    {
        assertEquals(List.of(), candles.newest(CandleInterval.MINUTE_1, 0, BEGIN_MS, 5).candles());
        trade(BEGIN_MS, 5, 1);
        assertEquals(1, candles.newest(CandleInterval.MINUTE_1, 0, BEGIN_MS, 5).candles().size());
        assertEquals(3, candles.newest(CandleInterval.MINUTE_1, 0, BEGIN_MS + 2 * MINUTE_MS, 5).candles().size());
        assertEquals(List.of(), candles.newest(CandleInterval.MINUTE_1, 0, BEGIN_MS - MINUTE_MS, 5).candles());
        assertEquals(
            List.of(),
            candles.oldest(CandleInterval.MINUTE_1, 0, BEGIN_MS + 1, BEGIN_MS + 2, 5).candles());
    }

    /** A market that trades every second for longer than seconds are kept. */
    @Test
    void shouldSayFromWhenOnItHasAllCandles()
    {
        for (int second = 0; second < 3_000; second++)
        {
            trade(BEGIN_MS + second * 1_000L, 1_000 + second, 1);
        }
        final long nowMs = BEGIN_MS + 2_999_000;
        final List<Candle> newest = candles.newest(CandleInterval.SECOND_1, 0, nowMs, 1_000).candles();
        assertEquals(1_000, newest.size());
        check(newest, "newest");
        final CandlePage old = candles.oldest(CandleInterval.SECOND_1, 0, BEGIN_MS, nowMs, 5);
        assertFalse(old.isWhole());
        assertTrue(old.candles().isEmpty());
        final CandlePage kept = candles.oldest(CandleInterval.SECOND_1, 0, old.keptFromMs(), nowMs, 5);
        assertTrue(kept.isWhole());
        assertEquals(old.keptFromMs(), kept.candles().get(0).openTimeMs());
        check(kept.candles(), "kept");
        final CandlePage minutes = candles.oldest(CandleInterval.MINUTE_1, 0, 0, nowMs, 1_000);
        assertTrue(minutes.isWhole());
        assertEquals(3_000, minutes.candles().stream().mapToLong(Candle::count).sum());
    }

    @Test
    void shouldTakeRoomFromTheLongestSeries()
    {
        final CandleEvictor pool = new CandleEvictor(1_000);
        final Candles quiet = new Candles(pool);
        final Candles busy = new Candles(pool);
        quiet.add(new TradeView(1, 7, 1, 1, TimeUnit.MILLISECONDS.toNanos(BEGIN_MS), true));
        for (int minute = 0; minute < 20_000; minute++)
        {
            busy.add(new TradeView(
                2 + minute, 8, 1, 1, TimeUnit.MILLISECONDS.toNanos(BEGIN_MS + minute * MINUTE_MS), true));
        }
        final long nowMs = BEGIN_MS + 20_000 * MINUTE_MS;
        assertEquals(1, quiet.oldest(CandleInterval.SECOND_1, 0, 0, nowMs, 1).candles().size());
        assertFalse(busy.oldest(CandleInterval.MINUTE_1, 0, 0, nowMs, 1).isWhole());
        assertTrue(busy.newest(CandleInterval.MINUTE_1, 0, nowMs, 200).isWhole());
        assertEquals(20_000, busy.newest(CandleInterval.MONTH_1, 0, nowMs, 10).candles().stream()
            .mapToLong(Candle::count).sum());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldSumUpFromAnyMinuteOn(final long seed)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        long timeMs = BEGIN_MS;
        for (int i = 0; i < 20_000; i++)
        {
            timeMs += random.nextLong(2 * MINUTE_MS);
            trade(timeMs, random.nextLong(1, 1_000), random.nextLong(1, 1_000_000));
        }
        for (int i = 0; i < 50; i++)
        {
            final long openMs =
                CandleInterval.MINUTE_1.beginOf(timeMs - random.nextLong(0 == i % 2 ? 7 * DAY_MS : HOUR_MS), 0);
            final TradeSummary summary = candles.since(openMs, timeMs);
            final List<TradeView> traded =
                trades.stream().filter((trade) -> trade.timeNs() / 1_000_000 >= openMs).toList();
            final String what = "seed " + seed + " since " + openMs;
            assertEquals(openMs, summary.openTimeMs(), what);
            assertEquals(traded.size(), summary.count(), what);
            assertEquals(sum(traded, TradeView::quantity, (trade) -> true), summary.quantity(), what);
            final int before = trades.size() - traded.size();
            assertEquals(trades.get(before - 1).price(), summary.previousPrice(), what);
            if (!traded.isEmpty())
            {
                assertEquals(traded.get(0).price(), summary.openPrice(), what);
                assertEquals(traded.get(0).tradeId(), summary.firstTradeId(), what);
            }
        }
    }
}
