package io.lockstep.gateway.api.account;

import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.security.Permission;

import java.util.Map;

import static io.lockstep.gateway.api.Router.sync;

/**
 * Stub routes for Binance products that this exchange lacks, such as margin trading. Client libraries call them anyway
 * and expect an empty list. All parameters are ignored.
 */
public final class StubResource
{
    private static final String SAPI = "/sapi/v1/";
    private static final String NO_LIST = "[]";
    private static final String NO_ROWS = "{\"total\":0,\"rows\":[]}";
    private static final String NO_FIAT =
        "{\"code\":\"000000\",\"message\":\"success\",\"data\":[],\"total\":0,\"success\":true}";
    private static final String NO_VALUE =
        "\"totalAssetOfBtc\":\"0\",\"totalLiabilityOfBtc\":\"0\",\"totalNetAssetOfBtc\":\"0\",";

    /** These routes need an API key but no signature. */
    private static final Map<String, String> UNSIGNED = Map.of(
        "equity/market/exchangeInfo", "{\"timezone\":\"UTC\",\"symbols\":[]}",
        "spot/delist-schedule", NO_LIST,
        "margin/delist-schedule", NO_LIST,
        "margin/allAssets", NO_LIST,
        "margin/allPairs", NO_LIST,
        "margin/isolated/allPairs", NO_LIST);
    private static final Map<String, String> SIGNED = Map.ofEntries(
        Map.entry("bnbBurn", "{\"spotBNBBurn\":false,\"interestBNBBurn\":false}"),
        Map.entry("simple-earn/flexible/position", NO_ROWS),
        Map.entry("simple-earn/locked/position", NO_ROWS),
        Map.entry("sub-account/list", "{\"subAccounts\":[]}"),
        Map.entry("convert/tradeFlow", "{\"list\":[],\"moreData\":false}"),
        Map.entry("margin/openOrders", NO_LIST),
        Map.entry("margin/allOrders", NO_LIST),
        Map.entry("margin/myTrades", NO_LIST),
        Map.entry("margin/account", "{\"tradeEnabled\":false,\"transferInEnabled\":false," +
            "\"transferOutEnabled\":false,\"borrowEnabled\":false,\"marginLevel\":\"0\"," + NO_VALUE +
            "\"userAssets\":[]}"),
        Map.entry("margin/isolated/account", "{" + NO_VALUE + "\"assets\":[]}"),
        Map.entry("asset/transfer", NO_ROWS),
        Map.entry("asset/assetDividend", NO_ROWS),
        Map.entry("asset/dribblet", "{\"total\":0,\"userAssetDribblets\":[]}"),
        Map.entry("fiat/orders", NO_FIAT),
        Map.entry("fiat/payments", NO_FIAT),
        Map.entry("sub-account/transfer/subUserHistory", NO_LIST));

    public void addTo(final Router router)
    {
        UNSIGNED.forEach((path, answer) ->
            router.unsigned("GET", SAPI + path, Permission.READ, sync((call) -> call.replyJson(answer))));
        SIGNED.forEach((path, answer) ->
            router.signed("GET", SAPI + path, Permission.READ, sync((call) -> call.replyJson(answer))));
        final Router.Handler emptyList = sync((call) -> call.replyJson(NO_LIST));
        router.signed("POST", SAPI + "asset/get-funding-asset", Permission.READ, emptyList);
        router.signed("GET", "/api/v3/myAllocations", Permission.READ, emptyList);
    }
}
