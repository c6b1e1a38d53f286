package io.lockstep.gateway.api;

import io.lockstep.gateway.api.order.OrderRoutesTest;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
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
import java.util.regex.Pattern;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Pages of trades and orders: where they begin, and what happens when they reach back too far. */
class HistoryRoutesTest
{
    private static final long PRICE = 5_000_000;
    private static final int QUIET = 2;

    @TempDir
    private Path directory;
    private HttpFixture http;
    private EventScript script;
    private long nextOrderId = 1;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        script = http.cluster.script;
        script.instrument(QUIET, "ETH_USDT");
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    /** Alice sells to Bob; returns the time of the trade, milliseconds. */
    private long trade(final long tradeId)
    {
        final long sellId = nextOrderId++;
        final long buyId = nextOrderId++;
        script.limit(sellId, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "s" + sellId)
            .limit(buyId, HttpFixture.BOB, Side.BUY, TimeInForce.GTC, PRICE, 10, "b" + buyId)
            .trade(tradeId, buyId, HttpFixture.BOB, sellId, HttpFixture.ALICE, PRICE, 10, Side.BUY);
        return script.timeMs() - 1;
    }

    private HttpResponse<String> get(final String path, final String query)
    {
        return http.signed("GET", path, query, http.alice);
    }

    private static List<Long> ids(final String name, final HttpResponse<String> response)
    {
        assertEquals(200, response.statusCode(), response.body());
        return Pattern.compile("\"" + name + "\":([0-9]+)").matcher(response.body()).results()
            .map((match) -> Long.parseLong(match.group(1))).toList();
    }

    private List<Long> trades(final String query)
    {
        return ids("id", get("/api/v3/myTrades", "symbol=BTCUSDT" + query));
    }

    private List<Long> orders(final String query)
    {
        return ids("orderId", get("/api/v3/allOrders", "symbol=BTCUSDT" + query));
    }

    @Test
    void shouldKeepTheTradesOfAQuietMarketBesideABusyOne()
    {
        script.in(QUIET);
        trade(1);
        script.in(EventScript.BTC_USDT);
        for (int tradeId = 2; tradeId <= 2_002; tradeId++)
        {
            trade(tradeId);
        }
        assertEquals(List.of(1L), ids("id", get("/api/v3/myTrades", "symbol=ETHUSDT")));
        assertEquals(List.of(1L), ids("orderId", get("/api/v3/allOrders", "symbol=ETHUSDT")));
        assertEquals(1_000, trades("&limit=1000").size());
    }

    @Test
    void shouldBeginATradePageWhereItIsAskedTo()
    {
        final long[] times = new long[6];
        for (int tradeId = 1; tradeId <= 5; tradeId++)
        {
            times[tradeId] = trade(tradeId);
        }
        assertEquals(List.of(4L, 5L), trades("&limit=2"));
        assertEquals(List.of(1L, 2L), trades("&limit=2&startTime=" + times[1]));
        assertEquals(List.of(1L, 2L), trades("&limit=2&startTime=0"));
        assertEquals(List.of(2L, 3L), trades("&limit=2&startTime=" + times[2] + "&endTime=" + times[4]));
        assertEquals(List.of(2L, 3L), trades("&limit=2&endTime=" + times[3]));
        assertEquals(List.of(1L, 2L), trades("&limit=2&fromId=0"));
        assertEquals(List.of(3L, 4L), trades("&limit=2&fromId=3"));
        assertEquals(List.of(3L), trades("&orderId=5"));
        assertEquals(List.of(), trades("&fromId=6"));
    }

    @Test
    void shouldLookUpOldTradesOfEverybody()
    {
        for (int tradeId = 1; tradeId <= 1_002; tradeId++)
        {
            trade(tradeId);
        }
        final String path = "/api/v3/historicalTrades?symbol=BTCUSDT";
        assertEquals(List.of(3L, 4L), ids("id", http.get(path + "&fromId=3&limit=2")));
        assertEquals(List.of(1_001L, 1_002L), ids("id", http.get(path + "&limit=2")));
        assertEquals(http.get("/api/v3/trades?symbol=BTCUSDT").body(), http.get(path).body());
        assertEquals(List.of(), ids("id", http.get(path + "&fromId=1003")));
        assertError(400, -1127, http.get(path + "&fromId=2"));
        assertError(400, -1104, http.get("/api/v3/trades?symbol=BTCUSDT&fromId=3"));
        http.store = http.everything();
        assertEquals(List.of(2L, 3L, 4L), ids("id", http.get(path + "&fromId=2&limit=3")));
        assertEquals(1_000, ids("id", http.get(path + "&fromId=1&limit=1000")).size());
    }

