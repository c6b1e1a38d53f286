package io.lockstep.projection;

import io.lockstep.client.OrderTypes;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

/**
 * The state of an order, from a cluster reply or the event stream. Prices and quantities are mantissas at the
 * instrument's scales, quote amounts are minor units of the quote asset, and times are nanoseconds since the epoch.
 */
public interface OrderInfo
{
    /** Sentinel for an absent price, quantity, amount or time. */
    long NONE = Long.MIN_VALUE;
    /** The list id of an order that is in no list. */
    long NO_LIST = -1;

    long orderId();

    long accountId();

    int instrumentId();

    String clientOrderId();

    /** The previous client order id, if the event being reported renamed the order; otherwise empty. */
    default String oldClientOrderId()
    {
        return "";
    }

    /** The limit price, or {@link #NONE}. */
    long price();

    /** The base quantity ordered, or {@link #NONE} for an order by quote quantity. */
    long quantity();

    /** The quote amount ordered, or {@link #NONE}. */
    long quoteQuantity();

    /** The last-trade price that triggers a stop order, or {@link #NONE}. */
    long stopPrice();

    /** The peak size of an iceberg order, or {@link #NONE}. */
    long displayQuantity();

    /** The expiry of a good-till-date order, or {@link #NONE}. */
    long expireTimeNs();

    long cumQuantity();

    long cumQuoteAmount();

    OrderStatus status();

    /** Why the order closed without being fully filled; otherwise {@link CloseReason#NONE}. */
    CloseReason closeReason();

    /** The order's list, or {@link #NO_LIST}. */
    default long orderListId()
    {
        return NO_LIST;
    }

    /** A trailing stop's distance in basis points; 0 for other orders. */
    default int trailingDelta()
    {
        return 0;
    }

    /** When a trailing stop started to trail; {@link #NONE} if it has not, or the time is unknown. */
    default long trailingTimeNs()
    {
        return NONE;
    }

    default OrderExtras extras()
    {
        return OrderExtras.NONE;
    }

    /** The quantity before self-trade prevention reduced the order, or {@link #NONE}. */
    default long originalQuantity()
    {
        return NONE == quantity() ? NONE : quantity() + extras().decrementedQuantity();
    }

    /**
     * The quantity that the order has lost to self-trade prevention. For an order by quote quantity, only DECREMENT
     * counts.
     */
    default long preventedQuantity()
    {
        final boolean isExpired = CloseReason.SELF_TRADE == closeReason() && NONE != quantity();
        return extras().decrementedQuantity() + (isExpired ? quantity() - cumQuantity() : 0);
    }

    /** The cancel's own id, if the event being reported closed the order for such a cancel; otherwise empty. */
    default String cancelClientOrderId()
    {
        return "";
    }

    /** The Binance API's name for an order status. */
    static String statusName(final OrderStatus status, final CloseReason closeReason)
    {
        return switch (status)
        {
            case PENDING_NEW -> "PENDING_NEW";
            case PARTIALLY_FILLED -> "PARTIALLY_FILLED";
            case FILLED -> "FILLED";
            case CANCELED -> "CANCELED";
            case EXPIRED -> CloseReason.SELF_TRADE == closeReason ? "EXPIRED_IN_MATCH" : "EXPIRED";
            default -> "NEW";
        };
    }

    Side side();

    OrderType orderType();

    /** True for stop-loss and take-profit orders. */
    default boolean isConditional()
    {
        return isConditional(orderType());
    }

    /** True for the stop-loss and take-profit types. */
    static boolean isConditional(final OrderType orderType)
    {
        return OrderTypes.isConditional(orderType);
    }

    TimeInForce timeInForce();

    /** The self-trade prevention mode; null if unknown. */
    SelfTradePrevention selfTradePrevention();

    long createTimeNs();

    /** When the order became eligible to trade, on acceptance or trigger; {@link #NONE} until then. */
    long workingTimeNs();

    long updateTimeNs();

    /** The id of the first order in this order's chain of replacements, which may be its own. */
    default long chainOrderId()
    {
        final OrderFieldValues fields = extras().whole();
        return null != fields && fields.has(OrderField.CHAIN_ORDER_ID) ?
            fields.get(OrderField.CHAIN_ORDER_ID) : orderId();
    }

    /** True only during the event that cancels the order at a staff member's request. */
    default boolean isCancelledByStaff()
    {
        return false;
    }
}
