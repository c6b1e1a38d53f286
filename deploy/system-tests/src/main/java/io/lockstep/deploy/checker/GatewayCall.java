package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A request mapped to a gateway route and its parameters. The mapping is deterministic, so copies of a request have
 * identical bytes.
 *
 * @param webSocketMethod null if the route exists only over HTTP.
 * @param parameters sorted by name.
 */
record GatewayCall(String httpMethod, String path, String webSocketMethod, Map<String, Object> parameters)
{
    private static final long RECV_WINDOW_MS = 60_000;

    static GatewayCall of(final Request request)
    {
        final Map<String, Object> parameters = new TreeMap<>();
        parameters.put("timestamp", request.timestampMs());
        parameters.put("recvWindow", RECV_WINDOW_MS);
        final Action action = request.actions().get(0);
        if (action instanceof Action.Money money)
        {
            return new GatewayCall("POST", "/api/v1/" + money(money, parameters), null, parameters);
        }
        final String[] route = route(request, action, parameters).split(" ");
        return new GatewayCall(route[0], "/api/v3/" + route[1], route.length > 2 ? route[2] : null, parameters);
    }

    /** Fills in the parameters, and returns HTTP method, path and WebSocket method, separated by spaces. */
    private static String route(final Request request, final Action action, final Map<String, Object> into)
    {
        final Request.Target target = request.target();
        if (RequestKind.BATCH_PLACE != request.kind() && RequestKind.READ_BALANCES != request.kind())
        {
            into.put("symbol", Markets.symbol(instrumentId(action)));
        }
        switch (request.kind())
        {
            case CANCEL, READ_ORDER:
                name(target, "orderId", "origClientOrderId", into);
                return RequestKind.CANCEL == request.kind() ? "DELETE order order.cancel" : "GET order order.status";
            case CANCEL_LIST:
                name(target, "orderListId", "listClientOrderId", into);
                return "DELETE orderList orderList.cancel";
            case REPLACE, CANCEL_THEN_PLACE:
                name(target, "cancelOrderId", "cancelOrigClientOrderId", into);
                into.put(
                    "cancelReplaceMode", RequestKind.REPLACE == request.kind() ? "STOP_ON_FAILURE" : "ALLOW_FAILURE");
                order(request.actions().get(request.actions().size() - 1), into);
                return "POST order/cancelReplace order.cancelReplace";
            case AMEND, AMEND_AND_RENAME:
                name(target, "orderId", "origClientOrderId", into);
                into.put("newQty", ((Action.Amend)action).quantity());
                putGiven("newClientOrderId", ((Action.Amend)action).newId(), into);
                return "PUT order/amend/keepPriority order.amend.keepPriority";
            case OCO, OTO, OTOCO:
                list((Action.PlaceList)action, into);
                final String type = request.kind().name().toLowerCase(Locale.ROOT);
                return "POST orderList/" + type + " orderList.place." + type;
            case BATCH_PLACE:
                into.put("batchOrders", jsonList(request, (each) -> json(order(each, new TreeMap<>()))));
                return "POST batchOrders";
            case BATCH_CANCEL:
                into.put("origClientOrderIdList",
                    jsonList(request, (each) -> '"' + ((Action.Cancel)each).firstId() + '"'));
                return "DELETE batchOrders";
            case CANCEL_ALL:
                return "DELETE openOrders openOrders.cancelAll";
            case READ_OPEN_ORDERS:
                return "GET openOrders openOrders.status";
            case READ_BALANCES:
                return "GET account account.status";
            default:
                order(action, into);
                return "POST order order.place";
        }
    }

    private static int instrumentId(final Action action)
    {
        return ((Action.InMarket)action).instrumentId();
    }

    private static void name(
        final Request.Target target, final String idName, final String clientIdName, final Map<String, Object> into)
    {
        if (0 != target.orderId())
        {
            into.put(idName, target.orderId());
        }
        else
        {
            into.put(clientIdName, target.clientId());
        }
    }

