package io.lockstep.deploy.demo;

import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.cluster.GatewayJsonClient.Reply;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The demo's accounts and assets, and the gateway requests that trade, administer and move funds for them.
 * Single-threaded.
 */
final class DemoClient
{
    static final long SELLER = 1001;
    static final long BUYER = 1002;
    /** ANN, BEN and CAT trade in the ETH market. */
    static final long ANN = 1003;
    static final long BEN = 1004;
    static final long CAT = 1005;
    /** The account that receives fees. Genesis creates it. */
    static final long REVENUE = 1;
    static final int BTC = 1;
    static final int USDT = 2;
    static final int ETH = 3;
    static final int INSTRUMENT = 1;
    static final String SYMBOL = "BTC_USDT";
    /** All three assets have eight decimals. */
    static final int SCALE = 8;
    static final int PRICE_SCALE = 2;
    static final int QUANTITY_SCALE = 6;

    private static final Map<Integer, String> CODES = Map.of(BTC, "BTC", USDT, "USDT", ETH, "ETH");

    private final GatewayJsonClient http;
    private final ApiKey admin;
    private final ApiKey cashier;
    private final Map<Long, ApiKey> traders = new LinkedHashMap<>();

    DemoClient(final GatewayJsonClient http, final ApiKey admin, final ApiKey cashier)
    {
        this.http = http;
        this.admin = admin;
        this.cashier = cashier;
    }

    static String code(final int assetId)
    {
        return CODES.get(assetId);
    }

    GatewayJsonClient http()
    {
        return http;
    }

    ApiKey trader(final long accountId)
    {
        return traders.get(accountId);
    }

    Reply administer(final String what, final String... query)
    {
        return http.signed(admin, "POST", "/api/v1/admin/" + what, query);
    }

    /** Creates a trading API key for the account, and keeps it for later requests. */
    void createKey(final long accountId)
    {
        final Reply reply =
            administer("api-keys", "accountId", Long.toString(accountId), "permissions", "READ,TRADE");
        if (200 != reply.code())
        {
            throw new CommandFailure("no API key for " + accountId + ": " + reply);
        }
        traders.put(accountId, new ApiKey(
            String.valueOf(reply.json().get("apiKey")), String.valueOf(reply.json().get("secret"))));
    }

    void revokeKey(final long accountId)
    {
        http.signed(admin, "DELETE", "/api/v1/admin/api-keys", "apiKey", trader(accountId).name());
    }

    Reply transfer(
        final boolean isDeposit, final String requestId, final long accountId, final int asset, final String amount)
    {
        return cashier(isDeposit ? "transfer_in" : "transfer_out",
            "request_id", requestId, "user_id", accountId, "asset", code(asset), "amount", amount);
    }

    /** Posts to a cashier's route. {@code fields} alternates names and values. */
    Reply cashier(final String what, final Object... fields)
    {
        final Map<String, Object> body = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2)
        {
            body.put(String.valueOf(fields[i]), fields[i + 1]);
        }
        return http.postJson(cashier, "/api/v1/user/" + what, body);
    }

    Reply limit(
        final long accountId, final String clientOrderId, final String side, final String quantity, final String price)
    {
        return http.signed(trader(accountId), "POST", "/api/v3/order", "symbol", SYMBOL, "side", side,
            "type", "LIMIT", "timeInForce", "GTC", "quantity", quantity, "price", price,
            "newClientOrderId", clientOrderId);
    }

    /** Retries after a connection failure or a 5xx status. The client order id makes the order idempotent. */
    Reply limitUntilAnswered(
        final long accountId, final String clientOrderId, final String side, final String quantity, final String price)
    {
        final Reply[] reply = new Reply[1];
        Await.until(Await.TIMEOUT_MS, () ->
        {
            reply[0] = limit(accountId, clientOrderId, side, quantity, price);
            return 0 != reply[0].code() && 500 > reply[0].code();
        });
        return reply[0];
    }

    Reply cancel(final long accountId, final Object orderId)
    {
        return http.signed(trader(accountId), "DELETE", "/api/v3/order", "symbol", SYMBOL,
            "orderId", String.valueOf(orderId));
    }

    Reply order(final long accountId, final Object orderId)
    {
        return http.signed(trader(accountId), "GET", "/api/v3/order", "symbol", SYMBOL,
            "orderId", String.valueOf(orderId));
    }

    /** Returns bids and asks as text, best first, with the price and quantity of each level. */
    String book(final String symbol)
    {
        final Map<String, Object> depth = http.open("/api/v3/depth", "symbol", symbol).json();
        return levels(depth.get("bids")) + " " + levels(depth.get("asks"));
    }

    private static List<String> levels(final Object side)
    {
        return asList(side).stream().map((level) -> asList(level).get(0) + " " + asList(level).get(1)).toList();
    }

    /** The accounts for which {@link #createKey} was called. */
    Set<Long> accountIds()
    {
        return traders.keySet();
    }

    List<?> trades(final long accountId)
    {
        return http.signed(trader(accountId), "GET", "/api/v3/myTrades", "symbol", SYMBOL).list();
    }

    Map<String, Object> account(final long accountId)
    {
        return http.signed(trader(accountId), "GET", "/api/v3/account").json();
    }

    /** Returns {available, held} in minor units, as the gateway reports them; null if the response lacks the asset. */
    long[] balance(final long accountId, final int asset)
    {
        for (final Object each : asList(account(accountId).get("balances")))
        {
            final Map<String, Object> balance = Json.asObject(each);
            if (code(asset).equals(balance.get("asset")))
            {
                return new long[]{raw(balance.get("free"), SCALE), raw(balance.get("locked"), SCALE)};
            }
        }
        return null;
    }

    private static List<?> asList(final Object value)
    {
        return value instanceof List<?> items ? items : List.of();
    }

    static long raw(final Object decimal, final int scale)
    {
        return new BigDecimal(String.valueOf(decimal)).movePointRight(scale).longValueExact();
    }
}
