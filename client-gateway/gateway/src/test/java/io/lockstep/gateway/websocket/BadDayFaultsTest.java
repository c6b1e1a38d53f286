package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.testing.Await;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import static io.lockstep.gateway.websocket.BadDayFixture.PATH;
import static io.lockstep.gateway.websocket.BadDayFixture.SYMBOL;
import static io.lockstep.gateway.websocket.BadDayFixture.buy;
import static io.lockstep.gateway.websocket.BadDayFixture.json;
import static io.lockstep.gateway.websocket.BadDayFixture.ok;
import static io.lockstep.gateway.websocket.BadDayFixture.order;
import static io.lockstep.gateway.websocket.RealExchange.ADMIN;
import static io.lockstep.gateway.websocket.RealExchange.ALICE;
import static io.lockstep.gateway.websocket.RealExchange.ALICES_BOT;
import static io.lockstep.gateway.websocket.RealExchange.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each fault of a bad day as clients see it, on real nodes and gateways. */
@Tag("system")
@Tag("slow")
class BadDayFaultsTest
{
    private static final String LONG = "&maxSeconds=3600";

    private static BadDayFixture day;

    @BeforeAll
    static void startExchange(@TempDir final Path directory) throws IOException
    {
        day = new BadDayFixture(directory);
    }

    @AfterEach
    void reset()
    {
        day.reset();
        day.awaitOpenOrders(0);
    }

    @AfterAll
    static void stopExchange()
    {
        day.close();
    }

    private static void assertError(final int status, final int code, final String text, final JsonNode answer)
    {
        assertEquals(status + " " + code, answer.get("status") + " " + answer.at("/error/code"), answer.toString());
        assertTrue(answer.at("/error/msg").asString().startsWith(text), answer.toString());
    }

    private static void assertError(
        final int status, final int code, final String text, final HttpResponse<String> response)
    {
        assertError(
            status, code, text, json("{\"status\":" + response.statusCode() + ",\"error\":" + response.body() + '}'));
    }

    private static void assertOthersAreServed()
    {
        ok(day.call(ALICE, "GET", "account", ""));
        ok(day.call(BOB, "POST", "order", order("SELL", 90_000, null)));
        assertEquals("TRADING", ok(day.keyless("exchangeInfo")).at("/symbols/0/status").asString());
    }

    @Test
    void shouldRejectWithRetryAfterUntilTheDayEnds()
    {
        for (final int status : new int[]{429, 418})
        {
            day.start("faults=" + status + ":1" + LONG);
            final String text = 429 == status ? "Too much request weight used; current limit is 6000" :
                "Way too much request weight used; IP banned until ";
            try (ApiClient api = new ApiClient(day.port, ""))
            {
                final HttpResponse<String> response = day.buy(100, null);
                assertError(status, -1003, text, response);
                assertEquals(
                    "all requests were rejected for " + response.headers().firstValue("Retry-After").get() + " s",
                    day.report().at("/injected/0/effect").asString());
                assertEquals(Optional.of("6001"), response.headers().firstValue("X-MBX-USED-WEIGHT-1M"));
                assertError(status, -1003, text, day.keyless("time"));
                final JsonNode answer = buy(api, 100, "a");
                assertError(status, -1003, text, answer);
                assertTrue(
                    answer.at("/error/data/retryAfter").asLong() > answer.at("/error/data/serverTime").asLong(),
                    answer.toString());
                assertError(status, -1003, text, json(api.askSigned("session.logon", Map.of(), ALICES_BOT)));
                assertEquals(1, day.report().get("injected").size());
                assertOthersAreServed();
            }
            day.end();
            assertEquals(0, ok(day.bot("GET", "openOrders", SYMBOL)).size());
        }
    }

    @Test
    void shouldAnswerBoth503sAlike()
    {
        final List<String> seen = new ArrayList<>();
        for (final String fault : List.of("503-lost", "503-placed"))
        {
            day.start("faults=" + fault + ":1");
            final HttpResponse<String> response = day.buy(100, "h" + fault);
            assertError(503, -1007, "Timeout waiting for response from backend server.", response);
            assertEquals(Optional.empty(), response.headers().firstValue("Retry-After"));
            try (ApiClient api = new ApiClient(day.port, ""))
            {
                final JsonNode answer = buy(api, 101, "w" + fault);
                assertError(503, -1007, "Timeout waiting", answer);
                seen.add(response.headers().map().keySet() + response.body() + answer.get("error") +
                    answer.findValuesAsString("rateLimitType"));
            }
            assertEquals("503-lost".equals(fault) ? 0 : 2, ok(day.bot("GET", "openOrders", SYMBOL)).size());
            assertOthersAreServed();
        }
        assertEquals(seen.get(0), seen.get(1));
    }

