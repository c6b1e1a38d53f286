package io.lockstep.gateway.model;

import io.lockstep.gateway.model.candle.Candle;
import io.lockstep.gateway.model.candle.CandleEvictor;
import io.lockstep.gateway.model.candle.CandleInterval;
import io.lockstep.gateway.model.candle.Candles;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.InstrumentStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SyntheticPastTest
{
    private static final long MINUTE_MS = 60_000;
    private static final long END_MS = Instant.parse("2026-03-04T09:47:00Z").toEpochMilli();
    private static final long FIRST_TRADE_MS = END_MS + 23_456;
    private static final long NOW_MS = FIRST_TRADE_MS + 3 * MINUTE_MS;
    private static final long TICK = 5;
    /** A price times a quantity, both as mantissas, is this many minor units. */
    private static final long QUOTE_UNIT = 10;
    private static final Instrument INSTRUMENT = new Instrument(
        1, "BTC_USDT", new Asset(1, "BTC", 8), new Asset(2, "USDT", 8), 2, 5, TICK, TICK, 1_000_000_000, 2, 2,
        900_000_000, 500_000_000, Long.MAX_VALUE, 200, 0, 0, 0, InstrumentStatus.TRADING, null);

    private static Candles market(final long seed, final long firstPrice)
    {
        final Candles candles = new Candles(new CandleEvictor(Candles.MAX_CANDLES));
        candles.enablePast(seed, INSTRUMENT);
        trade(candles, FIRST_TRADE_MS, firstPrice);
        trade(candles, FIRST_TRADE_MS + MINUTE_MS, firstPrice + 2 * TICK);
        return candles;
    }

    private static void trade(final Candles candles, final long timeMs, final long price)
    {
        candles.add(
            new TradeView(timeMs, price, 8, 8 * price * QUOTE_UNIT, TimeUnit.MILLISECONDS.toNanos(timeMs), true));
    }

    @ParameterizedTest
    @CsvSource({"1, 9500000, 0", "2, 17895, 345", "-3, 340000, -7"})
    void shouldHaveSoundCandlesOfEveryInterval(final long seed, final long firstPrice, final long offsetMinutes)
    {
        final Candles candles = market(seed, firstPrice);
        for (final CandleInterval interval : CandleInterval.values())
        {
            final List<Candle> page = candles.newest(interval, offsetMinutes * MINUTE_MS, NOW_MS, 1_000).candles();
            assertTrue(page.size() >= (interval.compareTo(CandleInterval.DAY_1) <= 0 ? 1_000 : 36), interval.code());
            for (int i = 1; i < page.size(); i++)
            {
                final Candle candle = page.get(i);
                assertEquals(page.get(i - 1).closeTimeMs() + 1, candle.openTimeMs());
                if (candle.openTimeMs() <= FIRST_TRADE_MS)
                {
                    assertEquals(page.get(i - 1).closePrice(), candle.openPrice(), candle::toString);
                }
                if (candle.closeTimeMs() < END_MS)
                {
                    assertMadeUp(candle);
                }
            }
            assertEquals(firstPrice + 2 * TICK, page.getLast().closePrice());
            assertEquals(2, page.stream().mapToLong(Candle::count).sum());
        }
        assertEquals(END_MS, candles.syntheticUntilMs().orElseThrow());
        assertEquals(
            firstPrice, candles.newest(CandleInterval.SECOND_1, 0, END_MS - 1, 1).candles().get(0).closePrice());
    }

    private static void assertMadeUp(final Candle candle)
    {
        assertEquals(List.of(0L, -1L, -1L), List.of(candle.count(), candle.firstTradeId(), candle.lastTradeId()));
        assertEquals(0, candle.highPrice() % TICK + candle.lowPrice() % TICK + candle.closePrice() % TICK);
        assertTrue(candle.lowPrice() <= Math.min(candle.openPrice(), candle.closePrice()), candle::toString);
        assertTrue(candle.highPrice() >= Math.max(candle.openPrice(), candle.closePrice()), candle::toString);
        assertTrue(candle.takerBuyQuantity().compareTo(candle.quantity()) <= 0, candle::toString);
        final double average = candle.quoteAmount().doubleValue() / candle.quantity().doubleValue() / QUOTE_UNIT;
        assertTrue(candle.lowPrice() <= average && average <= candle.highPrice(), candle::toString);
    }

    @ParameterizedTest
    @CsvSource({"1m, 1s, 0", "5m, 1m, 0", "1h, 3m, 330", "1d, 15m, 345", "1d, 4h, 0", "1w, 1h, -60", "1M, 1d, 7"})
    void shouldAgreeBetweenIntervals(final String longer, final String shorter, final long offsetMinutes)
    {
        final Candles candles = market(7, 9_500_000);
        final long offsetMs = offsetMinutes * MINUTE_MS;
        for (final Candle whole : candles.newest(CandleInterval.of(longer), offsetMs, NOW_MS, 30).candles())
        {
            final List<Candle> parts = candles.oldest(
                CandleInterval.of(shorter), offsetMs, whole.openTimeMs(), whole.closeTimeMs(), 1_000).candles();
            if (whole.openTimeMs() <= END_MS)
            {
                assertEquals(whole, new Candle(
                    whole.openTimeMs(), whole.closeTimeMs(), parts.get(0).openPrice(),
                    parts.stream().mapToLong(Candle::highPrice).max().orElseThrow(),
                    parts.stream().mapToLong(Candle::lowPrice).min().orElseThrow(),
                    parts.getLast().closePrice(), sum(parts, Candle::quantity),
                    sum(parts, Candle::quoteAmount), sum(parts, Candle::takerBuyQuantity),
                    sum(parts, Candle::takerBuyQuoteAmount), parts.stream().mapToLong(Candle::count).sum(),
                    whole.firstTradeId(), whole.lastTradeId()));
            }
        }
    }

    private static BigInteger sum(final List<Candle> candles, final Function<Candle, BigInteger> field)
    {
        return candles.stream().map(field).reduce(BigInteger.ZERO, BigInteger::add);
    }

    @Test
    void shouldDependOnTheSeedAndNotOnLaterTrades()
    {
        final Candles later = market(1, 9_500_000);
        for (int second = 0; second < 3_000; second++)
        {
            trade(later, NOW_MS + second * 1_000L, 9_000_000);
        }

        assertFalse(later.newest(CandleInterval.SECOND_1, 0, NOW_MS, 1_000).isWhole(), "real candles were evicted");
        assertEquals(1_000, lastSeconds(later).size());
        assertEquals(lastSeconds(market(1, 9_500_000)), lastSeconds(later));
        assertNotEquals(lastSeconds(market(2, 9_500_000)), lastSeconds(later));
    }

    private static List<Candle> lastSeconds(final Candles candles)
    {
        return candles.oldest(CandleInterval.SECOND_1, 0, END_MS - 1_000_000, Long.MAX_VALUE / 2, 1_000).candles();
    }

    @Test
    void shouldMoveLikeAMarket()
    {
        final Candles candles = market(1, 9_500_000);
        for (final CandleInterval interval : List.of(CandleInterval.MINUTE_5, CandleInterval.DAY_1))
        {
            final List<Candle> page = candles.newest(interval, 0, END_MS - 1, 1_000).candles();
            final double variance = page.stream()
                .mapToDouble((candle) -> Math.pow(Math.log((double)candle.closePrice() / candle.openPrice()), 2))
                .average().orElseThrow();
            final double daily = Math.sqrt(variance * TimeUnit.DAYS.toMillis(1) / interval.shift(0, 1, 0));
            assertTrue(0.01 < daily && daily < 0.05, interval + ": daily volatility " + daily);
        }
    }

    @Test
    void shouldHaveNoPastBeforeTheFirstTrade()
    {
        final Candles candles = new Candles(new CandleEvictor(Candles.MAX_CANDLES));
        candles.enablePast(1, INSTRUMENT);

        assertEquals(List.of(), candles.newest(CandleInterval.MINUTE_1, 0, NOW_MS, 10).candles());
        assertTrue(candles.syntheticUntilMs().isEmpty());
    }
}
