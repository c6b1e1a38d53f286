package io.lockstep.gateway.cluster;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers the client timestamps of recent cancels. An order that reuses a cancelled order's client order id is new if
 * it was signed after the cancel, and a late retry if it was signed before. Both times must come from the client's
 * clock, because the cluster's clock may differ from it.
 */
final class CancelTimestampCache
{
    private static final int CAPACITY = 65_536;

    private final Map<Cancel, Long> signedAtNs = new LinkedHashMap<>();

    private record Cancel(long accountId, long clusterTimeNs)
    {
    }

    void add(final long accountId, final long clusterTimeNs, final long signedNs)
    {
        signedAtNs.put(new Cancel(accountId, clusterTimeNs), signedNs);
        if (signedAtNs.size() > CAPACITY)
        {
            signedAtNs.remove(signedAtNs.keySet().iterator().next());
        }
    }

    long signedAtNs(final long accountId, final long clusterTimeNs)
    {
        return signedAtNs.getOrDefault(new Cancel(accountId, clusterTimeNs), clusterTimeNs);
    }
}
