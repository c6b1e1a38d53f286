package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.order.CancelReplaceResource;
import io.lockstep.gateway.api.order.OrderParams;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.fix.FixFields;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.order.OrderTranslator.Route;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;

import java.util.concurrent.TimeUnit;

import static io.lockstep.gateway.fix.order.OrderTags.CASH_ORDER_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.EXPIRE_TIME;
import static io.lockstep.gateway.fix.order.OrderTags.MAX_FLOOR;
import static io.lockstep.gateway.fix.order.OrderTags.ORDER_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.ORD_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.PRICE;
import static io.lockstep.gateway.fix.order.OrderTags.SELF_TRADE_PREVENTION_MODE;
import static io.lockstep.gateway.fix.order.OrderTags.STOP_PX;
import static io.lockstep.gateway.fix.order.OrderTags.SYMBOL;

/**
 * Chooses the command for an OrderCancelReplaceRequest. A smaller quantity is an amendment, which keeps the order and
 * its priority. Any other change replaces the order by a new one for the unfilled rest. OrderQty is the total of
 * the whole chain of replacements. Stateless.
 */
final class OrderChangePlanner
{
    /** How the exchange handles a fill that races with a replacement. It depends on the feature level. */
    enum RacingFill
    {
        MISSED, REJECTED, SUBTRACTED
    }

    private OrderChangePlanner()
    {
    }

    static boolean isOpen(final OrderInfo order)
    {
        return null != order && CloseReason.NONE == order.closeReason() && OrderStatus.FILLED != order.status();
    }

    /**
     * Throws if the change is impossible.
     *
     * @param old null if there is no such order.
     */
    static Route routeOf(
        final FixFields request, final OrderInfo old, final ReferenceData data, final RacingFill racingFill)
    {
        if (!isOpen(old))
        {
            throw RejectCodeMapper.errorOf(
                RejectCode.UNKNOWN_ORDER, RejectCodeMapper.Request.CANCEL,
                "no open order is known as " + request.required(OrderTags.ORIG_CL_ORD_ID));
        }
        final Instrument instrument = data.instrument(old.instrumentId());
        if (!instrument.equals(data.instrument(request.required(SYMBOL))) ||
            !old.side().name().equals(OrderTranslator.sideOf(request)))
        {
            throw unsupported("Symbol (55) and Side (54) must stay " + instrument.compactSymbol() + ' ' + old.side());
        }
        final Params params = new Params();
        params.add("quantity", request.required(ORDER_QTY));
        final long earlier = old.extras().earlierFilledQuantity();
        final long filled = earlier + old.cumQuantity();
        final long quantity = OrderParams.quantity(params, "quantity", instrument) - earlier;
        final int scale = instrument.quantityScale();
        if (quantity <= old.cumQuantity())
        {
            if (RacingFill.SUBTRACTED != racingFill || 0 == filled)
            {
                throw unsupported("OrderQty (38) must exceed CumQty " + Decimals.toText(filled, scale) + ", not " +
                    request.required(ORDER_QTY));
            }
            return cancelOfRest(request, old, instrument);
        }
        if (quantity < old.quantity() && keepsTerms(request, old, instrument))
        {
            return OrderTranslator.amend(request, old, Decimals.toText(quantity, scale));
        }

        requireReplaceable(request, old, instrument, racingFill);
        if (RacingFill.SUBTRACTED == racingFill)
        {
            final Route route = replacement(request, old, request.required(ORDER_QTY));
            route.params().add(CancelReplaceResource.CONTINUES_CHAIN, timeInForceOf(request, old));
            return route;
        }
        final Route route = replacement(request, old, Decimals.toText(quantity - old.cumQuantity(), scale));
        route.params().add(CancelReplaceResource.CHAIN_FILLED_QUANTITY, Long.toString(filled));
        return route;
    }

    private static void requireReplaceable(
        final FixFields request, final OrderInfo old, final Instrument instrument, final RacingFill racingFill)
    {
        if (old.isConditional() || !"2".equals(request.required(ORD_TYPE)))
        {
            throw unsupported("a stop order can only get a smaller OrderQty (38), and a limit order stays one");
        }
        if (!keepsExpiryAndDisplay(request, old, instrument))
        {
            throw unsupported("ExpireTime (126) and MaxFloor (111) cannot change");
        }
        if (RacingFill.MISSED == racingFill)
        {
            throw unsupported("below feature level 7 an order can only get a smaller OrderQty (38)");
        }
        final String timeInForce = timeInForceOf(request, old);
        if (RacingFill.REJECTED == racingFill &&
            ("GTD".equals(timeInForce) || ("GTC".equals(timeInForce) && OrderInfo.NONE != old.displayQuantity())))
        {
            throw unsupported("below feature level 8 an iceberg or a GTD order can only get a smaller OrderQty (38)");
        }
    }

