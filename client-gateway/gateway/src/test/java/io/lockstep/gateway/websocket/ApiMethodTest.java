package io.lockstep.gateway.websocket;

import io.lockstep.client.RecordedClient;
import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.RandomMarket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each WebSocket API method gives the same response or rejection as its HTTP route, and sends the same command. */
class ApiMethodTest
{
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int ORDERS = 200;
    private static final String MARKET = "symbol=BTCUSDT";
    private static final String ORDER =
        MARKET + "&side=SELL&type=LIMIT&timeInForce=GTC&quantity=0.01&price=50000.00&newClientOrderId=c1";
    private static final String REPLACEMENT = ORDER + "&cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=1";
    private static final String PAIR = MARKET + "&side=SELL&quantity=0.01&listClientOrderId=l1";
    private static final String PAYING = MARKET + "&listClientOrderId=l1&workingType=LIMIT&workingSide=BUY" +
        "&workingTimeInForce=GTC&workingPrice=50000.00&workingQuantity=0.01&pendingSide=SELL";
    private static final String WORKING = PAYING + "&pendingQuantity=0.01";
    private static final String FIRST = MARKET + "&orderId=1";

    /** Method, route, what both need (nothing, a KEY, a SIGNATURE), parameters. */
    private static final String[][] CALLS = {
        {"ping", "GET ping", "", ""},
        {"time", "GET time", "", ""},
        {"exchangeInfo", "GET exchangeInfo", "", MARKET},
        {"executionRules", "GET executionRules", "", MARKET},
        {"referencePrice", "GET referencePrice", "", MARKET},
        {"referencePrice.calculation", "GET referencePrice/calculation", "", MARKET},
        {"myFilters", "GET myFilters", "SIGNATURE", MARKET},
        {"myAllocations", "GET myAllocations", "SIGNATURE", MARKET},
        {"depth", "GET depth", "", MARKET + "&limit=5"},
        {"trades.recent", "GET trades", "", MARKET + "&limit=3"},
        {"trades.historical", "GET historicalTrades", "", MARKET + "&fromId=2&limit=3"},
        {"trades.aggregate", "GET aggTrades", "", MARKET + "&fromId=2&limit=3"},
        {"klines", "GET klines", "", MARKET + "&interval=1s&limit=4"},
        {"uiKlines", "GET uiKlines", "", MARKET + "&interval=1m"},
        {"avgPrice", "GET avgPrice", "", MARKET},
        {"ticker", "GET ticker", "", MARKET + "&windowSize=7d"},
        {"ticker.24hr", "GET ticker/24hr", "", MARKET},
        {"ticker.tradingDay", "GET ticker/tradingDay", "", MARKET},
        {"ticker.price", "GET ticker/price", "", MARKET},
        {"ticker.book", "GET ticker/bookTicker", "", MARKET},
        {"account.status", "GET account", "SIGNATURE", ""},
        {"account.commission", "GET account/commission", "SIGNATURE", MARKET},
        {"account.rateLimits.orders", "GET rateLimit/order", "SIGNATURE", ""},
        {"order.status", "GET order", "SIGNATURE", FIRST},
        {"order.amendments", "GET order/amendments", "SIGNATURE", FIRST + "&limit=7"},
        {"order.publicId", "GET order/publicId", "SIGNATURE", "orderId=1"},
        {"openOrders.status", "GET openOrders", "SIGNATURE", MARKET},
        {"allOrders", "GET allOrders", "SIGNATURE", MARKET + "&limit=7"},
        {"myTrades", "GET myTrades", "SIGNATURE", MARKET + "&limit=7"},
        {"order.place", "POST order", "SIGNATURE", ORDER},
        {"order.test", "POST order/test", "SIGNATURE", ORDER},
        {"order.cancel", "DELETE order", "SIGNATURE", FIRST},
        {"order.cancelReplace", "POST order/cancelReplace", "SIGNATURE", REPLACEMENT},
        {"order.amend.keepPriority", "PUT order/amend/keepPriority", "SIGNATURE", FIRST + "&newQty=0.000001"},
        {"orderList.status", "GET orderList", "SIGNATURE", "orderListId=1"},
        {"openOrderLists.status", "GET openOrderList", "SIGNATURE", ""},
        {"allOrderLists", "GET allOrderList", "SIGNATURE", "limit=7"},
        {"orderList.place", "POST order/oco", "SIGNATURE", PAIR + "&price=60000.00&stopPrice=40000.00"},
        {"orderList.place.oco", "POST orderList/oco", "SIGNATURE", PAIR + "&aboveType=LIMIT_MAKER" +
            "&abovePrice=60000.00&belowType=STOP_LOSS&belowStopPrice=40000.00"},
        {"orderList.place.oto", "POST orderList/oto", "SIGNATURE", WORKING + "&pendingType=MARKET"},
        {"orderList.place.otoco", "POST orderList/otoco", "SIGNATURE", WORKING + "&pendingAboveType=LIMIT_MAKER" +
            "&pendingAbovePrice=60000.00&pendingBelowType=STOP_LOSS&pendingBelowStopPrice=40000.00"},
        {"orderList.place.opo", "POST orderList/opo", "SIGNATURE", PAYING + "&pendingType=MARKET"},
        {"orderList.place.opoco", "POST orderList/opoco", "SIGNATURE", PAYING + "&pendingAboveType=LIMIT_MAKER" +
            "&pendingAbovePrice=60000.00&pendingBelowType=STOP_LOSS&pendingBelowStopPrice=40000.00"},
        {"myPreventedMatches", "GET myPreventedMatches", "SIGNATURE", FIRST},
        {"orderList.cancel", "DELETE orderList", "SIGNATURE", MARKET + "&orderListId=1"},
        {"openOrders.cancelAll", "DELETE openOrders", "SIGNATURE", MARKET},
        {"openOrders.cancelAllAfter", "POST countdownCancelAll", "SIGNATURE", MARKET + "&countdownTime=5000"},
        {"userDataStream.start", "POST userDataStream", "KEY", ""},
        {"userDataStream.ping", "PUT userDataStream", "KEY", "listenKey=none"},
        {"userDataStream.stop", "DELETE userDataStream", "KEY", "listenKey=none"},
    };

