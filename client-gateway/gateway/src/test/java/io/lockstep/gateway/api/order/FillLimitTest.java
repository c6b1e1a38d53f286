package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.cluster.FillReport;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.KeyOptions;
import io.lockstep.gateway.security.Permission;
import io.lockstep.gateway.security.TestKeys;
import io.lockstep.gateway.websocket.WebSocketLimits;
import io.lockstep.sbe.common.OrderStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static io.lockstep.gateway.api.order.OrderRoutesTest.applied;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An account whose orders cause very many fills is throttled. */
class FillLimitTest
{
    private static final String PATH = "/api/v3/order";
    private static final String ORDER = "symbol=BTCUSDT&side=SELL&type=LIMIT&timeInForce=GTC&quantity=0.01&price=50000";

    @TempDir
    private Path directory;
    private HttpFixture http;

    private void start(final long fillsPerSecond, final int fills) throws IOException
    {
        http = new HttpFixture(
            directory, new WebSocketLimits(8, 8, 8, 1_024, 1 << 16), new RateLimits(0, 0, 0, fillsPerSecond));
        http.cluster.answer = (command) -> applied(
            command, OrderStatus.FILLED, fills, List.of(new FillReport(7, 5_000_000, 1, 1, 2, fills - 1)));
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

    @ParameterizedTest(name = "{0} fills/s, orders of {1} fills: {2} of 5 are placed")
    @CsvSource({"1, 100, 5", "1, 130, 2", "1, 400, 1", "100, 400, 5", "0, 5000, 5"})
    void shouldPlaceOrdersUntilTheBurstIsUsed(final long fillsPerSecond, final int fills, final int placed)
        throws IOException
    {
        start(fillsPerSecond, fills);
        for (int i = 0; i < 5; i++)
        {
            assertEquals(i < placed ? 200 : 429, signed("POST", PATH, ORDER).statusCode(), "order " + i);
        }
        assertEquals(placed, http.cluster.commands.size());
    }

    @Test
    void shouldRejectOnlyTheNewOrdersOfThatAccountUntilItsDebtIsPaid() throws IOException
    {
        start(1, 1_100);
        final String batch = "batchOrders=" + OrderBatchTest.encoded('[' + OrderBatchTest.order("c1") + ']');
        assertEquals(200, signed("POST", "/api/v3/batchOrders", batch).statusCode());

        final HttpResponse<String> rejected = signed("POST", PATH, ORDER);
        assertError(429, -1015, rejected);
        assertTrue(rejected.body().contains("the limit is 1 fills a second beyond the first 100"), rejected.body());
        assertError(429, -1015, signed("POST", "/api/v3/batchOrders", batch));
        assertError(429, -1015, signed("POST", "/api/v3/orderList/oco", ORDER));
        assertEquals(1, http.cluster.commands.size());

        final ApiKeyFile.NewKey bob =
            TestKeys.create(http.keys, HttpFixture.ALICE + 1, Set.of(Permission.TRADE), KeyOptions.DEFAULT);
        assertEquals(200, http.signed("POST", PATH, ORDER, bob).statusCode());
        assertNotEquals(429, signed("DELETE", PATH, "symbol=BTCUSDT&orderId=1").statusCode());
        assertEquals(3, http.cluster.commands.size());

        final long waitMs = 1_000 * Long.parseLong(rejected.headers().firstValue("Retry-After").orElseThrow());
        http.clockAheadMs += waitMs / 2;
        assertEquals(429, signed("POST", PATH, ORDER).statusCode());
        http.clockAheadMs += waitMs / 2;
        assertEquals(200, signed("POST", PATH, ORDER).statusCode());
    }
}
