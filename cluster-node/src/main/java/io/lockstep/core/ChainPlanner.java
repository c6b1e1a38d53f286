package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Plans the order for the unfilled rest of a chain, which is a series of orders that replace one another. The
 * replacement states the total quantity of the whole chain. The object is reused.
 */
final class ChainPlanner
{
    private final PlaceOrder rest = new PlaceOrder();

    ChainPlanner()
    {
        rest.options = new OrderFieldValues();
        rest.quoteQuantity = NULL_VALUE;
        rest.stopPrice = NULL_VALUE;
    }

    /** Whether the chain has already filled this positive total quantity, so that nothing is left to place. */
    static boolean isFilled(final long totalQuantity, final Order old)
    {
        return totalQuantity > 0 && totalQuantity - earlierQuantity(old) <= ownQuantity(old);
    }

    /** Whether the filled quantity that a replacement assumes differs from what the chain has filled by now. */
    static boolean hasMissedFill(final OrderFieldValues options, final Order old)
    {
        if (null == options || !options.has(OrderField.CHAIN_FILLED_QUANTITY))
        {
            return false;
        }
        final long stated = options.get(OrderField.CHAIN_FILLED_QUANTITY);
        return stated < earlierQuantity(old) || stated - earlierQuantity(old) != ownQuantity(old);
    }

    private static long earlierQuantity(final Order order)
    {
        return Math.max(0, order.fields().get(OrderField.CHAIN_FILLED_QUANTITY));
    }

    private static long ownQuantity(final Order order)
    {
        return order.instrument().quantity(order.cumLots());
    }

    /** The result of {@link #plan}. */
    PlaceOrder rest()
    {
        return rest;
    }

    /** The total must not be {@link #isFilled filled}. */
    RejectCode plan(final PlaceOrder total, final Order old)
    {
        if (total.quantity <= 0)
        {
            return RejectCode.INVALID_QUANTITY;
        }
        final long earlierAmount = 0 == earlierQuantity(old) ? 0 : old.fields().get(OrderField.CHAIN_FILLED_AMOUNT);
        if (earlierAmount > Long.MAX_VALUE - old.cumQuoteAmount())
        {
            return RejectCode.AMOUNT_OVERFLOW;
        }
        final long filledQuantity = earlierQuantity(old) + ownQuantity(old);
        final long chainOrderId = old.fields().get(OrderField.CHAIN_ORDER_ID);
        // The amount stays unknown if the chain traded before a replacement that did not record it.
        rest.options.set(old.fields()).dropChainTags()
            .set(OrderField.PEG_PRICE_TYPE, 0).set(OrderField.PEG_OFFSET, 0)
            .addAll(total.options)
            .set(OrderField.CHAIN_ORDER_ID, NULL_VALUE == chainOrderId ? old.orderId() : chainOrderId)
            .set(OrderField.CHAIN_FILLED_QUANTITY, filledQuantity)
            .set(OrderField.CHAIN_FILLED_AMOUNT,
                NULL_VALUE == earlierAmount ? NULL_VALUE : earlierAmount + old.cumQuoteAmount());
        if (total.options.has(OrderField.CONNECTION_ID))
        {
            rest.options.set(OrderField.SESSION_ID, NULL_VALUE);
        }

        final boolean isDated = TimeInForce.GTD == total.timeInForce;
        final boolean isIceberg = NULL_VALUE != old.displayLots() && (isDated || TimeInForce.GTC == total.timeInForce);
        rest.accountId = total.accountId;
        rest.instrumentId = total.instrumentId;
        rest.clientOrderId.set(total.clientOrderId);
        rest.requestTimeNs = total.requestTimeNs;
        rest.side = total.side;
        rest.orderType = total.orderType;
        rest.timeInForce = total.timeInForce;
        rest.selfTradePrevention = total.selfTradePrevention;
        rest.price = total.price;
        rest.quantity = total.quantity - filledQuantity;
        rest.expireTimeNs = isDated ? old.expireTimeNs() : NULL_VALUE;
        rest.displayQuantity = isIceberg ? old.instrument().quantity(old.displayLots()) : NULL_VALUE;
        return RejectCode.NONE;
    }
}
