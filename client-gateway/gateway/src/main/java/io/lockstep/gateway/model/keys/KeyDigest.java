package io.lockstep.gateway.model.keys;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The first 128 bits of an API key's SHA-256. The cluster knows a key only by this digest, because the key itself opens
 * its account's stream.
 */
public record KeyDigest(long high, long low)
{
    public static final int HEX_LENGTH = 32;

    private static final ThreadLocal<MessageDigest> SHA_256 = ThreadLocal.withInitial(KeyDigest::sha256);

    public static KeyDigest of(final String apiKey)
    {
        final ByteBuffer hash = ByteBuffer.wrap(SHA_256.get().digest(apiKey.getBytes(StandardCharsets.UTF_8)));
        return new KeyDigest(hash.getLong(), hash.getLong());
    }

    /** Parses the {@link #HEX_LENGTH} hexadecimal digits at an index. */
    public static KeyDigest parse(final String text, final int index)
    {
        final int middle = index + HEX_LENGTH / 2;
        return new KeyDigest(
            HexFormat.fromHexDigitsToLong(text, index, middle),
            HexFormat.fromHexDigitsToLong(text, middle, index + HEX_LENGTH));
    }

    /** The key's position in a paged list. It is never negative. */
    public long rank()
    {
        return low >>> 2;
    }

    public String hex()
    {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }

    private static MessageDigest sha256()
    {
        try
        {
            return MessageDigest.getInstance("SHA-256");
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException("SHA-256 is part of every JDK", ex);
        }
    }
}
