package io.lockstep.core;

import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.PegPriceType;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.feature.Feature;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Validates the combination of fields that each order type allows. The table is in docs/trading/orders.md. */
final class OrderFieldValidator
{
    private OrderFieldValidator()
    {
    }

    static boolean isAllowed(final PlaceOrder order, final int featureLevel)
    {
        if ((NULL_VALUE != order.expireTimeNs) != (TimeInForce.GTD == order.timeInForce) ||
            (null != order.options && !isPegAllowed(order)) ||
            (SelfTradePrevention.DECREMENT == order.selfTradePrevention && !mayDecrement(order, featureLevel)))
        {
            return false;
        }
        // There is no default, so the compiler reports a new order type that is missing here.
        return switch (order.orderType)
        {
            case MARKET -> isMarketAllowed(order);
            case LIMIT, LIMIT_MAKER -> isLimitAllowed(order);
            case STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT ->
                isConditionalAllowed(order, featureLevel);
        };
    }

    private static boolean mayDecrement(final PlaceOrder order, final int featureLevel)
    {
        return Feature.DECREMENT_ON_ALL_ORDERS.isOn(featureLevel) || OrderType.LIMIT_MAKER == order.orderType ||
            (OrderType.LIMIT == order.orderType && TimeInForce.FOK != order.timeInForce);
    }

    private static boolean isPegAllowed(final PlaceOrder order)
    {
        final int offset = order.pegOffset();
        if (!order.isPegged())
        {
            return 0 == offset;
        }

        final boolean isPrimary = PegPriceType.PRIMARY_PEG == order.pegPriceType();
        return offset >= 0 && offset <= ExchangeLimits.MAX_PEG_OFFSET && switch (order.orderType)
        {
            case LIMIT -> !isPrimary || rests(order);
            case LIMIT_MAKER -> isPrimary;
            case STOP_LOSS_LIMIT, TAKE_PROFIT_LIMIT -> true;
            case MARKET, STOP_LOSS, TAKE_PROFIT -> false;
        };
    }

    private static boolean isLimitAllowed(final PlaceOrder order)
    {
        return hasPriceAndQuantity(order) && NULL_VALUE == order.stopPrice && (rests(order) || mayEndAtOnce(order));
    }

    private static boolean mayEndAtOnce(final PlaceOrder order)
    {
        return OrderType.LIMIT == order.orderType && NULL_VALUE == order.displayQuantity;
    }

    private static boolean hasPriceAndQuantity(final PlaceOrder order)
    {
        return (NULL_VALUE == order.price) == order.isPegged() && NULL_VALUE != order.quantity &&
            NULL_VALUE == order.quoteQuantity;
    }

    private static boolean rests(final PlaceOrder order)
    {
        return TimeInForce.GTC == order.timeInForce || TimeInForce.GTD == order.timeInForce;
    }

    private static boolean isMarketAllowed(final PlaceOrder order)
    {
        final boolean hasQuantity = NULL_VALUE != order.quantity;
        final boolean hasQuoteQuantity = NULL_VALUE != order.quoteQuantity;
        final TimeInForce other = hasQuantity && hasQuoteQuantity ? TimeInForce.FOK : TimeInForce.GTC;
        return (hasQuantity || hasQuoteQuantity) && NULL_VALUE == order.price &&
            NULL_VALUE == order.stopPrice && NULL_VALUE == order.displayQuantity &&
            (TimeInForce.IOC == order.timeInForce || other == order.timeInForce);
    }

    private static boolean isConditionalAllowed(final PlaceOrder order, final int featureLevel)
    {
        if (NULL_VALUE == order.stopPrice)
        {
            return false;
        }
        if (OrderType.STOP_LOSS_LIMIT == order.orderType || OrderType.TAKE_PROFIT_LIMIT == order.orderType)
        {
            return hasPriceAndQuantity(order) &&
                (NULL_VALUE == order.displayQuantity || (rests(order) && Feature.ICEBERG_STOPS.isOn(featureLevel)));
        }
        final boolean hasQuantity = NULL_VALUE != order.quantity;
        final boolean hasQuoteQuantity = NULL_VALUE != order.quoteQuantity;
        return NULL_VALUE == order.price && NULL_VALUE == order.displayQuantity && hasQuantity != hasQuoteQuantity &&
            (hasQuantity || Side.BUY == order.side) &&
            (TimeInForce.GTC == order.timeInForce || TimeInForce.IOC == order.timeInForce);
    }

    /** Whether an order that {@link #isAllowed} accepts may also replace another order. */
    static boolean isAllowedAsReplacement(final PlaceOrder command)
    {
        return !command.isPegged() && (command.continuesChain() || fitsReplacedEvent(command));
    }

    /** Whether the OrderReplaced event can describe this order. The event has no expiry and no display quantity. */
    static boolean fitsReplacedEvent(final PlaceOrder command)
    {
        return TimeInForce.GTD != command.timeInForce && NULL_VALUE == command.displayQuantity;
    }
}
