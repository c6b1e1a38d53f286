package io.lockstep.core.order;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertTrue;

class ClosedOrderIdFilterTest
{
    @ParameterizedTest
    @CsvSource({"1, 1", "5, 8", "150, 256", "4096, 4096", "262144, 262144"})
    void shouldCoverTheWholeWindowAndForgetOlderIds(final int window, final int capacity)
    {
        final long seed = Long.getLong("lockstep.seed", window);
        final int[] ids = new SplittableRandom(seed).ints(8L * window + 100).toArray();
        final ClosedOrderIdFilter filter = new ClosedOrderIdFilter(window, capacity);
        int remembered = 0;
        for (int i = 0; i < ids.length; i++)
        {
            filter.add(ids[i], 1);
            assertTrue(filter.mightContain(ids[Math.max(0, i + 1 - window)]), "seed " + seed + ", id " + i);
            remembered += i >= 4 * window && filter.mightContain(ids[i - 4 * window]) ? 1 : 0;
        }
        // Half of the ids are looked up, so this allows 1 % of false positives, and a few in a tiny filter.
        assertTrue(remembered <= 2 + ids.length / 200, remembered + " old ids are still found, seed " + seed);
    }
}