    @Test
    void shouldTakeAndTellTimesInMicroseconds()
    {
        final long timeMs = trade(1);
        trade(2);
        assertEquals(List.of(1L), trades("&limit=1&startTime=" + timeMs + "000"));
        assertEquals(List.of(1L), trades("&startTime=" + timeMs + "000&endTime=" + timeMs + "000"));
        assertEquals(List.of(1L), orders("&limit=1&startTime=" + timeMs + "000"));
        for (final String path : List.of("/api/v3/myTrades", "/api/v3/allOrders", "/api/user/trade_history",
            "/api/user/order_history"))
        {
            final String query = HttpFixture.withTime("symbol=BTCUSDT&limit=2");
            final HttpResponse<String> response = http.send(
                "GET", path + '?' + query + "&signature=" + HttpFixture.sign(query, http.alice), http.alice.key(), null,
                null, "X-MBX-TIME-UNIT", "MICROSECOND");
            assertTrue(response.body().contains(":" + timeMs + "000"), response.body());
        }
        assertError(400, -1194, http.send("GET", "/api/v3/ping", null, null, null, "X-MBX-TIME-UNIT", "SECOND"));
    }

    @Test
    void shouldListOrdersByTheirLastChange()
    {
        final long beginMs = script.timeMs();
        for (int orderId = 1; orderId <= 4; orderId++)
        {
            script.limit(orderId, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "a" + orderId);
        }
        final long changeMs = script.timeMs();
        script.closed(2, HttpFixture.ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1);
        assertEquals(List.of(2L), orders("&startTime=" + changeMs));
        assertEquals(List.of(1L, 3L), orders("&limit=2&startTime=" + beginMs));
        assertEquals(List.of(3L, 4L), orders("&limit=2&endTime=" + (changeMs - 1)));
        assertEquals(List.of(3L, 4L), orders("&limit=2"));
        assertEquals(List.of(1L, 2L), orders("&limit=2&orderId=0"));
        assertEquals(List.of(2L, 3L), orders("&limit=2&orderId=2"));
    }

    @Test
    void shouldRefuseAPageOfTradesThatAreNoLongerKept()
    {
        final long firstMs = trade(1);
        for (int tradeId = 2; tradeId <= 1_002; tradeId++)
        {
            trade(tradeId);
        }
        final long keptMs = script.timeMs() - 1 - 3 * 999;
        for (final String query : List.of("&fromId=0", "&fromId=2", "&startTime=" + firstMs, "&orderId=1",
            "&endTime=" + keptMs, "&startTime=" + firstMs + "&endTime=" + firstMs))
        {
            final HttpResponse<String> response = get("/api/v3/myTrades", "symbol=BTCUSDT" + query);
            assertError(400, -1127, response);
            assertTrue(response.body().contains("the trades up to id 2 and time " + (keptMs - 3) +
                " are no longer kept here, and the store of older ones cannot be reached; " +
                "send fromId=3 or startTime=" + (keptMs - 2) + " or more"), response.body());
        }
        assertEquals(List.of(3L), trades("&limit=1&fromId=3"));
        assertEquals(List.of(3L), trades("&limit=1&startTime=" + (keptMs - 2)));
        assertEquals(List.of(1_002L), trades("&limit=1"));
        assertEquals(List.of(1_002L), trades("&orderId=2003"));
        assertEquals(List.of(), trades("&endTime=" + (firstMs - 1)));
        assertEquals(1_000, ids("trade_id", get("/api/user/trade_history", "limit=1000")).size());
    }

