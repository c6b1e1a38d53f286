package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.fix.FixFields;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixRejectException;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.order.OrderField;

import java.util.Map;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

import static io.lockstep.gateway.fix.order.OrderTags.CANCEL_AND_NEW_MODE;
import static io.lockstep.gateway.fix.order.OrderTags.CANCEL_CL_ORD_ID;
import static io.lockstep.gateway.fix.order.OrderTags.CANCEL_RESTRICTIONS;
import static io.lockstep.gateway.fix.order.OrderTags.CASH_ORDER_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.CL_ORD_ID;
import static io.lockstep.gateway.fix.order.OrderTags.EXEC_INST;
import static io.lockstep.gateway.fix.order.OrderTags.EXPIRE_TIME;
import static io.lockstep.gateway.fix.order.OrderTags.LIST_ID;
import static io.lockstep.gateway.fix.order.OrderTags.MAX_FLOOR;
import static io.lockstep.gateway.fix.order.OrderTags.ORDER_ID;
import static io.lockstep.gateway.fix.order.OrderTags.ORDER_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.ORDER_RATE_LIMIT_EXCEEDED_MODE;
import static io.lockstep.gateway.fix.order.OrderTags.ORD_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.ORIG_CL_LIST_ID;
import static io.lockstep.gateway.fix.order.OrderTags.ORIG_CL_ORD_ID;
import static io.lockstep.gateway.fix.order.OrderTags.PEG_OFFSET_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.PEG_OFFSET_VALUE;
import static io.lockstep.gateway.fix.order.OrderTags.PEG_PRICE_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.PRICE;
import static io.lockstep.gateway.fix.order.OrderTags.SELF_TRADE_PREVENTION_MODE;
import static io.lockstep.gateway.fix.order.OrderTags.SIDE;
import static io.lockstep.gateway.fix.order.OrderTags.SOR;
import static io.lockstep.gateway.fix.order.OrderTags.STOP_PX;
import static io.lockstep.gateway.fix.order.OrderTags.SYMBOL;
import static io.lockstep.gateway.fix.order.OrderTags.TIME_IN_FORCE;
import static io.lockstep.gateway.fix.order.OrderTags.TRIGGER_PRICE;
import static io.lockstep.gateway.fix.order.OrderTags.TRIGGER_PRICE_DIRECTION;
import static io.lockstep.gateway.fix.order.OrderTags.TRIGGER_TRAILING_DELTA_BIPS;

/**
 * Translates FIX fields into the parameters of the HTTP routes, whose handlers validate them. The dictionary has
 * checked formats and listed values. Stateless.
 */
final class OrderTranslator
{
    private static final Map<String, String> SIDES = Map.of("1", "BUY", "2", "SELL");
    /** There is no trading day, so a day order is good till cancelled. */
    private static final Map<String, String> TIMES = Map.of("0", "GTC", "1", "GTC", "3", "IOC", "4", "FOK", "6", "GTD");
    private static final Map<String, String> SELF_TRADE_MODES = Map.of(
        "1", "NONE", "2", "EXPIRE_TAKER", "3", "EXPIRE_MAKER", "4", "EXPIRE_BOTH", "5", "DECREMENT", "6", "TRANSFER");
    private static final Map<String, String> PEGS = Map.of("4", "MARKET_PEG", "5", "PRIMARY_PEG");
    private static final Map<String, String> RESTRICTIONS = Map.of("1", "ONLY_NEW", "2", "ONLY_PARTIALLY_FILLED");
    private static final Map<String, String> REPLACE_MODES = Map.of("1", "STOP_ON_FAILURE", "2", "ALLOW_FAILURE");
    private static final Map<String, String> LIMIT_MODES = Map.of("1", "DO_NOTHING", "2", "CANCEL_ONLY");
    private static final String ORDER = "/api/v3/order";

    /** A request to an HTTP route. */
    record Route(String method, String path, Params params, boolean waivesDialect)
    {
        Route(final String method, final String path, final Params params)
        {
            this(method, path, params, false);
        }
    }

