package io.lockstep.core.command;

import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.PegPriceType;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

/**
 * An unvalidated command to place an order. Prices, quantities and amounts are mantissas, or NULL_VALUE when absent. An
 * enum field is null for an unknown code. Mutable and reused.
 */
public final class PlaceOrder
{
    public long accountId;
    public int instrumentId;
    public Side side;
    public OrderType orderType;
    public TimeInForce timeInForce;
    public SelfTradePrevention selfTradePrevention;
    /** Limit price. */
    public long price;
    /** Quantity of the base asset. */
    public long quantity;
    /** Quote amount to spend or receive, in minor units. */
    public long quoteQuantity;
    public long stopPrice;
    /** Displayed quantity of an iceberg order. */
    public long displayQuantity;
    /** Cluster time when a GTD order expires. */
    public long expireTimeNs;
    /** Time of the request by the client's clock. */
    public long requestTimeNs;
    public final RequestId clientOrderId = new RequestId();
    /** Whether the client order id of an order that its owner cancelled may be reused. */
    public boolean mayReuseId;
    /** Selects Binance's rule: a closed order's client id can be reused, and an open order's is always rejected. */
    public boolean isIdFreedByClose;

    /** Null for an order without options. */
    public OrderFieldValues options;

    /** Whether the order takes its limit price from the book. */
    public boolean isPegged()
    {
        return null != options && options.has(OrderField.PEG_PRICE_TYPE);
    }

    /** Null for an unknown code. */
    public PegPriceType pegPriceType()
    {
        return isPegged() ? PegPriceType.of((int)options.get(OrderField.PEG_PRICE_TYPE)) : PegPriceType.NONE;
    }

    /** How many price levels behind the best price the order is pegged. */
    public int pegOffset()
    {
        return null == options ? 0 : (int)options.get(OrderField.PEG_OFFSET);
    }

    /** Whether this replacement continues the chain of the old order. */
    public boolean continuesChain()
    {
        return null != options && options.has(OrderField.CHAIN_ORDER_ID);
    }

    /**
     * Returns the chain's filled quantity that counts towards the minimum size of its rest. It counts only if the core
     * has recorded the fills.
     */
    public long creditedQuantity()
    {
        return null != options && options.has(OrderField.CHAIN_FILLED_AMOUNT) ?
            options.get(OrderField.CHAIN_FILLED_QUANTITY) : 0;
    }
}
