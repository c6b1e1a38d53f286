package io.lockstep.gateway.conformance;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.Base64;
import java.util.function.UnaryOperator;

/** An API key, and the function from a payload to its signature. */
record Signer(String apiKey, UnaryOperator<String> signature)
{
    static Signer hmac(final String apiKey, final String secret)
    {
        return new Signer(apiKey, (payload) -> HttpFixture.sign(payload, new NewKey(apiKey, secret)));
    }

    static Signer asymmetric(final String apiKey, final PrivateKey key)
    {
        return new Signer(apiKey, (payload) -> sign(payload, key));
    }

    private static String sign(final String payload, final PrivateKey key)
    {
        try
        {
            final boolean isRsa = "RSA".equals(key.getAlgorithm());
            final Signature signer = Signature.getInstance(isRsa ? "SHA256withRSA" : "Ed25519");
            signer.initSign(key);
            signer.update(payload.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(signer.sign());
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
