package io.lockstep.gateway.limits;

import java.util.HashMap;
import java.util.Map;

/**
 * Per-client token buckets for costs that are known only after the work. A bucket is stored as a debt: the time until
 * it is full again. Not thread-safe.
 */
final class TokenBucketTable
{
    private static final int SWEEP_CLIENTS = 4_096;

    private final Map<Long, Long> paidAtNs = new HashMap<>();

    long debtNs(final long clientId, final long nowNs)
    {
        return Math.max(0, paidAtNs.getOrDefault(clientId, nowNs) - nowNs);
    }

    void add(final long clientId, final long nowNs, final long costNs)
    {
        if (paidAtNs.size() >= SWEEP_CLIENTS)
        {
            paidAtNs.values().removeIf((timeNs) -> timeNs - nowNs <= 0);
        }
        paidAtNs.put(clientId, nowNs + debtNs(clientId, nowNs) + costNs);
    }
}
