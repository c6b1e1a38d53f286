package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.TradeDecoder;

import java.util.List;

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

    /** Returns each order that the event places, fills, changes or closes. */
    static List<OrderTouch> of(final EventView event)
    {
        return switch (event.type())
        {
            case ORDER_ACCEPTED ->
            {
                final OrderAcceptedDecoder it = event.accepted();
                yield List.of(new OrderTouch(PLACED, it.orderId(), it.accountId(), it.instrumentId(),
                    it.clientOrderId(), it.side(), it.price(), it.quantity()));
            }
            case ORDER_PENDING ->
            {
                final OrderPendingDecoder it = event.pending();
                yield List.of(new OrderTouch(PLACED, it.orderId(), it.accountId(), it.instrumentId(),
                    it.clientOrderId(), it.side(), it.price(), it.quantity()));
            }
            case ORDER_CLOSED ->
            {
                final OrderClosedDecoder it = event.closed();
                yield List.of(new OrderTouch(it.orderStatus().name(), it.orderId(), it.accountId(), it.instrumentId(),
                    it.clientOrderId(), it.side(), it.price(), it.leavesQuantity()));
            }
            case ORDER_REPLACED -> replaced(event.replaced());
            case TRADE -> traded(event.trade());
            case ORDER_MOVED -> List.of(
                changed(event.moved().orderId(), event.moved().accountId(), event.moved().instrumentId()));
            case ORDER_REDUCED -> List.of(
                changed(event.reduced().orderId(), event.reduced().accountId(), event.reduced().instrumentId()));
            case ORDER_TRIGGERED -> List.of(
                changed(event.triggered().orderId(), event.triggered().accountId(), event.triggered().instrumentId()));
            // Any other event of an order accompanies one of the above, or leaves the order as it was.
            case GENESIS_RECORDED, ASSET_CREATED, INSTRUMENT_CREATED, ACCOUNT_CREATED, BALANCE_CHANGED,
                COMMAND_REJECTED, STATE_HASH_TAKEN, ACCOUNT_CHANGED, INSTRUMENT_STATUS_CHANGED, INSTRUMENT_UPDATED,
                FEES_CHANGED, ORDER_LIST_CREATED, ORDER_HOLD_RAISED, ORDER_RATES_CHANGED, ORDER_RENAMED,
                ORDER_FOLLOWING, COMMAND_ATTRIBUTED, CLOSURE_CHANGED, APPROVAL_RULE_CHANGED, APPROVAL_CHANGED,
                ORDER_OPTIONS_SET, ORDER_PEGGED, SELF_TRADE_PREVENTED, CANCEL_REQUESTED, ORDER_LIMITS_CHANGED,
                API_KEY_CHANGED, API_KEY_REVOKED, LISTEN_KEY_CHANGED, SKIPPABLE -> List.of();
        };
    }

    private static List<OrderTouch> replaced(final OrderReplacedDecoder it)
    {
        return List.of(
            new OrderTouch(OrderStatus.CANCELED.name(), it.replacedOrderId(), it.accountId(),
                it.instrumentId(), "", it.side(), it.replacedPrice(), it.replacedLeavesQuantity()),
            new OrderTouch(PLACED, it.orderId(), it.accountId(), it.instrumentId(), it.clientOrderId(),
                it.side(), it.price(), it.quantity()));
    }

    private static List<OrderTouch> traded(final TradeDecoder it)
    {
        return List.of(
            new OrderTouch(TRADED, it.buyerOrderId(), it.buyerAccountId(), it.instrumentId(), "", Side.BUY,
                it.price(), it.quantity()),
            new OrderTouch(TRADED, it.sellerOrderId(), it.sellerAccountId(), it.instrumentId(), "",
                Side.SELL, it.price(), it.quantity()));
    }

    private static OrderTouch changed(final long orderId, final long accountId, final int instrumentId)
    {
        return new OrderTouch("CHANGED", orderId, accountId, instrumentId, "", null, ABSENT, ABSENT);
    }
}
