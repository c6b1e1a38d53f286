package io.lockstep.gateway.security;

/** The secret or public key that verifies an API key's signatures. Immutable. */
interface Credential
{
    /** Whether a signature, as the client sent it, is valid for the payload. */
    boolean verifies(SignedPayload payload, String signature);

    KeyType type();

    /** The credential's value in the key file. */
    String text();
}
