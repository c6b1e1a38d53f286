package io.lockstep.core.book;

import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;

/**
 * The fields of an order before its record exists, in ticks and lots. The checks of a command fill them in, or a
 * restore from a snapshot. The object is reused.
 */
public final class OrderDraft
{
    public final RequestId clientOrderId = new RequestId();
    public long orderId;
    /** Index of the owner's account. */
    public int accountIndex;
    public Instrument instrument;
    public Side side;
    public OrderType orderType;
    public TimeInForce timeInForce;
    /** What happens when it would trade with an order of its owner. */
    public SelfTradePrevention selfTradePrevention;
    /** Limit price, NULL_VALUE for a market order. */
    public long priceTicks;
    /** Stop price, NULL_VALUE for none. */
    public long stopTicks;
    /** Distance in basis points at which it follows the price, 0 for none. */
    public int trailingBps;
    /** The worst price that it may trade at: its limit price, or the edge of the price band. */
    public long limitTicks;
    /** Quantity, NULL_VALUE for an order by quote quantity. */
    public long quantityLots;
    /** Quote amount to spend or receive, NULL_VALUE for none. */
    public long quoteQuantity;
    /** Most that an iceberg shows at a time, NULL_VALUE for other orders. */
    public long displayLots;
    /** Cluster time when it expires, NULL_VALUE for never. */
    public long expireTimeNs;
    /** Time of the request by the client's clock. */
    public long requestTimeNs;
    /** Cluster time when it was accepted. */
    public long createTimeNs;
    /** Hash of the business fields of the command that places it. */
    public long fingerprint;
    /** Amount to reserve. */
    public long holdAmount;
    /** Handle of the balance that it pays from. */
    public int payHandle;
    /** Handle of the balance that it is paid into. */
    public int receiveHandle;
}
