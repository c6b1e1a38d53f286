package io.lockstep.gateway.model.order;

import io.lockstep.projection.KeyedSet;
import io.lockstep.projection.OrderView;

import java.util.LinkedHashMap;
import java.util.Map;

/** Leads from the earlier ids of an order to the latest order of its chain. Not thread-safe. */
public final class OrderChainIndex
{
    /** As many as there are amendments in the model. */
    private static final int MAX_ALIASES = 100_000;

    /** Only chains with a replacement. */
    private final KeyedSet<OrderView> latestByChain = new KeyedSet<>(OrderView::chainOrderId);
    private final Map<String, Long> chainsByAlias = new LinkedHashMap<>();

    public void add(final OrderView order)
    {
        if (order.chainOrderId() == order.orderId())
        {
            return;
        }
        final OrderView known = latest(order.chainOrderId());
        if (null == known)
        {
            latestByChain.add(order);
        }
        else if (known.orderId() < order.orderId())
        {
            latestByChain.remove(known);
            latestByChain.add(order);
        }
    }

    public void evict(final OrderView order)
    {
        latestByChain.remove(order);
    }

    /** Null if the chain has no retained replacement. */
    public OrderView latest(final long chainOrderId)
    {
        return latestByChain.get(chainOrderId);
    }

    /** Remembers a client order id that means the order, although the order does not have it. */
    public void addAlias(final OrderView order, final String clientOrderId)
    {
        chainsByAlias.put(order.accountId() + " " + clientOrderId, order.chainOrderId());
        if (chainsByAlias.size() > MAX_ALIASES)
        {
            chainsByAlias.remove(chainsByAlias.keySet().iterator().next());
        }
    }

    /** Returns a chain order id, or {@link OrderView#NO_ORDER}. */
    public long chainOf(final long accountId, final String alias)
    {
        return chainsByAlias.getOrDefault(accountId + " " + alias, OrderView.NO_ORDER);
    }

    public int aliasCount()
    {
        return chainsByAlias.size();
    }
}
