package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.TradeDecoder;

import java.util.function.Consumer;

/**
 * What one event did to one order.
 *
 * @param change PLACED, TRADED, CHANGED, or the status with which the order closed.
 * @param side null if the event does not tell.
 * @param price a mantissa, or {@link #ABSENT}.
 * @param quantity a mantissa, or {@link #ABSENT}. For a closed order, what was left of it.
 */
record OrderTouch(
    String change,
    long orderId,
    long accountId,
    int instrumentId,
    String clientOrderId,
    Side side,
    long price,
    long quantity)
{
    static final long ABSENT = Long.MIN_VALUE;
    static final String PLACED = "PLACED";
    static final String TRADED = "TRADED";

    /** Passes on each order that the event places, fills, changes or closes. */
    static void forEach(final EventView event, final Consumer<OrderTouch> target)
    {
        switch (event.templateId())
        {
            case OrderAcceptedDecoder.TEMPLATE_ID ->
            {
                final OrderAcceptedDecoder it = event.accepted();
                target.accept(new OrderTouch(PLACED, it.orderId(), it.accountId(), it.instrumentId(),
                    it.clientOrderId(), it.side(), it.price(), it.quantity()));
            }
            case OrderPendingDecoder.TEMPLATE_ID ->
            {
                final OrderPendingDecoder it = event.pending();
                target.accept(new OrderTouch(PLACED, it.orderId(), it.accountId(), it.instrumentId(),
                    it.clientOrderId(), it.side(), it.price(), it.quantity()));
            }
            case OrderClosedDecoder.TEMPLATE_ID ->
            {
                final OrderClosedDecoder it = event.closed();
                target.accept(new OrderTouch(it.orderStatus().name(), it.orderId(), it.accountId(), it.instrumentId(),
                    it.clientOrderId(), it.side(), it.price(), it.leavesQuantity()));
            }
            case OrderReplacedDecoder.TEMPLATE_ID -> replaced(event.replaced(), target);
            case TradeDecoder.TEMPLATE_ID -> traded(event.trade(), target);
            case OrderMovedDecoder.TEMPLATE_ID -> target.accept(
                changed(event.moved().orderId(), event.moved().accountId(), event.moved().instrumentId()));
            case OrderReducedDecoder.TEMPLATE_ID -> target.accept(
                changed(event.reduced().orderId(), event.reduced().accountId(), event.reduced().instrumentId()));
            case OrderTriggeredDecoder.TEMPLATE_ID -> target.accept(
                changed(event.triggered().orderId(), event.triggered().accountId(), event.triggered().instrumentId()));
            default ->
            {
                // Any other event of an order accompanies one of these, or leaves the order as it was.
            }
        }
    }

    private static void replaced(final OrderReplacedDecoder it, final Consumer<OrderTouch> target)
    {
        target.accept(new OrderTouch(OrderStatus.CANCELED.name(), it.replacedOrderId(), it.accountId(),
            it.instrumentId(), "", it.side(), it.replacedPrice(), it.replacedLeavesQuantity()));
        target.accept(new OrderTouch(PLACED, it.orderId(), it.accountId(), it.instrumentId(), it.clientOrderId(),
            it.side(), it.price(), it.quantity()));
    }

    private static void traded(final TradeDecoder it, final Consumer<OrderTouch> target)
    {
        target.accept(new OrderTouch(TRADED, it.buyerOrderId(), it.buyerAccountId(), it.instrumentId(), "", Side.BUY,
            it.price(), it.quantity()));
        target.accept(new OrderTouch(TRADED, it.sellerOrderId(), it.sellerAccountId(), it.instrumentId(), "",
            Side.SELL, it.price(), it.quantity()));
    }

    private static OrderTouch changed(final long orderId, final long accountId, final int instrumentId)
    {
        return new OrderTouch("CHANGED", orderId, accountId, instrumentId, "", null, ABSENT, ABSENT);
    }
}
