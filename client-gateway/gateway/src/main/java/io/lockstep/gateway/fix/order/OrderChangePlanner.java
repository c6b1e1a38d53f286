package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.api.Params;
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
    private OrderChangePlanner()
    {
    }

    /**
     * Throws if the change is impossible.
     *
     * @param old null if there is no such order.
     * @param isGuarded whether the exchange rejects a replacement that has missed a fill.
     */
    static Route routeOf(
        final FixFields request,
        final OrderIdentifier name,
        final OrderInfo old,
        final ReferenceData data,
        final boolean isGuarded)
    {
        if (null == old || CloseReason.NONE != old.closeReason() || OrderStatus.FILLED == old.status())
        {
            throw RejectCodeMapper.errorOf(
                RejectCode.UNKNOWN_ORDER, RejectCodeMapper.Request.CANCEL,
                "no open order is known as " + name.clientOrderId());
        }
        name.requireNames(old, RejectCodeMapper.Request.CANCEL);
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
            throw unsupported("OrderQty (38) must exceed CumQty " + Decimals.toText(filled, scale) + ", not " +
                request.required(ORDER_QTY));
        }
        if (quantity < old.quantity() && keepsTerms(request, old, instrument))
        {
            return OrderTranslator.amend(request, FixProfile.PLAIN, Decimals.toText(quantity, scale));
        }
        if (old.isConditional() || !"2".equals(request.required(ORD_TYPE)) || request.has(EXPIRE_TIME) ||
            request.has(MAX_FLOOR))
        {
            throw unsupported("a stop order, an iceberg or a GTD order can only get a smaller OrderQty (38)");
        }
        if (!isGuarded)
        {
            throw unsupported("below feature level 7 an order can only get a smaller OrderQty (38)");
        }
        return OrderTranslator.replace(request, old, Decimals.toText(quantity - old.cumQuantity(), scale), filled);
    }

    private static boolean keepsTerms(final FixFields request, final OrderInfo old, final Instrument instrument)
    {
        final OrderType type = OrderTranslator.typeOf(request, FixProfile.PLAIN);
        final String timeInForce = OrderTranslator.timeInForceOf(request, type, FixProfile.PLAIN);
        final long expireTimeNs =
            request.has(EXPIRE_TIME) ? TimeUnit.MICROSECONDS.toNanos(request.timeUs(EXPIRE_TIME)) : OrderInfo.NONE;
        return type == old.orderType() && (null == timeInForce || timeInForce.equals(old.timeInForce().name())) &&
            expireTimeNs == old.expireTimeNs() && !request.has(CASH_ORDER_QTY) &&
            (!request.has(SELF_TRADE_PREVENTION_MODE) ||
            request.required(SELF_TRADE_PREVENTION_MODE).equals(ReportWriter.selfTradeModeOf(old))) &&
            isEqual(request, PRICE, old.price(), instrument.priceScale()) &&
            isEqual(request, STOP_PX, old.stopPrice(), instrument.priceScale()) &&
            isEqual(request, MAX_FLOOR, old.displayQuantity(), instrument.quantityScale());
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
