package io.lockstep.client;

import io.lockstep.sbe.common.ClientOrderIdReuse;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The idempotency key of a request that a program forwards for its own users. The exchange gives all commands with
 * one key the verdict of the first, also when they come from different processes.
 *
 * @param high               64 bits of a digest of the request.
 * @param low                64 more.
 * @param requestTimeNs      when the request was made, nanoseconds since the epoch. It is the same in every copy.
 * @param clientOrderIdReuse the rule for the client order ids of this request.
 */
public record RequestKey(long high, long low, long requestTimeNs, ClientOrderIdReuse clientOrderIdReuse)
{
    private static final ThreadLocal<MessageDigest> SHA_256 = ThreadLocal.withInitial(RequestKey::sha256);

    /**
     * The key of a request that consists of some parts.
     *
     * @param requestTimeNs      when the request was made, nanoseconds since the epoch.
     * @param clientOrderIdReuse the rule for its client order ids.
     * @param parts              that are equal in all copies, and differ in any other request.
     * @return the key.
     */
    public static RequestKey of(
        final long requestTimeNs, final ClientOrderIdReuse clientOrderIdReuse, final byte[]... parts)
    {
        final MessageDigest digest = SHA_256.get();
        for (final byte[] part : parts)
        {
            // With its length, so that bytes cannot move from one part to the next.
            for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE)
            {
                digest.update((byte)(part.length >>> shift));
            }
            digest.update(part);
        }
        final ByteBuffer hash = ByteBuffer.wrap(digest.digest());
        return new RequestKey(hash.getLong(), hash.getLong(), requestTimeNs, clientOrderIdReuse);
    }

    private static MessageDigest sha256()
    {
        try
        {
            return MessageDigest.getInstance("SHA-256");
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException("every JVM has SHA-256", ex);
        }
    }
}
