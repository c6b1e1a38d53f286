package io.lockstep.core.types;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class HashIndexTest
{
    private static final long SPREAD = Long.divideUnsigned(-1, 40);

    /** Few distinct hashes, so that many references share one and runs wrap around the end of the table. */
    @Test
    void shouldFindEveryReferenceOfAHashAndNoOther()
    {
        for (long seed = 0; seed < 50; seed++)
        {
            final SplittableRandom random = new SplittableRandom(seed);
            final HashIndex index = new HashIndex(16);
            final List<long[]> model = new ArrayList<>();
            for (int i = 1; i < 2_000; i++)
            {
                if (random.nextInt(10) < 6)
                {
                    final long hash = (long)random.nextInt(40) * SPREAD;
                    index.add(hash, i);
                    model.add(new long[]{hash, i});
                }
                else if (!model.isEmpty())
                {
                    final long[] entry = model.remove(random.nextInt(model.size()));
                    index.remove(entry[0], (int)entry[1]);
                }
                assertEquals(model.size(), index.size());
                final long hash = (long)random.nextInt(40) * SPREAD;
                final Set<Integer> expected = new HashSet<>();
                model.stream().filter((entry) -> entry[0] == hash).forEach((entry) -> expected.add((int)entry[1]));
                final Set<Integer> actual = new HashSet<>();
                for (int slot = index.first(hash); HashIndex.MISSING != slot; slot = index.next(hash, slot))
                {
                    actual.add(index.reference(hash, slot));
                }
                assertEquals(expected, actual, "seed " + seed + " step " + i);
            }
        }
    }

    @Test
    void shouldKeepEveryReferenceWhileItIsShardedAndItsShardsGrow()
    {
        final HashIndex index = new HashIndex(16);
        final int count = 200_000;
        for (int i = 1; i <= count; i++)
        {
            index.add(Hashing64.finish(i), i);
            if (0 == i % 3)
            {
                index.remove(Hashing64.finish(i / 3), i / 3);
            }
        }
        for (int i = 1; i <= count; i++)
        {
            final long hash = Hashing64.finish(i);
            int slot = index.first(hash);
            while (HashIndex.MISSING != slot && i != index.reference(hash, slot))
            {
                slot = index.next(hash, slot);
            }
            assertEquals(i > count / 3, HashIndex.MISSING != slot, "reference " + i);
        }
        assertEquals(count - count / 3, index.size());
    }

    @Test
    void shouldRefuseToRemoveWhatIsNotThere()
    {
        final HashIndex index = new HashIndex(16);
        index.add(7L << 32, 1);
        assertThrows(InvariantViolation.class, () -> index.remove(7L << 32, 2));
        assertThrows(InvariantViolation.class, () -> index.remove(8L << 32, 1));
    }

    /** {@link HashIndex#peek} reads only the first slot of a search. */
    @ParameterizedTest
    @ValueSource(ints = {1_000, 30_000, 100_000})
    void shouldFindConsecutiveIdsInTheirFirstSlot(final int count)
    {
        final HashIndex ids = new HashIndex(128);
        IntStream.rangeClosed(1, count).forEach((id) -> ids.add(Hashing64.mix(0, id), id));

        assertEquals(
            0, IntStream.rangeClosed(1, count).filter((id) -> id != (int)ids.peek(Hashing64.mix(0, id))).count(),
            count / 20.0);
    }
}
