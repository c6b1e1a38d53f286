package io.lockstep.projection;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class KeyedSetTest
{
    private record Item(long key)
    {
    }

    @Test
    void shouldAgreeWithAHashMap()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final SplittableRandom random = new SplittableRandom(seed);
        final KeyedSet<Item> index = new KeyedSet<>(Item::key);
        final Map<Long, Item> expected = new HashMap<>();
        for (int i = 0; i < 500_000; i++)
        {
            final long key = random.nextLong(40_000);
            final Item known = expected.remove(key);
            // An equal object is not the element.
            index.remove(new Item(key));
            assertTrue(known == index.get(key), () -> "seed " + seed + " key " + key);
            if (null == known)
            {
                expected.put(key, new Item(key));
                index.add(expected.get(key));
            }
            else
            {
                index.remove(known);
            }
        }
        assertEquals(expected.size(), index.size(), "seed " + seed);
    }
}