    private static Map<String, Object> order(final Action action, final Map<String, Object> into)
    {
        final OrderTerms terms = ((Action.Place)action).terms();
        into.put("symbol", Markets.symbol(instrumentId(action)));
        into.put("side", terms.side());
        into.put("quantity", terms.quantity());
        into.remove("quantity", 0L);
        into.put("newOrderRespType", "FULL");
        into.put("selfTradePreventionMode", AccountClient.selfTradePrevention(action.accountId()));
        putGiven("newClientOrderId", terms.clientOrderId(), into);
        putGiven("quoteOrderQty", terms.quoteQuantity(), into);
        putGiven("goodTillDate", terms.expireTimeMs(), into);
        terms(terms, (name) -> Character.toLowerCase(name.charAt(0)) + name.substring(1), into);
        return into;
    }

    private static void terms(final OrderTerms terms, final UnaryOperator<String> name, final Map<String, Object> into)
    {
        into.put(name.apply("Type"), terms.type());
        putGiven(name.apply("Price"), terms.price(), into);
        putGiven(name.apply("StopPrice"), terms.stopPrice(), into);
        putGiven(name.apply("IcebergQty"), terms.displayQuantity(), into);
        putGiven(name.apply("TrailingDelta"), (long)terms.trailingDelta(), into);
        if (0 != terms.price() && OrderType.LIMIT_MAKER != terms.type())
        {
            into.put(name.apply("TimeInForce"), terms.timeInForce());
        }
    }

    private static void list(final Action.PlaceList list, final Map<String, Object> into)
    {
        final List<OrderTerms> orders = list.orders();
        final OrderTerms last = orders.getLast();
        final boolean isSale = Side.SELL == last.side();
        final List<String> prefixes = switch (list.type())
        {
            case OCO -> isSale ? List.of("above", "below") : List.of("below", "above");
            case OTO -> List.of("working", "pending");
            default -> isSale ?
                List.of("working", "pendingAbove", "pendingBelow") : List.of("working", "pendingBelow", "pendingAbove");
        };
        for (int i = 0; i < orders.size(); i++)
        {
            terms(orders.get(i), prefixes.get(i)::concat, into);
            into.put(prefixes.get(i) + "ClientOrderId", orders.get(i).clientOrderId());
        }
        into.put("listClientOrderId", list.listId());
        into.put("newOrderRespType", "RESULT");
        into.put("selfTradePreventionMode", AccountClient.selfTradePrevention(list.accountId()));
        if (ContingencyType.OCO == list.type())
        {
            into.putAll(Map.of("side", last.side(), "quantity", last.quantity()));
        }
        else
        {
            into.putAll(Map.of("workingSide", orders.get(0).side(), "workingQuantity", orders.get(0).quantity(),
                "pendingSide", last.side(), "pendingQuantity", last.quantity()));
        }
    }

    private static String money(final Action.Money money, final Map<String, Object> into)
    {
        into.put("request_id", money.transferId());
        into.put("user_id", money.accountId());
        if (BalanceReason.WITHDRAWAL_SETTLE != money.reason() && BalanceReason.WITHDRAWAL_RELEASE != money.reason())
        {
            into.put("asset", Markets.assetCode(money.assetId()));
            into.put("amount", money.amount());
        }
        putGiven("to_user_id", money.toAccountId(), into);
        return switch (money.reason())
        {
            case DEPOSIT -> "transfer_in";
            case WITHDRAWAL -> "transfer_out";
            case WITHDRAWAL_HOLD -> "withdraw_hold";
            case WITHDRAWAL_SETTLE -> "withdraw_settle";
            case WITHDRAWAL_RELEASE -> "withdraw_release";
            default -> "transfer";
        };
    }

    private static void putGiven(final String name, final Object value, final Map<String, Object> into)
    {
        if (!"".equals(value) && !Long.valueOf(0).equals(value))
        {
            into.put(name, value);
        }
    }

    private static String jsonList(final Request request, final Function<Action, String> element)
    {
        return request.actions().stream().map(element).collect(Collectors.joining(",", "[", "]"));
    }

    /** Writes a flat JSON object. Values are not escaped. */
    static String json(final Map<String, Object> fields)
    {
        final StringJoiner text = new StringJoiner(",", "{", "}");
        fields.forEach((name, value) ->
            text.add('"' + name + "\":" + (value instanceof Number ? value : "\"" + value + '"')));
        return text.toString();
    }

    /** Joins the parameters into a query string, applying the encoder to each value. */
    String query(final UnaryOperator<String> encoder)
    {
        final StringJoiner text = new StringJoiner("&");
        parameters.forEach((name, value) -> text.add(name + '=' + encoder.apply(value.toString())));
        return text.toString();
    }
}
