package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.http.ProtocolTest;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Instruments and aggregate trades in Binance's format. */
class MarketDataTest
{
    private static final String INFO = "/api/v3/exchangeInfo";
    private static final String AGGREGATES = "/api/v3/aggTrades?symbol=BTCUSDT";
    private static final long PRICE = 5_000_000;

    @TempDir
    private Path directory;
    private HttpFixture http;
    private long orders;
    private long trades;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    @ParameterizedTest
    @CsvSource({
        "PRE_OPEN, HALT", "POST_ONLY, TRADING", "HALT, HALT", "CANCEL_ONLY, CANCEL_ONLY", "DELISTED, BREAK"})
    void shouldTellAndSelectTheStatus(final InstrumentStatus status, final String name)
    {
        http.cluster.script.instrument(2, "ETH_USDT").status(InstrumentStatus.TRADING, status);
        final String field = "\"symbol\":\"BTCUSDT\",\"status\":\"" + name + "\"";
        assertTrue(http.get(INFO).body().contains(field), field);
        assertTrue(http.get(INFO + "?symbol=BTCUSDT").body().contains(field), field);
        assertTrue(http.get(INFO + "?symbolStatus=" + name).body().contains(field), field);
        assertTrue(http.get("/api/v3/ticker/price?symbolStatus=" + name).body().contains("BTCUSDT"));
        assertEquals(200, http.get("/api/v3/depth?symbol=BTCUSDT&symbolStatus=" + name).statusCode());

        final String other = "BREAK".equals(name) ? "HALT" : "BREAK";
        assertFalse(http.get(INFO + "?symbolStatus=" + other).body().contains("BTCUSDT"));
        assertEquals("[]", http.get("/api/v3/ticker/price?symbolStatus=" + other).body());
        assertEquals(
            "[]", http.get("/api/v3/ticker/24hr?symbols=%5B%22BTCUSDT%22%5D&symbolStatus=" + other).body());
        assertError(400, -1220, http.get("/api/v3/ticker/24hr?symbol=BTCUSDT&symbolStatus=" + other));
        assertError(400, -1220, http.get("/api/v3/depth?symbol=BTCUSDT&symbolStatus=" + other));
    }

    @Test
    void shouldSelectByPermissions()
    {
        for (final String permissions : new String[]{"SPOT", "%5B%22SPOT%22%5D", "%5B%22MARGIN%22,%22SPOT%22%5D"})
        {
            assertTrue(http.get(INFO + "?permissions=" + permissions).body().contains("BTCUSDT"), permissions);
        }
        assertTrue(http.get(INFO + "?permissions=MARGIN").body().endsWith("\"symbols\":[]}"));
        assertTrue(http.get(INFO + "?showPermissionSets=true").body().contains("\"permissionSets\":[[\"SPOT\"]]"));
        assertTrue(http.get(INFO + "?showPermissionSets=false").body().contains("\"permissionSets\":[]"));
    }

    @ParameterizedTest
    @CsvSource({
        "permissions=FUN, -1130", "permissions=%5B%22FUN%22%5D, -1130", "permissions=%5B1%5D, -1130",
        "symbolStatus=PRE_TRADING, -1130", "showPermissionSets=maybe, -1130",
        "symbol=BTCUSDT&permissions=SPOT, -1128", "symbols=%5B%22BTCUSDT%22%5D&symbolStatus=TRADING, -1128"})
    void shouldRefuseWrongSelections(final String query, final int code)
    {
        assertError(400, code, http.get(INFO + '?' + query));
    }

    /** Nobody is held to a rate. */
    @Test
    void shouldTellNoRateLimits()
    {
        assertTrue(http.get(INFO).body().contains("\"rateLimits\":[],"));
        assertEquals("[]", http.signed("GET", "/api/v3/rateLimit/order", "", http.reader).body());
    }

