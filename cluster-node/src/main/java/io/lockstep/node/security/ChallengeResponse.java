package io.lockstep.node.security;

import io.aeron.security.CredentialsSupplier;
import io.lockstep.sbe.proof.ProofSigner;
import io.lockstep.util.Digests;

import java.nio.charset.StandardCharsets;

/** The client side of challenge-response authentication: answers a nonce with its HMAC-SHA256. Thread-safe. */
public final class ChallengeResponse implements CredentialsSupplier
{
    private final String principalId;
    private final byte[] secret;

    public ChallengeResponse(final String principalId, final byte[] secret)
    {
        this.principalId = principalId;
        this.secret = secret.clone();
    }

    /** Returns credentials for one session, which give the signer a key if the leader offers proof of sender. */
    public CredentialsSupplier withProof(final ProofSigner signer)
    {
        return new CredentialsSupplier()
        {
            @Override
            public byte[] encodedCredentials()
            {
                return ChallengeResponse.this.encodedCredentials();
            }

            @Override
            public byte[] onChallenge(final byte[] encodedChallenge)
            {
                final byte[] response = signer.onChallenge(secret, encodedChallenge);
                return null == response ? respond(secret, encodedChallenge) : response;
            }
        };
    }

    /** Returns a key for another purpose. The secret is the HMAC's message here, so no challenge yields that key. */
    public byte[] deriveKey(final String purpose)
    {
        return Digests.hmacSha256(purpose.getBytes(StandardCharsets.US_ASCII)).doFinal(secret);
    }

    static byte[] respond(final byte[] secret, final byte[] nonce)
    {
        return Digests.hmacSha256(secret).doFinal(nonce);
    }

    @Override
    public byte[] encodedCredentials()
    {
        return principalId.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge)
    {
        return respond(secret, encodedChallenge);
    }
}
