package io.lockstep.settlement.liabilities;

import io.lockstep.util.Digests;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * The SHA-256 hashes of the Merkle sum tree. Leaves, inner nodes and the root each have their own prefix byte for
 * domain separation.
 */
final class MerkleHasher
{
    static final int LENGTH = 32;

    private static final byte PART = 0;
    private static final byte NODE = 1;
    private static final byte ROOT = 2;

    private MerkleHasher()
    {
    }

    /** Hashes a leaf: one part of a balance. The salt prevents brute-forcing account and amount. */
    static byte[] part(final byte[] salt, final long accountId, final int assetId, final int part, final long amount)
    {
        return of(ByteBuffer.allocate(1 + salt.length + 24)
            .put(PART).put(salt).putLong(accountId).putInt(assetId).putInt(part).putLong(amount));
    }

    /** Hashes an inner node from its two children. */
    static byte[] node(final long leftSum, final byte[] left, final long rightSum, final byte[] right)
    {
        return of(ByteBuffer.allocate(1 + 2 * (Long.BYTES + LENGTH))
            .put(NODE).putLong(leftSum).put(left).putLong(rightSum).put(right));
    }

    /** Hashes the whole published statement. */
    static byte[] root(final Liabilities liabilities)
    {
        final MessageDigest digest = Digests.sha256();
        digest.update(ROOT);
        digest.update(ByteBuffer.allocate(5 * Long.BYTES)
            .putLong(Long.parseUnsignedLong(liabilities.chainId()))
            .putLong(liabilities.eventSeq())
            .putLong(liabilities.logPosition())
            .putLong(Long.parseUnsignedLong(liabilities.chainHash()))
            .putLong(liabilities.timeNs()).array());
        for (final Liabilities.AssetTotal asset : liabilities.assets())
        {
            final byte[] code = asset.code().getBytes(StandardCharsets.UTF_8);
            digest.update(ByteBuffer.allocate(3 * Integer.BYTES + Long.BYTES)
                .putInt(asset.assetId()).putInt(asset.scale()).putLong(asset.total()).putInt(code.length).array());
            digest.update(code);
            digest.update(asset.treeHash());
        }
        return digest.digest();
    }

    private static byte[] of(final ByteBuffer buffer)
    {
        return Digests.sha256().digest(buffer.array());
    }
}
