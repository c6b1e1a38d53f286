package io.lockstep.gateway.model.keys;

/**
 * An API key as the cluster stores it. Immutable: do not change the array.
 *
 * @param version rises with every change of the key.
 * @param permissions bits by the ordinals of the permissions.
 * @param sealed the key, its secret and its options, encrypted; empty for a revoked key.
 * @param issuedBy the requester of its creation or last rotation by another; empty if unknown.
 * @param listenOpenedTimeNs identifies its listen key; 0 if it has none.
 * @param listenExpireTimeNs in cluster time; 0 if it has no listen key.
 */
public record SealedKey(
    KeyDigest digest,
    long accountId,
    long version,
    int permissions,
    byte[] sealed,
    String issuedBy,
    long issuedTimeNs,
    long listenOpenedTimeNs,
    long listenExpireTimeNs)
{
    /** The version of a key that has not changed since its import from a key file. */
    public static final long IMPORTED_VERSION = 1;

    private static final byte[] NOTHING = new byte[0];

    static SealedKey revoked(final KeyDigest digest)
    {
        return new SealedKey(digest, 0, 0, 0, NOTHING, "", 0, 0, 0);
    }

    public boolean isRevoked()
    {
        return 0 == sealed.length;
    }

    /**
     * Whether the key was created or rotated through the API. An imported key has no issuer. Neither has a key that
     * rotated itself; its version then equals its issue time, but only until its next change.
     */
    public boolean wasIssuedByApi()
    {
        return !issuedBy.isEmpty() || version == issuedTimeNs;
    }

    /** An expiry of 0 closes the listen key. */
    SealedKey withListenKey(final long openedTimeNs, final long expireTimeNs)
    {
        return new SealedKey(
            digest, accountId, version, permissions, sealed, issuedBy, issuedTimeNs,
            0 == expireTimeNs ? 0 : openedTimeNs, expireTimeNs);
    }
}
