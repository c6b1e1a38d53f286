package io.lockstep.gateway.api.order;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Parses Binance's order parameters strictly: each order type has mandatory, optional and forbidden ones. The exchange
 * validates the values. Thread-safe.
 */
public final class OrderParams
{
    public static final int MIN_TRAILING_DELTA = 10;
    public static final int MAX_TRAILING_DELTA = 2_000;
    private static final List<OrderJsonWriter.Detail> DETAILS = List.of(OrderJsonWriter.Detail.values());
    private static final int NOT_TRAILING = -1;
    private static final Map<String, Side> SIDES = Map.of("BUY", Side.BUY, "SELL", Side.SELL);
    private static final Map<String, OrderType> TYPES = Map.of(
        "LIMIT", OrderType.LIMIT,
        "MARKET", OrderType.MARKET,
        "LIMIT_MAKER", OrderType.LIMIT_MAKER,
        "STOP_LOSS", OrderType.STOP_LOSS,
        "STOP_LOSS_LIMIT", OrderType.STOP_LOSS_LIMIT,
        "TAKE_PROFIT", OrderType.TAKE_PROFIT,
        "TAKE_PROFIT_LIMIT", OrderType.TAKE_PROFIT_LIMIT);
    private static final Map<String, TimeInForce> TIMES = Map.of(
        "GTC", TimeInForce.GTC, "IOC", TimeInForce.IOC, "FOK", TimeInForce.FOK, "GTD", TimeInForce.GTD);
    private static final Map<String, SelfTradePrevention> SELF_TRADE_MODES = Map.of(
        "NONE", SelfTradePrevention.NONE,
        "EXPIRE_TAKER", SelfTradePrevention.EXPIRE_TAKER,
        "EXPIRE_MAKER", SelfTradePrevention.EXPIRE_MAKER,
        "EXPIRE_BOTH", SelfTradePrevention.EXPIRE_BOTH,
        "DECREMENT", SelfTradePrevention.DECREMENT,
        // Binance's TRANSFER equals DECREMENT within one account, and this exchange has no trade groups that span
        // accounts.
        "TRANSFER", SelfTradePrevention.DECREMENT);
    private static final long MAX_ID = (1L << 53) - 1;

    private final ClientOrderIdGenerator clientOrderIds;

    public OrderParams(final ClientOrderIdGenerator clientOrderIds)
    {
        this.clientOrderIds = clientOrderIds;
    }

    static OrderIdentifier orderName(final Params params, final String idName, final String clientIdName)
    {
        final OrderIdentifier name = new OrderIdentifier(
            params.optionalLong(idName, 1, MAX_ID, OrderInfo.NONE), params.optionalRequestId(clientIdName));
        if (OrderInfo.NONE == name.orderId() && null == name.clientOrderId())
        {
            throw unnamed(idName, clientIdName);
        }
        return name;
    }

    /**
     * The client id of a cancel or an amendment, or null. Binance generates one if none is sent. Here it is derived
     * from the signed bytes, so that every copy of the request gets the same id.
     */
    static String changeId(final HttpCall call, final String name)
    {
        final String given = call.params().optionalRequestId(name);

        return null != given || !call.dialect().namesEveryChange() ? given :
            "lk" + Long.toUnsignedString(call.requestKey(name).high(), Character.MAX_RADIX);
    }

    /** The error when neither id was sent. */
    static ApiException unnamed(final String idName, final String clientIdName)
    {
        return ApiErrors.badRequest(
            -1102, "Param '" + clientIdName + "' or '" + idName + "' must be sent, but both were empty/null!",
            idName + " or " + clientIdName + ": required");
    }

