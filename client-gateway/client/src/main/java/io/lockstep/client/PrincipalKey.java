package io.lockstep.client;

import io.aeron.security.CredentialsSupplier;
import io.lockstep.sbe.proof.ProofSigner;
import io.lockstep.settings.KeyLine;
import io.lockstep.util.Digests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;

/**
 * A principal's credentials for cluster sessions and archives. Authentication is challenge-response: the client sends
 * the principal id in ASCII, then the HMAC-SHA256 of the server's nonce. The secret is never sent. Immutable and
 * thread-safe.
 */
public final class PrincipalKey implements CredentialsSupplier
{
    /** The length of a secret in bytes. */
    public static final int SECRET_LENGTH = 32;

    private final String principalId;
    private final byte[] encodedPrincipalId;
    private final byte[] secret;

    /**
     * Creates a key.
     *
     * @param principalId 1 to 64 printable ASCII characters, without space, colon or semicolon.
     * @param secret {@value #SECRET_LENGTH} bytes, which are copied.
     */
    public PrincipalKey(final String principalId, final byte[] secret)
    {
        if (null == principalId || !principalId.matches("[!-~&&[^:;]]{1,64}"))
        {
            throw new IllegalArgumentException(
                "principalId must be 1 to 64 printable ASCII characters without blank, ':' or ';': " + principalId);
        }
        if (null == secret || SECRET_LENGTH != secret.length)
        {
            throw new IllegalArgumentException(
                "secret must have " + SECRET_LENGTH + " bytes, not " + (null == secret ? 0 : secret.length));
        }
        this.principalId = principalId;
        this.encodedPrincipalId = principalId.getBytes(StandardCharsets.US_ASCII);
        this.secret = secret.clone();
    }

    /**
     * Reads a key file: one line {@code <principalId>:<base64 of the secret>}, in UTF-8 or UTF-16. Empty lines and
     * lines that start with {@code #} are skipped.
     *
     * @throws IllegalArgumentException unless the file holds exactly one key. The message never contains the secret.
     * @throws UncheckedIOException if the file cannot be read.
     */
    public static PrincipalKey read(final Path keyFile)
    {
        final KeyLine line;
        try
        {
            line = KeyLine.read(keyFile);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("key file cannot be read: " + keyFile, ex);
        }
        try
        {
            return new PrincipalKey(line.name(), decode(line.secret()));
        }
        catch (final IllegalArgumentException ex)
        {
            throw new IllegalArgumentException("key file " + keyFile + ": " + ex.getMessage());
        }
    }

    private static byte[] decode(final String secret)
    {
        try
        {
            return Base64.getDecoder().decode(secret);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new IllegalArgumentException("secret must be base64");
        }
    }

    static PrincipalKey of(
        final PrincipalKey key, final Path keyFile, final String principalId, final byte[] secret)
    {
        if (null != key)
        {
            return key;
        }
        if (null != keyFile)
        {
            return read(keyFile);
        }
        if (null == principalId && null == secret)
        {
            throw new IllegalArgumentException("a key must be given: key, keyFile, or principalId and secret");
        }
        return new PrincipalKey(principalId, secret);
    }

    public String principalId()
    {
        return principalId;
    }

    public byte[] encodedCredentials()
    {
        return encodedPrincipalId.clone();
    }

    public byte[] onChallenge(final byte[] encodedChallenge)
    {
        return Digests.hmacSha256(secret).doFinal(encodedChallenge);
    }

    /** Returns credentials for one session, which give the signer a key if the leader offers proof of sender. */
    CredentialsSupplier withProof(final ProofSigner signer)
    {
        return new CredentialsSupplier()
        {
            public byte[] encodedCredentials()
            {
                return PrincipalKey.this.encodedCredentials();
            }

            public byte[] onChallenge(final byte[] encodedChallenge)
            {
                final byte[] response = signer.onChallenge(secret.clone(), encodedChallenge);
                return null == response ? PrincipalKey.this.onChallenge(encodedChallenge) : response;
            }
        };
    }

    public String toString()
    {
        return "PrincipalKey{principalId=" + principalId + '}';
    }
}
