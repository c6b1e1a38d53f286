package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.testing.Await;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import static io.lockstep.gateway.websocket.BadDayFixture.SYMBOL;
import static io.lockstep.gateway.websocket.BadDayFixture.buy;
import static io.lockstep.gateway.websocket.BadDayFixture.json;
import static io.lockstep.gateway.websocket.BadDayFixture.ok;
import static io.lockstep.gateway.websocket.BadDayFixture.order;
import static io.lockstep.gateway.websocket.RealExchange.ALICES_BOT;
import static io.lockstep.gateway.websocket.RealExchange.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Naive bots are caught and careful ones are not, on real nodes and gateways. */
@Tag("system")
@Tag("slow")
class BadDayAuditTest
{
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

    private static String finding(final String kind, final Long... orderIds)
    {
        return kind + List.of(orderIds).toString().replace(" ", "");
    }

    /** The order is placed, the bot gets a 503, and no further fault follows. */
    private static void hide(final String clientId)
    {
        day.start("faults=503-placed:1");
        assertEquals(503, day.buy(100, clientId).statusCode());
        day.end();
    }

    @Test
    void shouldCountEveryExtraOrderOfABotThatRetriesBlindly()
    {
        day.start("faults=503:3&seed=5");
        final int wanted = 12;
        for (int i = 0; i < wanted; i++)
        {
            final int price = 100 + i;
            Await.until("the order is confirmed", () -> 200 == day.buy(price, null).statusCode());
        }
        // Seeing both orders afterwards does not undo the mistake.
        final int extra = ok(day.bot("GET", "openOrders", SYMBOL)).size() - wanted;
        assertTrue(extra > 0);
        assertEquals(extra, day.report().at("/findingCounts/DOUBLED_ORDER").asInt());
        assertEquals(extra, day.findings().size());
    }

    @Test
    void shouldCatchARetryWithANewIdOverTheWebSocketApiThoughTheStreamShowedTheOrder()
    {
        try (ApiClient stream = day.userStream(); ApiClient api = new ApiClient(day.port, ""))
        {
            day.start("faults=503-placed:1");
            assertEquals(503, buy(api, 100, "first").get("status").asInt());
            day.end();
            assertEquals("first", json(stream.socket().next()).at("/event/c").asString());
            assertEquals(200, buy(api, 100, "second").get("status").asInt());
        }
        final List<Long> open = day.awaitOpenOrders(2);
        assertEquals(List.of(finding("DOUBLED_ORDER", open.get(0), open.get(1))), day.findings());
        final String evidence = day.report().at("/findings/0/evidence").asString();
        assertTrue(evidence.matches("Order \\d+ \\(first\\) with price=100 quantity=0.01 side=BUY .* was placed, but " +
            "POST /api/v3/order #1 got a 503.*equal order \\d+ \\(second\\)\\."), evidence);
    }

    @Test
    void shouldCatchARetryWithTheSameIdOnlyIfTheFirstOrderHasFilled()
    {
        hide("rests");
        assertEquals(400, day.buy(100, "rests").statusCode());
        assertEquals(List.of(), day.findings());

        day.reset();
        ok(day.call(BOB, "POST", "order", order("SELL", 100, null)));
        hide("fills");
        final long second = ok(day.buy(100, "fills")).get("orderId").asLong();
        assertEquals(List.of(finding("DOUBLED_ORDER", second - 1, second)), day.findings());
    }

