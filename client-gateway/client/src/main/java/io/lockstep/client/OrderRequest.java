package io.lockstep.client;

import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

/**
 * The fields for {@link ExchangeClient#newOrder(OrderRequest)}. A request is mutable, and is not retained after the
 * call, so it can be reused. Setters return {@code this}. Not thread-safe.
 * <p>
 * Prices and quantities are mantissas at the instrument's scales, and amounts are minor units of the quote asset.
 * {@link #NULL_VALUE} means absent. The exchange, not this class, validates prices, quantities and their combinations.
 */
public final class OrderRequest
{
    /** The value of an absent optional number. */
    public static final long NULL_VALUE = NewOrderEncoder.priceNullValue();

    long accountId;
    long requestTimeNs;
    int instrumentId;
    Side side;
    OrderType orderType;
    TimeInForce timeInForce;
    SelfTradePrevention selfTradePrevention;
    long price;
    long quantity;
    long quoteQuantity;
    long stopPrice;
    long displayQuantity;
    long expireTimeNs;
    CharSequence clientOrderId;
    final OrderFieldValues fields = new OrderFieldValues();

    /** Creates an empty request; see {@link #reset()}. */
    public OrderRequest()
    {
        reset();
    }

    /** Resets the request to LIMIT, GTC and the default self-trade prevention, and clears all other fields. */
    public OrderRequest reset()
    {
        accountId = 0;
        requestTimeNs = ExchangeCommands.NOW;
        instrumentId = 0;
        side = null;
        orderType = OrderType.LIMIT;
        timeInForce = TimeInForce.GTC;
        selfTradePrevention = SelfTradePrevention.NULL_VAL;
        price = NULL_VALUE;
        quantity = NULL_VALUE;
        quoteQuantity = NULL_VALUE;
        stopPrice = NULL_VALUE;
        displayQuantity = NULL_VALUE;
        expireTimeNs = NULL_VALUE;
        clientOrderId = null;
        fields.clear();
        return this;
    }

    /** Sets the account: 1 to 2^53 - 1. */
    public OrderRequest accountId(final long accountId)
    {
        this.accountId = accountId;
        return this;
    }

    /** Sets the instrument: 1 or greater. */
    public OrderRequest instrumentId(final int instrumentId)
    {
        this.instrumentId = instrumentId;
        return this;
    }

    /** Sets the side: BUY or SELL. Required. */
    public OrderRequest side(final Side side)
    {
        this.side = side;
        return this;
    }

    /** Sets the order type. Default: LIMIT. */
    public OrderRequest orderType(final OrderType orderType)
    {
        this.orderType = orderType;
        return this;
    }

    /** Sets the time in force. Default: GTC. */
    public OrderRequest timeInForce(final TimeInForce timeInForce)
    {
        this.timeInForce = timeInForce;
        return this;
    }

    /** Sets the self-trade prevention mode. The default, NULL_VAL, means the exchange's default: EXPIRE_TAKER. */
    public OrderRequest selfTradePrevention(final SelfTradePrevention selfTradePrevention)
    {
        this.selfTradePrevention = selfTradePrevention;
        return this;
    }

    /** Sets the limit price, as a mantissa. Omit it for a MARKET order. */
    public OrderRequest price(final long price)
    {
        this.price = price;
        return this;
    }

    /** Sets the base quantity, as a mantissa. Omit it for a MARKET order by quote quantity. */
    public OrderRequest quantity(final long quantity)
    {
        this.quantity = quantity;
        return this;
    }

    /**
     * For MARKET orders only: sets the quote amount to spend or receive. If a base quantity is also set, this amount
     * caps the order's total quote amount.
     */
    public OrderRequest quoteQuantity(final long quoteQuantity)
    {
        this.quoteQuantity = quoteQuantity;
        return this;
    }

    /** Sets the trigger price of a stop order, as a mantissa. */
    public OrderRequest stopPrice(final long stopPrice)
    {
        this.stopPrice = stopPrice;
        return this;
    }

    /** Sets the displayed quantity of an iceberg order, as a mantissa. */
    public OrderRequest displayQuantity(final long displayQuantity)
    {
        this.displayQuantity = displayQuantity;
        return this;
    }

