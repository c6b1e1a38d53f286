package io.lockstep.gateway.websocket;

import java.util.HashMap;
import java.util.Map;

/** Maps a WebSocket API method to the HTTP route that serves it. */
record ApiMethod(String httpMethod, String path)
{
    static final Map<String, ApiMethod> METHODS = new HashMap<>();

    static
    {
        get("ping", "ping");
        get("time", "time");
        get("exchangeInfo", "exchangeInfo");
        get("executionRules", "executionRules");
        get("referencePrice", "referencePrice");
        get("referencePrice.calculation", "referencePrice/calculation");
        get("myFilters", "myFilters");
        get("myAllocations", "myAllocations");
        get("depth", "depth");
        get("trades.recent", "trades");
        get("trades.historical", "historicalTrades");
        get("trades.aggregate", "aggTrades");
        get("klines", "klines");
        get("uiKlines", "uiKlines");
        get("avgPrice", "avgPrice");
        get("ticker", "ticker");
        get("ticker.24hr", "ticker/24hr");
        get("ticker.tradingDay", "ticker/tradingDay");
        get("ticker.price", "ticker/price");
        get("ticker.book", "ticker/bookTicker");
        get("account.status", "account");
        get("account.commission", "account/commission");
        get("account.rateLimits.orders", "rateLimit/order");
        get("order.status", "order");
        get("order.amendments", "order/amendments");
        get("order.publicId", "order/publicId");
        get("openOrders.status", "openOrders");
        get("allOrders", "allOrders");
        get("myTrades", "myTrades");
        get("myPreventedMatches", "myPreventedMatches");
        get("orderList.status", "orderList");
        get("openOrderLists.status", "openOrderList");
        get("allOrderLists", "allOrderList");
        add("order.place", "POST", "order");
        add("order.test", "POST", "order/test");
        add("order.cancel", "DELETE", "order");
        add("order.cancelReplace", "POST", "order/cancelReplace");
        add("order.amend.keepPriority", "PUT", "order/amend/keepPriority");
        add("orderList.place", "POST", "order/oco");
        add("orderList.place.oco", "POST", "orderList/oco");
        add("orderList.place.oto", "POST", "orderList/oto");
        add("orderList.place.otoco", "POST", "orderList/otoco");
        add("orderList.place.opo", "POST", "orderList/opo");
        add("orderList.place.opoco", "POST", "orderList/opoco");
        add("orderList.cancel", "DELETE", "orderList");
        add("openOrders.cancelAll", "DELETE", "openOrders");
        add("openOrders.cancelAllAfter", "POST", "countdownCancelAll");
        add("userDataStream.start", "POST", "userDataStream");
        add("userDataStream.ping", "PUT", "userDataStream");
        add("userDataStream.stop", "DELETE", "userDataStream");
    }

    private static void get(final String name, final String route)
    {
        add(name, "GET", route);
    }

    private static void add(final String name, final String httpMethod, final String route)
    {
        METHODS.put(name, new ApiMethod(httpMethod, "/api/v3/" + route));
    }
}
