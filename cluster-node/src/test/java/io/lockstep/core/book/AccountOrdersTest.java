package io.lockstep.core.book;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertEquals;

class AccountOrdersTest
{
    private final SampleOrders samples = new SampleOrders(10);
    private final AccountOrders orders = new AccountOrders(samples.memory);

    private List<Long> idsOf(final int accountIndex)
    {
        final List<Long> ids = new ArrayList<>();
        for (int next = samples.ubs.accountAt(accountIndex).firstOrder(); Order.NONE != next;
            next = samples.at(next).nextOfAccount())
        {
            ids.add(samples.at(next).orderId());
        }
        assertEquals(ids.size(), samples.ubs.accountAt(accountIndex).openOrderCount());
        return ids;
    }

    @Test
    void shouldKnowNothingOfAnAccountWithoutOrders()
    {
        assertEquals(List.of(), idsOf(7));
        final Order order = samples.create(3, 1);
        orders.append(order.owner(), order);
        assertEquals(List.of(), idsOf(7));
        assertEquals(List.of(3L), idsOf(1));
        orders.remove(order.owner(), order);
        assertEquals(List.of(), idsOf(1));
    }

    /** How many of a hundred commands add an order: few stay, or many do. */
    @ParameterizedTest
    @ValueSource(ints = {40, 60})
    void shouldGiveWhatASortedMapGives(final int addPercent)
    {
        final SplittableRandom random = new SplittableRandom(addPercent);
        final List<TreeMap<Long, Integer>> expected = List.of(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        for (long id = 1; id <= 20_000; id++)
        {
            final int accountIndex = random.nextInt(expected.size());
            final TreeMap<Long, Integer> known = expected.get(accountIndex);
            if (known.isEmpty() || random.nextInt(100) < addPercent)
            {
                known.put(id, samples.create(id, accountIndex).ref());
                final Order order = samples.at(known.get(id));
                orders.append(order.owner(), order);
            }
            else
            {
                final long at = random.nextInt(3) == 0 ? known.lastKey() :
                    known.ceilingKey(1 + random.nextLong(known.lastKey()));
                final Order order = samples.at(known.remove(at));
                orders.remove(order.owner(), order);
            }
            if (id % 97 == 0)
            {
                assertEquals(List.copyOf(known.keySet()), idsOf(accountIndex), "after " + id);
            }
        }
    }
}
