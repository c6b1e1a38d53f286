package io.lockstep.gateway.websocket;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.common.RejectCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** WebSocket API requests get the same responses as over HTTP, with their request id. */
class ApiConnectionTest
{
    private static final Map<String, String> ORDER = Map.of(
        "symbol", "\"BTCUSDT\"", "side", "\"BUY\"", "type", "\"LIMIT\"", "timeInForce", "\"GTC\"",
        "quantity", "1e-3", "price", "50000.00", "newClientOrderId", "\"first\"");

    @TempDir
    private Path directory;
    private HttpFixture http;
    private ApiClient client;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        client = new ApiClient(http, "");
    }

    @AfterEach
    void stop()
    {
        client.close();
        http.close();
    }

    private static String result(final String json)
    {
        return "{\"id\":1,\"status\":200,\"result\":" + json + ",\"rateLimits\":[]}";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "ping         |                                         | ping",
        "depth        | \"symbol\":\"BTCUSDT\",\"limit\":5      | depth?symbol=BTCUSDT&limit=5",
        "exchangeInfo | \"symbols\":[\"BTCUSDT\"]               | exchangeInfo?symbols=%5B%22BTCUSDT%22%5D",
        "trades.recent | \"symbol\":\"BTCUSDT\"                 | trades?symbol=BTCUSDT",
        "ticker.price | \"symbol\":\"BTCUSDT\"                  | ticker/price?symbol=BTCUSDT",
        "ticker.book  | \"symbol\":\"BTCUSDT\"                  | ticker/bookTicker?symbol=BTCUSDT",
        "avgPrice     | \"symbol\":\"BTCUSDT\"                  | avgPrice?symbol=BTCUSDT",
    })
    void shouldAnswerAsHttpDoes(final String method, final String params, final String route)
    {
        final String answer = client.socket().ask(
            "{\"id\":1,\"method\":\"" + method + "\",\"params\":{" + (null == params ? "" : params) + "}}");
        final String body = http.get("/api/v3/" + route).body();
        final String time = "\"serverTime\":[0-9]+";
        assertEquals(result(body).replaceAll(time, ""), answer.replaceAll(time, ""));
    }

    @Test
    void shouldAnswerSignedRequestsAsHttpDoes()
    {
        assertEquals(
            result(http.signed("GET", "/api/v3/account", "", http.alice).body()),
            client.askSigned("account.status", Map.of(), http.alice));
        assertEquals(result("[]"), client.askSigned("openOrders.status", Map.of(), http.alice));
    }

    @Test
    void shouldCancelTheListOfAnOrder()
    {
        http.cluster.script.oco(10, HttpFixture.ALICE, 6_000_000, 10_000, 4_000_000);
        http.cluster.answer = (command) -> Outcome.ofOrder(
            OrderReport.of(http.cluster.model.order(10)), List.of(), 1, 1_700_000_000_002_000_000L, false);
        final String answer = client.askSigned(
            "order.cancel", Map.of("symbol", "\"BTCUSDT\"", "orderId", "11"), http.alice);
        assertTrue(answer.startsWith("{\"id\":1,\"status\":200,\"result\":{\"orderListId\":10,") &&
            answer.contains("\"orderReports\":["), answer);
    }

    /** Numbers are signed as they are written, and mean what they are. */
    @Test
    void shouldPlaceAnOrderAndSayWhyItWasRejected()
    {
        http.cluster.answer = (command) -> new Outcome(
            Outcome.Kind.REJECTED, RejectCode.INSUFFICIENT_BALANCE, null, 7, 0, null, List.of(), OrderInfo.NONE,
            OrderInfo.NONE, false, 0, 0, 0, false, null, 0, PayoutState.NONE);
        final String answer = client.askSigned("order.place", ORDER, http.alice);
        assertTrue(answer.startsWith("{\"id\":1,\"status\":400,\"error\":{\"code\":-2010,\"msg\":" +
            "\"Account has insufficient balance for requested action.\",\"detail\":\"the order needs "), answer);
        final OrderRequest order = http.cluster.commands.get(0).newOrder().terms();
        assertEquals(1_000, order.quantity());
        assertEquals("first", order.clientOrderId());
        assertEquals(HttpFixture.ALICE, order.accountId());
    }

    @Test
    void shouldRejectWhatIsNotSignedRight()
    {
        assertTrue(client.ask("account.status", Map.of("timestamp", "1")).contains("\"status\":400," +
            "\"error\":{\"code\":-1102"));
        final String unsigned = client.ask("account.status", Map.of("timestamp", "1", "apiKey", "\"alice\""));
        assertTrue(unsigned.contains("\"status\":401"), unsigned);
        final String forged = client.ask(
            "account.status", Map.of("timestamp", "1", "apiKey", "\"alice\"", "signature", "\"00\""));
        assertTrue(forged.contains("\"code\":-1022"), forged);
        final String forbidden = client.askSigned("order.place", ORDER, http.reader);
        assertTrue(forbidden.contains("the key lacks the permission TRADE"), forbidden);
        assertEquals(0, http.cluster.commands.size());
    }

    @Test
    void shouldNeedNoSignatureAfterALogon()
    {
        final Map<String, String> now = Map.of("timestamp", Long.toString(System.currentTimeMillis()));
        assertTrue(client.ask("session.status", Map.of()).contains("\"apiKey\":null,\"authorizedSince\":null,"));
        final String logon = client.askSigned("session.logon", Map.of(), http.alice);
        assertTrue(logon.startsWith("{\"id\":1,\"status\":200,\"result\":{\"apiKey\":\"alice\"," +
            "\"authorizedSince\":1"), logon);
        assertEquals(result("[]"), client.ask("openOrders.status", now));
        final String late = client.ask("openOrders.status", Map.of("timestamp", "1"));
        assertTrue(late.contains("\"code\":-1021"), late);

        assertTrue(client.ask("session.logout", Map.of()).contains("\"apiKey\":null"));
        assertTrue(client.ask("openOrders.status", now).contains("\"error\""));
    }

    @Test
    void shouldEndALogonWithItsKey()
    {
        final Map<String, String> now = Map.of("timestamp", Long.toString(System.currentTimeMillis()));
        client.askSigned("session.logon", Map.of(), http.alice);
        assertEquals(result("[]"), client.ask("openOrders.status", now));
        http.signed("DELETE", "/api/v1/admin/api-keys", "apiKey=alice", http.admin);
        final String refused = client.ask("openOrders.status", now);
        assertTrue(refused.contains("\"code\":-2015") && refused.contains("was revoked or changed"), refused);
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "\"7\"", "\"a \\\" b\"", "null", "9007199254740993"})
    void shouldRepeatTheIdAsItCame(final String id)
    {
        assertEquals("{\"id\":" + id + ",\"status\":200,\"result\":{},\"rateLimits\":[]}",
            client.socket().ask("{\"id\":" + id + ",\"method\":\"ping\"}"));
    }

    @Test
    void shouldLeaveOutRateLimitsWhenAsked()
    {
        assertEquals("{\"id\":1,\"status\":200," +
            "\"result\":{}}", client.ask("ping", Map.of("returnRateLimits", "false")));
        try (ApiClient other = new ApiClient(http, "?returnRateLimits=false"))
        {
            assertEquals("{\"id\":1,\"status\":200,\"result\":{}}", other.ask("ping", Map.of()));
            assertEquals(result("{}"), other.ask("ping", Map.of("returnRateLimits", "true")));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "{\"id\":1,\"method\":\"order.steal\"} | 1    | 404 | -1020 | method: there is no order.steal",
        "{\"id\":1}                            | 1    | 400 | -1102 | method",
        "{\"id\":                              | null | 400 | -1135 | message: ",
        "{\"id\":1,\"method\":\"depth\",\"params\":{\"symbol\":\"XYZ\"}} | 1 | 400 | -1121 | symbol",
        "{\"id\":1,\"method\":\"userDataStream.subscribe\"} | 1 | 401 | -2015 | session.logon comes first",
    })
    void shouldSayWhatIsWrong(
        final String request, final String id, final int status, final int code, final String reason)
    {
        final String answer = client.socket().ask(request);
        assertTrue(answer.startsWith(
            "{\"id\":" + id + ",\"status\":" + status + ",\"error\":{\"code\":" + code + ",\"msg\":\""), answer);
        assertTrue(answer.contains(reason), answer);
        assertEquals(result("{}"), client.ask("ping", Map.of()));
    }

    /** More than a connection may have under way at once. */
    @Test
    void shouldAnswerEveryRequestOfMany()
    {
        final int requests = 1_000;
        for (int id = 0; id < requests; id++)
        {
            client.socket().send("{\"id\":" + id + ",\"method\":\"depth\",\"params\":{\"symbol\":\"BTCUSDT\"}}");
        }
        for (int id = 0; id < requests; id++)
        {
            final String answer = client.socket().next();
            assertTrue(answer.startsWith("{\"id\":" + id + ",\"status\":200,"), answer);
        }
    }
}
