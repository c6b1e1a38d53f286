package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.security.Permission;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import static io.lockstep.gateway.api.Router.sync;

/**
 * The routes of Binance's futures and options hosts that client libraries call at start-up, even for spot trading. They
 * describe an exchange without such markets, and ignore all parameters.
 */
public final class DerivativesResource
{
    private static final List<String> FUTURES = List.of("/fapi/v1/", "/dapi/v1/");
    private static final String OPTIONS = "/eapi/v1/";
    private static final List<String> MARKET_LISTS =
        List.of("ticker/24hr", "ticker/price", "ticker/bookTicker", "premiumIndex");
    private static final List<String> ACCOUNT_LISTS = List.of(
        "/fapi/v1/openOrders", "/fapi/v1/leverageBracket", "/fapi/v2/balance", "/fapi/v3/balance",
        "/fapi/v2/positionRisk", "/fapi/v3/positionRisk", "/dapi/v1/openOrders", "/dapi/v1/balance",
        "/dapi/v1/positionRisk", "/dapi/v2/leverageBracket");
    private static final List<String> ACCOUNTS = List.of("/fapi/v2/account", "/fapi/v3/account", "/dapi/v1/account");

    private final LongSupplier epochMicros;

    public DerivativesResource(final LongSupplier epochMicros)
    {
        this.epochMicros = epochMicros;
    }

    public void addTo(final Router router)
    {
        final Router.Handler emptyList = sync((call) -> call.replyJson("[]"));
        for (final String prefix : FUTURES)
        {
            addHost(router, prefix, "symbols");
            MARKET_LISTS.forEach((route) -> router.open("GET", prefix + route, emptyList));
        }
        addHost(router, OPTIONS, "optionSymbols");
        ACCOUNT_LISTS.forEach((path) -> router.signed("GET", path, Permission.READ, emptyList));
        ACCOUNTS.forEach((path) -> router.signed("GET", path, Permission.READ, sync((call) ->
            call.replyJson("{\"canTrade\":false,\"assets\":[],\"positions\":[]}"))));
    }

    private void addHost(final Router router, final String prefix, final String marketsField)
    {
        router.open("GET", prefix + "ping", sync((call) -> call.replyJson("{}")));
        router.open("GET", prefix + "time", sync((call) -> call.reply(serverTime(call).endObject())));
        router.open("GET", prefix + "exchangeInfo", sync((call) -> call.reply(serverTime(call)
            .field("timezone", "UTC")
            .beginArray("rateLimits").endArray()
            .beginArray("exchangeFilters").endArray()
            .beginArray(marketsField).endArray()
            .endObject())));
    }

    private JsonWriter serverTime(final HttpCall call)
    {
        return new JsonWriter().beginObject()
            .field("serverTime", call.time(TimeUnit.MICROSECONDS.toNanos(epochMicros.getAsLong())));
    }
}
