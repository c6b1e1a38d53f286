package io.lockstep.client;

import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;

/**
 * The arguments of {@link ExchangeCommands#putApiKey}. Only a gateway can seal a key, so other programs use just {@link
 * #restore}. Mutable and reusable; not thread-safe.
 */
public final class ApiKeyRequest
{
    ApiKeyAction action;
    long digestHigh;
    long digestLow;
    long accountId;
    long keyVersion;
    long issuedTimeNs;
    int permissions;
    String name;
    String issuedBy = "";
    byte[] sealed;

    /** Sets all fields so that the command repeats a change that a restore from a backup has lost. */
    public ApiKeyRequest restore(final ApiKeyChangedDecoder lost)
    {
        final byte[] bytes = new byte[lost.sealedBytes()];
        lost.getSealedKey(bytes, 0, bytes.length);
        issuedBy = lost.issuedBy();
        issuedTimeNs = lost.issuedTimeNs();
        return action(ApiKeyAction.RESTORE).digest(lost.digestHigh(), lost.digestLow()).name(lost.name())
            .accountId(lost.accountId()).permissions(lost.permissions()).keyVersion(lost.keyVersion()).sealed(bytes);
    }

    public ApiKeyRequest action(final ApiKeyAction value)
    {
        action = value;
        return this;
    }

    /** The first 128 bits of the API key's SHA-256, big-endian. */
    public ApiKeyRequest digest(final long high, final long low)
    {
        digestHigh = high;
        digestLow = low;
        return this;
    }

    /** How the audit trail shows the key: 1 to 64 printable ASCII characters. */
    public ApiKeyRequest name(final String value)
    {
        name = value;
        return this;
    }

    /** 0 for a key without an account. */
    public ApiKeyRequest accountId(final long value)
    {
        accountId = value;
        return this;
    }

    public ApiKeyRequest permissions(final int bits)
    {
        permissions = bits;
        return this;
    }

    /** For ROTATE and CONFIGURE: the version that the change replaces. */
    public ApiKeyRequest keyVersion(final long value)
    {
        keyVersion = value;
        return this;
    }

    /** 1 to 896 bytes, which are not copied. */
    public ApiKeyRequest sealed(final byte[] bytes)
    {
        sealed = bytes;
        return this;
    }
}
