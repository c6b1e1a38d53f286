package io.lockstep.service.status;

import io.lockstep.core.types.ApiKeyState;

import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The valid API keys with the permission SBE, each of which is a principal, and all open sessions. The service thread
 * writes it without a lock, and the authenticator reads it.
 */
public final class IssuedPrincipals
{
    private static final int SBE_PERMISSION = 1 << 5;

    /** By the digest of the API key, in hex. */
    private final Map<String, Grant> grants = new ConcurrentSkipListMap<>();
    private final Map<Long, String> filePrincipalIdsBySession = new ConcurrentSkipListMap<>();
    private final Set<Long> fileTraderSessionIds = new ConcurrentSkipListSet<>();
    private final KeyActivities activities = new KeyActivities();
    private volatile List<String> sessionPrincipalIds = List.of();
    private volatile SessionLimits limits = SessionLimits.DEFAULT;
    private volatile boolean areLocked;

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

    /** After a restore, no key may log on until the keys are corrected. */
    public boolean areLocked()
    {
        return areLocked;
    }

    void areLocked(final boolean value)
    {
        areLocked = value;
    }

    /** The activity of all SBE keys, including those of the principals file. */
    public KeyActivities activities()
    {
        return activities;
    }

    /** Null if there is none. */
    public Grant find(final String keyDigest)
    {
        return grants.get(keyDigest);
    }

    public SessionLimits limits()
    {
        return limits;
    }

    public void limits(final SessionLimits value)
    {
        limits = value;
    }

    /** Returns the limit that one more session would exceed, or null. */
    public String exceededLimit(final String principalId)
    {
        return Collections.frequency(sessionPrincipalIds, principalId) >= limits.perKey() ?
            "it has " + limits.perKey() + " sessions" : exceededShare();
    }

    /** As {@link #exceededLimit}, for a trader of the file. */
    public String exceededLimitOfFileTraders()
    {
        return limits.countsFileTraders() ? exceededShare() : null;
    }

    private String exceededShare()
    {
        final int count = sessionPrincipalIds.size() + (limits.countsFileTraders() ? fileTraderSessionIds.size() : 0);
        return count >= limits.ofAllKeys() ? "all traders together have " + limits.ofAllKeys() + " sessions" : null;
    }

    /** One element for each open session of an issued principal. */
    public void sessionPrincipalIds(final List<String> ids)
    {
        sessionPrincipalIds = List.copyOf(ids);
    }

    /** Counts a session of a principal from the file, which may set a limit too. */
    public void onOpenFromFile(final long sessionId, final String principalId, final boolean isTrader)
    {
        filePrincipalIdsBySession.put(sessionId, principalId);
        if (isTrader)
        {
            fileTraderSessionIds.add(sessionId);
        }
    }

    public void onClose(final long sessionId)
    {
        filePrincipalIdsBySession.remove(sessionId);
        fileTraderSessionIds.remove(sessionId);
    }

    public int sessionsFromFile(final String principalId)
    {
        return Collections.frequency(filePrincipalIdsBySession.values(), principalId);
    }
}
