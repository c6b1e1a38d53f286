package io.lockstep.core.types;

/**
 * Mixes longs into a 64-bit hash. Fingerprints and state hashes are stored in snapshots and sent in replies, so these
 * functions must never change.
 */
public final class Hashing64
{
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private Hashing64()
    {
    }

    /** Folds a value into a running hash. The order of the values matters. */
    public static long mix(final long hash, final long value)
    {
        return (Long.rotateLeft(hash, 26) ^ value) * MULTIPLIER;
    }

    /** Makes every bit of the result depend on every input bit. This is the 64-bit finaliser of MurmurHash3. */
    public static long finish(final long hash)
    {
        long spread = hash ^ (hash >>> 33);
        spread *= 0xFF51AFD7ED558CCDL;
        spread ^= spread >>> 33;
        spread *= 0xC4CEB9FE1A85EC53L;
        return spread ^ (spread >>> 33);
    }
}
