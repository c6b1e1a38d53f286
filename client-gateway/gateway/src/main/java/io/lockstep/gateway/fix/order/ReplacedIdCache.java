package io.lockstep.gateway.fix.order;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The ClOrdIDs that recent replace requests have named. The core frees such an id for reuse, although it still
 * identifies a chain. So only a new order with one of these ids must wait for the read model, which knows the chain.
 * Thread-safe.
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