    @Test
    void shouldHoldAResponseWhileTheOrderRests()
    {
        day.start("faults=delay:1" + LONG);
        try (ApiClient api = new ApiClient(day.port, ""))
        {
            final CompletableFuture<JsonNode> held = CompletableFuture.supplyAsync(() -> buy(api, 100, "held"));
            day.awaitOpenOrders(1);
            assertOthersAreServed();
            assertFalse(held.isDone());
        }
        day.start("faults=delay:1&maxSeconds=1");
        assertEquals("NEW", ok(day.buy(101, null)).get("status").asString());
        assertEquals("delay", day.report().at("/injected/0/fault").asString());
    }

    @Test
    void shouldHaltNewOrdersButNotCancels()
    {
        ok(day.buy(100, "resting"));
        day.start("faults=halt:1" + LONG);
        assertError(400, -2010, "Market is closed.", day.buy(101, null));
        try (ApiClient api = new ApiClient(day.port, ""))
        {
            assertError(400, -2010, "Market is closed.", buy(api, 101, "w"));
            assertEquals("HALT", json(api.ask("exchangeInfo", Map.of())).at("/result/symbols/0/status").asString());
        }
        assertEquals("HALT", ok(day.keyless("exchangeInfo")).at("/symbols/0/status").asString());
        ok(day.bot("DELETE", "order", SYMBOL + "&origClientOrderId=resting"));
        assertOthersAreServed();
    }

    @Test
    void shouldSkewTheClockUntilTheBotFollowsIt()
    {
        final Set<String> directions = new TreeSet<>();
        for (int seed = 1; directions.size() < 2; seed++)
        {
            assertTrue(seed < 20, directions.toString());
            day.start("faults=clock:10&seed=" + seed + LONG);
            Await.until("a skew", () ->
                ok(day.bot("GET", "account", "")).isObject() && !day.report().get("injected").isEmpty());
            final boolean isAhead = day.report().at("/injected/0/effect").asString().contains("ahead");
            final String text = isAhead ? "Timestamp for this request is outside of the recvWindow." :
                "Timestamp for this request was 1000ms ahead";
            try (ApiClient api = new ApiClient(day.port, ""))
            {
                assertError(400, -1021, text, buy(api, 100, "w"));
                assertError(400, -1021, text, json(api.askSigned("session.logon", Map.of(), ALICES_BOT)));
            }
            final long serverMs = ok(day.keyless("time")).get("serverTime").asLong();
            final String query = order("BUY", 100, null) + "&timestamp=" + serverMs;
            ok(day.exchange.send(day.port, "POST",
                "/api/v3/order?" + query + "&signature=" + HttpFixture.sign(query, ALICES_BOT), ALICES_BOT));
            assertOthersAreServed();
            directions.add(text);
        }
    }

    @Test
    void shouldCloseStreamsInBothWays()
    {
        final Set<String> closes = new TreeSet<>();
        for (int seed = 1; closes.size() < 2; seed++)
        {
            assertTrue(seed < 20, closes.toString());
            day.start("faults=closed-stream:1&keyless=127.0.0.1&seed=" + seed);
            try (ApiClient api = day.userStream();
                SocketClient own = listen(ALICES_BOT);
                SocketClient ofOtherKey = listen(ALICE);
                SocketClient market = new SocketClient(day.port, "/ws/btcusdt@depth@100ms"))
            {
                ok(day.call(ALICE, "POST", "order", order("BUY", 100 + seed, null)));
                Await.until("all three are closed", () ->
                    api.socket().closing.isDone() && own.closing.isDone() && market.closing.isDone());
                final boolean isAnnounced = market.closing.join().startsWith("1001 ");
                if (isAnnounced)
                {
                    assertEquals("serverShutdown", json(market.next()).get("e").asString());
                }
                closes.add("announced: " + isAnnounced);
                assertEquals("executionReport", json(ofOtherKey.next()).get("e").asString());
                assertFalse(ofOtherKey.closing.isDone());
            }
        }
    }

    private static SocketClient listen(final NewKey key)
    {
        final JsonNode opened = ok(day.exchange.send(day.port, "POST", "/api/v3/userDataStream", key));
        return new SocketClient(day.port, "/ws/" + opened.get("listenKey").asString());
    }

