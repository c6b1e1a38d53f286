package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The order rate limits that the exchange enforces for all clients. */
class ExchangeRatesTest
{
    private static final String ORDER = "symbol=BTCUSDT&side=SELL&type=LIMIT&timeInForce=GTC&quantity=0.01&price=50000";

    @TempDir
    private Path directory;
    private HttpFixture http;
    private EventScript script;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        script = http.cluster.script;
        // At the beginning of a minute, so that no span ends while a test runs.
        final long nowMs = System.currentTimeMillis();
        http.clockAheadMs = 60_000 - nowMs % 60_000;
        script.at(nowMs + http.clockAheadMs);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private HttpResponse<String> signed(final String method, final String path, final String query)
    {
        final String timed = query + "&timestamp=" + (System.currentTimeMillis() + http.clockAheadMs);
        return http.send(
            method, path + '?' + timed + "&signature=" + HttpFixture.sign(timed, http.alice), http.alice.key(), null,
            null);
    }

    private void place(final long orderId)
    {
        script.limit(orderId, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, 5_000_000, 10, "a" + orderId);
    }

    @Test
    void shouldTellTheExchangesLimitsAndWhatCountsTowardsThem()
    {
        place(1);
        assertEquals("[]", signed("GET", "/api/v3/rateLimit/order", "recvWindow=5000").body());
        script.orderRates(0, 5, 100);
        place(2);
        place(3);
        assertEquals(
            "[{\"rateLimitType\":\"ORDERS\",\"interval\":\"SECOND\",\"intervalNum\":10,\"limit\":5,\"count\":2}," +
            "{\"rateLimitType\":\"ORDERS\",\"interval\":\"DAY\",\"intervalNum\":1,\"limit\":100,\"count\":2}]",
            signed("GET", "/api/v3/rateLimit/order", "recvWindow=5000").body());
        assertTrue(http.get("/api/v3/exchangeInfo").body().contains("\"intervalNum\":10,\"limit\":5}"));
        final HttpResponse<String> placed = signed("POST", "/api/v3/order", ORDER);
        assertEquals("3", placed.headers().firstValue("X-MBX-ORDER-COUNT-10S").orElse(null));
        script.orderRates(HttpFixture.ALICE, -1, 0);
        final String own = signed("GET", "/api/v3/rateLimit/order", "recvWindow=5000").body();
        assertTrue(own.contains("\"limit\":5,\"count\":2}") && !own.contains("DAY"), own);
        http.clockAheadMs += 10_000;
        final String later = signed("GET", "/api/v3/rateLimit/order", "recvWindow=5000").body();
        assertTrue(later.contains("\"limit\":5,\"count\":0}"), later);
    }

    @Test
    void shouldSayWhichLimitAnOrderWouldExceedAndHowLongToWait()
    {
        http.cluster.answer = (command) -> new Outcome(
            Outcome.Kind.REJECTED, RejectCode.TOO_MANY_ORDERS_IN_10_SECONDS, null, 10, 1_700_000_003_000_000_000L, null,
            List.of(), OrderInfo.NONE, OrderInfo.NONE, false, 0, 0, 5, false, null, 0, PayoutState.NONE);
        final HttpResponse<String> refused = signed("POST", "/api/v3/order", ORDER);
        assertError(429, -1015, refused);
        assertTrue(refused.body().contains("current limit is 5 orders per 10 SECOND."), refused.body());
        assertTrue(refused.body().contains("\"reject\":\"TOO_MANY_ORDERS_IN_10_SECONDS\""), refused.body());
        assertEquals("7", refused.headers().firstValue("Retry-After").orElse(null));
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 2"})
    void shouldTakeAFilledOrderOffTheCountsIfTheExchangeDoes(final boolean isLevel6, final int count)
    {
        script.creditsOrderRates = isLevel6;
        script.orderRates(0, 5, 100);
        place(1);
        place(2);
        script.limit(3, HttpFixture.BOB, Side.BUY, TimeInForce.GTC, 5_000_000, 10, "b")
            .trade(1, 3, HttpFixture.BOB, 1, HttpFixture.ALICE, 5_000_000, 4, Side.BUY)
            .trade(2, 3, HttpFixture.BOB, 1, HttpFixture.ALICE, 5_000_000, 6, Side.BUY);
        final String counts = signed("GET", "/api/v3/rateLimit/order", "recvWindow=5000").body();
        assertTrue(counts.contains("\"limit\":5,\"count\":" + count + '}'), counts);
        assertTrue(counts.contains("\"limit\":100,\"count\":" + count + '}'), counts);
    }
}
