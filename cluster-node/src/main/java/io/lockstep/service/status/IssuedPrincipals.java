package io.lockstep.service.status;

import io.lockstep.core.types.ApiKeyState;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The valid API keys with the permission SBE, each of which is a principal, and their open sessions. The service thread
 * writes it without a lock, and the authenticator reads it.
 */
public final class IssuedPrincipals
{
    private static final int SBE_PERMISSION = 1 << 5;

    /** By the digest of the API key, in hex. */
    private final Map<String, Grant> grants = new ConcurrentSkipListMap<>();
    private volatile List<String> sessionPrincipalIds = List.of();

    public record Grant(long accountId, long issuedTimeNs)
    {
    }

    /** Returns whether the key is or was a principal. Only then does it allocate. */
    public boolean onApiKey(final ApiKeyState key)
    {
        if (SBE_PERMISSION != key.permissions || ApiKeyState.NO_ACCOUNT == key.accountId)
        {
            return false;
        }
        final String digest = HexFormat.of().toHexDigits(key.digestHigh) + HexFormat.of().toHexDigits(key.digestLow);
        if (key.isRevoked())
        {
            grants.remove(digest);
        }
        else
        {
            grants.put(digest, new Grant(key.accountId, key.issuedTimeNs));
        }
        return true;
    }

    /** Null if there is none. */
    public Grant find(final String keyDigest)
    {
        return grants.get(keyDigest);
    }

    /** One element for each open session of an issued principal. */
    public List<String> sessionPrincipalIds()
    {
        return sessionPrincipalIds;
    }

    public void sessionPrincipalIds(final List<String> ids)
    {
        sessionPrincipalIds = List.copyOf(ids);
    }
}
