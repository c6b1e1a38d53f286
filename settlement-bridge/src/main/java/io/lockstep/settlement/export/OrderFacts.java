package io.lockstep.settlement.export;

import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;

/**
 * An open order: what its later events do not repeat, and how much of it is left. Single-threaded.
 */
final class OrderFacts
{
    static final long NONE = Long.MIN_VALUE;

    final long orderId;
    final long accountId;
    final int instrumentId;
    final Side side;
    final OrderType orderType;
    final TimeInForce timeInForce;
    final SelfTradePrevention selfTradePrevention;
    final String clientOrderId;
    final long stopPrice;
    final long quoteQuantity;
    final long displayQuantity;
    final long expireTimeNs;
    final long acceptedNs;
    /** Since when it queues at its price. */
    long priorityNs;
    /** When an iceberg last showed its next part, at the end of the queue. */
    long requeuedNs;
    long cumQuoteAmount;
    long price;
    long quantity;
    long leavesQuantity;
    boolean isWaiting;
    boolean isOver;
    /** The quantity that has been taken from the part which an iceberg shows. */
    private long takenFromPart;

    OrderFacts(final OrderAcceptedDecoder order, final long timeNs, final boolean isWaiting)
    {
        orderId = order.orderId();
        accountId = order.accountId();
        instrumentId = order.instrumentId();
        side = order.side();
        orderType = order.orderType();
        timeInForce = order.timeInForce();
        selfTradePrevention = order.selfTradePrevention();
        stopPrice = order.stopPrice();
        quoteQuantity = order.quoteQuantity();
        displayQuantity = order.displayQuantity();
        expireTimeNs = order.expireTimeNs();
        price = order.price();
        quantity = order.quantity();
        leavesQuantity = quantity;
        clientOrderId = order.clientOrderId();
        acceptedNs = timeNs;
        priorityNs = timeNs;
        this.isWaiting = isWaiting;
    }

    OrderFacts(final OrderPendingDecoder order, final long timeNs)
    {
        orderId = order.orderId();
        accountId = order.accountId();
        instrumentId = order.instrumentId();
        side = order.side();
        orderType = order.orderType();
        timeInForce = order.timeInForce();
        selfTradePrevention = order.selfTradePrevention();
        stopPrice = order.stopPrice();
        quoteQuantity = NONE;
        displayQuantity = order.displayQuantity();
        expireTimeNs = NONE;
        price = order.price();
        quantity = order.quantity();
        leavesQuantity = quantity;
        clientOrderId = order.clientOrderId();
        acceptedNs = timeNs;
        priorityNs = timeNs;
        isWaiting = true;
    }

    OrderFacts(final OrderReplacedDecoder order, final long timeNs)
    {
        orderId = order.orderId();
        accountId = order.accountId();
        instrumentId = order.instrumentId();
        side = order.side();
        orderType = order.orderType();
        timeInForce = order.timeInForce();
        selfTradePrevention = order.selfTradePrevention();
        stopPrice = NONE;
        quoteQuantity = NONE;
        displayQuantity = NONE;
        expireTimeNs = NONE;
        price = order.price();
        quantity = order.quantity();
        leavesQuantity = quantity;
        clientOrderId = order.clientOrderId();
        acceptedNs = timeNs;
        priorityNs = timeNs;
    }

    /** The quantity that the book shows of this order. */
    long displayedQuantity()
    {
        final boolean rests = TimeInForce.GTC == timeInForce || TimeInForce.GTD == timeInForce;
        if (!rests || isWaiting || isOver || NONE == price)
        {
            return 0;
        }
        return NONE == displayQuantity ? leavesQuantity : Math.min(displayQuantity - takenFromPart, leavesQuantity);
    }

    /** A resting order loses this quantity from the part that it shows. */
    void takeFromDisplayed(final long taken, final long timeNs)
    {
        takenFromPart += taken;
        if (NONE != displayQuantity && takenFromPart >= displayQuantity && leavesQuantity > 0)
        {
            displayAnew();
            requeuedNs = timeNs;
        }
    }

    void displayAnew()
    {
        takenFromPart = 0;
    }
}
