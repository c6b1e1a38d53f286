package io.lockstep.gateway.fix.order;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The latest order of each chain that a session has replaced recently. A cancel by the chain's OrderID thus need not
 * wait for the read model. A stale or missing hint only costs that wait. Thread-safe.
 */
final class ChainHints
{
    private static final int MAX_CHAINS = 1_024;

    private final Map<Long, Long> latestByChain = new LinkedHashMap<>();

    synchronized void put(final long chainOrderId, final long orderId)
    {
        latestByChain.remove(chainOrderId);
        latestByChain.put(chainOrderId, orderId);
        if (latestByChain.size() > MAX_CHAINS)
        {
            latestByChain.remove(latestByChain.keySet().iterator().next());
        }
    }

    synchronized long latestOf(final long chainOrderId)
    {
        return latestByChain.getOrDefault(chainOrderId, chainOrderId);
    }
}