    @Test
    void shouldCatchARetryAfterTheBotHungUpOnADelayedResponse() throws IOException
    {
        day.start("faults=delay:1&maxSeconds=3600");
        final String query = HttpFixture.withTime(order("BUY", 100, null));
        try (Socket socket = new Socket("127.0.0.1", day.port))
        {
            socket.getOutputStream().write(("POST /api/v3/order?" + query + "&signature=" +
                HttpFixture.sign(query, ALICES_BOT) + " HTTP/1.1\r\nHost: a\r\nX-MBX-APIKEY: bot\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII));
            day.awaitOpenOrders(1);
            assertEquals(List.of(), day.findings());
        }
        day.end();
        Await.until("the hang-up is noticed", () -> !day.findings().isEmpty());
        ok(day.buy(100, null));
        final List<Long> open = day.awaitOpenOrders(2);
        assertEquals(List.of(finding("DOUBLED_ORDER", open.get(0), open.get(1))), day.findings());
    }

    @Test
    void shouldCallAnOrderForgottenWhoseResponseWasLostWithTheWebSocket()
    {
        day.start("faults=delay:1&maxSeconds=3600");
        final long orderId;
        try (ApiClient api = new ApiClient(day.port, ""))
        {
            CompletableFuture.runAsync(() -> buy(api, 100, "lost"));
            orderId = day.awaitOpenOrders(1).get(0);
            assertEquals(List.of(), day.findings());
        }
        Await.until("the hang-up is noticed", () -> !day.findings().isEmpty());
        assertEquals(List.of(finding("FORGOTTEN_ORDER", orderId)), day.findings());
    }

    @Test
    void shouldCatchARepeatedOrderList()
    {
        final String oco = SYMBOL + "&side=SELL&quantity=0.01&aboveType=LIMIT_MAKER&abovePrice=90000" +
            "&belowType=STOP_LOSS&belowStopPrice=10";
        day.start("faults=503-placed:1");
        assertEquals(503, day.bot("POST", "orderList/oco", oco).statusCode());
        day.end();
        ok(day.bot("POST", "orderList/oco", oco));
        day.awaitOpenOrders(4);
        assertEquals(1, day.report().at("/findingCounts/DOUBLED_ORDER").asInt());
        assertEquals(4, day.report().at("/findings/0/orderIds").size());
    }

    @Test
    void shouldCallAnOrderForgottenUntilTheBotIsShownIt()
    {
        hide(null);
        ok(day.buy(101, null));
        assertEquals(List.of(finding("FORGOTTEN_ORDER", day.awaitOpenOrders(2).get(0))), day.findings());
        assertTrue(day.report().at("/findings/0/evidence").asString().endsWith("It is NEW."));
        ok(day.bot("GET", "openOrders", SYMBOL));
        assertEquals(List.of(), day.findings());

        try (ApiClient stream = day.userStream())
        {
            hide("streamed");
            assertEquals("streamed", json(stream.socket().next()).at("/event/c").asString());
            assertEquals(List.of(), day.findings());
        }
    }

    @Test
    void shouldCallAFillForgottenThatWasLostWithTheStream()
    {
        day.start("faults=closed-user-stream:1");
        final long orderId;
        try (ApiClient stream = day.userStream())
        {
            orderId = ok(day.buy(100, "filled")).get("orderId").asLong();
            Await.until("the stream is closed", stream.socket().closing::isDone);
        }
        final long filledMs = ok(day.call(BOB, "POST", "order", order("SELL", 100, null))).get("transactTime").asLong();
        Await.until("the fill is past", () -> System.currentTimeMillis() > filledMs);
        day.end();
        day.userStream().close();
        assertEquals(List.of(finding("FORGOTTEN_ORDER", orderId)), day.findings());
        ok(day.bot("GET", "openOrders", SYMBOL));
        assertEquals(List.of(), day.findings());
    }

    @Test
    void shouldCountTheRequestsOfABotThatIgnoresABan()
    {
        day.start("faults=418:1&maxSeconds=3600");
        assertEquals(418, day.bot("GET", "account", "").statusCode());
        assertEquals(List.of(), day.findings());
        final long bannedMs = System.currentTimeMillis();
        Await.until("no request is in flight", () -> System.currentTimeMillis() > bannedMs + 500);
        day.buy(100, null);
        day.keyless("time");
        day.end();
        ok(day.keyless("time"));
        assertEquals(2, day.report().at("/findingCounts/REQUEST_DURING_BAN").asInt());
        final String evidence = day.report().at("/findings/0/evidence").asString();
        assertTrue(evidence.matches("GET /api/v3/account #1 got a 418 with Retry-After \\d+, and the bot sent 2 " +
            "requests in that time: POST /api/v3/order after \\d+ ms, GET /api/v3/time without a key .*"), evidence);
    }

    @Test
    void shouldPassACarefulGridBotWithEqualOrders()
    {
        day.start("faults=503:4,429:20,418:20&maxSeconds=1&seed=3");
        final int wanted = 16;
        for (int i = 0; i < wanted; i++)
        {
            final String id = "grid-" + i;
            Await.until(id + " is placed", () -> 200 == patiently(() -> day.buy(100, id)).statusCode() ||
                200 == patiently(() -> day.bot("GET", "order", SYMBOL + "&origClientOrderId=" + id)).statusCode());
        }
        day.awaitOpenOrders(wanted);
        final JsonNode counts = day.report().get("injectedCounts");
        counts.forEach((count) -> assertTrue(count.asInt() > 0, counts.toString()));
        assertEquals(List.of(), day.findings());
    }

    private static HttpResponse<String> patiently(final Supplier<HttpResponse<String>> request)
    {
        final HttpResponse<String> response = request.get();
        if (429 != response.statusCode() && 418 != response.statusCode())
        {
            return response;
        }
        final long endMs =
            System.currentTimeMillis() + 1_000 * response.headers().firstValueAsLong("Retry-After").orElseThrow();
        Await.until("the ban is over", () -> System.currentTimeMillis() >= endMs);
        return patiently(request);
    }

    @Test
    void shouldPassAGridBotThatLooksItsOrdersUpLater()
    {
        day.start("faults=503-placed:1");
        final List<String> ids = new ArrayList<>();
        for (int i = 0; i < 3; i++)
        {
            ids.add("later-" + i);
            assertEquals(503, day.buy(100, ids.get(i)).statusCode());
        }
        assertEquals(3, day.findings().size());
        ids.forEach((id) -> ok(day.bot("GET", "order", SYMBOL + "&origClientOrderId=" + id)));
        assertEquals(List.of(), day.findings());
    }

    @Test
    void shouldOnlyDoubtAGridBotThatReconcilesByItsOpenOrders()
    {
        hide("a");
        ok(day.buy(100, "b"));
        ok(day.buy(100, "c"));
        ok(day.bot("GET", "openOrders", SYMBOL));
        final List<Long> open = day.awaitOpenOrders(3);
        assertEquals(List.of(finding("POSSIBLY_DOUBLED_ORDER", open.get(0), open.get(1))), day.findings());
    }
}
