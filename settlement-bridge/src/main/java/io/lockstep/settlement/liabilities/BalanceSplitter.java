package io.lockstep.settlement.liabilities;

import io.lockstep.util.Digests;

import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.crypto.Mac;

/**
 * Splits a balance into pseudo-random parts, each a leaf of the Merkle sum tree. A customer's proof reveals sibling
 * leaves, and this way a sibling is only a part of another customer's balance. Single-threaded.
 */
final class BalanceSplitter
{
    /** Parts per balance. */
    static final int COUNT = 4;

    private static final int CUTS = -1;

    private final Mac mac;

    /**
     * One leaf of the tree.
     *
     * @param amount in minor units.
     * @param salt disclosed only to the account's owner.
     */
    record Part(long amount, byte[] salt, byte[] hash)
    {
    }

    /** @param secret the exchange's secret; the same secret yields the same parts. */
    BalanceSplitter(final byte[] secret)
    {
        mac = Digests.hmacSha256(secret);
    }

    Part[] of(final long accountId, final int assetId, final long balance)
    {
        final ByteBuffer random = ByteBuffer.wrap(random(accountId, assetId, CUTS));
        final long[] cuts = new long[COUNT + 1];
        for (int i = 1; i < COUNT; i++)
        {
            cuts[i] = unsignedHigh(random.getLong(), balance);
        }
        cuts[COUNT] = balance;
        Arrays.sort(cuts);
        final Part[] parts = new Part[COUNT];
        for (int i = 0; i < COUNT; i++)
        {
            final long amount = cuts[i + 1] - cuts[i];
            final byte[] salt = random(accountId, assetId, i);
            parts[i] = new Part(amount, salt, MerkleHasher.part(salt, accountId, assetId, i, amount));
        }
        return parts;
    }

    private byte[] random(final long accountId, final int assetId, final int use)
    {
        return mac.doFinal(ByteBuffer.allocate(16).putLong(accountId).putInt(assetId).putInt(use).array());
    }

    /** Maps a random number uniformly to [0, balance), as the upper half of their unsigned product. */
    private static long unsignedHigh(final long random, final long balance)
    {
        return Math.multiplyHigh(random, balance) + (random >> 63 & balance);
    }
}
