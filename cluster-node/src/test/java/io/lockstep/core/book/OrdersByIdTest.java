package io.lockstep.core.book;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OrdersByIdTest
{
    /** Gaps between the ids make them share buckets, and the table passes three powers of two. */
    @Test
    void shouldAgreeWithAHashMapWhileItGrows()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final SplittableRandom random = new SplittableRandom(seed);
        final SampleOrders orders = new SampleOrders(1);
        final OrdersById table = new OrdersById(orders.memory);
        final Map<Long, Integer> expected = new HashMap<>();
        for (int i = 0; i < 400_000; i++)
        {
            final long orderId = 1 + 6L * random.nextInt(150_000);
            final Integer known = expected.remove(orderId);
            assertEquals(null == known ? Order.NONE : known, table.get(orderId), "seed " + seed);
            if (null == known)
            {
                final Order order = orders.create(orderId, 0);
                expected.put(orderId, order.ref());
                table.add(order);
            }
            else
            {
                table.remove(orders.at(known));
            }
        }
        // A table that never spread its orders would also agree, but with long chains.
        final long heads = expected.keySet().stream().filter((id) -> expected.get(id) == table.peek(id)).count();
        assertTrue(2 * heads > expected.size(), heads + " of " + expected.size() + " head a chain, seed " + seed);
    }
}
