package io.lockstep.core.order;

import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.Steps;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.order.ChainRole;

/** A copy of an open or closed order, from which a status report is built. The object is reused. */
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
    private long displayLots;
    private long fingerprint;
    private int placeInList;
    private int instrumentId;
    private Steps steps;
    private boolean hasEarlierSteps;
    private Side side;
    private OrderType orderType;
    private TimeInForce timeInForce;
    private OrderStatus status;
    private CloseReason closeReason;
    private ChainRole chainRole;

    public OrderState set(final Order order)
    {
        orderId = order.orderId();
        accountId = order.accountId();
        instrumentId = order.instrumentId();
        steps = order.steps();
        hasEarlierSteps = !steps.equals(order.instrument().steps());
        side = order.side();
        orderType = order.orderType();
        timeInForce = order.timeInForce();
        status = order.status();
        closeReason = order.closeReason();
        chainRole = order.chainRole();
        placeInList = order.placeInList();
        // A snapshot stores the display quantity only for an order with a chain role. Leave it out otherwise, so that
        // the copy is the same after a restart.
        displayLots = ChainRole.UNKNOWN == chainRole ? Quantities.NULL_VALUE : order.displayLots();
        priceTicks = order.priceTicks();
        quantityLots = order.quantityLots();
        quoteQuantity = order.quoteQuantity();
        leavesLots = order.isClosed() ? 0 : order.leavesLots();
        cumLots = order.cumLots();
        cumQuoteAmount = order.cumQuoteAmount();
        createTimeNs = order.createTimeNs();
        requestTimeNs = order.requestTimeNs();
        stopPriceTicks = order.stopPriceTicks();
        fingerprint = order.fingerprint();
        clientOrderId.set(order.clientOrderId());
        return this;
    }

    public long orderId()
    {
        return orderId;
    }

    public long accountId()
    {
        return accountId;
    }

    public int instrumentId()
    {
        return instrumentId;
    }

    public RequestId clientOrderId()
    {
        return clientOrderId;
    }

    /** Returns the units of the ticks and lots in this copy. */
    public Steps steps()
    {
        return steps;
    }

    /** Whether the instrument's tick or lot size differs from the one that the order closed with. */
    public boolean hasEarlierSteps()
    {
        return hasEarlierSteps;
    }

    /** Returns the limit price, NULL_VALUE for a market order. */
    public long priceTicks()
    {
        return priceTicks;
    }

    /** Returns the ordered quantity, NULL_VALUE for an order by quote quantity. */
    public long quantityLots()
    {
        return quantityLots;
    }

    /** Returns the quote amount to spend or receive, NULL_VALUE for none. */
    public long quoteQuantity()
    {
        return quoteQuantity;
    }

    /** Returns the open quantity; 0 for a closed order. */
    public long leavesLots()
    {
        return leavesLots;
    }

    public long cumLots()
    {
        return cumLots;
    }

    /** Returns the quote amount paid or received, before fees. */
    public long cumQuoteAmount()
    {
        return cumQuoteAmount;
    }

    /** Returns the cluster time when the order was accepted. */
    public long createTimeNs()
    {
        return createTimeNs;
    }

    /** Returns the time of the request by the client's clock. */
    public long requestTimeNs()
    {
        return requestTimeNs;
    }

    /** Returns the stop price, NULL_VALUE for none. */
    public long stopPriceTicks()
    {
        return stopPriceTicks;
    }

    /** Returns the hash of the business fields of the command that placed the order. */
    public long fingerprint()
    {
        return fingerprint;
    }

    public Side side()
    {
        return side;
    }

    public OrderType orderType()
    {
        return orderType;
    }

    public TimeInForce timeInForce()
    {
        return timeInForce;
    }

    public OrderStatus status()
    {
        return status;
    }

    /** Returns why the order closed; NONE while it is open or if it was completely filled. */
    public CloseReason closeReason()
    {
        return closeReason;
    }

    public ChainRole chainRole()
    {
        return chainRole;
    }

    /** Returns the slice size of an iceberg that has closed at feature level 9 or later, and otherwise NULL_VALUE. */
    public long displayLots()
    {
        return displayLots;
    }

    /** Returns the place in its list, from 1, of an order that has closed at feature level 9 or later; otherwise 0. */
    public int placeInList()
    {
        return placeInList;
    }

    /** Whether the order has {@link #displayLots} or a {@link #placeInList}. Few orders do. */
    public boolean hasRareTerms()
    {
        return Quantities.NULL_VALUE != displayLots || 0 != placeInList;
    }
}
