package io.lockstep.core.order;

import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two keys with the same mask are a certain false positive, so few hashes may share one. */
class BloomMasksTest
{
    @Test
    void shouldGiveNearlyEveryHashItsOwnSixBitsOfALong()
    {
        final long[] masks = IntStream.range(0, 1 << 14).mapToLong(BloomMasks::longMask).distinct().toArray();

        assertTrue(masks.length > 16_000, masks.length + " distinct masks");
        for (final long mask : masks)
        {
            assertEquals(6, Long.bitCount(mask));
        }
    }

    @Test
    void shouldGiveMostHashesTheirOwnFourBitsOfAnInt()
    {
        final int[] masks = IntStream.range(0, 1 << 13).map(BloomMasks::intMask).distinct().toArray();

        assertTrue(masks.length > 7_000, masks.length + " distinct masks");
        for (final int mask : masks)
        {
            assertEquals(4, Integer.bitCount(mask));
        }
    }
}
