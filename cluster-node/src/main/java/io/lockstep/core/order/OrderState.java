package io.lockstep.core.order;

import io.lockstep.core.book.Order;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;

/**
 * A copy of an open or ended order, from which a status report is made. The object is reused.
 */
public final class OrderState
{
    private final RequestId clientOrderId = new RequestId();
    private long orderId;
    private long accountId;
    private long priceTicks;
    private long quantityLots;
    private long quoteQuantity;
    private long leavesLots;
    private long cumLots;
    private long cumQuoteAmount;
    private long createTimeNs;
    private long requestTimeNs;
    private long stopPriceTicks;
    private long fingerprint;
    private int instrumentId;
    private Side side;
    private OrderType orderType;
    private TimeInForce timeInForce;
    private OrderStatus status;
    private CloseReason closeReason;

    /**
     * @param order open or ended, to copy.
     * @return this.
     */
    public OrderState set(final Order order)
    {
        orderId = order.orderId();
        accountId = order.accountId();
        instrumentId = order.instrumentId();
        side = order.side();
        orderType = order.orderType();
        timeInForce = order.timeInForce();
        status = order.status();
        closeReason = order.closeReason();
        priceTicks = order.priceTicks();
        quantityLots = order.quantityLots();
        quoteQuantity = order.quoteQuantity();
        leavesLots = order.isEnded() ? 0 : order.leavesLots();
        cumLots = order.cumLots();
        cumQuoteAmount = order.cumQuoteAmount();
        createTimeNs = order.createTimeNs();
        requestTimeNs = order.requestTimeNs();
        stopPriceTicks = order.stopPriceTicks();
        fingerprint = order.fingerprint();
        clientOrderId.set(order.clientOrderId());
        return this;
    }

    /** @return id assigned by the core. */
    public long orderId()
    {
        return orderId;
    }

    /** @return owner. */
    public long accountId()
    {
        return accountId;
    }

    /** @return traded instrument. */
    public int instrumentId()
    {
        return instrumentId;
    }

    /** @return the client's id. */
    public RequestId clientOrderId()
    {
        return clientOrderId;
    }

    /** @return limit price, NULL_VALUE for a market order. */
    public long priceTicks()
    {
        return priceTicks;
    }

    /** @return ordered quantity, NULL_VALUE for an order by quote quantity. */
    public long quantityLots()
    {
        return quantityLots;
    }

    /** @return quote amount to spend or receive, NULL_VALUE for none. */
    public long quoteQuantity()
    {
        return quoteQuantity;
    }

    /** @return open quantity; 0 for an order that has ended. */
    public long leavesLots()
    {
        return leavesLots;
    }

    /** @return filled quantity. */
    public long cumLots()
    {
        return cumLots;
    }

    /** @return quote amount paid or received, before fees. */
    public long cumQuoteAmount()
    {
        return cumQuoteAmount;
    }

    /** @return cluster time when the order was accepted. */
    public long createTimeNs()
    {
        return createTimeNs;
    }

    /** @return time of the request by the client's clock. */
    public long requestTimeNs()
    {
        return requestTimeNs;
    }

    /** @return stop price, NULL_VALUE for none. */
    public long stopPriceTicks()
    {
        return stopPriceTicks;
    }

    /** @return hash of the business fields of the command that placed it. */
    public long fingerprint()
    {
        return fingerprint;
    }

    /** @return side. */
    public Side side()
    {
        return side;
    }

    /** @return type. */
    public OrderType orderType()
    {
        return orderType;
    }

    /** @return how long it stays active. */
    public TimeInForce timeInForce()
    {
        return timeInForce;
    }

    /** @return status. */
    public OrderStatus status()
    {
        return status;
    }

    /** @return why it ended, NONE while it is open or when it was filled. */
    public CloseReason closeReason()
    {
        return closeReason;
    }
}