    private OrderTranslator()
    {
    }

    static Route newOrder(final FixFields order, final FixProfile profile)
    {
        final Params params = orderParams(order, profile, order.optional(ORDER_QTY));
        // The session's fills come from the events.
        params.add("newOrderRespType", "ACK");
        return new Route("POST", ORDER, params);
    }

    static Route cancel(final FixFields cancel)
    {
        final Params params = withSymbol(cancel);
        copy(cancel, CL_ORD_ID, params, "newClientOrderId");
        copy(cancel, LIST_ID, params, "orderListId");
        copy(cancel, ORIG_CL_LIST_ID, params, "listClientOrderId");
        copyChoice(cancel, CANCEL_RESTRICTIONS, RESTRICTIONS, params, "cancelRestrictions");
        addIds(cancel, params, "orderId", "origClientOrderId");
        return new Route("DELETE", isOfList(cancel) ? "/api/v3/orderList" : ORDER, params);
    }

    private static boolean isOfList(final FixFields cancel)
    {
        return cancel.has(LIST_ID) || cancel.has(ORIG_CL_LIST_ID);
    }

    /** Whether the handler sends the cancel at once, without a query before it. */
    static boolean isDirectCancel(final FixFields cancel)
    {
        return !cancel.has(CANCEL_RESTRICTIONS) && !(cancel.has(LIST_ID) && cancel.has(ORIG_CL_LIST_ID)) &&
            !(null != orderIdOf(cancel) && cancel.has(ORIG_CL_ORD_ID));
    }

    static Route cancelAndNew(final FixFields request)
    {
        final Params params = orderParams(request, FixProfile.BINANCE, request.optional(ORDER_QTY));
        addIds(request, params, "cancelOrderId", "cancelOrigClientOrderId");
        params.add("cancelNewClientOrderId", cancelIdOf(request));
        copyChoice(request, CANCEL_AND_NEW_MODE, REPLACE_MODES, params, "cancelReplaceMode");
        copyChoice(request, ORDER_RATE_LIMIT_EXCEEDED_MODE, LIMIT_MODES, params, "orderRateLimitExceededMode");
        copyChoice(request, CANCEL_RESTRICTIONS, RESTRICTIONS, params, "cancelRestrictions");
        return new Route("POST", ORDER + "/cancelReplace", params);
    }

    /** The id under which the cancel of a request is reported. */
    static String cancelIdOf(final FixFields request)
    {
        return request.required(request.has(CANCEL_CL_ORD_ID) ? CANCEL_CL_ORD_ID : CL_ORD_ID);
    }

    /** Cancels the order that the request's ids have been resolved to. */
    static Route cancel(final FixFields cancel, final OrderIdentifier name)
    {
        final Params params = withSymbol(cancel);
        copy(cancel, CL_ORD_ID, params, "newClientOrderId");
        params.add("orderId", Long.toString(name.orderId()));
        add(params, "origClientOrderId", name.clientOrderId());
        return new Route("DELETE", ORDER, params);
    }

    /** One atomic command, so that a rejected replacement leaves the order as it is. The caller adds the terms. */
    static Route replace(final FixFields request, final OrderInfo old, final String quantity)
    {
        final Params params = withSymbol(request);
        params.add("side", sideOf(request));
        params.add("quantity", quantity);
        copy(request, CL_ORD_ID, params, "newClientOrderId");
        params.add("cancelOrderId", Long.toString(old.orderId()));
        params.add("cancelReplaceMode", "STOP_ON_FAILURE");
        addSelfTradeMode(request, params);
        if (!request.has(SELF_TRADE_PREVENTION_MODE))
        {
            params.add("selfTradePreventionMode", old.selfTradePrevention().name());
        }
        return new Route("POST", ORDER + "/cancelReplace", params, true);
    }

