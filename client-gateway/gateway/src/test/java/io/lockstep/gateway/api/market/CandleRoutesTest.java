package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.HttpFixture;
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
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CandleRoutesTest
{
    /** A midnight ahead of every clock that runs the test, so that the last trade is the newest moment. */
    private static final long MIDNIGHT_MS = 4_102_444_800_000L;
    private static final long MINUTE_MS = 60_000;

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

    private void trade(final long timeMs, final long price, final Side taker)
    {
        final int id = ++trades;
        http.cluster.script.limit(2 * id, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, price, 1_000_000, "a" + id)
            .limit(2 * id + 1, HttpFixture.BOB, Side.BUY, TimeInForce.GTC, price, 1_000_000, "b" + id)
            .at(timeMs).trade(id, 2 * id + 1, HttpFixture.BOB, 2 * id, HttpFixture.ALICE, price, 1_000_000, taker);
    }

    private List<Long> openTimes(final String query)
    {
        final HttpResponse<String> response = http.get("/api/v3/klines?symbol=BTCUSDT&" + query);
        assertEquals(200, response.statusCode(), response.body());
        return Pattern.compile("\\[([0-9]+),").matcher(response.body()).results()
            .map((match) -> Long.parseLong(match.group(1)) - MIDNIGHT_MS).toList();
    }

    @Test
    void shouldHaveAPastOnlyIfConfiguredAndOnlyInCandles()
    {
        trade(MIDNIGHT_MS + 1, 5_000_000, Side.BUY);
        final String klines = "/api/v3/klines?symbol=BTCUSDT&interval=1m";
        final List<String> others = List.of("trades", "aggTrades", "ticker/tradingDay", "ticker", "avgPrice").stream()
            .map((route) -> "/api/v3/" + route + "?symbol=BTCUSDT").toList();
        final List<String> before = others.stream().map((path) -> http.get(path).body()).toList();
        assertEquals(List.of(0L), openTimes("interval=1m&limit=3"));
        assertTrue(http.get(klines).headers().firstValue("X-Lockstep-Synthetic-Until").isEmpty());

        http.cluster.model.enableSyntheticPast(1);

        assertEquals(List.of(-2 * MINUTE_MS, -MINUTE_MS, 0L), openTimes("interval=1m&limit=3"));
        assertEquals(
            MIDNIGHT_MS, http.get(klines).headers().firstValueAsLong("X-Lockstep-Synthetic-Until").orElseThrow());
        assertEquals(before, others.stream().map((path) -> http.get(path).body()).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"klines", "uiKlines"})
    void shouldTellAllOfACandle(final String route)
    {
        trade(MIDNIGHT_MS + 1, 5_000_000, Side.BUY);
        trade(MIDNIGHT_MS + 2, 6_000_000, Side.SELL);
        trade(MIDNIGHT_MS + 3, 4_000_000, Side.BUY);
        trade(MIDNIGHT_MS + 2 * MINUTE_MS, 4_500_000, Side.BUY);
        final String path = "/api/v3/" + route + "?symbol=BTC_USDT&interval=1m";
        final String first = "\"50000.00\",\"60000.00\",\"40000.00\",\"40000.00\",\"3.000000\"," +
            (MIDNIGHT_MS + MINUTE_MS - 1) + ",\"150000.00000000\",3,\"2.000000\",\"90000.00000000\",\"0\"]";
        final String second = "\"40000.00\",\"40000.00\",\"40000.00\",\"40000.00\",\"0.000000\"," +
            (MIDNIGHT_MS + 2 * MINUTE_MS - 1) + ",\"0.00000000\",0,\"0.000000\",\"0.00000000\",\"0\"]";
        assertEquals(
            "[[" + MIDNIGHT_MS + "," + first + ",[" + (MIDNIGHT_MS + MINUTE_MS) + "," + second + "]",
            http.get(path + "&startTime=0&limit=2").body());
        final String micros = http.send(
            "GET", path + "&startTime=0&limit=1", null, null, null, "X-MBX-TIME-UNIT", "MICROSECOND").body();
        assertTrue(micros.startsWith("[[" + MIDNIGHT_MS + "000,"), micros);
        assertTrue(micros.contains("," + (MIDNIGHT_MS + MINUTE_MS - 1) + "999,"), micros);
    }

    @Test
    void shouldBeginAPageWhereItIsAskedTo()
    {
        for (int minute = 0; minute < 5; minute++)
        {
            trade(MIDNIGHT_MS + minute * MINUTE_MS, 5_000_000, Side.BUY);
        }
        assertEquals(List.of(0L, 60_000L, 120_000L, 180_000L, 240_000L), openTimes("interval=1m"));
        assertEquals(List.of(180_000L, 240_000L), openTimes("interval=1m&limit=2"));
        assertEquals(List.of(0L, 60_000L), openTimes("interval=1m&limit=2&startTime=" + MIDNIGHT_MS));
        assertEquals(List.of(60_000L), openTimes("interval=1m&limit=1&startTime=" + (MIDNIGHT_MS + 1)));
        assertEquals(List.of(60_000L), openTimes("interval=1m&limit=1&startTime=" + MIDNIGHT_MS + "001"));
        assertEquals(List.of(60_000L, 120_000L), openTimes("interval=1m&limit=2&endTime=" + (MIDNIGHT_MS + 120_000)));
        assertEquals(List.of(60_000L), openTimes("interval=1m&limit=1&endTime=" + (MIDNIGHT_MS + 119_999)));
        assertEquals(List.of(), openTimes("interval=1m&startTime=" + (MIDNIGHT_MS + 300_000)));
        assertEquals(List.of(0L, 180_000L), openTimes("interval=3m&limit=5000"));
        assertEquals(List.of(-20_700_000L), openTimes("interval=1d&timeZone=5:45"));
        assertEquals(List.of(), openTimes("interval=1m&endTime=" + (MIDNIGHT_MS - 1)));
    }

    @Test
    void shouldRefuseCandlesThatAreNoLongerKept() throws IOException
    {
        http.close();
        http = HttpFixture.withoutStore(directory);
        for (int second = 0; second <= 2_001; second++)
        {
            trade(MIDNIGHT_MS + second * 1_000L, 5_000_000, Side.BUY);
        }
        final HttpResponse<String> old =
            http.get("/api/v3/klines?symbol=BTCUSDT&interval=1s&startTime=" + MIDNIGHT_MS);
        assertError(400, -1127, old);
        assertTrue(old.body().contains("begin at " + (MIDNIGHT_MS + 250_000)), old.body());
        assertEquals(1_000, openTimes("interval=1s&limit=1000").size());
        assertEquals(List.of(250_000L), openTimes("interval=1s&limit=1&startTime=0"));
        assertEquals(List.of(250_000L), openTimes("interval=1s&limit=1&startTime=" + (MIDNIGHT_MS + 250_000)));
    }

    @Test
    void shouldTakeEvictedCandlesFromTheStore()
    {
        // Every other second has a trade. The oldest 250 candles are evicted at the 2,001st.
        final String path = "/api/v3/klines?symbol=BTCUSDT&interval=1s&";
        final List<String> queries = List.of(
            "startTime=0&limit=3", "limit=600&startTime=" + (MIDNIGHT_MS + 1_000),
            "limit=4&endTime=" + (MIDNIGHT_MS + 499_000), "endTime=" + (MIDNIGHT_MS + 2_000));
        List<String> expected = null;
        for (int i = 0; i <= 2_001; i++)
        {
            trade(MIDNIGHT_MS + i * 2_000L, 5_000_000 + i % 7, 0 == i % 3 ? Side.BUY : Side.SELL);
            expected = 1_000 == i ? queries.stream().map((query) -> http.get(path + query).body()).toList() : expected;
        }
        assertError(400, -1127, http.get(path + "startTime=0&limit=1"));

        http.store = http.everything();
        assertEquals(expected, queries.stream().map((query) -> http.get(path + query).body()).toList());
    }

    @Test
    void shouldJoinThePastToCandlesFromTheStore()
    {
        http.cluster.model.enableSyntheticPast(1);
        final String path = "/api/v3/klines?symbol=BTCUSDT&interval=1s&limit=20&startTime=" + (MIDNIGHT_MS - 10_000);
        String expected = null;
        for (int i = 0; i <= 2_001; i++)
        {
            trade(MIDNIGHT_MS + 5_000 + i * 1_000L, 5_000_000 + i % 7, Side.BUY);
            expected = 100 == i ? http.get(path).body() : expected;
        }
        assertError(400, -1127, http.get(path));

        http.store = http.everything();
        assertEquals(expected, http.get(path).body());
    }

    @ParameterizedTest
    @CsvSource({
        "symbol=BTCUSDT, -1102", "interval=1m, -1102", "symbol=BTCUSDT&interval=1D, -1120",
        "symbol=NONE&interval=1m, -1121", "symbol=BTCUSDT&interval=1m&limit=0, -1130",
        "symbol=BTCUSDT&interval=1m&timeZone=15, -1130", "symbol=BTCUSDT&interval=1m&from=1, -1104"
    })
    void shouldRefuseWhatIsWrong(final String query, final int code)
    {
        assertError(400, code, http.get("/api/v3/klines?" + query));
    }
}
