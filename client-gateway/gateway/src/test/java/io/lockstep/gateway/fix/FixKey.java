package io.lockstep.gateway.fix;

import io.lockstep.gateway.security.ApiKeyFile.NewKey;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Base64;

/** An API key as a FIX client holds it: with an HMAC secret, or with an Ed25519 key pair. The other one is null. */
public record FixKey(String apiKey, long accountId, String permissions, String secret, KeyPair pair)
{
    public static FixKey hmac(final String apiKey, final long accountId, final String permissions)
    {
        return new FixKey(apiKey, accountId, permissions, "secret-of-" + apiKey + "-0123456789", null);
    }

    public static FixKey ed25519(final String apiKey, final long accountId, final String permissions)
    {
        try
        {
            return new FixKey(
                apiKey, accountId, permissions, null, KeyPairGenerator.getInstance("Ed25519").generateKeyPair());
        }
        catch (final GeneralSecurityException ex)
        {
            throw new AssertionError(ex);
        }
    }

    /** An HMAC key, to sign HTTP requests with. */
    public NewKey forHttp()
    {
        return new NewKey(apiKey, secret);
    }

    /** The key's lines in a key file. An Ed25519 key gets Binance's rule for client order ids. */
    public String lines()
    {
        final String prefix = "key." + apiKey + '.';
        return prefix + "account=" + accountId + '\n' + prefix + "permissions=" + permissions + '\n' + prefix +
            (null == pair ? "secret=" + secret :
            "ed25519=" + Base64.getEncoder().encodeToString(pair.getPublic().getEncoded()) + '\n' + prefix +
            "clientOrderIdRule=BINANCE") + '\n';
    }

    /** The RawData of a Logon. */
    public String sign(final String senderCompId, final String targetCompId, final String seqNum, final String time)
    {
        try
        {
            final Signature signer = Signature.getInstance("Ed25519");
            signer.initSign(pair.getPrivate());
            signer.update(
                String.join("\u0001", "A", senderCompId, targetCompId, seqNum, time).getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(signer.sign());
        }
        catch (final GeneralSecurityException ex)
        {
            throw new AssertionError(ex);
        }
    }
}