    @Test
    void shouldRefuseAPageOfOrdersThatAreNoLongerKept()
    {
        script.limit(1, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "open");
        final long beginMs = script.timeMs();
        for (int orderId = 2; orderId <= 2_002; orderId++)
        {
            script.limit(orderId, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "a" + orderId).closed(
                orderId, HttpFixture.ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1);
        }
        for (final String query : List.of("&orderId=0", "&orderId=2", "&startTime=" + beginMs))
        {
            final HttpResponse<String> response = get("/api/v3/allOrders", "symbol=BTCUSDT" + query);
            assertError(400, -1127, response);
            assertTrue(response.body().contains("the orders up to id 2 "), response.body());
        }
        assertEquals(List.of(3L, 4L), orders("&limit=2&orderId=3"));
        assertEquals(1_000, orders("&limit=1000").size());
        assertEquals(1_000, ids("order_id", get("/api/user/order_history", "limit=1000")).size());
        assertEquals(List.of(1L), ids("order_id", get("/api/v1/order/active", "")));
    }

    @Test
    void shouldTakeWhatIsNoLongerKeptFromTheStore()
    {
        final long firstMs = trade(1);
        for (int tradeId = 2; tradeId <= 1_002; tradeId++)
        {
            trade(tradeId);
        }
        http.store = http.everything();
        assertEquals(List.of(1L, 2L, 3L, 4L), trades("&fromId=0&limit=4"));
        assertEquals(List.of(2L, 3L), trades("&fromId=2&limit=2"));
        assertEquals(List.of(1L), trades("&startTime=" + firstMs + "&endTime=" + firstMs));
        assertEquals(List.of(1L), trades("&orderId=1"));
        assertEquals(1_000, trades("&limit=1000&fromId=2").size());
        assertEquals(List.of(1_001L, 1_002L), trades("&limit=2"));
    }

    @Test
    void shouldTakeOrdersThatAreNoLongerKeptFromTheStore()
    {
        script.limit(1, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "open");
        final long beginMs = script.timeMs();
        for (int orderId = 2; orderId <= 2_002; orderId++)
        {
            script.limit(orderId, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "a" + orderId).closed(
                orderId, HttpFixture.ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1);
        }
        http.store = http.everything();
        assertEquals(List.of(1L, 2L, 3L), orders("&orderId=0&limit=3"));
        assertEquals(List.of(2L, 3L), orders("&limit=2&startTime=" + beginMs));
        assertEquals(List.of(2_001L, 2_002L), orders("&limit=2"));
        http.store = null;
        assertError(400, -1127, get("/api/v3/allOrders", "symbol=BTCUSDT&orderId=0"));
    }

    @Test
    void shouldFindOneOrderThatIsNoLongerKept()
    {
        for (int orderId = 1; orderId <= 2_001; orderId++)
        {
            script.limit(orderId, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "a" + orderId).closed(
                orderId, HttpFixture.ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1);
        }
        http.cluster.answer = (command) -> OrderRoutesTest.rejected(RejectCode.UNKNOWN_ORDER);
        assertError(400, -1127, get("/api/v3/order", "symbol=BTCUSDT&orderId=1"));
        assertError(400, -2013, get("/api/v3/order", "symbol=BTCUSDT&orderId=2002"));
        final HttpResponse<String> unknown = get("/api/v3/order", "symbol=BTCUSDT&origClientOrderId=a1");
        assertError(400, -2013, unknown);
        assertTrue(unknown.body().contains(
            "a1 is no order of this account in BTCUSDT after order 1; the orders before are no longer kept here, " +
            "and the store of older ones cannot be reached"), unknown.body());
        http.store = http.everything();
        assertEquals(List.of(1L), ids("orderId", get("/api/v3/order", "symbol=BTCUSDT&orderId=1")));
        assertError(400, -2013, get("/api/v3/order", "symbol=BTCUSDT&orderId=1&origClientOrderId=a2"));
        assertError(400, -2013, get("/api/v3/order", "symbol=ETHUSDT&orderId=1"));
        assertEquals(List.of(1L), ids("orderId", get("/api/v3/order", "symbol=BTCUSDT&origClientOrderId=a1")));
        assertError(400, -2013, get("/api/v3/order", "symbol=BTCUSDT&origClientOrderId=a9999"));
    }

    @ParameterizedTest
    @CsvSource({"startTime=x, -1100", "fromId=-1, -1100", "limit=1001, -1130", "limit=0, -1130"})
    void shouldRefuseABadPage(final String query, final int code)
    {
        assertError(400, code, get("/api/v3/myTrades", "symbol=BTCUSDT&" + query));
    }
}
