package io.lockstep.gateway.model;

import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.BoundedHistory;
import io.lockstep.gateway.model.history.HistoryEvictor;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.projection.OrderInfo;
import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HistoryEvictorTest
{
    private static AccountTrade trade(final long tradeId)
    {
        return new AccountTrade(
            new TradeView(tradeId, 1, 1, 1, tradeId, true), 1, tradeId, OrderInfo.NO_LIST, 0, 1, true, true, tradeId);
    }

    @Test
    void shouldDropTheOldestOfAFullHistory()
    {
        final HistoryEvictor<AccountTrade> pool = new HistoryEvictor<>(2, 100);
        final BoundedHistory<AccountTrade> history = new BoundedHistory<>();
        assertNull(pool.add(history, trade(1)));
        assertNull(pool.add(history, trade(2)));
        assertEquals(trade(1), pool.add(history, trade(3)));
        assertEquals(List.of(trade(2), trade(3)), List.copyOf(history.entries()));
        assertEquals(1, history.highestDroppedId());
    }

    @Test
    void shouldEvictTheOldestEntryWhenAllHistoriesHaveOne()
    {
        final HistoryEvictor<AccountTrade> pool = new HistoryEvictor<>(2, 3);
        for (int id = 1; id < 10; id++)
        {
            assertEquals(id > 3 ? trade(id - 3) : null, pool.add(new BoundedHistory<>(), trade(id)));
        }
    }

    /** Compared with a search through all histories, at every length up to both limits. */
    @Test
    void shouldTakeFromTheLongestHistoryWhenAllAreFull()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        for (int run = 0; run < 50; run++)
        {
            final int maxOfOne = 1 + random.nextInt(12);
            final int max = 1 + random.nextInt(40);
            final HistoryEvictor<AccountTrade> pool = new HistoryEvictor<>(maxOfOne, max);
            final List<BoundedHistory<AccountTrade>> histories = new ArrayList<>();
            final List<Deque<AccountTrade>> expected = new ArrayList<>();
            for (int i = 0; i < 9; i++)
            {
                histories.add(new BoundedHistory<>());
                expected.add(new ArrayDeque<>());
            }
            for (int id = 1; id < 600; id++)
            {
                final int to = (int)Math.min(8, Math.abs(random.nextGaussian() * 3));
                final AccountTrade dropped = pool.add(histories.get(to), trade(id));
                expected.get(to).add(trade(id));
                final int longest = expected.stream().mapToInt(Deque::size).max().orElseThrow();
                final int count = expected.stream().mapToInt(Deque::size).sum();
                final String where = "seed " + seed + " run " + run + " id " + id;
                if (expected.get(to).size() > maxOfOne)
                {
                    assertEquals(expected.get(to).remove(), dropped, where);
                }
                else if (count > max)
                {
                    assertTrue(expected.stream().anyMatch(
                        (history) -> longest == history.size() && history.peek().equals(dropped)), where);
                    expected.forEach((history) -> history.remove(dropped));
                }
                else
                {
                    assertNull(dropped, where);
                }
                for (int i = 0; i < 9; i++)
                {
                    assertEquals(List.copyOf(expected.get(i)), List.copyOf(histories.get(i).entries()), where);
                }
            }
        }
    }
}
