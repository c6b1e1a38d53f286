package io.lockstep.gateway.model.order;

import io.lockstep.projection.KeyedSet;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.order.ChainRole;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Maps the earlier ids of an order to the latest order of its cancel-replace chain. Not thread-safe. */
public final class OrderChainIndex
{
    /** Equals the maximum number of amendments that the model retains. */
    private static final int MAX_ALIASES = 100_000;

    /** Only chains with a replacement. */
    private final KeyedSet<OrderView> latestByChain = new KeyedSet<>(OrderView::chainOrderId);
    private final Map<String, Alias> chainsByAlias = new LinkedHashMap<>();
    private final EvictedIdSet evictedChains = new EvictedIdSet();
    private final EvictedIdSet evictedEndsAfterFills = new EvictedIdSet();
    private final EvictedIdSet otherEvictedEnds = new EvictedIdSet();
    private long lastEvictedEventSeq;
    private long highestOrderId;

    /** @param eventSeq an upper bound for the event at which the order got the alias. */
    private record Alias(long chainOrderId, long eventSeq)
    {
    }

    /** Call it for every order of the model, whether or not the order belongs to a chain. */
    public void add(final OrderView order)
    {
        highestOrderId = Math.max(highestOrderId, order.orderId());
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

    /** @param order may be a copy. */
    public void evict(final OrderView order)
    {
        final ChainRole role = ChainRole.of(order.extras().fields());
        if (ChainRole.NONE != role && CloseReason.REPLACED != order.closeReason())
        {
            evictedEnds(ChainRole.AFTER_FILLS == role).add(order.orderId());
        }
        if (order.chainOrderId() == order.orderId())
        {
            return;
        }
        final OrderView known = latest(order.chainOrderId());
        if (null != known && known.orderId() == order.orderId())
        {
            latestByChain.remove(known);
        }
        evictedChains.add(order.chainOrderId());
    }

    public int chainCount()
    {
        return latestByChain.size();
    }

    /** The ids of the chains of which a replacement has been evicted. */
    public EvictedIdSet evicted()
    {
        return evictedChains;
    }

    /**
     * The ids of the evicted orders that were the last of a chain. {@code isAfterFills} selects the chains whose
     * earlier orders had fills, or those whose earlier orders had none.
     */
    public EvictedIdSet evictedEnds(final boolean isAfterFills)
    {
        return isAfterFills ? evictedEndsAfterFills : otherEvictedEnds;
    }

    /** In the order of the saved model. */
    public List<EvictedIdSet> evictedSets()
    {
        return List.of(evictedChains, evictedEndsAfterFills, otherEvictedEnds);
    }

    /** Ids rise, so every order up to this one has been placed. */
    public long highestOrderId()
    {
        return highestOrderId;
    }

    /** Null if the chain has no retained replacement. */
    public OrderView latest(final long chainOrderId)
    {
        return latestByChain.get(chainOrderId);
    }

    /** Remembers a client order id that refers to the order, although it is not the order's current one. */
    public void addAlias(final OrderView order, final String clientOrderId)
    {
        chainsByAlias.put(
            order.accountId() + " " + clientOrderId, new Alias(order.chainOrderId(), order.updateEventSeq()));
        if (chainsByAlias.size() > MAX_ALIASES)
        {
            final Alias evicted = chainsByAlias.remove(chainsByAlias.keySet().iterator().next());
            lastEvictedEventSeq = Math.max(lastEvictedEventSeq, evicted.eventSeq());
        }
    }

    /** Returns a chain order id, or {@link OrderView#NO_ORDER}. */
    public long chainOf(final long accountId, final String alias)
    {
        final Alias known = chainsByAlias.get(accountId + " " + alias);
        return null == known ? OrderView.NO_ORDER : known.chainOrderId();
    }

    /** Aliases that an order got up to this event may have been evicted; 0 if none was. */
    public long lastEvictedEventSeq()
    {
        return lastEvictedEventSeq;
    }

    public int aliasCount()
    {
        return chainsByAlias.size();
    }
}
