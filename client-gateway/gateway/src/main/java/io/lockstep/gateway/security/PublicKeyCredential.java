package io.lockstep.gateway.security;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

/** An Ed25519 or RSA public key. Only the client holds the private key. */
record PublicKeyCredential(KeyType type, String text, PublicKey publicKey) implements Credential
{
    private static final int MIN_RSA_BITS = 2_048;
    /** Signatures are verified on an event loop, so their cost must be bounded. */
    private static final int MAX_RSA_BITS = 4_096;

    /** Parses a key of either type, or returns null. */
    static PublicKeyCredential of(final String pem)
    {
        final PublicKeyCredential ed25519 = of(KeyType.ED25519, pem);
        return null == ed25519 ? of(KeyType.RSA, pem) : ed25519;
    }

    /** Parses PEM text, with or without its BEGIN and END lines. Returns null if it is not a valid key of this type. */
    static PublicKeyCredential of(final KeyType type, final String pem)
    {
        final String text = pem.replaceAll("-----(BEGIN|END) PUBLIC KEY-----|\\s", "");
        try
        {
            final PublicKey key = KeyFactory.getInstance(type.name())
                .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(text)));
            final boolean isBadSize = key instanceof RSAPublicKey rsa &&
                (rsa.getModulus().bitLength() < MIN_RSA_BITS || rsa.getModulus().bitLength() > MAX_RSA_BITS);
            return isBadSize ? null : new PublicKeyCredential(type, text, key);
        }
        catch (final GeneralSecurityException | IllegalArgumentException ex)
        {
            return null;
        }
    }

    /** The signature is Base64, possibly percent-encoded. A literal plus is not decoded as a space. */
    @Override
    public boolean verifies(final SignedPayload payload, final String signature)
    {
        try
        {
            final Signature verifier = Signature.getInstance(KeyType.RSA == type ? "SHA256withRSA" : "Ed25519");
            verifier.initVerify(publicKey);
            verifier.update(payload.query());
            verifier.update(payload.body());
            return verifier.verify(Base64.getDecoder().decode(signature
                .replaceAll("%2[Bb]", "+").replaceAll("%2[Ff]", "/").replaceAll("%3[Dd]", "=")));
        }
        catch (final GeneralSecurityException | IllegalArgumentException ex)
        {
            return false;
        }
    }
}
