package io.lockstep.core.book;

import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.order.OrderFieldValues;

/**
 * The fields of an order before its record exists, in ticks and lots. Command validation or a snapshot restore fills
 * them in. The object is reused.
 */
public final class OrderDraft
{
    public final RequestId clientOrderId = new RequestId();
    public long orderId;
    public int accountIndex;
    public Instrument instrument;
    public Side side;
    public OrderType orderType;
    public TimeInForce timeInForce;
    public SelfTradePrevention selfTradePrevention;
    /** Limit price, NULL_VALUE for a market order. */
    public long priceTicks;
    /** Stop price, NULL_VALUE for none. */
    public long stopTicks;
    /** Trailing distance in basis points, 0 unless this is a trailing stop. */
    public int trailingBps;

    /** The price from which a trailing stop is expected to trail, as a mantissa. */
    public long trailingFromPrice;

    /** Null for an order without options. */
    public OrderFieldValues options;
    /** The worst price at which the order may trade: its limit price, or the edge of the price band. */
    public long limitTicks;
    /** Quantity, NULL_VALUE for an order by quote quantity. */
    public long quantityLots;
    /** Quote amount to spend or receive, NULL_VALUE for none. */
    public long quoteQuantity;
    /** An iceberg's slice size, NULL_VALUE for other orders. */
    public long displayLots;
    /** Cluster time when the order expires, NULL_VALUE for never. */
    public long expireTimeNs;
    /** Time of the request by the client's clock. */
    public long requestTimeNs;
    /** Cluster time when the order was accepted. */
    public long createTimeNs;
    /** Hash of the business fields of the command that places the order. */
    public long fingerprint;
    public long holdAmount;
    /** Handle of the balance that the order pays from. */
    public int payHandle;
    /** Handle of the balance that receives the order's proceeds. */
    public int receiveHandle;
    /** Whether the client order id is greater than all retained ids of the account. The lookup of the id sets it. */
    public boolean isGreatestId;
}
