package io.lockstep.core.types;

/**
 * An API key as the core knows it. The core cannot read the key or its secret: gateways seal them. Mutable and reused,
 * so do not keep it.
 */
public final class ApiKeyState
{
    public static final int MAX_SEALED_LENGTH = 896;
    public static final long NO_ACCOUNT = 0;

    /** How the audit trail shows the key. Empty if the key was revoked before it was known. */
    public final Name name = new Name();
    /**
     * Who created the key or last rotated it, not counting the key itself. Empty if that command named no requester.
     */
    public final Name issuedBy = new Name();
    /** The sealed bytes in little-endian words. The first {@link #sealedWords()} are valid, padded with zeros. */
    public final long[] sealed = new long[MAX_SEALED_LENGTH / Long.BYTES];
    /** With {@link #digestLow}, the first 128 bits of the API key's SHA-256. */
    public long digestHigh;
    public long digestLow;
    public long accountId;
    /** Rises with every change. It is the change's cluster time, so it also orders changes across a restore. */
    public long version;
    public long issuedTimeNs;
    /** Identifies the key's latest listen key; 0 if it never had one. */
    public long listenOpenedTimeNs;
    /** 0 if the listen key is closed. */
    public long listenExpireTimeNs;
    /** Permission bits. The gateways interpret them, and the service reads the bit for SBE access. */
    public int permissions;
    /** In bytes; 0 for a revoked key. */
    public int sealedLength;

    public boolean isRevoked()
    {
        return 0 == sealedLength;
    }

    public int sealedWords()
    {
        return (sealedLength + Long.BYTES - 1) / Long.BYTES;
    }

    /** Becomes a revoked key of which only the digest is known. */
    public void reset(final long high, final long low)
    {
        name.clear();
        issuedBy.clear();
        digestHigh = high;
        digestLow = low;
        accountId = NO_ACCOUNT;
        version = 0;
        issuedTimeNs = 0;
        listenOpenedTimeNs = 0;
        listenExpireTimeNs = 0;
        permissions = 0;
        sealedLength = 0;
    }
}
