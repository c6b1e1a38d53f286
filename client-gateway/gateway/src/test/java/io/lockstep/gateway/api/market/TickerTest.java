package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TickerTest
{
    /** Ahead of every clock that runs the test, so that the last trade is what ends the day. */
    private static final long CLOSE_MS = 4_102_444_800_000L;
    private static final long DAY_MS = 86_400_000;

    @TempDir
    private Path directory;
    private HttpFixture http;
    private int trades;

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

    @Test
    void shouldTellLastAndBestPrices()
    {
        final String none = "{\"symbol\":\"BTCUSDT\",\"price\":\"0.00\"}";
        assertEquals(none, http.get("/api/v3/ticker/price?symbol=BTCUSDT").body());
        assertEquals(
            "[{\"symbol\":\"BTCUSDT\",\"bidPrice\":\"0.00\",\"bidQty\":\"0.000000\"," +
            "\"askPrice\":\"0.00\",\"askQty\":\"0.000000\"}]",
            http.get("/api/v3/ticker/bookTicker").body());

        http.cluster.script.limit(1, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, 5_000_000, 10_000, "a1")
            .limit(2, HttpFixture.BOB, Side.BUY, TimeInForce.GTC, 5_000_000, 4_000, "b1")
            .trade(7, 2, HttpFixture.BOB, 1, HttpFixture.ALICE, 5_000_000, 4_000, Side.BUY)
            .limit(3, HttpFixture.BOB, Side.BUY, TimeInForce.GTC, 4_999_999, 5_000, "b2")
            .limit(4, HttpFixture.BOB, Side.BUY, TimeInForce.GTC, 4_999_998, 5_000, "b3");
        assertEquals("[" + none.replace("0.00", "50000.00") + "]", http.get("/api/v3/ticker/price").body());
        assertEquals(
            "{\"symbol\":\"BTCUSDT\",\"bidPrice\":\"49999.99\",\"bidQty\":\"0.005000\"," +
            "\"askPrice\":\"50000.00\",\"askQty\":\"0.006000\"}",
            http.get("/api/v3/ticker/bookTicker?symbol=BTCUSDT").body());
    }

    @Test
    void shouldTellWhatTheLastDayCameTo()
    {
        trade(CLOSE_MS - DAY_MS - 1, 4_000_000, 1_000_000);
        trade(CLOSE_MS - DAY_MS, 5_000_000, 2_000_000);
        trade(CLOSE_MS - 5_000, 6_000_000, 1_000_000);
        trade(CLOSE_MS - 4_000, 4_500_000, 1_000_000);
        trade(CLOSE_MS, 5_500_000, 500_000);
        http.cluster.script.limit(90, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, 5_600_000, 10_000, "ask");
        final String mini = "\"openPrice\":\"50000.00\",\"highPrice\":\"60000.00\",\"lowPrice\":\"45000.00\"," +
            "\"lastPrice\":\"55000.00\",\"volume\":\"4.500000\",\"quoteVolume\":\"232500.00000000\"," +
            "\"openTime\":" + (CLOSE_MS - DAY_MS) + ",\"closeTime\":" + CLOSE_MS +
            ",\"firstId\":2,\"lastId\":5,\"count\":4}";
        final String full = "{\"symbol\":\"BTCUSDT\",\"priceChange\":\"5000.00\",\"priceChangePercent\":\"10.000\"," +
            "\"weightedAvgPrice\":\"51666.66666667\",\"prevClosePrice\":\"40000.00\",\"lastQty\":\"0.500000\"," +
            "\"bidPrice\":\"0.00\",\"bidQty\":\"0.000000\",\"askPrice\":\"56000.00\",\"askQty\":\"0.010000\"," + mini;
        final String path = "/api/v3/ticker/24hr";
        assertEquals(full, http.get(path + "?symbol=BTCUSDT").body());
        assertEquals(full, http.get(path + "?symbol=BTC_USDT&type=FULL").body());
        assertEquals("[" + full + "]", http.get(path).body());
        assertEquals("[" + full + "]", http.get(path + "?symbols=%5B%22BTCUSDT%22%5D").body());
        assertEquals("{\"symbol\":\"BTCUSDT\"," + mini, http.get(path + "?symbol=BTCUSDT&type=MINI").body());
        assertEquals("[{\"symbol\":\"BTCUSDT\"," + mini + "]", http.get(path + "?type=MINI").body());
        assertEquals(
            "{\"mins\":5,\"price\":\"53000.00000000\",\"closeTime\":" + CLOSE_MS + "}",
            http.get("/api/v3/avgPrice?symbol=BTCUSDT").body());
    }

    @Test
    void shouldTellWhatADayInATimeZoneCameTo()
    {
        final long midnightMs = CLOSE_MS - DAY_MS;
        trade(midnightMs - 1, 4_000_000, 1_000_000);
        trade(midnightMs, 5_000_000, 2_000_000);
        trade(midnightMs + 5_000, 4_500_000, 2_000_000);
        final String mini = "\"openPrice\":\"50000.00\",\"highPrice\":\"50000.00\",\"lowPrice\":\"45000.00\"," +
            "\"lastPrice\":\"45000.00\",\"volume\":\"4.000000\",\"quoteVolume\":\"190000.00000000\"," +
            "\"openTime\":" + midnightMs + ",\"closeTime\":" + (CLOSE_MS - 1) +
            ",\"firstId\":2,\"lastId\":3,\"count\":2}";
        final String full = "{\"symbol\":\"BTCUSDT\",\"priceChange\":\"-5000.00\"," +
            "\"priceChangePercent\":\"-10.000\",\"weightedAvgPrice\":\"47500.00000000\"," + mini;
        final String path = "/api/v3/ticker/tradingDay?";
        assertEquals(full, http.get(path + "symbol=BTCUSDT").body());
        assertEquals("[" + full + "]", http.get(path + "symbols=%5B%22BTCUSDT%22%5D&timeZone=0").body());
        assertEquals("{\"symbol\":\"BTCUSDT\"," + mini, http.get(path + "symbol=BTCUSDT&type=MINI").body());
        final String east = http.get(path + "symbol=BTCUSDT&timeZone=05:45").body();
        assertTrue(east.contains("\"openTime\":" + (midnightMs - 20_700_000) + ","), east);
        assertTrue(east.endsWith("\"firstId\":1,\"lastId\":3,\"count\":3}"), east);
        final String west = http.get(path + "symbol=BTCUSDT&timeZone=-1").body();
        assertTrue(west.contains("\"closeTime\":" + (midnightMs + 3_599_999) + ","), west);
        assertError(400, -1102, http.get(path + "type=MINI"));
        for (final String wrong : new String[]{"14:01", "-13", "x", "1:60", "1:5"})
        {
            assertError(400, -1130, http.get(path + "symbol=BTCUSDT&timeZone=" + wrong));
        }
    }

    @Test
    void shouldSumUpAWindowThatBeginsOnAMinute()
    {
        final long closeMs = CLOSE_MS + 47_099;
        trade(CLOSE_MS - DAY_MS - 1, 4_000_000, 1_000_000);
        trade(CLOSE_MS - DAY_MS, 5_000_000, 2_000_000);
        trade(CLOSE_MS - 3_600_000, 6_000_000, 2_000_000);
        trade(closeMs, 4_500_000, 2_000_000);
        final String path = "/api/v3/ticker?symbol=BTCUSDT";
        final String day = http.get(path).body();
        assertTrue(day.endsWith("\"openTime\":" + (CLOSE_MS - DAY_MS) + ",\"closeTime\":" + closeMs +
            ",\"firstId\":2,\"lastId\":4,\"count\":3}"), day);
        assertTrue(day.startsWith("{\"symbol\":\"BTCUSDT\",\"priceChange\":\"-5000.00\","), day);
        assertEquals(day, http.get(path + "&windowSize=1d").body());
        assertTrue(http.get(path + "&windowSize=1h").body().endsWith("\"firstId\":3,\"lastId\":4,\"count\":2}"));
        assertTrue(http.get(path + "&windowSize=59m").body().endsWith("\"firstId\":4,\"lastId\":4,\"count\":1}"));
        assertTrue(http.get(path + "&windowSize=7d").body().endsWith("\"firstId\":1,\"lastId\":4,\"count\":4}"));
        for (final String wrong : new String[]{"60m", "0m", "24h", "8d", "1w", "d"})
        {
            assertError(400, -1130, http.get(path + "&windowSize=" + wrong));
        }
        assertError(400, -1102, http.get("/api/v3/ticker"));
    }

    @Test
    void shouldStandStillOnADayWithoutTrades()
    {
        final String never = http.get("/api/v3/ticker/24hr?symbol=BTCUSDT").body();
        assertTrue(never.contains("\"lastPrice\":\"0.00\"") && never.contains("\"firstId\":-1"), never);
        assertTrue(http.get("/api/v3/avgPrice?symbol=BTCUSDT").body().contains("\"price\":\"0.00000000\""));

        trade(1_700_000_000_000L, 5_000_000, 2_000_000);
        final String quiet = http.get("/api/v3/ticker/24hr?symbol=BTCUSDT").body();
        for (final String field : new String[]{
            "\"priceChange\":\"0.00\"", "\"priceChangePercent\":\"0.000\"", "\"prevClosePrice\":\"50000.00\"",
            "\"openPrice\":\"50000.00\"", "\"highPrice\":\"50000.00\"", "\"lowPrice\":\"50000.00\"",
            "\"lastPrice\":\"50000.00\"", "\"volume\":\"0.000000\"", "\"firstId\":-1,\"lastId\":-1,\"count\":0"})
        {
            assertTrue(quiet.contains(field), field + " in " + quiet);
        }
        assertTrue(http.get("/api/v3/avgPrice?symbol=BTCUSDT").body().contains("\"price\":\"50000.00000000\""));
    }

    @Test
    void shouldRefuseWhatIsWrong()
    {
        assertError(400, -1130, http.get("/api/v3/ticker/24hr?type=HUGE"));
        assertError(400, -1121, http.get("/api/v3/ticker/24hr?symbol=NONE"));
        assertError(400, -1104, http.get("/api/v3/ticker/24hr?windowSize=1d"));
        assertError(400, -1102, http.get("/api/v3/avgPrice"));
    }

    private void trade(final long timeMs, final long price, final long quantity)
    {
        final EventScript script = http.cluster.script;
        final int id = ++trades;
        script.limit(2 * id, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, price, quantity, "a" + id)
            .limit(2 * id + 1, HttpFixture.BOB, Side.BUY, TimeInForce.GTC, price, quantity, "b" + id)
            .at(timeMs).trade(id, 2 * id + 1, HttpFixture.BOB, 2 * id, HttpFixture.ALICE, price, quantity, Side.BUY);
    }
}