    NewOrder newOrder(final HttpCall call, final Instrument instrument)
    {
        final Params params = call.params();
        final OrderRequest order = new OrderRequest()
            .accountId(call.accountId())
            .instrumentId(instrument.instrumentId())
            .side(side(params, "side"))
            .orderType(type(params, "type"));
        // Each type parses its own terms, and returns the trailing stop's distance or 0.
        final int trailingDelta = switch (order.orderType())
        {
            case MARKET -> market(call, instrument, order);
            case LIMIT, LIMIT_MAKER -> limit(params, instrument, order);
            case STOP_LOSS_LIMIT, TAKE_PROFIT_LIMIT -> conditionalLimit(params, instrument, order);
            default -> conditionalMarket(params, instrument, order);
        };
        OrderOptionParams.SINGLE.addTo(order, params);
        return new NewOrder(order.clientOrderId(clientOrderId(params)), trailingDelta, false);
    }

    static boolean hasLimit(final OrderType type)
    {
        return OrderType.MARKET != type && OrderType.STOP_LOSS != type && OrderType.TAKE_PROFIT != type;
    }

    static void requireEither(final Params params, final String name, final String other)
    {
        if (!params.has(name) && !params.has(other))
        {
            throw ApiErrors.mandatory(name).forBinanceKeys(-1102, unnamed(other, name).getMessage());
        }
    }

    static Side side(final Params params, final String name)
    {
        return choice(name, params.mandatoryEnum(name), SIDES, -1117, "Invalid side.");
    }

    static OrderType type(final Params params, final String name)
    {
        return choice(name, params.mandatoryEnum(name), TYPES, -1116, "Invalid orderType.");
    }

    private static int limit(final Params params, final Instrument instrument, final OrderRequest order)
    {
        final TimeInForce timeInForce =
            OrderType.LIMIT == order.orderType() ? mandatoryTimeInForce(params) : makerTime(params);
        order.timeInForce(timeInForce).expireTimeNs(expireTimeNs(params, timeInForce));
        forbid(params, "quoteOrderQty", "only an order without a limit price takes it");
        forbid(params, "stopPrice", "only a STOP_LOSS or TAKE_PROFIT order takes it");
        forbid(params, "trailingDelta", "only a STOP_LOSS or TAKE_PROFIT order takes it");
        order.quantity(quantity(params, "quantity", instrument))
            .selfTradePrevention(selfTradePrevention(params))
            .price(OrderOptionParams.SINGLE.price(params, "price", instrument))
            .displayQuantity(display(params, instrument, timeInForce, order.quantity()));
        return 0;
    }

    private static int market(final HttpCall call, final Instrument instrument, final OrderRequest order)
    {
        final Params params = call.params();
        for (final String name : new String[]{
            "price", "timeInForce", "stopPrice", "trailingDelta", "icebergQty", "goodTillDate"})
        {
            forbid(params, name, "a MARKET order takes none");
        }
        final boolean isByQuoteOnly = params.has("quoteOrderQty") && !params.has("quantity");
        requireEither(params, "quantity", "quoteOrderQty");
        // Binance reports market orders as GTC. The exchange treats GTC without a limit price as IOC, but does not
        // accept GTC on an order that has both a quantity and a quote cap.
        final boolean isGtc =
            call.dialect().reportsMarketOrderAsGtc() && (isByQuoteOnly || !params.has("quoteOrderQty"));
        order.timeInForce(isGtc ? TimeInForce.GTC : TimeInForce.IOC)
            .selfTradePrevention(selfTradePrevention(params))
            .quantity(isByQuoteOnly ? OrderInfo.NONE : quantity(params, "quantity", instrument))
            .quoteQuantity(params.optionalDecimal("quoteOrderQty", instrument.quote().scale(), OrderInfo.NONE));
        return 0;
    }

    private static int conditionalLimit(final Params params, final Instrument instrument, final OrderRequest order)
    {
        final TimeInForce timeInForce = mandatoryTimeInForce(params);
        order.timeInForce(timeInForce).expireTimeNs(expireTimeNs(params, timeInForce));
        forbid(params, "quoteOrderQty", "only an order without a limit price takes it");
        final int trailingDelta = trailingDelta(params, "trailingDelta");
        order.selfTradePrevention(selfTradePrevention(params))
            .price(OrderOptionParams.SINGLE.price(params, "price", instrument))
            .quantity(quantity(params, "quantity", instrument))
            .stopPrice(stopPrice(params, instrument, trailingDelta))
            .displayQuantity(display(params, instrument, timeInForce, order.quantity()));

        return trailingDelta;
    }

