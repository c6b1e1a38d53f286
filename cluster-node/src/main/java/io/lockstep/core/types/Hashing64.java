package io.lockstep.core.types;

import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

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

    /**
     * Folds a value into a running hash. The order of the values matters. A difference in the top bits of one value can
     * cancel a difference in the next, so similar texts may collide.
     */
    public static long mix(final long hash, final long value)
    {
        return (Long.rotateLeft(hash, 26) ^ value) * MULTIPLIER;
    }

    /** Combines both halves of the 128-bit product. Unlike {@link #mix}, it needs operands that look random. */
    static long multiplyAndFold(final long left, final long right)
    {
        return Math.multiplyHigh(left, right) ^ left * right;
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

    /** Mixes in the present fields only, so that the hash does not change when a release adds a field. */
    public static long mix(final long seed, final OrderFieldValues fields)
    {
        long hash = mix(seed, fields.presence());
        for (int i = 0; i < OrderField.ALL.size(); i++)
        {
            final OrderField field = OrderField.ALL.get(i);
            hash = fields.has(field) ? mix(hash ^ hash >>> Integer.SIZE, fields.get(field)) : hash;
        }
        for (int i = fields.memoSize() - 1; i >= 0; i--)
        {
            hash = mix(hash ^ hash >>> Integer.SIZE, fields.memoByte(i));
        }
        return hash;
    }
}