    /**
     * Builds a replace request that only cancels the order's remainder. Nothing will be placed, so the new terms only
     * have to be well-formed.
     */
    private static Route cancelOfRest(final FixFields request, final OrderInfo old, final Instrument instrument)
    {
        final Route route = OrderTranslator.replace(request, old, request.required(ORDER_QTY));
        route.params().add("type", OrderType.LIMIT_MAKER.name());
        route.params().add("price", Decimals.toText(old.price(), instrument.priceScale()));
        route.params().add(CancelReplaceResource.CONTINUES_CHAIN, "GTC");
        route.params().markAsCancel();
        return route;
    }

    /** The exchange takes the expiry and the display quantity from the old order. */
    private static Route replacement(final FixFields request, final OrderInfo old, final String quantity)
    {
        final Route route = OrderTranslator.replace(request, old, quantity);
        final OrderType type = OrderTranslator.typeOf(request, FixProfile.PLAIN);
        final String timeInForce = timeInForceOf(request, old).replace("GTD", "GTC");
        route.params().add("type", type.name());
        if (OrderType.LIMIT == type || !"GTC".equals(timeInForce))
        {
            route.params().add("timeInForce", timeInForce);
        }
        OrderTranslator.copy(request, PRICE, route.params(), "price");
        OrderTranslator.copy(request, STOP_PX, route.params(), "stopPrice");
        OrderTranslator.copy(request, CASH_ORDER_QTY, route.params(), "quoteOrderQty");
        return route;
    }

    /** A request without the field keeps the order's. */
    private static String timeInForceOf(final FixFields request, final OrderInfo old)
    {
        return request.has(OrderTags.TIME_IN_FORCE) ?
            OrderTranslator.timeInForceOf(request, OrderType.LIMIT, FixProfile.PLAIN) : old.timeInForce().name();
    }

    private static boolean keepsTerms(final FixFields request, final OrderInfo old, final Instrument instrument)
    {
        final OrderType type = OrderTranslator.typeOf(request, FixProfile.PLAIN);
        final boolean keepsTimeInForce = timeInForceOf(request, old).equals(old.timeInForce().name()) ||
            (OrderInfo.NONE == old.price() && null == OrderTranslator.timeInForceOf(request, type, FixProfile.PLAIN));
        return type == old.orderType() && keepsTimeInForce && !request.has(CASH_ORDER_QTY) &&
            (!request.has(SELF_TRADE_PREVENTION_MODE) ||
            request.required(SELF_TRADE_PREVENTION_MODE).equals(ReportWriter.selfTradeModeOf(old))) &&
            isEqual(request, PRICE, old.price(), instrument.priceScale()) &&
            isEqual(request, STOP_PX, old.stopPrice(), instrument.priceScale()) &&
            keepsExpiryAndDisplay(request, old, instrument);
    }

    private static boolean keepsExpiryAndDisplay(
        final FixFields request, final OrderInfo old, final Instrument instrument)
    {
        final boolean keepsExpiry = !request.has(EXPIRE_TIME) || ("GTD".equals(timeInForceOf(request, old)) &&
            TimeUnit.MICROSECONDS.toNanos(request.timeUs(EXPIRE_TIME)) == old.expireTimeNs());
        return keepsExpiry &&
            (!request.has(MAX_FLOOR) || isEqual(request, MAX_FLOOR, old.displayQuantity(), instrument.quantityScale()));
    }

    private static boolean isEqual(final FixFields request, final int tag, final long mantissa, final int scale)
    {
        return OrderInfo.NONE == mantissa ? !request.has(tag) :
            request.has(tag) && mantissa == Decimals.parse(request.required(tag), scale);
    }

    private static ApiException unsupported(final String rule)
    {
        return RejectCodeMapper.errorOf(RejectCode.INVALID_COMBINATION, RejectCodeMapper.Request.COMMAND, rule);
    }
}