    private static int conditionalMarket(final Params params, final Instrument instrument, final OrderRequest order)
    {
        for (final String name : new String[]{"price", "timeInForce", "icebergQty", "goodTillDate"})
        {
            forbid(params, name, "a " + order.orderType() + " order takes none");
        }
        final int trailingDelta = trailingDelta(params, "trailingDelta");
        final boolean isByQuote = params.has("quoteOrderQty");
        if (isByQuote)
        {
            if (Side.SELL == order.side())
            {
                throw ApiErrors.notRequired("quoteOrderQty", "a " + order.orderType() + " SELL goes by quantity");
            }
            forbid(params, "quantity", "send quantity or quoteOrderQty");
        }
        order.selfTradePrevention(selfTradePrevention(params))
            .quantity(isByQuote ? OrderInfo.NONE : quantity(params, "quantity", instrument))
            .quoteQuantity(
                isByQuote ? params.mandatoryDecimal("quoteOrderQty", instrument.quote().scale()) : OrderInfo.NONE)
            .stopPrice(stopPrice(params, instrument, trailingDelta));
        return trailingDelta;
    }

    /** The distance of a trailing stop in basis points, or 0 for any other order. */
    static int trailingDelta(final Params params, final String name)
    {
        final int delta = (int)params.optionalLong(name, 0, Integer.MAX_VALUE, NOT_TRAILING);
        if (NOT_TRAILING == delta)
        {
            return 0;
        }
        if (delta < MIN_TRAILING_DELTA || delta > MAX_TRAILING_DELTA)
        {
            throw ApiErrors.filterFailure("TRAILING_DELTA", name + ": " + delta + " is not within " +
                MIN_TRAILING_DELTA + " to " + MAX_TRAILING_DELTA);
        }
        forbid(params, "goodTillDate", "an order with trailingDelta takes none");
        forbid(params, "quoteOrderQty", "an order with trailingDelta goes by quantity");
        return delta;
    }

    /** A trailing stop needs no stop price. */
    private static long stopPrice(final Params params, final Instrument instrument, final int trailingDelta)
    {
        requireEither(params, "stopPrice", "trailingDelta");

        return 0 == trailingDelta || params.has("stopPrice") ? price(params, "stopPrice", instrument) :
            OrderInfo.NONE;
    }

    /** A mandatory price. More decimals than the market has count as a tick size violation. */
    public static long price(final Params params, final String name, final Instrument instrument)
    {
        rejectFraction(
            params, name, instrument.priceScale(), instrument.quote().scale(), "PRICE_FILTER",
            "tickSize " + Decimals.toText(instrument.tickSize(), instrument.priceScale()));
        return params.mandatoryDecimal(name, instrument.priceScale());
    }

    /** A mandatory quantity. More decimals than the market has count as a step size violation. */
    public static long quantity(final Params params, final String name, final Instrument instrument)
    {
        rejectFraction(
            params, name, instrument.quantityScale(), instrument.base().scale(), "LOT_SIZE",
            "stepSize " + Decimals.toText(instrument.lotSize(), instrument.quantityScale()));
        return params.mandatoryDecimal(name, instrument.quantityScale());
    }

    /**
     * Throws a filter failure for a value with more decimals than the market allows. A value with more decimals than
     * even the asset has is left to the caller, because Binance reports that as "too much precision".
     */
    private static void rejectFraction(
        final Params params,
        final String name,
        final int scale,
        final int assetScale,
        final String filter,
        final String step)
    {
        final String given = params.mandatory(name);
        if (Decimals.TOO_PRECISE == Decimals.parse(given, scale) &&
            Decimals.TOO_PRECISE != Decimals.parse(given, Math.max(scale, assetScale)))
        {
            throw ApiErrors.filterFailure(filter, name + ": " + given + " is not a multiple of " + step);
        }
    }

