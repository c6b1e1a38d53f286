package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.StreamSupport;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The pre-trade and post-trade transparency routes. */
class TransparencyTest
{
    private static final String BEFORE = "/0/public/PreTrade?symbol=";
    private static final String AFTER = "/0/public/PostTrade?symbol=BTC/USDT";
    private static final long PRICE = 5_000_000;

    @TempDir
    private Path directory;
    private HttpFixture http;
    private EventScript script;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        script = http.cluster.script;
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private static JsonNode result(final HttpResponse<String> response) throws IOException
    {
        assertEquals(200, response.statusCode(), response.body());
        final JsonNode answer = new ObjectMapper().readTree(response.body());
        assertEquals("[]", answer.get("error").toString());
        return answer.get("result");
    }

    private void sell(final long orderId, final long price, final long quantity)
    {
        script.limit(orderId, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, price, quantity, "s" + orderId);
    }

    /** Returns its time. */
    private Instant trade(final long tradeId)
    {
        final long orderId = 10 * tradeId;
        sell(orderId, PRICE, 10);
        script.limit(orderId + 1, HttpFixture.BOB, Side.BUY, TimeInForce.GTC, PRICE, 10, "b" + orderId)
            .trade(tradeId, orderId + 1, HttpFixture.BOB, orderId, HttpFixture.ALICE, PRICE, 10, Side.BUY);
        return Instant.ofEpochMilli(script.timeMs() - 1);
    }

    private List<Long> ids(final String query) throws IOException
    {
        final JsonNode result = result(http.get(AFTER + query));
        assertEquals(result.get("count").asInt(), result.get("trades").size());
        return StreamSupport.stream(result.get("trades").spliterator(), false)
            .map((trade) -> trade.get("trade_id").asLong()).toList();
    }

    @Test
    void shouldTellTheTenBestPricesWithTheirOrders() throws IOException
    {
        sell(1, PRICE, 1_000_000);
        sell(2, PRICE, 500_000);
        for (int i = 1; i <= 12; i++)
        {
            sell(2 + i, PRICE + 100 * i, 1_000_000);
        }
        for (final String symbol : new String[]{"BTC/USDT", "BTCUSDT", "BTC_USDT"})
        {
            final JsonNode result = result(http.get(BEFORE + symbol));
            assertEquals("BTC/USDT", result.get("symbol").asString());
            assertEquals("XTST", result.get("venue").asString());
            assertEquals(0, result.get("bids").size());
            assertEquals(10, result.get("asks").size());
            final JsonNode best = result.get("asks").get(0);
            assertEquals("SELL 50000.00 1.500000 2", best.get("side").asString() + ' ' + best.get("price").asString() +
                ' ' + best.get("qty").asString() + ' ' + best.get("count"));
            assertTrue(best.get("publication_ts").asString().matches("\\d{4}-\\d\\d-\\d\\dT[0-9:]{8}\\.\\d{6}Z"));
        }
    }

    @Test
    void shouldTellTradesOfATime() throws IOException
    {
        trade(1);
        final Instant second = trade(2);
        final Instant third = trade(3);
        assertEquals(List.of(1L, 2L, 3L), ids(""));
        assertEquals(List.of(2L, 3L), ids("&count=2"));
        assertEquals(List.of(2L), ids("&count=1&from_ts=" + second));
        assertEquals(List.of(2L), ids("&count=1&to_ts=" + second));
        assertEquals(List.of(3L), ids("&from_ts=" + third));
        final JsonNode trade = result(http.get(AFTER + "&from_ts=" + third)).get("trades").get(0);
        assertEquals("50000.00 0.000010", trade.get("price").asString() + ' ' + trade.get("quantity").asString());
        assertEquals(third, Instant.parse(trade.get("trade_ts").asString()));
    }

    @Test
    void shouldRefuseAListThatLacksTrades() throws IOException
    {
        final Instant first = trade(1);
        final Instant second = trade(2);
        for (int tradeId = 3; tradeId <= 1_001; tradeId++)
        {
            trade(tradeId);
        }
        assertEquals(1_000, ids("").size());
        assertEquals(1_000, ids("&from_ts=" + second).size());
        assertError(400, -1127, http.get(AFTER + "&from_ts=" + first));
        assertError(400, -1127, http.get(AFTER + "&to_ts=" + second));
    }

    @ParameterizedTest
    @CsvSource({"from_ts=1700000000, -1130", "to_ts=2026-01-31, -1130", "count=0, -1130", "limit=1, -1104"})
    void shouldRefuseWhatIsWrong(final String query, final int code)
    {
        assertError(400, code, http.get(AFTER + '&' + query));
        assertError(400, -1121, http.get(BEFORE + "XYZ/USDT"));
    }
}
