package io.lockstep.gateway.security;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** An HMAC-SHA256 secret that client and gateway share. */
record HmacSecret(String text, SecretKeySpec macKey) implements Credential
{
    private static final String ALGORITHM = "HmacSHA256";

    static HmacSecret of(final String text)
    {
        return new HmacSecret(text, new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), ALGORITHM));
    }

    /** The signature is hexadecimal, in either case. The comparison takes constant time. */
    @Override
    public boolean verifies(final SignedPayload payload, final String signature)
    {
        final byte[] given;
        try
        {
            given = HexFormat.of().parseHex(signature.toLowerCase(Locale.ROOT));
        }
        catch (final IllegalArgumentException ex)
        {
            return false;
        }
        return MessageDigest.isEqual(sign(payload), given);
    }

    byte[] sign(final SignedPayload payload)
    {
        try
        {
            final Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(macKey);
            mac.update(payload.query());
            return mac.doFinal(payload.body());
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException(ALGORITHM + " is part of every JDK", ex);
        }
    }

    @Override
    public KeyType type()
    {
        return KeyType.HMAC;
    }

    @Override
    public String toString()
    {
        return "HmacSecret";
    }
}
