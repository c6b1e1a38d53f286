package io.lockstep.core.order;

import io.lockstep.core.types.Hashing64;

/**
 * Selects a key's bits in a Bloom filter of one word. A mask is a rotation of a precomputed pattern, because setting
 * the bits one by one takes many more instructions. The filters are not replicated state, so the patterns may change.
 */
final class BloomMasks
{
    private static final int PATTERNS = 256;
    private static final long[] LONG_PATTERNS = new long[PATTERNS];
    private static final int[] INT_PATTERNS = new int[PATTERNS];

    static
    {
        for (int i = 0; i < PATTERNS; i++)
        {
            LONG_PATTERNS[i] = pattern(i, 6, Long.SIZE);
            INT_PATTERNS[i] = (int)pattern(i, 4, Integer.SIZE);
        }
    }

    private BloomMasks()
    {
    }

    /** Returns six of 64 bits, selected by the lowest 14 bits of the hash. */
    static long longMask(final int hash)
    {
        return Long.rotateLeft(LONG_PATTERNS[hash & PATTERNS - 1], hash >>> Byte.SIZE);
    }

    /** Returns four of 32 bits, selected by the lowest 13 bits of the hash. */
    static int intMask(final int hash)
    {
        return Integer.rotateLeft(INT_PATTERNS[hash & PATTERNS - 1], hash >>> Byte.SIZE);
    }

    /** Returns {@code bitCount} pseudo-random bits among the lowest {@code width}, seeded by {@code number}. */
    private static long pattern(final int number, final int bitCount, final int width)
    {
        long pattern = 0;
        for (long draw = (long)number << Integer.SIZE; Long.bitCount(pattern) < bitCount; draw++)
        {
            pattern |= 1L << (Hashing64.finish(draw) & width - 1);
        }
        return pattern;
    }
}
