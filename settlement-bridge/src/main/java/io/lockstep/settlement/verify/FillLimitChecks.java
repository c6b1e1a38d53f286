package io.lockstep.settlement.verify;

import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderLimitsChangedDecoder;
import io.lockstep.sbe.event.SelfTradePreventedDecoder;
import io.lockstep.sbe.event.TradeDecoder;

import java.util.HashMap;
import java.util.Map;

/**
 * Checks that no incoming order has more fills and prevented self-trades than its instrument allows, and that none
 * expires for that limit before it has reached it. Single-threaded.
 */
final class FillLimitChecks
{
    private static final int EXCHANGE_WIDE = OrderLimitsChangedDecoder.instrumentIdNullValue();

    private final Check fills;
    private final Map<Integer, Integer> limits = new HashMap<>();
    private long takerOrderId;
    private long fillCount;

    FillLimitChecks(final Check fills)
    {
        this.fills = fills;
    }

    void changed(final OrderLimitsChangedDecoder event)
    {
        if (OrderLimitsChangedDecoder.maxFillsNullValue() != event.maxFills())
        {
            limits.compute(event.instrumentId(), (id, old) -> event.maxFills() < 0 ? null : event.maxFills());
        }
    }

    void trade(final TradeDecoder trade)
    {
        if (Bool.TRUE != trade.auction())
        {
            count(Side.BUY == trade.takerSide() ? trade.buyerOrderId() : trade.sellerOrderId(), trade.instrumentId());
        }
    }

    void prevented(final SelfTradePreventedDecoder match)
    {
        count(match.takerOrderId(), match.instrumentId());
    }

    private void count(final long orderId, final int instrumentId)
    {
        final int limit = limitOf(instrumentId);
        fillCount = orderId == takerOrderId ? fillCount + 1 : 1;
        takerOrderId = orderId;
        if (0 != limit && fillCount == limit + 1L)
        {
            fills.fail("order " + orderId + " has more fills than the limit of " + limit);
        }
    }

    void closed(final OrderClosedDecoder order)
    {
        final int limit = limitOf(order.instrumentId());
        if (CloseReason.FILL_LIMIT.value() == order.reserved() &&
            (0 == limit || order.orderId() != takerOrderId || fillCount < limit))
        {
            fills.fail("order " + order.orderId() + " expired for the limit on fills, " + limit + ", before that");
        }
    }

    void endCommand()
    {
        takerOrderId = 0;
    }

    private int limitOf(final int instrumentId)
    {
        return limits.getOrDefault(instrumentId, limits.getOrDefault(EXCHANGE_WIDE, 0));
    }
}
