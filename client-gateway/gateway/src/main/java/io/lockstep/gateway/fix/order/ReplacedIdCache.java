package io.lockstep.gateway.fix.order;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The ClOrdIDs that requests to replace an order have named recently. The core frees such an id, although it still
 * names a chain. Only a new order with one of them need wait for the read model, which knows the chain. Thread-safe.
 */
final class ReplacedIdCache
{
    private static final int MAX_IDS = 100_000;

    private final Set<Key> ids = new LinkedHashSet<>();

    private record Key(long accountId, String clientOrderId)
    {
    }

    synchronized void add(final long accountId, final String clientOrderId)
    {
        final Key key = new Key(accountId, clientOrderId);
        ids.remove(key);
        ids.add(key);
        if (ids.size() > MAX_IDS)
        {
            ids.remove(ids.iterator().next());
        }
    }

    synchronized boolean contains(final long accountId, final String clientOrderId)
    {
        return ids.contains(new Key(accountId, clientOrderId));
    }
}
