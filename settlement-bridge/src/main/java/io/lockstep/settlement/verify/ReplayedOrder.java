package io.lockstep.settlement.verify;

import io.lockstep.client.OrderTypes;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;

/** The verifier's state of one order. Absent numbers are {@link Fields#MISSING}. Single-threaded. */
final class ReplayedOrder
{
    final long accountId;
    final int instrumentId;
    final int holdAssetId;
    final Side side;
    final OrderType orderType;
    long price;
    final long quoteQuantity;
    final long stopPrice;
    /** The trailing stop's distance in basis points, or 0. */
    int trailingDelta;
    /** For a pending order, the order that must fill before it is placed. */
    long workingOrderId;
    /** The preceding order of an OCO pair, whose hold covers both; 0 if none. */
    long sharesWith;

    /** For the working order of an OPO list, how many pending orders follow it; otherwise 0. */
    int paidOrderCount;

    /** For a pending order of an OPO list, what its working order has received so far; otherwise missing. */
    long proceeds = Fields.MISSING;

    boolean isPegged;

    long quantity;
    long reserved;
    long cumQuantity;
    long cumQuoteAmount;
    long leavesQuantity;
    OrderStatus status;
    /** Null while the order is open, and if a fill closed it. */
    CloseReason reason;

    ReplayedOrder(final OrderAcceptedDecoder order)
    {
        accountId = order.accountId();
        instrumentId = order.instrumentId();
        holdAssetId = order.holdAssetId();
        side = order.side();
        orderType = order.orderType();
        price = order.price();
        quoteQuantity = order.quoteQuantity();
        stopPrice = order.stopPrice();
        quantity = order.quantity();
        leavesQuantity = quantity;
        reserved = order.holdAmount();
        status = OrderTypes.acceptedStatus(orderType);
    }

    ReplayedOrder(final OrderPendingDecoder order, final int holdAssetId)
    {
        accountId = order.accountId();
        instrumentId = order.instrumentId();
        this.holdAssetId = holdAssetId;
        side = order.side();
        orderType = order.orderType();
        price = order.price();
        quoteQuantity = Fields.MISSING;
        stopPrice = order.stopPrice();
        quantity = order.quantity();
        leavesQuantity = quantity;
        trailingDelta = order.trailingDelta();
        status = OrderStatus.PENDING_NEW;
    }

    ReplayedOrder(final OrderReplacedDecoder order)
    {
        accountId = order.accountId();
        instrumentId = order.instrumentId();
        holdAssetId = order.holdAssetId();
        side = order.side();
        orderType = order.orderType();
        price = order.price();
        quoteQuantity = Fields.MISSING;
        stopPrice = Fields.MISSING;
        quantity = order.quantity();
        leavesQuantity = quantity;
        reserved = order.holdAmount();
        status = OrderStatus.NEW;
    }

    boolean isConditional()
    {
        return OrderTypes.isConditional(orderType);
    }

    /** Returns whether a rising price triggers the stop, rather than a falling one. */
    boolean isRising()
    {
        return OrderTypes.isRising(orderType, side);
    }

    /** Returns whether this is an untriggered stop or a pending order of a list. */
    boolean isWaiting()
    {
        return OrderStatus.PENDING_TRIGGER == status || OrderStatus.PENDING_NEW == status;
    }

    /** Returns whether the order is resting or matching, and so can be filled, reduced or replaced. */
    boolean isWorking()
    {
        return OrderStatus.NEW == status || OrderStatus.PARTIALLY_FILLED == status;
    }

    boolean isOpen()
    {
        return isWorking() || isWaiting();
    }

    boolean hasPrice()
    {
        return Fields.MISSING != price;
    }
}
