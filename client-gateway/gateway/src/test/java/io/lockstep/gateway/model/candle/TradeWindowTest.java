package io.lockstep.gateway.model.candle;

import io.lockstep.gateway.model.history.TradeView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TradeWindowTest
{
    private static final long BEGIN_MS = 1_700_000_000_000L;
    private static final long LENGTH_MS = 86_400_000;
    private static final int MAX_SLICES = 64;

    private final TradeWindow window = new TradeWindow(LENGTH_MS, MAX_SLICES);

    @Test
    void shouldCountATradeForExactlyItsTime()
    {
        window.add(trade(1, 100, 5, BEGIN_MS));
        assertEquals(1, window.summary(BEGIN_MS + LENGTH_MS).count());
        final TradeSummary after = window.summary(BEGIN_MS + LENGTH_MS + 1);
        assertEquals(
            new TradeSummary(
                BEGIN_MS + 1, BEGIN_MS + LENGTH_MS + 1, 0, -1, -1, 100, 0, 0, 0, 0, BigInteger.ZERO, BigInteger.ZERO),
            after);
    }

    @Test
    void shouldBeEmptyBeforeTheFirstTrade()
    {
        final TradeSummary summary = window.summary(BEGIN_MS);
        assertEquals(0, summary.count());
        assertEquals(0, summary.previousPrice());
        assertEquals(BEGIN_MS - LENGTH_MS, summary.openTimeMs());
    }

    @Test
    void shouldCountATradeThatTheClockHasNotReached()
    {
        window.add(trade(1, 100, 5, BEGIN_MS + 10));
        final TradeSummary summary = window.summary(BEGIN_MS);
        assertEquals(1, summary.count());
        assertEquals(BEGIN_MS + 10, summary.closeTimeMs());
    }

    @Test
    void shouldAddUpMoreThanALongHolds()
    {
        for (int i = 0; i < 5; i++)
        {
            window.add(trade(i, 1, Long.MAX_VALUE, BEGIN_MS + i * LENGTH_MS / 4));
        }
        assertEquals(
            BigInteger.valueOf(Long.MAX_VALUE).multiply(BigInteger.valueOf(5)),
            window.summary(BEGIN_MS + LENGTH_MS).quantity());
        assertEquals(
            BigInteger.valueOf(Long.MAX_VALUE).multiply(BigInteger.valueOf(4)),
            window.summary(BEGIN_MS + LENGTH_MS + 1).quantity());
    }

    /** Against all trades added up one by one, over the span that the summary names. */
    @ParameterizedTest
    @CsvSource({"1, 3600000, false", "2, 60000, true", "3, 30000, true", "4, 10000000, false"})
    void shouldSumUpWhatWasTraded(final long seed, final long meanGapMs, final boolean isBusy)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<TradeView> all = new ArrayList<>();
        long timeMs = BEGIN_MS;
        long longestMissingMs = 0;
        for (int i = 1; i <= 20_000; i++)
        {
            timeMs += 0 == random.nextInt(1_000) ? LENGTH_MS : random.nextLong(2 * meanGapMs);
            final TradeView trade = trade(i, random.nextLong(1, 1_000), random.nextLong(1, Long.MAX_VALUE), timeMs);
            all.add(trade);
            window.add(trade);
            if (0 == random.nextInt(20))
            {
                timeMs += random.nextLong(meanGapMs);
                final TradeSummary summary = window.summary(timeMs);
                assertEquals(sumUp(all, summary.openTimeMs(), timeMs), summary, "seed " + seed + " trade " + i);
                longestMissingMs = Math.max(longestMissingMs, summary.openTimeMs() - (timeMs - LENGTH_MS));
            }
        }
        assertEquals(isBusy, longestMissingMs > 0, "seed " + seed + " missing " + longestMissingMs);
        assertTrue(longestMissingMs <= 4 * LENGTH_MS / MAX_SLICES, "seed " + seed + " missing " + longestMissingMs);
    }

    private static TradeSummary sumUp(final List<TradeView> all, final long openMs, final long closeMs)
    {
        final long openNs = TimeUnit.MILLISECONDS.toNanos(openMs);
        final List<TradeView> traded = all.stream().filter((trade) -> trade.timeNs() >= openNs).toList();
        final int before = all.size() - traded.size();
        final long previous = 0 == before ? 0 : all.get(before - 1).price();
        if (traded.isEmpty())
        {
            return new TradeSummary(
                openMs, closeMs, 0, -1, -1, previous, 0, 0, 0, 0, BigInteger.ZERO, BigInteger.ZERO);
        }
        final TradeView first = traded.get(0);
        final TradeView last = traded.getLast();
        return new TradeSummary(
            openMs, closeMs, traded.size(), first.tradeId(), last.tradeId(), previous, first.price(),
            traded.stream().mapToLong(TradeView::price).max().orElseThrow(),
            traded.stream().mapToLong(TradeView::price).min().orElseThrow(),
            last.price(),
            traded.stream().map((trade) -> BigInteger.valueOf(trade.quantity())).reduce(BigInteger::add).orElseThrow(),
            traded.stream().map((trade) -> BigInteger.valueOf(trade.quoteAmount())).reduce(BigInteger::add)
                .orElseThrow());
    }

    private static TradeView trade(final long tradeId, final long price, final long quantity, final long timeMs)
    {
        return new TradeView(
            tradeId, price, quantity, Long.MAX_VALUE - quantity, TimeUnit.MILLISECONDS.toNanos(timeMs) + 999_999, true);
    }
}
