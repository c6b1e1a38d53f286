package io.lockstep.util;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.CRC32C;

/** The hashes that every JDK has. Each call returns a new instance, which is not thread-safe. */
public final class Digests
{
    private static final String HMAC = "HmacSHA256";

    private Digests()
    {
    }

    public static MessageDigest sha256()
    {
        try
        {
            return MessageDigest.getInstance("SHA-256");
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException("the JVM does not support SHA-256", ex);
        }
    }

    public static Mac hmacSha256(final byte[] key)
    {
        try
        {
            final Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac;
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("the JVM does not support " + HMAC, ex);
        }
    }

    /** The checksum of the first {@code length} bytes. */
    public static int crc32c(final byte[] bytes, final int length)
    {
        final CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int)checksum.getValue();
    }
}
