package io.lockstep.client;

import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderReducedDecoder;

/** The properties that follow from an order's type. Events omit them, so every consumer derives them here. */
public final class OrderTypes
{
    private OrderTypes()
    {
    }

    /** Returns the status of a newly accepted order: PENDING_TRIGGER for a stop order, otherwise NEW. */
    public static OrderStatus acceptedStatus(final OrderType orderType)
    {
        return isConditional(orderType) ? OrderStatus.PENDING_TRIGGER : OrderStatus.NEW;
    }

    /** Returns the status of an order that an OrderReduced event has reduced. */
    public static OrderStatus reducedStatus(final OrderReducedDecoder event)
    {
        // The reserved field holds the status of an order that is not yet working, and otherwise the code of NEW.
        return event.quantity() == event.leavesQuantity() ?
            OrderStatus.get((short)event.reserved()) : OrderStatus.PARTIALLY_FILLED;
    }

    /** Returns true for the stop-loss and take-profit types, which wait for a stop price before they trade. */
    public static boolean isConditional(final OrderType orderType)
    {
        return null != risingSide(orderType);
    }

    /**
     * Returns true if a conditional order triggers when the last price rises to its stop price. Returns false if the
     * order triggers when the last price falls to its stop price.
     */
    public static boolean isRising(final OrderType orderType, final Side side)
    {
        return risingSide(orderType) == side;
    }

    /** The side that triggers on a rising price, or null. No default case, so that a new type fails to compile. */
    private static Side risingSide(final OrderType orderType)
    {
        return switch (orderType)
        {
            case STOP_LOSS, STOP_LOSS_LIMIT -> Side.BUY;
            case TAKE_PROFIT, TAKE_PROFIT_LIMIT -> Side.SELL;
            case MARKET, LIMIT, LIMIT_MAKER -> null;
            case NON_REPRESENTABLE, SBE_UNKNOWN, NULL_VAL ->
                throw new IllegalArgumentException("not an order type that this version knows: " + orderType);
        };
    }
}