    /** @param old in the plain profile, the order that the request's ids have been resolved to; otherwise null. */
    static Route amend(final FixFields request, final OrderInfo old, final String quantity)
    {
        final Params params = withSymbol(request);
        if (null == old)
        {
            addIds(request, params, "orderId", "origClientOrderId");
        }
        else
        {
            params.add("orderId", Long.toString(old.orderId()));
        }
        copy(request, CL_ORD_ID, params, "newClientOrderId");
        add(params, "newQty", quantity);
        return new Route("PUT", ORDER + "/amend/keepPriority", params, null != old);
    }

    static Route query(final String symbol, final String orderId, final String clientOrderId)
    {
        final Params params = new Params();
        params.add("symbol", symbol);
        params.add(null == orderId ? "origClientOrderId" : "orderId", null == orderId ? clientOrderId : orderId);
        return new Route("GET", ORDER, params);
    }

    /** @param scopeTag the tag whose value is 1 for one symbol, and 7 for all symbols. */
    static Route openOrders(final String method, final FixFields request, final int scopeTag)
    {
        final boolean isOfSymbol = "1".equals(request.required(scopeTag));
        if (!isOfSymbol && request.has(SYMBOL))
        {
            throw FixRejectException.invalid(SYMBOL, "Symbol (55) is allowed only with " + scopeTag + "=1");
        }
        return new Route(method, "/api/v3/openOrders", isOfSymbol ? withSymbol(request) : new Params());
    }

    static Route orderCounts()
    {
        return new Route("GET", "/api/v3/rateLimit/order", new Params());
    }

    /** Null if there is none. A client that has not learnt the id yet may send NONE. */
    static String orderIdOf(final FixFields request)
    {
        final String orderId = request.optional(ORDER_ID);
        return ReportWriter.NO_ORDER_ID.equals(orderId) ? null : orderId;
    }

    private static void addIds(
        final FixFields request, final Params params, final String idName, final String clientIdName)
    {
        add(params, idName, orderIdOf(request));
        copy(request, ORIG_CL_ORD_ID, params, clientIdName);
    }

    static Params withSymbol(final FixFields request)
    {
        final Params params = new Params();
        params.add("symbol", request.required(SYMBOL));
        return params;
    }

    private static Params orderParams(final FixFields order, final FixProfile profile, final String quantity)
    {
        if (order.isSet(SOR))
        {
            throw FixRejectException.invalid(SOR, "SOR (25032) must be N: there is no smart order routing");
        }
        final Params params = withSymbol(order);
        params.add("side", sideOf(order));
        add(params, "quantity", quantity);
        copy(order, CL_ORD_ID, params, "newClientOrderId");
        addSelfTradeMode(order, params);
        addTerms(order, profile, params, "");
        return params;
    }

    static void addSelfTradeMode(final FixFields order, final Params params)
    {
        copyChoice(order, SELF_TRADE_PREVENTION_MODE, SELF_TRADE_MODES, params, "selfTradePreventionMode");
    }

    /** @param prefix of the parameter names of an order in a list; empty for a single order. */
    static void addTerms(final FixFields order, final FixProfile profile, final Params params, final String prefix)
    {
        final UnaryOperator<String> name = (single) ->
            prefix.isEmpty() ? single : prefix + Character.toUpperCase(single.charAt(0)) + single.substring(1);
        final OrderType type = typeOf(order, profile);
        params.add(name.apply("type"), type.name());
        add(params, name.apply("timeInForce"), timeInForceOf(order, type, profile));
        copy(order, PRICE, params, name.apply("price"));
        copy(order, FixProfile.PLAIN == profile ? STOP_PX : TRIGGER_PRICE, params, name.apply("stopPrice"));
        copy(order, CASH_ORDER_QTY, params, name.apply("quoteOrderQty"));
        copy(order, MAX_FLOOR, params, name.apply("icebergQty"));
        copy(order, TRIGGER_TRAILING_DELTA_BIPS, params, name.apply("trailingDelta"));
        OrderField.IN_FIX.forEach((field) -> copy(order, field.fixTag, params, name.apply(field.jsonName)));
        copyChoice(order, PEG_PRICE_TYPE, PEGS, params, name.apply("pegPriceType"));
        copyChoice(order, PEG_OFFSET_TYPE, Map.of("3", "PRICE_LEVEL"), params, name.apply("pegOffsetType"));
        copy(order, PEG_OFFSET_VALUE, params, name.apply("pegOffsetValue"));
        if (order.has(EXPIRE_TIME))
        {
            params.add(name.apply("goodTillDate"), Long.toString(order.timeUs(EXPIRE_TIME)));
        }
    }

