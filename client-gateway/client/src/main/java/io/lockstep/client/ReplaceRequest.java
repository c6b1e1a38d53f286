package io.lockstep.client;

import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.OrderField;

/**
 * The order to cancel and its replacement, for {@link ExchangeClient#replaceOrder(ReplaceRequest)}. A request is
 * mutable, and is not retained after the call, so it can be reused. Setters return {@code this}. Not thread-safe.
 * <p>
 * The new order has the old one's side, and starts unfilled. Prices and quantities are mantissas at the instrument's
 * scales. The exchange, not this class, validates prices, quantities and their combinations.
 */
public final class ReplaceRequest
{
    long accountId;
    long requestTimeNs;
    int instrumentId;
    long orderId;
    CharSequence origClientOrderId;
    OrderType orderType;
    TimeInForce timeInForce;
    SelfTradePrevention selfTradePrevention;
    long price;
    long quantity;
    CharSequence clientOrderId;
    CharSequence cancelClientOrderId;

    /** Holds the new order's optional fields. The rest of this request is unused. */
    final OrderRequest options = new OrderRequest();

    /** Creates an empty request; see {@link #reset()}. */
    public ReplaceRequest()
    {
        reset();
    }

    /** Resets the request to LIMIT, GTC and the default self-trade prevention, and clears all other fields. */
    public ReplaceRequest reset()
    {
        accountId = 0;
        requestTimeNs = ExchangeCommands.NOW;
        instrumentId = 0;
        orderId = ExchangeClient.NULL_ID;
        origClientOrderId = null;
        orderType = OrderType.LIMIT;
        timeInForce = TimeInForce.GTC;
        selfTradePrevention = SelfTradePrevention.NULL_VAL;
        price = 0;
        quantity = 0;
        clientOrderId = null;
        cancelClientOrderId = null;
        options.reset();
        return this;
    }

    /**
     * Copies the account, the instrument and the new order's terms from an order request. Fields that a replacement
     * cannot have are ignored.
     */
    public ReplaceRequest order(final OrderRequest order)
    {
        accountId = order.accountId;
        instrumentId = order.instrumentId;
        orderType = order.orderType;
        timeInForce = order.timeInForce;
        selfTradePrevention = order.selfTradePrevention;
        price = order.price;
        quantity = order.quantity;
        clientOrderId = order.clientOrderId;
        options.fields.set(order.fields);
        options.peg(PegPriceType.NONE, 0);
        return this;
    }

    /** Sets the account: 1 to 2^53 - 1. */
    public ReplaceRequest accountId(final long accountId)
    {
        this.accountId = accountId;
        return this;
    }

    /** Sets the instrument: 1 or greater. */
    public ReplaceRequest instrumentId(final int instrumentId)
    {
        this.instrumentId = instrumentId;
        return this;
    }

    /** Sets the order to cancel; {@link ExchangeClient#NULL_ID} or 0 to use its client order id. */
    public ReplaceRequest orderId(final long orderId)
    {
        this.orderId = orderId;
        return this;
    }

    /** Sets the client order id of the order to cancel. It may be null if the order id is given. */
    public ReplaceRequest origClientOrderId(final CharSequence origClientOrderId)
    {
        this.origClientOrderId = origClientOrderId;
        return this;
    }

    /** Sets the new order's type: LIMIT or LIMIT_MAKER. Default: LIMIT. */
    public ReplaceRequest orderType(final OrderType orderType)
    {
        this.orderType = orderType;
        return this;
    }

    /** Sets the new order's time in force: GTC, IOC or FOK. Default: GTC. */
    public ReplaceRequest timeInForce(final TimeInForce timeInForce)
    {
        this.timeInForce = timeInForce;
        return this;
    }

    /** Sets the self-trade prevention mode. The default, NULL_VAL, means the exchange's default: EXPIRE_TAKER. */
    public ReplaceRequest selfTradePrevention(final SelfTradePrevention selfTradePrevention)
    {
        this.selfTradePrevention = selfTradePrevention;
        return this;
    }

    /** Sets the new order's limit price, as a mantissa. */
    public ReplaceRequest price(final long price)
    {
        this.price = price;
        return this;
    }

    /** Sets the new order's base quantity, as a mantissa. */
    public ReplaceRequest quantity(final long quantity)
    {
        this.quantity = quantity;
        return this;
    }

    /**
     * Sets the new order's client order id: 1 to 36 characters of {@code A-Z a-z 0-9 - _ . : /}, unique per account. It
     * makes the command idempotent.
     */
    public ReplaceRequest clientOrderId(final CharSequence clientOrderId)
    {
        this.clientOrderId = clientOrderId;
        return this;
    }

    /** Gives the cancel of the old order an id of its own, which the events carry. Needs feature level 6. */
    public ReplaceRequest cancelClientOrderId(final CharSequence cancelClientOrderId)
    {
        this.cancelClientOrderId = cancelClientOrderId;
        return this;
    }

    /**
     * Makes the quantity the total of the old order's chain, from which the exchange subtracts all fills. The new order
     * keeps the display quantity and the tags, and with GTD the expiry. Call it after {@link #order}. Needs feature
     * level 8.
     */
    public ReplaceRequest continuesChain(final boolean continuesChain)
    {
        options.fields.set(OrderField.CHAIN_ORDER_ID, continuesChain ? 0 : OrderField.CHAIN_ORDER_ID.absentValue);
        return this;
    }

    /** See {@link OrderRequest#requestTimeNs(long)}. */
    public ReplaceRequest requestTimeNs(final long requestTimeNs)
    {
        Arguments.range("requestTimeNs", requestTimeNs, 0, Long.MAX_VALUE);
        this.requestTimeNs = requestTimeNs;
        return this;
    }
}
