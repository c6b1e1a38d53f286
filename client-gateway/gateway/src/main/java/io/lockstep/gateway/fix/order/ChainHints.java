package io.lockstep.gateway.fix.order;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Caches the latest order of each chain that a session has replaced recently, so that a cancel by the chain's OrderID
 * need not wait for the read model. A stale or missing hint only costs that wait. It also remembers the ClOrdIDs of
 * recently rejected changes, because a pipelined request may use one to identify its order. Thread-safe.
 */
final class ChainHints
{
    private static final int MAX_CHAINS = 1_024;

    private final Map<Long, Long> latestByChain = new LinkedHashMap<>();
    private final Map<String, String> acceptedByRejectedId = new LinkedHashMap<>();

    synchronized void put(final long chainOrderId, final long orderId)
    {
        putLast(latestByChain, chainOrderId, orderId);
    }

    private static <T> void putLast(final Map<T, T> map, final T key, final T value)
    {
        map.remove(key);
        map.put(key, value);
        if (map.size() > MAX_CHAINS)
        {
            map.remove(map.keySet().iterator().next());
        }
    }

    synchronized void onRejected(final String clientOrderId, final String acceptedClientOrderId)
    {
        putLast(acceptedByRejectedId, clientOrderId, acceptedClientOrderId);
    }

    synchronized void onReused(final String clientOrderId)
    {
        acceptedByRejectedId.remove(clientOrderId);
    }

    /** Returns the ClOrdID that the order kept when a change with this one was rejected, or null. */
    synchronized String acceptedIdOf(final String rejectedClientOrderId)
    {
        return acceptedByRejectedId.get(rejectedClientOrderId);
    }

    synchronized long latestOf(final long chainOrderId)
    {
        return latestByChain.getOrDefault(chainOrderId, chainOrderId);
    }
}