    static String sideOf(final FixFields order)
    {
        return choice(order, SIDE, SIDES);
    }

    static OrderType typeOf(final FixFields order, final FixProfile profile)
    {
        final String code = order.required(ORD_TYPE);
        if ("P".equals(code))
        {
            order.required(PEG_PRICE_TYPE);
        }
        final boolean isStop = order.has(TRIGGER_PRICE) || order.has(TRIGGER_TRAILING_DELTA_BIPS);
        final OrderType type = switch ("P".equals(code) ? isStop ? "4" : "2" : code)
        {
            case "1" -> OrderType.MARKET;
            case "2" -> order.has(EXEC_INST) ? OrderType.LIMIT_MAKER : OrderType.LIMIT;
            case "3" -> isStopLoss(order, profile) ? OrderType.STOP_LOSS : OrderType.TAKE_PROFIT;
            case "4" -> isStopLoss(order, profile) ? OrderType.STOP_LOSS_LIMIT : OrderType.TAKE_PROFIT_LIMIT;
            default -> throw FixRejectException.invalid(ORD_TYPE, "OrdType (40) must be 1, 2, 3 or 4, not " + code);
        };
        if (order.has(EXEC_INST) && (OrderType.LIMIT_MAKER != type || !"6".equals(order.optional(EXEC_INST))))
        {
            throw FixRejectException.invalid(EXEC_INST, "ExecInst (18) must be 6, and only on a limit order");
        }
        return type;
    }

    /**
     * Whether the order is a stop loss rather than a take profit. Only a take profit that trails from the start may
     * omit the trigger direction.
     */
    private static boolean isStopLoss(final FixFields order, final FixProfile profile)
    {
        if (FixProfile.PLAIN == profile)
        {
            return true;
        }
        return (order.has(TRIGGER_PRICE) || order.has(TRIGGER_PRICE_DIRECTION)) &&
            "U".equals(order.required(TRIGGER_PRICE_DIRECTION)) == "BUY".equals(sideOf(order));
    }

    /** Null for a value that the order's type implies, because the route would reject it. */
    static String timeInForceOf(final FixFields order, final OrderType type, final FixProfile profile)
    {
        final String given = order.has(TIME_IN_FORCE) ? choice(order, TIME_IN_FORCE, TIMES) :
            FixProfile.PLAIN == profile ? "GTC" : null;
        return switch (type)
        {
            case MARKET, STOP_LOSS, TAKE_PROFIT -> "GTC".equals(given) || "IOC".equals(given) ? null : given;
            case LIMIT_MAKER -> "GTC".equals(given) ? null : given;
            default -> given;
        };
    }

    static void copy(final FixFields fields, final int tag, final Params params, final String name)
    {
        add(params, name, fields.optional(tag));
    }

    private static void copyChoice(
        final FixFields from, final int tag, final Map<String, String> choices, final Params params, final String name)
    {
        add(params, name, from.has(tag) ? choice(from, tag, choices) : null);
    }

    private static String choice(final FixFields fields, final int tag, final Map<String, String> choices)
    {
        final String choice = choices.get(fields.required(tag));
        if (null == choice)
        {
            throw FixRejectException.invalid(
                tag, "tag " + tag + " must be one of " + new TreeSet<>(choices.keySet()) + ", not " +
                fields.required(tag));
        }
        return choice;
    }

    private static void add(final Params params, final String name, final String value)
    {
        if (null != value)
        {
            params.add(name, value);
        }
    }
}