    @Test
    void shouldAggregateWhatOneOrderFilledAtOnePrice()
    {
        final long timeMs = http.cluster.script.timeMs() + 1_000;
        final long taker = order(Side.BUY, 9_000);
        fill(timeMs, taker, PRICE, 1_000, true);
        fill(timeMs, taker, PRICE, 2_000, true);
        fill(timeMs, taker, PRICE + 1, 3_000, true);
        fill(timeMs, taker, PRICE, 3_000, false);
        fill(timeMs + 5, order(Side.BUY, 500), PRICE, 500, false);
        final String first = aggregate(1, 2, "50000.00", "0.003000", timeMs);
        final String second = aggregate(3, 3, "50000.01", "0.003000", timeMs);
        final String third = aggregate(4, 4, "50000.00", "0.003000", timeMs);
        final String last = aggregate(5, 5, "50000.00", "0.000500", timeMs + 5);
        assertEquals("[" + String.join(",", first, second, third, last) + "]", http.get(AGGREGATES).body());
        assertEquals("[" + third + "," + last + "]", http.get(AGGREGATES + "&limit=2").body());
        assertEquals("[" + first + "]", http.get(AGGREGATES + "&fromId=0&limit=1").body());
        assertEquals("[" + second + "]", http.get(AGGREGATES + "&fromId=2&limit=1").body());
        assertEquals("[" + first + "]", http.get(AGGREGATES + "&limit=1&startTime=" + timeMs).body());
        assertEquals("[" + first + "]", http.get(AGGREGATES + "&limit=1&startTime=" + timeMs * 1_000).body());
        assertEquals("[" + last + "]", http.get(AGGREGATES + "&startTime=" + (timeMs + 1)).body());
        assertEquals("[" + third + "]", http.get(AGGREGATES + "&limit=1&endTime=" + timeMs).body());
        assertEquals("[]", http.get(AGGREGATES + "&endTime=1").body());
    }

    @Test
    void shouldNotAggregateTheTradesOfAnAuction()
    {
        final long buyer = order(Side.BUY, 3_000);
        final long seller = order(Side.SELL, 3_000);
        final long timeMs = http.cluster.script.timeMs() + 1_000;
        for (int i = 1; i <= 2; i++)
        {
            http.cluster.script.at(timeMs)
                .auctionTrade(i, buyer, HttpFixture.BOB, seller, HttpFixture.ALICE, PRICE, 1_000);
        }
        assertEquals(
            "[" + aggregate(1, 1, "50000.00", "0.001000", timeMs) + "," +
            aggregate(2, 2, "50000.00", "0.001000", timeMs) + "]", http.get(AGGREGATES).body());
    }

    /** An hour that is half forgotten must not look like a quiet one. */
    @Test
    void shouldRefuseAPageThatBeginsWithWhatItHasForgotten()
    {
        final long beginMs = http.cluster.script.timeMs() + 1_000;
        for (int i = 0; i < 5_001; i++)
        {
            fill(beginMs + i, order(Side.BUY, 1), PRICE, 1, false);
        }
        assertError(400, -1127, http.get(AGGREGATES + "&fromId=1"));
        assertError(400, -1127, http.get(AGGREGATES + "&startTime=" + beginMs));
        assertError(400, -1127, http.get(AGGREGATES + "&endTime=" + (beginMs + 1)));
        assertTrue(http.get(AGGREGATES + "&fromId=2").body().startsWith("[{\"a\":2,"));
        assertTrue(http.get(AGGREGATES + "&startTime=" + (beginMs + 1)).body().startsWith("[{\"a\":2,"));
        assertTrue(http.get(AGGREGATES + "&limit=1").body().startsWith("[{\"a\":5001,"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "/api/v3/time", INFO, "/api/v3/trades?symbol=BTCUSDT", AGGREGATES, "/api/v3/ticker/24hr",
        "/api/v3/avgPrice?symbol=BTCUSDT"})
    void shouldTellTimesInTheUnitAskedFor(final String path) throws IOException
    {
        fill(4_102_444_800_000L, order(Side.BUY, 1), PRICE, 1, false);
        assertTrue(http.get(path).body().matches(".*[:\\[]\\d{13}[,}].*"), path);
        assertFalse(http.get(path).body().matches(".*:\\d{16}[,}].*"), path);
        final String micros = ProtocolTest.exchange(
            http.port(), "GET " + path + " HTTP/1.0\r\nX-MBX-TIME-UNIT: MICROSECOND\r\n\r\n");
        assertTrue(micros.matches("(?s).*:\\d{16}[,}].*") && !micros.matches("(?s).*:\\d{13}[,}].*"), micros);
    }

    private long order(final Side side, final long quantity)
    {
        orders++;
        http.cluster.script.limit(
            orders, Side.BUY == side ? HttpFixture.BOB : HttpFixture.ALICE, side, TimeInForce.GTC, PRICE, quantity,
            "o" + orders);
        return orders;
    }

    private void fill(
        final long timeMs, final long buyer, final long price, final long quantity, final boolean hasMore)
    {
        final EventScript script = http.cluster.script;
        final long seller = order(Side.SELL, quantity);
        if (hasMore)
        {
            script.more();
        }
        script.at(timeMs).trade(
            ++trades, buyer, HttpFixture.BOB, seller, HttpFixture.ALICE, price, quantity, Side.BUY);
    }

    private static String aggregate(
        final long first, final long last, final String price, final String quantity, final long timeMs)
    {
        return "{\"a\":" + first + ",\"p\":\"" + price + "\",\"q\":\"" + quantity + "\",\"f\":" + first + ",\"l\":" +
            last + ",\"T\":" + timeMs + ",\"m\":false,\"M\":true}";
    }
}
