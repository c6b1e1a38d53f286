package io.lockstep.gateway.security;

/** The secret or public key that verifies an API key's signatures. Immutable. */
public interface Credential
{
    static Credential ofSecret(final String secret)
    {
        return HmacSecret.of(secret);
    }

    /** Parses an Ed25519 or RSA public key in PEM format. Returns null if it is invalid. */
    static Credential ofPublicKey(final String pem)
    {
        return PublicKeyCredential.of(pem);
    }

    /** Whether a signature, as the client sent it, is valid for the payload. */
    boolean verifies(SignedPayload payload, String signature);

    KeyType type();

    /** The credential's value in the key file. */
    String text();
}
