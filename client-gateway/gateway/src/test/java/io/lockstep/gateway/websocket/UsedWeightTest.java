package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.http.ConnectionLimits;
import io.lockstep.gateway.http.HttpServer;
import io.lockstep.gateway.limits.RateLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Handshakes and messages count towards an address's weight limit, like HTTP requests. */
class UsedWeightTest
{
    private static final int WEIGHT = 13;

    private HttpFixture http;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException
    {
        http = new HttpFixture(
            directory, new WebSocketLimits(8, 8, 1_000, 1_024, 1 << 16), new RateLimits(WEIGHT, 0, 0, 0));
        // At the beginning of a minute, so that none ends while the test runs.
        http.clockAheadMs = 60_000 - System.currentTimeMillis() % 60_000;
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    @Test
    void shouldTellTheWeightAndRejectBeyondIt()
    {
        http.get("/api/v3/ping");
        try (ApiClient client = new ApiClient(http, ""))
        {
            final Map<String, String> market = Map.of("symbol", "\"BTCUSDT\"");
            client.ask("depth", market);
            final String last = client.ask("depth", market);
            assertTrue(last.endsWith(
                "\"rateLimits\":[{\"rateLimitType\":\"REQUEST_WEIGHT\",\"interval\":\"MINUTE\"," +
                "\"intervalNum\":1,\"limit\":13,\"count\":13}]}"), last);
            final String refused = client.ask("depth", market);
            assertTrue(refused.startsWith("{\"id\":1,\"status\":429,\"error\":{\"code\":-1003,"), refused);
        }
    }

    @Test
    void shouldSayWhenToRetry() throws IOException
    {
        try (ApiClient client = new ApiClient(http, ""))
        {
            final JsonNode limited = new ObjectMapper().readTree(client.ask("exchangeInfo", Map.of()));
            final long nowMs = limited.at("/error/data/serverTime").asLong();
            assertEquals(nowMs - nowMs % 60_000 + 60_000, limited.at("/error/data/retryAfter").asLong(), 1_000);
            String answer;
            do
            {
                answer = client.ask("session.status", Map.of());
            }
            while (answer.contains("\"status\":429"));
            http.clockAheadMs += 300;
            answer = client.ask("session.status", Map.of());
            final long untilMs = new ObjectMapper().readTree(answer).at("/error/data/retryAfter").asLong();
            assertTrue(answer.contains("IP banned until " + untilMs + '.'), answer);
        }
    }

    @Test
    void shouldReportTheOrderRatesOfAnOrder(@TempDir final Path directory) throws IOException
    {
        final Map<String, String> order =
            Map.of("symbol", "\"BTCUSDT\"", "side", "\"SELL\"", "type", "\"MARKET\"", "quantity", "1");
        try (HttpFixture limited = new HttpFixture(
            directory, new WebSocketLimits(8, 8, 8, 1_024, 1 << 16), new RateLimits(100, 0, 1, 0));
            ApiClient client = new ApiClient(limited, ""))
        {
            final String orders = "\"rateLimits\":[{\"rateLimitType\":\"ORDERS\",\"interval\":\"DAY\"," +
                "\"intervalNum\":1,\"limit\":1,\"count\":1},{\"rateLimitType\":\"REQUEST_WEIGHT\"";
            final String placed = client.askSigned("order.place", order, limited.alice);
            assertTrue(placed.contains(orders), placed);
            final String refused = client.askSigned("order.place", order, limited.alice);
            assertTrue(refused.contains(orders) && refused.contains("\"retryAfter\":"), refused);
            assertFalse(client.ask("ping", Map.of()).contains("ORDERS"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "/ws-api/v3 | {\"method\":\"session.logon\"}",
        "/ws-api/v3 | {\"method\":\"session.status\"}",
        "/ws-api/v3 | {\"method\":\"userDataStream.subscribe.signature\"}",
        "/ws-api/v3 | {\"method\":\"none\"}",
        "/ws-api/v3 | {}",
        "/ws-api/v3 | no JSON",
        "/ws        | {\"method\":\"LIST_SUBSCRIPTIONS\"}",
        "/stream    | no JSON",
    })
    void shouldLimitAndBanEveryKindOfMessage(final String path, final String message)
    {
        try (SocketClient client = new SocketClient(http.port(), path))
        {
            final List<String> answers = Stream.generate(() -> client.ask(message)).limit(40).toList();

            assertFalse(answers.get(0).contains("-1003"), answers.get(0));
            assertTrue(answers.get(WEIGHT).contains("Too much request weight"), answers.get(WEIGHT));
            assertTrue(answers.get(39).contains("IP banned"), answers.get(39));
            assertEquals(418, http.get("/api/v3/ping").statusCode());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {WireClient.FINAL | WireClient.PING, WireClient.FINAL | WireClient.PONG, 0})
    void shouldBanAFloodOfFramesWithoutAnswers(final int firstByte) throws IOException
    {
        try (Socket socket = new Socket("127.0.0.1", http.port()))
        {
            socket.getOutputStream().write(WireClient.handshake("/ws-api/v3").getBytes(StandardCharsets.US_ASCII));
            assertEquals('H', socket.getInputStream().read());
            socket.getOutputStream().write(WireClient.frame(WireClient.TEXT));
            socket.getOutputStream().write(WireClient.join(Collections.nCopies(40, WireClient.frame(firstByte))));

            final String heard = new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);

            assertTrue(heard.contains("this address is banned"), heard);
        }
    }

    @Test
    void shouldLimitAndBanHandshakes()
    {
        final List<HttpResponse<?>> answers = new ArrayList<>();
        for (int i = 0; i < 30; i++)
        {
            answers.add(rejected(http.port(), "/ws/none@trade"));
        }

        assertEquals(400, answers.get(5).statusCode());
        assertEquals(429, answers.get(6).statusCode());
        assertTrue(answers.get(6).headers().firstValue("Retry-After").isPresent());
        assertEquals(418, rejected(http.port(), "/ws").statusCode());
    }

    @Test
    void shouldLimitTheConnectionsOfAnAddress()
    {
        try (HttpServer server = http.serve(new ConnectionLimits(8, 2, 1_024));
            SocketClient first = new SocketClient(server.port(), "/ws");
            SocketClient second = new SocketClient(server.port(), "/ws-api/v3"))
        {
            final HttpResponse<?> third = rejected(server.port(), "/ws");

            assertEquals(429, third.statusCode());
            assertTrue(third.body().toString().contains("limit.connections.per.address: 2"), third.body().toString());
            assertTrue(first.ask("{\"method\":\"LIST_SUBSCRIPTIONS\"}").contains("[]"));
            assertTrue(second.ask("{\"method\":\"ping\"}").contains("200"));
        }
    }

    private static HttpResponse<?> rejected(final int port, final String path)
    {
        final CompletionException error = assertThrows(CompletionException.class, () -> new SocketClient(port, path));
        return ((WebSocketHandshakeException)error.getCause()).getResponse();
    }
}