    /** For GTD orders only: sets the expiry time, in nanoseconds since the epoch. */
    public OrderRequest expireTimeNs(final long expireTimeNs)
    {
        this.expireTimeNs = expireTimeNs;
        return this;
    }

    /**
     * Sets the client order id: 1 to 36 characters of {@code A-Z a-z 0-9 - _ . : /}, unique per account. It makes the
     * order idempotent.
     */
    public OrderRequest clientOrderId(final CharSequence clientOrderId)
    {
        this.clientOrderId = clientOrderId;
        return this;
    }

    /** Sets a tag of the client, which the order's events carry. Needs feature level 6. */
    public OrderRequest strategyId(final long strategyId)
    {
        return field(OrderField.STRATEGY_ID, strategyId);
    }

    /** Sets a second tag of the client; 0 for none. Needs feature level 6. */
    public OrderRequest strategyType(final int strategyType)
    {
        return field(OrderField.STRATEGY_TYPE, strategyType);
    }

    /**
     * Takes the limit price from the book when the order starts to work. Omit the price. Needs feature level 6.
     *
     * @param offsetLevels how many price levels behind the best price: 0 to 100.
     */
    public OrderRequest peg(final PegPriceType type, final int offsetLevels)
    {
        fields.set(OrderField.PEG_PRICE_TYPE, (null == type ? PegPriceType.NULL_VAL : type).value())
            .set(OrderField.PEG_OFFSET, offsetLevels);
        return this;
    }

    /** Sets any optional field; its absent value removes it. Needs the field's feature level. */
    public OrderRequest field(final OrderField field, final long value)
    {
        Arguments.range(field.name(), value, field.minValue, field.maxValue);
        fields.set(field, value);
        return this;
    }

    /** {@return the request's own optional fields, not a copy} */
    public OrderFieldValues fields()
    {
        return fields;
    }

    /** {@return the tag, or {@link #NULL_VALUE}} */
    public long strategyId()
    {
        return fields.get(OrderField.STRATEGY_ID);
    }

    /** {@return the second tag, or 0} */
    public int strategyType()
    {
        return (int)fields.get(OrderField.STRATEGY_TYPE);
    }

    /** {@return the peg; NONE for an order that is not pegged} */
    public PegPriceType pegPriceType()
    {
        return PegPriceType.get((short)fields.get(OrderField.PEG_PRICE_TYPE));
    }

    public int pegOffset()
    {
        return (int)fields.get(OrderField.PEG_OFFSET);
    }

    public long accountId()
    {
        return accountId;
    }

    public int instrumentId()
    {
        return instrumentId;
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

    /** {@return the self-trade prevention mode; NULL_VAL for the exchange's default} */
    public SelfTradePrevention selfTradePrevention()
    {
        return selfTradePrevention;
    }

    /** {@return the limit price, or {@link #NULL_VALUE}} */
    public long price()
    {
        return price;
    }

    /** {@return the base quantity, or {@link #NULL_VALUE}} */
    public long quantity()
    {
        return quantity;
    }

    /** {@return the quote amount, or {@link #NULL_VALUE}} */
    public long quoteQuantity()
    {
        return quoteQuantity;
    }

    /** {@return the trigger price, or {@link #NULL_VALUE}} */
    public long stopPrice()
    {
        return stopPrice;
    }

    /** {@return the displayed quantity of an iceberg order, or {@link #NULL_VALUE}} */
    public long displayQuantity()
    {
        return displayQuantity;
    }

    /** {@return the expiry time, or {@link #NULL_VALUE}} */
    public long expireTimeNs()
    {
        return expireTimeNs;
    }

    public CharSequence clientOrderId()
    {
        return clientOrderId;
    }

    /**
     * Sets the time of the first attempt, from {@link ExchangeClient#nextRequestTimeNs()}. With it, a retry is never
     * placed twice, however late it comes. The default, {@link ExchangeCommands#NOW}, makes each attempt a new request.
     */
    public OrderRequest requestTimeNs(final long requestTimeNs)
    {
        Arguments.range("requestTimeNs", requestTimeNs, 0, Long.MAX_VALUE);
        this.requestTimeNs = requestTimeNs;
        return this;
    }

    /** Returns the time of the first attempt, or {@link ExchangeCommands#NOW}. */
    public long requestTimeNs()
    {
        return requestTimeNs;
    }
}
