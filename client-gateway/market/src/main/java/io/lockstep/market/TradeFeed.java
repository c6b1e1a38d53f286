package io.lockstep.market;

import io.lockstep.market.file.MarketRow;
import io.lockstep.market.file.SymbolHistory;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The trades of one symbol's files, oldest first. A candle becomes trades that walk from its open through both extremes
 * to its close, and add up to its volume and its taker buy volume. Single-threaded.
 */
final class TradeFeed implements AutoCloseable
{
    /**
     * A candle's price path has three legs: from the open through both extremes to the close. Each leg gets one step
     * per this much of the candle's length.
     */
    private static final long STEP_US = TimeUnit.SECONDS.toMicros(12);
    private static final int MAX_STEPS_PER_LEG = 20;

    private final SymbolHistory.Cursor rows;
    private final ReplayRules rules;
    private final Queue<Trade> trades = new ArrayDeque<>();
    private long lastTicks;
    private boolean wasTakerBuy = true;

    /** @param timeUs epoch time in the file. */
    record Trade(long timeUs, long ticks, long lots, boolean isTakerBuy)
    {
    }

    TradeFeed(final SymbolHistory history, final ReplayRules rules)
    {
        this.rows = history.rows();
        this.rules = rules;
    }

    /** Returns the next trade without consuming it, or null at the end. */
    Trade peek()
    {
        while (trades.isEmpty())
        {
            final MarketRow row = rows.next();
            if (null == row)
            {
                return null;
            }
            if (0 == row.lengthUs())
            {
                addTrade(row);
            }
            else if (rules.lots(row) > 0)
            {
                addCandle(row);
            }
        }
        return trades.peek();
    }

    Trade take()
    {
        final Trade trade = peek();
        trades.poll();
        return trade;
    }

    private void addTrade(final MarketRow row)
    {
        final long ticks = rules.ticks(row.open());
        if (null != row.takerBuyQuantity())
        {
            wasTakerBuy = row.takerBuyQuantity().signum() > 0;
        }
        else if (ticks != lastTicks)
        {
            // The tick rule: an uptick is a buy, and an unchanged price keeps the side.
            wasTakerBuy = ticks > lastTicks;
        }
        lastTicks = ticks;
        trades.add(new Trade(row.timeUs(), ticks, rules.lots(row), wasTakerBuy));
    }

    private void addCandle(final MarketRow row)
    {
        final long lots = rules.lots(row);
        final long[] path = path(row, lots);
        final int count = path.length;
        final long upticks = IntStream.range(1, count).filter((i) -> path[i] > path[i - 1]).count();
        final long buyLots = null == row.takerBuyQuantity() ? lots / 2 : rules.wholeLots(row.takerBuyQuantity());
        final long sellLots = lots - buyLots;
        // Each trade needs a lot, and each side with volume needs a trade.
        final long buys = Math.min(
            Math.min(buyLots, count - Long.signum(sellLots)),
            Math.max(Math.max(Long.signum(buyLots), count - sellLots), upticks));
        final boolean[] isBuy = new boolean[count];
        IntStream.range(0, count).boxed().sorted(Comparator.comparingLong((i) -> path[Math.max(0, i - 1)] - path[i]))
            .limit(buys).forEach((i) -> isBuy[i] = true);
        long bought = 0;
        for (int i = 0; i < count; i++)
        {
            final long share = isBuy[i] ? share(buyLots, buys, bought++) : share(sellLots, count - buys, i - bought);
            trades.add(new Trade(row.timeUs() + row.lengthUs() / count * i, path[i], share, isBuy[i]));
        }
        lastTicks = path[count - 1];
    }

    /** Returns the prices of a candle's trades, in ticks. There are no more trades than lots. */
    private long[] path(final MarketRow row, final long lots)
    {
        final long[] points = row.turningPoints().stream().mapToLong(rules::ticks).toArray();
        final int legs = Math.max(1, points.length - 1);
        final long wanted = Math.max(1, Math.min(MAX_STEPS_PER_LEG, row.lengthUs() / STEP_US));
        final int steps = (int)Math.min(wanted, (lots - 1) / legs);
        final long[] path = new long[legs * steps + 1];
        path[0] = points[0];
        for (int i = 1; i < path.length; i++)
        {
            final int leg = (i - 1) / steps;
            final long target = points[Math.min(leg + 1, points.length - 1)];
            path[i] = path[i - 1] + (target - path[i - 1]) / ((leg + 1) * steps - i + 1);
        }
        return path;
    }

    private static long share(final long lots, final long parts, final long index)
    {
        return lots / parts + (index < lots % parts ? 1 : 0);
    }

    @Override
    public void close()
    {
        rows.close();
    }
}
