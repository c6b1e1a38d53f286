package io.lockstep.gateway.security;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

/** An Ed25519 public key. Only the client holds the private key. */
record Ed25519Key(String text, PublicKey publicKey) implements Credential
{
    static final String NAME = "ed25519";

    private static final String ALGORITHM = "Ed25519";

    /** Parses PEM text, with or without its BEGIN and END lines. Returns null if it is not a valid key. */
    static Ed25519Key of(final String pem)
    {
        final String text = pem.replaceAll("-----(BEGIN|END) PUBLIC KEY-----|\\s", "");
        try
        {
            return new Ed25519Key(text, KeyFactory.getInstance(ALGORITHM).generatePublic(
                new X509EncodedKeySpec(Base64.getDecoder().decode(text))));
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
            final Signature verifier = Signature.getInstance(ALGORITHM);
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

    @Override
    public String propertyName()
    {
        return NAME;
    }
}
