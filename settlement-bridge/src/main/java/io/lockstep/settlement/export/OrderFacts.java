package io.lockstep.settlement.export;

import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;

/** The export's state of an open order: the terms that later events do not repeat, and its remaining quantity. */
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
    /** The order's time priority at its price level. */
    long priorityNs;
    /** When an iceberg last refreshed its displayed quantity, and so moved to the back of the queue. */
    long requeuedNs;
    long cumQuoteAmount;
    long price;
    long quantity;
    long leavesQuantity;
    boolean isWaiting;
    boolean isOver;
    /** Quantity consumed from an iceberg's current displayed slice. */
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

    /** Returns the quantity that is visible in the book. */
    long displayedQuantity()
    {
        final boolean rests = TimeInForce.GTC == timeInForce || TimeInForce.GTD == timeInForce;
        if (!rests || isWaiting || isOver || NONE == price)
        {
            return 0;
        }
        return NONE == displayQuantity ? leavesQuantity : Math.min(displayQuantity - takenFromPart, leavesQuantity);
    }

    /** Consumes a resting order's displayed quantity. An iceberg whose slice is used up refreshes and requeues. */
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
