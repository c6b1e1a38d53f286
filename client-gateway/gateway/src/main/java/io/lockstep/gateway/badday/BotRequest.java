package io.lockstep.gateway.badday;

import io.lockstep.gateway.api.HttpCall;
import io.netty.channel.Channel;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A request of the bot, as far as faults and audit need it. Immutable.
 *
 * @param route the HTTP method and path, also for a request of the WebSocket API.
 * @param params sorted by name.
 * @param channel null if unknown.
 */
record BotRequest(String route, Map<String, String> params, boolean hasKey, Channel channel)
{
    private static final Set<String> PLACING_ROUTES = Set.of(
        "POST /api/v3/order", "POST /api/v3/order/oco", "POST /api/v3/order/cancelReplace", "POST /api/v3/batchOrders");
    private static final Set<String> LISTING_ROUTES = Set.of(
        "GET /api/v3/openOrders", "DELETE /api/v3/openOrders", "GET /api/v3/allOrders", "GET /api/v3/myTrades",
        "GET /api/v3/openOrderList", "GET /api/v3/allOrderList");
    private static final Set<String> NO_TERMS = Set.of("timestamp", "recvWindow", "newOrderRespType");
    private static final Pattern BATCH_ID = Pattern.compile("\"newClientOrderId\"\\s*:\\s*\"([^\"]*)\"");
    private static final Pattern TRAILING_ZEROS = Pattern.compile("(?:\\.0*+|(\\.[0-9]*[1-9])0++)$");
    private static final String BATCH = "batchOrders";

    static BotRequest of(final HttpCall call, final boolean hasKey)
    {
        final Map<String, String> params = new TreeMap<>();
        call.params().forEach((name, values) -> params.put(name, String.join(",", values)));
        return new BotRequest(call.method() + ' ' + call.path(), params, hasKey, call.channel());
    }

    boolean placesOrders()
    {
        return PLACING_ROUTES.contains(route) || route.startsWith("POST /api/v3/orderList/");
    }

    boolean listsOrders()
    {
        return LISTING_ROUTES.contains(route);
    }

    /** The client order ids that the request gives to its new orders. */
    List<String> newIds()
    {
        return ids((name) -> !name.startsWith("cancel"));
    }

    /** All client order ids in the request. */
    List<String> namedIds()
    {
        return ids((name) -> true);
    }

    private List<String> ids(final Predicate<String> isWanted)
    {
        if (params.containsKey(BATCH))
        {
            return BATCH_ID.matcher(params.get(BATCH)).results().map((id) -> id.group(1)).toList();
        }
        return params.keySet().stream().filter(BotRequest::isId).filter(isWanted).map(params::get).toList();
    }

    /** A text that is equal for equal orders, whatever their ids. Call it only for a request that was accepted. */
    String terms()
    {
        return params.keySet().stream()
            .filter((name) -> !NO_TERMS.contains(name) && !isId(name) && !name.startsWith("cancel"))
            .map((name) -> name + '=' + (BATCH.equals(name) ? BATCH_ID.matcher(params.get(name)).replaceAll("") :
                TRAILING_ZEROS.matcher(params.get(name)).replaceFirst("$1")))
            .collect(Collectors.joining(" "));
    }

    private static boolean isId(final String name)
    {
        return name.toLowerCase(Locale.ROOT).endsWith("clientorderid");
    }
}
