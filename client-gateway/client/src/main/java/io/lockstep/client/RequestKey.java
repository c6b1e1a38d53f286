package io.lockstep.client;

import io.lockstep.sbe.common.ClientOrderIdReuse;
import io.lockstep.util.Digests;

import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * The idempotency key of a request that a program, such as a gateway, forwards for its users. All commands with the
 * same key get the result of the first, even if they come from different processes.
 *
 * @param high the first 64 bits of the request's digest.
 * @param low the next 64 bits.
 * @param requestTimeNs the epoch time of the original request; the same in every retry.
 * @param clientOrderIdReuse the rule for reused client order ids in this request.
 */
public record RequestKey(long high, long low, long requestTimeNs, ClientOrderIdReuse clientOrderIdReuse)
{
    private static final ThreadLocal<MessageDigest> SHA_256 = ThreadLocal.withInitial(Digests::sha256);

    /**
     * Derives a key from the SHA-256 digest of a request's parts.
     *
     * @param requestTimeNs the epoch time of the original request.
     * @param parts must be equal in all retries, and differ for any other request.
     */
    public static RequestKey of(
        final long requestTimeNs, final ClientOrderIdReuse clientOrderIdReuse, final byte[]... parts)
    {
        final MessageDigest digest = SHA_256.get();
        for (final byte[] part : parts)
        {
            // Prefix each part with its length, so that different splits of the same bytes have different digests.
            for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE)
            {
                digest.update((byte)(part.length >>> shift));
            }
            digest.update(part);
        }
        final ByteBuffer hash = ByteBuffer.wrap(digest.digest());
        return new RequestKey(hash.getLong(), hash.getLong(), requestTimeNs, clientOrderIdReuse);
    }
}
