package io.lockstep.gateway.api;

import io.lockstep.gateway.api.order.OpenOrdersResource;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import static io.lockstep.gateway.api.HttpFixture.ALICE;
import static io.lockstep.gateway.api.HttpFixture.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * With many markets, assets and orders, responses are bounded, charged as weight, and rendered off the model's thread.
 */
@Tag("system")
class AnswerCostTest
{
    private static final int MARKETS = 2_048;
    private static final int ORDERS = 2_000;
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final ObjectMapper JSON = new ObjectMapper();

    private static HttpFixture http;

    @BeforeAll
    static void start(@TempDir final Path directory) throws IOException
    {
        http = new HttpFixture(directory);
        final EventScript script = http.cluster.script;
        for (int id = 3; id <= MARKETS; id++)
        {
            script.asset(id, "A" + id, 8).deposit(ALICE, id, 1).instrument(id, "M" + id + "_USDT");
        }
        for (int id = 1; id <= ORDERS; id++)
        {
            script.limit(id, ALICE, Side.SELL, TimeInForce.GTC, 5_000_000 + id, 1_000, "a" + id);
        }
    }

    @AfterAll
    static void stop()
    {
        http.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"exchangeInfo", "ticker", "ticker/24hr", "ticker/tradingDay", "ticker/price",
        "ticker/bookTicker"})
    void shouldRejectASymbolThatIsListedTwice(final String route)
    {
        for (final String second : List.of("BTCUSDT", "BTC_USDT", "B_TC__USDT"))
        {
            final HttpResponse<String> answer = http.send(
                "GET", "/api/v3/" + route, null, FORM, "symbols=[\"BTCUSDT\",\"M3USDT\",\"" + second + "\"]");

            assertEquals(400, answer.statusCode());
            assertTrue(answer.body().startsWith("{\"code\":-1151,"), answer.body());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v3/exchangeInfo?", "/api/v3/ticker/24hr?", "/api/v3/ticker/bookTicker?",
        "/api/v3/openOrders?", "/api/v3/allOrders?symbol=BTCUSDT&limit=1000", "/api/v3/depth?symbol=BTCUSDT&limit=5000",
        "/api/v3/account?", "/sapi/v1/capital/config/getall?", "/sapi/v1/asset/assetDetail?",
        "/sapi/v1/asset/tradeFee?"})
    void shouldRenderALongAnswerOnTheRenderThread(final String request)
    {
        final String[] parts = request.split("\\?", -1);
        final Map<String, String> params = new HashMap<>();
        Arrays.stream(parts[1].split("&")).filter((pair) -> !pair.isEmpty())
            .forEach((pair) -> params.put(pair.split("=")[0], pair.split("=")[1]));
        final boolean isSigned = parts[0].matches(".*(Orders|account|/sapi/.*)");
        if (isSigned)
        {
            params.put("timestamp", Long.toString(System.currentTimeMillis()));
        }
        final CompletableFuture<String> answered = new CompletableFuture<>();

        http.gate.dispatch(
            new ApiRequestFilter.NamedRequest(
                "GET", parts[0], params, null, null, () -> http.keys.find("alice"), null, () -> new byte[0]),
            (status, type, body) -> answered.complete(status + " " + Thread.currentThread().getName()));

        assertTrue(answered.join().startsWith("200 render"), answered.join());
    }

    @Test
    void shouldReadTheTickersOfAllMarketsInSlices() throws IOException
    {
        final int readsBefore = http.cluster.reads.get();

        final JsonNode tickers = JSON.readTree(http.get("/api/v3/ticker/24hr").body());

        assertEquals(
            http.cluster.referenceData().instruments().stream().map(Instrument::compactSymbol).toList(),
            tickers.findValuesAsString("symbol"));
        assertEquals(MARKETS / 32, http.cluster.reads.get() - readsBefore);
    }

    @Test
    void shouldWeighALongAnswerByItsBytes()
    {
        // At the beginning of a minute, so that none ends between the two.
        http.clockAheadMs = 60_000 - System.currentTimeMillis() % 60_000;
        final long before = usedWeight(http.get("/api/v3/ping"));
        final HttpResponse<String> answer = http.get("/api/v3/exchangeInfo");
        http.clockAheadMs = 0;

        assertTrue(usedWeight(answer) - before > 20, answer.headers().toString());
        assertEquals(answer.body().length() / RequestRateLimiter.BYTES_PER_WEIGHT, usedWeight(answer) - before);
    }

    @Test
    void shouldPageOpenOrdersAndRejectMoreThanAnAnswerHolds(@TempDir final Path directory) throws IOException
    {
        try (HttpFixture large = new HttpFixture(directory))
        {
            for (int id = 1; id <= OpenOrdersResource.MAX_ROWS + 1; id++)
            {
                large.cluster.script.limit(id, ALICE, Side.SELL, TimeInForce.GTC, 5_000_000, 1_000, "a" + id);
            }

            final String all = large.signed("GET", "/api/v3/openOrders", "", large.alice).body();
            final String page = large.signed("GET", "/api/v3/openOrders", "fromOrderId=7&limit=2", large.alice).body();

            assertTrue(all.contains("100001 orders are open, and an answer holds 100000"), all);
            assertEquals(List.of("7", "8"), JSON.readTree(page).findValuesAsString("orderId"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"klines?symbol=BTCUSDT|interval=", "ticker?symbol=BTCUSDT|windowSize=",
        "klines?symbol=BTCUSDT&interval=1m|timeZone=", "exchangeInfo|symbolStatus=", "ping|"})
    void shouldNotEchoALongInput(final String request)
    {
        final String[] parts = request.split("\\|", -1);

        final HttpResponse<String> answer =
            http.send("GET", "/api/v3/" + parts[0], null, FORM, parts[1] + "\u0001".repeat(15_000));

        assertEquals(400, answer.statusCode());
        assertTrue(answer.body().length() < 4_096, () -> answer.body().length() + " bytes");
    }

    @Test
    void shouldLetClientsTakeTurnsAndBoundTheirRows()
    {
        final List<Runnable> tasks = new ArrayList<>();
        final List<String> rendered = new ArrayList<>();
        final RenderQueue queue = new RenderQueue(tasks::add);
        final Caller flood = new Caller(Caller.Lane.QUERY, ALICE);
        final Caller other = new Caller(Caller.Lane.QUERY, BOB);
        queue.reserve(flood, RenderQueue.MAX_CLIENT_ROWS);
        assertEquals(503, assertThrows(ApiException.class, () -> queue.reserve(flood, 1)).httpStatus());
        queue.reserve(other, RenderQueue.MAX_ROWS);
        assertThrows(ApiException.class, () -> queue.reserve(Caller.ANONYMOUS, 1));
        queue.reserve(new Caller(Caller.Lane.CANCEL, ALICE), 1);
        queue.release(flood, RenderQueue.MAX_CLIENT_ROWS);
        queue.release(other, RenderQueue.MAX_ROWS);
        queue.reserve(flood, 1);

        List.of("a", "b", "c").forEach((name) -> queue.execute(flood, () -> rendered.add(name)));
        queue.execute(other, () -> rendered.add("other"));
        tasks.forEach(Runnable::run);

        assertEquals(List.of("a", "other", "b", "c"), rendered);
    }

    @Test
    void shouldGiveBackTheRowsOfAnswersAndOfFailures()
    {
        for (int i = 0; i < 2 * (RenderQueue.MAX_CLIENT_ROWS / MARKETS + 2); i++)
        {
            http.cluster.isBehind = 0 == i % 2;
            final String answer = http.get("/api/v3/ticker/price").body();
            assertTrue(answer.contains(0 == i % 2 ? "the read model is behind" : "M2048USDT"), answer);
        }
    }

    private static long usedWeight(final HttpResponse<String> answer)
    {
        return answer.headers().firstValueAsLong("X-MBX-USED-WEIGHT-1M").orElseThrow();
    }
}
