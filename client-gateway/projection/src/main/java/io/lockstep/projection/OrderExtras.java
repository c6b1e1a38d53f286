package io.lockstep.projection;

import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.event.OrderOptionsSetDecoder;

/**
 * The fields that few orders have. Absent longs are {@link OrderInfo#NONE}.
 *
 * @param strategyType 0 for none.
 * @param decrementedQuantity the quantity by which self-trade prevention has reduced the order, or 0.
 * @param preventedMatchId the eventSeq of the latest prevented match that took quantity from the order.
 * @param isClosedWhilePending whether the order was pending, and closed because its working order closed unfilled.
 */
public record OrderExtras(
    long strategyId,
    int strategyType,
    PegPriceType pegPriceType,
    int pegOffset,
    long decrementedQuantity,
    long preventedMatchId,
    boolean isClosedWhilePending)
{
    /** The strategy type of an order in a chain of replacements. Its strategy id is what the earlier orders filled. */
    public static final int CHAIN_STRATEGY_TYPE = -1000;
    public static final OrderExtras NONE =
        new OrderExtras(OrderInfo.NONE, 0, PegPriceType.NONE, 0, 0, OrderInfo.NONE, false);

    static OrderExtras of(final OrderOptionsSetDecoder event)
    {
        return new OrderExtras(
            event.strategyId(), event.strategyType(), event.pegPriceType(), event.pegOffset(), 0, OrderInfo.NONE,
            false);
    }

    /** The quantity that the earlier orders of this order's chain have filled, or 0. */
    public long earlierFilledQuantity()
    {
        return CHAIN_STRATEGY_TYPE == strategyType ? Math.max(0, strategyId) : 0;
    }

    OrderExtras decrementedBy(final long quantity)
    {
        return with(decrementedQuantity + quantity, preventedMatchId, isClosedWhilePending);
    }

    OrderExtras preventedBy(final long matchId)
    {
        return with(decrementedQuantity, matchId, isClosedWhilePending);
    }

    OrderExtras closedWhilePending()
    {
        return with(decrementedQuantity, preventedMatchId, true);
    }

    private OrderExtras with(final long decremented, final long matchId, final boolean wasPending)
    {
        return new OrderExtras(strategyId, strategyType, pegPriceType, pegOffset, decremented, matchId, wasPending);
    }
}