    @Test
    void shouldLeaveAGapInDepthOnlyForTheBotsAddress()
    {
        try (SocketClient depth = new SocketClient(day.port, "/ws/btcusdt@depth@100ms"))
        {
            ok(day.buy(100, null));
            final JsonNode before = nextWith(depth, 100);
            day.start("faults=depth-gap:1");
            ok(day.buy(101, null));
            Await.until("an update is dropped", () -> !day.report().get("injected").isEmpty());
            assertEquals("btcusdt@depth@100ms #1", day.report().at("/injected/0/at").asString());

            // Now another key shares the address, so the stream may belong to either key.
            ok(day.call(BOB, "POST", "order", order("BUY", 102, null)));
            final JsonNode after = json(depth.next());
            assertEquals(102, after.at("/b/0/0").asDouble());
            assertTrue(after.get("U").asLong() > before.get("u").asLong() + 1, before + " " + after);
            assertEquals("not 127.0.0.1, since another key used it too", day.report().get("keyless").asString());
        }
    }

    private static JsonNode nextWith(final SocketClient depth, final int price)
    {
        final JsonNode update = json(depth.next());
        return update.get("b").toString().matches(".*\"" + price + "\\.0*\",\"0\\.01.*") ?
            update : nextWith(depth, price);
    }

    @Test
    void shouldSpareKeylessRequestsUnlessTheirAddressIsChosen()
    {
        for (final String keyless : List.of("auto", "none", "192.0.2.7"))
        {
            day.start("faults=429:1&keyless=" + keyless + LONG);
            ok(day.keyless("time"));
            assertEquals(429, day.exchange.send(day.port, "GET", "/api/v3/time", ALICES_BOT).statusCode());
            assertEquals("auto".equals(keyless) ? 429 : 200, day.keyless("time").statusCode(), keyless);
        }
        day.start("faults=429:1&keyless=127.0.0.0/8" + LONG);
        assertEquals(429, day.keyless("time").statusCode());
        ok(day.exchange.send(day.port, "GET", "/api/v3/time", BOB));
        assertEquals(200, day.exchange.send(day.port, "GET", "/readyz", null).statusCode());
    }

    @Test
    void shouldRepeatTheFaultsOfASeedWhateverElseTheBotSends()
    {
        final List<String> first = faultsOf(7, 0);
        assertEquals(first, faultsOf(7, 3));
        assertNotEquals(first, faultsOf(8, 0));
        assertTrue(first.containsAll(List.of("200", "503")), first.toString());
    }

    private static List<String> faultsOf(final int seed, final int pollsPerOrder)
    {
        day.start("faults=503:4&seed=" + seed);
        final List<String> seen = new ArrayList<>();
        for (int i = 0; i < 20; i++)
        {
            seen.add("" + day.buy(100 + i, null).statusCode());
            for (int poll = 0; poll < pollsPerOrder; poll++)
            {
                ok(day.keyless("time"));
            }
        }
        day.report().get("injected").forEach((one) -> seen.add("" + one.get("fault") + one.get("at")));
        return seen;
    }

    @Test
    void shouldRejectBadDaysOnAGatewayThatIsNotForTesting()
    {
        final int port = day.exchange.listeningPort();
        for (final String method : List.of("POST", "GET", "DELETE"))
        {
            assertError(403, -1020, "This operation is not supported.",
                day.exchange.signed(port, method, PATH, "apiKey=bot&faults=429:1", ADMIN));
            assertEquals(401, day.exchange.signed(day.port, method, PATH, "apiKey=bot", ALICES_BOT).statusCode());
        }
        ok(day.exchange.signed(port, "GET", "/api/v3/account", "", ALICES_BOT));
    }

    @Test
    void shouldNameTheFieldOfABadRequestAndStartNothing()
    {
        Map.of(
            "apiKey=nobody", "apiKey: this gateway has no such key",
            "apiKey=admin", "apiKey: must be a key of an account",
            "apiKey=bob&faults=429,rain", "faults: \"rain\" is none of delay, 429, 418, 503-placed",
            "apiKey=bob&faults=429:0", "faults: in 429:N, N must be 1 to 1000000, not \"0\"",
            "apiKey=bob&maxSeconds=0", "maxSeconds: must be 1 to 3600, not 0",
            "apiKey=bob&keyless=localhost", "keyless: must be auto, none, or IP addresses",
            "apiKey=bob&colour=red", "colour: unknown").forEach((query, detail) ->
            {
                final String body = day.admin("POST", query).body();
                assertTrue(json(body).path("detail").asString().startsWith(detail), body);
            });
        assertTrue(day.admin("GET", "apiKey=bob").body().contains("this key has had no bad day"));
        day.start("seed=1");
        assertTrue(day.admin("POST", "apiKey=bot").body().contains("has a bad day already"));
    }
}