    @Test
    void shouldAnswerEveryMethodAsItsRouteDoes(@TempDir final Path directory) throws IOException
    {
        try (HttpFixture http = new HttpFixture(directory); ApiClient client = new ApiClient(http, ""))
        {
            final long seed = Long.getLong("lockstep.seed", 1);
            final EventScript script = http.cluster.script;
            final RandomMarket market = new RandomMarket(script, new Random(seed));
            for (int i = 0; i < ORDERS; i++)
            {
                market.step();
            }
            int results = 0;
            for (final String[] call : CALLS)
            {
                results += requireSame(http, client, call, call[3], "seed " + seed);
                requireSame(http, client, call, "unheardOf=1", "seed " + seed);
            }
            assertTrue(results > CALLS.length / 2, "seed " + seed + ": only " + results + " were not refused");
        }
        assertEquals(ApiMethod.METHODS.keySet(),
            Arrays.stream(CALLS).map((call) -> call[0]).collect(Collectors.toSet()));
    }

    @Test
    void shouldKnowEveryMethodOfTheDocument(@TempDir final Path directory) throws IOException
    {
        try (HttpFixture http = new HttpFixture(directory); ApiClient client = new ApiClient(http, ""))
        {
            final Set<String> routes = new HashSet<>(ApiMethod.METHODS.keySet());
            for (final JsonNode method : MAPPER.readTree(http.get("/asyncapi.json").body())
                .at("/components/schemas/request/properties/method/enum"))
            {
                final String answer = client.ask(method.asString(), Map.of());
                assertTrue(routes.remove(method.asString()) || !answer.contains("there is no"), answer);
            }
            assertEquals(Set.of(), routes);
            assertEquals(client.ask("ping", Map.of()), client.ask("v3/ping", Map.of()));
            assertTrue(client.ask("v3/session.status", Map.of()).contains("connectedSince"));
            assertTrue(client.ask("v4/ping", Map.of()).contains("there is no v4/ping"));
            assertTrue(client.ask("order.burn", Map.of()).contains("there is no order.burn"));
        }
    }

    /** Returns 1 when both gave a result, 0 when both refused. */
    private static int requireSame(
        final HttpFixture http, final ApiClient client, final String[] call, final String query, final String seed)
        throws IOException
    {
        final String httpMethod = call[1].split(" ")[0];
        final String path = "/api/v3/" + call[1].split(" ")[1];
        final int sent = http.cluster.commands.size();
        final Map<String, String> params = new TreeMap<>();
        for (final String param : query.isEmpty() ? new String[0] : query.split("&"))
        {
            params.put(param.split("=")[0], '"' + param.split("=")[1] + '"');
        }
        final HttpResponse<String> expected;
        final JsonNode answer;
        if ("SIGNATURE".equals(call[2]))
        {
            expected = http.signed(httpMethod, path, query, http.alice);
            answer = MAPPER.readTree(client.askSigned(call[0], params, http.alice));
        }
        else
        {
            final boolean hasKey = "KEY".equals(call[2]);
            expected = http.send(
                httpMethod, path + '?' + query, hasKey ? "alice" : null, null, null);
            if (hasKey)
            {
                params.put("apiKey", "\"alice\"");
            }
            answer = MAPPER.readTree(client.ask(call[0], params));
        }
        final String where = seed + ", " + call[0] + ' ' + query;
        assertEquals(expected.statusCode(), answer.get("status").asInt(), where + answer);
        final boolean isResult = answer.has("result");
        assertEquals(
            steady(expected.body()), steady(answer.get(isResult ? "result" : "error").toString()), where);
        final int now = http.cluster.commands.size();
        if (now > sent)
        {
            assertEquals(sent + 2, now, where);
            assertEquals(textOf(http.cluster.commands.get(sent)), textOf(http.cluster.commands.get(sent + 1)), where);
        }
        return isResult ? 1 : 0;
    }

    private static String textOf(final ClusterCommand command)
    {
        return RecordedClient.textOf(command.request());
    }

    /** Without what differs from one second to the next. */
    private static String steady(final String json)
    {
        return json.replaceAll("\"(serverTime|closeTime|openTime|timestamp)\":[0-9]+", "")
            .replaceAll("[0-9a-f]{64}", "key");
    }
}
