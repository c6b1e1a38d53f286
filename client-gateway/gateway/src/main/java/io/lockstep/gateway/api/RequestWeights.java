package io.lockstep.gateway.api;

import java.util.HashMap;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * The request weight of each route: Binance's values, and similar ones for this gateway's own routes. The default is 1.
 * Stateless.
 */
public final class RequestWeights
{
    public static final int MAX_BATCH_ORDERS = 20;
    private static final int MAX_OF_SYMBOLS = 200;
    private static final Map<String, ToIntFunction<Params>> WEIGHTS = new HashMap<>();

    static
    {
        final String api = "GET /api/v3/";
        WEIGHTS.put(api + "depth", RequestWeights::ofDepth);
        WEIGHTS.put(api + "ticker/24hr", (params) -> !isNamed(params) || symbols(params) > 100 ? 80 :
            symbols(params) > 20 ? 40 : 2);
        WEIGHTS.put(api + "executionRules", (params) -> isNamed(params) ? Math.min(2 * symbols(params), 40) : 40);
        WEIGHTS.put(api + "ticker/price", (params) -> params.has("symbol") ? 2 : 4);
        WEIGHTS.put(api + "ticker/bookTicker", (params) -> params.has("symbol") ? 2 : 4);
        WEIGHTS.put(api + "ticker/tradingDay", (params) -> ofWindows(symbols(params)));
        WEIGHTS.put(api + "ticker", (params) -> ofWindows(symbols(params)));
        WEIGHTS.put(api + "openOrders", (params) -> params.has("symbol") ? 6 : 80);
        WEIGHTS.put(api + "myTrades", (params) -> params.has("orderId") ? 5 : 20);
        WEIGHTS.put(api + "myPreventedMatches", (params) -> params.has("orderId") ? 20 : 2);
        WEIGHTS.put("POST /api/v3/batchOrders", (params) ->
            orders(count(params, "batchOrders", '{')));
        WEIGHTS.put("DELETE /api/v3/batchOrders", (params) ->
            orders(1 + count(params, "orderIdList", ',') + count(params, "origClientOrderIdList", ',')));
        WEIGHTS.put("POST /api/v3/order/test", (params) ->
            Boolean.parseBoolean(params.peek("computeCommissionRates")) ? 20 : 1);
        put(2, api, "klines", "uiKlines", "avgPrice", "referencePrice", "referencePrice/calculation");
        put(4, api, "aggTrades", "order", "order/amendments", "order/publicId", "orderList");
        put(6, api, "openOrderList");
        put(4, "PUT /api/v3/", "order/amend/keepPriority");
        put(20, api, "exchangeInfo", "allOrders", "allOrderList", "account", "account/commission");
        put(20, api, "myAllocations");
        put(25, api, "trades", "historicalTrades");
        put(40, api, "rateLimit/order", "myFilters");
        put(5, "GET /0/public/", "PreTrade");
        put(25, "GET /0/public/", "PostTrade");
        put(20, "GET /", "openapi.json", "asyncapi.json", "fix/binance.xml", "fix/fix44.xml");
    }

    private RequestWeights()
    {
    }

    private static void put(final int weight, final String prefix, final String... routes)
    {
        for (final String route : routes)
        {
            WEIGHTS.put(prefix + route, (params) -> weight);
        }
    }

    static int of(final String method, final String path, final Params params)
    {
        final ToIntFunction<Params> weight = WEIGHTS.get(("HEAD".equals(method) ? "GET" : method) + ' ' + path);
        return null == weight ? 1 : weight.applyAsInt(params);
    }

    private static int ofDepth(final Params params)
    {
        final String limit = params.peek("limit");
        if (null == limit || limit.length() < 3 || "100".equals(limit))
        {
            return 5;
        }
        if (limit.length() > 3)
        {
            return "1000".equals(limit) ? 50 : 250;
        }
        return limit.compareTo("500") > 0 ? 50 : 25;
    }

    /**
     * The weight of a ticker over a time window: 4 per symbol, capped at 200, as at Binance. Binance accepts 100
     * symbols at most, which makes 2 per symbol. A longer list therefore costs 2 per symbol.
     */
    private static int ofWindows(final int symbols)
    {
        return Math.max(Math.min(4 * symbols, MAX_OF_SYMBOLS), 2 * symbols);
    }

    private static boolean isNamed(final Params params)
    {
        return params.has("symbol") || params.has("symbols");
    }

    private static int symbols(final Params params)
    {
        return 1 + count(params, "symbols", ',');
    }

    /** An oversized batch is rejected, and costs no more than the largest valid one. */
    private static int orders(final int listed)
    {
        return Math.max(1, Math.min(listed, MAX_BATCH_ORDERS));
    }

    private static int count(final Params params, final String name, final char sign)
    {
        final String text = params.peek(name);
        return null == text ? 0 : (int)text.chars().filter((c) -> sign == c).count();
    }
}