    private static TimeInForce mandatoryTimeInForce(final Params params)
    {
        return timeInForce(params, "timeInForce");
    }

    static TimeInForce timeInForce(final Params params, final String name)
    {
        return choice(name, params.mandatoryEnum(name), TIMES, -1115, "Invalid timeInForce.");
    }

    /** Binance's LIMIT_MAKER takes no time in force. This exchange also accepts GTD. */
    private static TimeInForce makerTime(final Params params)
    {
        if (!params.has("timeInForce"))
        {
            return TimeInForce.GTC;
        }
        final TimeInForce timeInForce = mandatoryTimeInForce(params);
        if (TimeInForce.GTD != timeInForce)
        {
            throw ApiErrors.notRequired(
                "timeInForce", "a LIMIT_MAKER order stands until it is cancelled, or with GTD until goodTillDate");
        }
        return timeInForce;
    }

    private static long expireTimeNs(final Params params, final TimeInForce timeInForce)
    {
        if (TimeInForce.GTD == timeInForce)
        {
            return params.mandatoryTimeNs("goodTillDate");
        }
        forbid(params, "goodTillDate", "only with timeInForce GTD");
        return OrderInfo.NONE;
    }

    private static long display(
        final Params params, final Instrument instrument, final TimeInForce timeInForce, final long quantity)
    {
        if (!params.has("icebergQty"))
        {
            return OrderInfo.NONE;
        }
        if (TimeInForce.GTC != timeInForce && TimeInForce.GTD != timeInForce)
        {
            throw ApiErrors.notRequired("icebergQty", "only with timeInForce GTC or GTD")
                .forBinanceKeys(-2010, "Unsupported order combination");
        }
        return display(params, "icebergQty", instrument, quantity);
    }

    static long display(final Params params, final String name, final Instrument instrument, final long quantity)
    {
        final long display = quantity(params, name, instrument);
        if (display <= 0 || display >= quantity)
        {
            final ApiException error = ApiErrors.invalid(name, "must be more than 0 and less than quantity");

            throw display <= 0 ? error : error.forBinanceKeys(-2010, "IcebergQty exceeds QTY.");
        }
        return display;
    }

    private String clientOrderId(final Params params)
    {
        final String given = params.optionalRequestId("newClientOrderId");
        return null == given ? clientOrderIds.next() : given;
    }

    /**
     * Parses {@code newOrderRespType}, whose default depends on the order type. {@code type} is null for an order list.
     */
    static OrderJsonWriter.Detail detail(final Params params, final OrderType type)
    {
        final OrderJsonWriter.Detail usual = null == type ? OrderJsonWriter.Detail.RESULT :
            OrderType.LIMIT == type || OrderType.MARKET == type ?
            OrderJsonWriter.Detail.FULL : OrderJsonWriter.Detail.ACK;
        return params.optionalChoice("newOrderRespType", DETAILS, usual,
            () -> ApiErrors.invalid("newOrderRespType", "must be ACK, RESULT or FULL"));
    }

    static SelfTradePrevention selfTradePrevention(final Params params)
    {
        final String given = params.optionalEnum("selfTradePreventionMode");
        return null == given ? SelfTradePrevention.NULL_VAL : choice(
            "selfTradePreventionMode", given, SELF_TRADE_MODES, -1130,
            "Data sent for parameter 'selfTradePreventionMode' is not valid.");
    }

    static void forbid(final Params params, final String name, final String rule)
    {
        if (params.has(name))
        {
            throw ApiErrors.notRequired(name, rule);
        }
    }

    static <T> T choice(
        final String name,
        final String given,
        final Map<String, T> choices,
        final int code,
        final String message)
    {
        final T choice = choices.get(given);
        if (null == choice)
        {
            throw ApiErrors.badRequest(code, message, name + ": must be one of " + new TreeSet<>(choices.keySet()));
        }
        return choice;
    }
}
