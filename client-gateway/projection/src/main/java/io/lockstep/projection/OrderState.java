package io.lockstep.projection;

import io.lockstep.client.OrderTypes;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

/**
 * An order at one moment, whether the cluster's reply or the event stream told of it. Prices and quantities are
 * mantissas of the instrument, quote amounts minor units of the quote asset, times nanoseconds since the epoch.
 */
public interface OrderState
{
    /** A price, quantity or amount that the order does not have. */
    long NONE = Long.MIN_VALUE;
    /** List of an order that was placed alone. */
    long NO_LIST = -1;

    /**
     * Id that the cluster gave it.
     *
     * @return the id.
     */
    long orderId();

    /**
     * Whose it is.
     *
     * @return the account.
     */
    long accountId();

    /**
     * Where it trades.
     *
     * @return the instrument.
     */
    int instrumentId();

    /**
     * Id that the client gave it.
     *
     * @return the id.
     */
    String clientOrderId();

    /**
     * The id that it had until the event which is being told.
     *
     * @return empty unless the event gave it another.
     */
    default String oldClientOrderId()
    {
        return "";
    }

    /**
     * Limit price.
     *
     * @return mantissa, or {@link #NONE}.
     */
    long price();

    /**
     * Base quantity ordered.
     *
     * @return mantissa, or {@link #NONE} for a market order by quote amount.
     */
    long quantity();

    /**
     * Quote amount ordered.
     *
     * @return minor units, or {@link #NONE}.
     */
    long quoteQuantity();

    /**
     * Price that the last trade must reach before the order trades.
     *
     * @return mantissa, or {@link #NONE}.
     */
    long stopPrice();

    /**
     * Base quantity that an iceberg shows at most.
     *
     * @return mantissa, or {@link #NONE}.
     */
    long displayQuantity();

    /**
     * When it expires.
     *
     * @return nanoseconds since the epoch, or {@link #NONE}.
     */
    long expireTimeNs();

    /**
     * Base quantity filled.
     *
     * @return mantissa.
     */
    long cumQuantity();

    /**
     * Quote amount of the fills.
     *
     * @return minor units.
     */
    long cumQuoteAmount();

    /**
     * Where it is in its life.
     *
     * @return the status.
     */
    OrderStatus status();

    /**
     * Why it ended before it was filled.
     *
     * @return the reason, NONE when it did not.
     */
    CloseReason closeReason();

    /**
     * The list that it was placed with.
     *
     * @return id of the list, or {@link #NO_LIST}.
     */
    default long orderListId()
    {
        return NO_LIST;
    }

    /**
     * Distance at which it follows the price.
     *
     * @return basis points; 0 for an order that does not.
     */
    default int trailingDelta()
    {
        return 0;
    }

    /**
     * When it began to follow the price.
     *
     * @return nanoseconds since the epoch; {@link #NONE} when it has not, or when that is not known.
     */
    default long trailingTimeNs()
    {
        return NONE;
    }

    /**
     * What the dialect calls a status.
     *
     * @param status      of an order.
     * @param closeReason why it ended.
     * @return the name.
     */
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

    /**
     * Buy or sell.
     *
     * @return the side.
     */
    Side side();

    /**
     * Kind of order.
     *
     * @return the type.
     */
    OrderType orderType();

    /**
     * Whether it waits for a stop price before it trades.
     *
     * @return true for stop loss and take profit orders.
     */
    default boolean isConditional()
    {
        return isConditional(orderType());
    }

    /**
     * Whether orders of a type wait for a stop price before they trade.
     *
     * @param orderType of an order.
     * @return true for stop loss and take profit orders.
     */
    static boolean isConditional(final OrderType orderType)
    {
        return OrderTypes.isConditional(orderType);
    }

    /**
     * How long it stands.
     *
     * @return the time in force.
     */
    TimeInForce timeInForce();

    /**
     * What happens when its account would trade with itself.
     *
     * @return the mode; null when not known.
     */
    SelfTradePrevention selfTradePrevention();

    /**
     * When it was accepted.
     *
     * @return nanoseconds since the epoch.
     */
    long createTimeNs();

    /**
     * When it began to trade: when it was accepted, or triggered.
     *
     * @return nanoseconds since the epoch, or {@link #NONE} while it waits for its stop price.
     */
    long workingTimeNs();

    /**
     * When it last changed.
     *
     * @return nanoseconds since the epoch.
     */
    long updateTimeNs();
}
