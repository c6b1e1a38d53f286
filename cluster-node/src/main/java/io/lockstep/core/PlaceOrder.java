package io.lockstep.core;

import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;

/**
 * A command to place an order, before any check. Prices, quantities and amounts are mantissas, or NULL_VALUE when not
 * given. An enum is null for an unknown code. The adapter reuses the object.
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
    /** Most that an iceberg shows at a time. */
    public long displayQuantity;
    /** Cluster time when a GTD order expires. */
    public long expireTimeNs;
    /** Time of the request by the client's clock. */
    public long requestTimeNs;
    public final RequestId clientOrderId = new RequestId();
    /** Whether the client order id may be that of an order which its owner has cancelled. */
    public boolean mayReuseId;
    /** Binance's rule: the id of a closed order is free, and that of an open order is rejected. */
    public boolean isIdFreedByClose;
}
