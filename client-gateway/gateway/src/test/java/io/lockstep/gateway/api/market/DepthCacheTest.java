package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.HttpFixture;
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

/** Depth is rendered once and never served stale. A full fake cluster rejects all reads, which proves a cache hit. */
class DepthCacheTest
{
    private static final String DEPTH = "/api/v3/depth?symbol=BTCUSDT";

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        http.cluster.isUpToDate = true;
        rest(1, 5_000_000);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private void rest(final long orderId, final long price)
    {
        http.cluster.script.limit(
            orderId, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, price, 10_000, "a" + orderId);
    }

    private String ask(final String path)
    {
        http.cluster.isFull = false;
        return http.get(path).body();
    }

    @Test
    void shouldTellWhatItHasWrittenWithoutReadingAgain()
    {
        final String asked = ask(DEPTH);
        assertTrue(asked.endsWith("\"bids\":[],\"asks\":[[\"50000.00\",\"0.010000\"]]}"), asked);
        http.cluster.isFull = true;
        assertEquals(asked, http.get(DEPTH).body());
        assertEquals(asked, http.get("/api/v3/depth?symbol=BTC_USDT&limit=100").body());
        assertError(503, -1001, http.get(DEPTH + "&limit=99"));
        assertError(400, -1220, http.get(DEPTH + "&symbolStatus=HALT"));
    }

    @Test
    void shouldReadAgainWhenALevelHasChanged()
    {
        ask(DEPTH);
        rest(2, 5_000_001);
        http.cluster.isFull = true;
        assertError(503, -1001, http.get(DEPTH));
        assertTrue(ask(DEPTH).endsWith("[[\"50000.00\",\"0.010000\"],[\"50000.01\",\"0.010000\"]]}"));
    }

    @Test
    void shouldReadAgainWhileTheModelLacksWhatSomebodyWasTold()
    {
        ask(DEPTH);
        http.cluster.isUpToDate = false;
        http.cluster.isFull = true;
        assertError(503, -1001, http.get(DEPTH));
    }

    @Test
    void shouldNotMixUpMarkets()
    {
        http.cluster.script.instrument(2, "ETH_USDT");
        final String bitcoin = ask(DEPTH);
        // Two answers that have one place: 31 levels less, and an instrument more.
        final String ether = ask("/api/v3/depth?symbol=ETHUSDT&limit=69");
        assertTrue(ether.endsWith("\"bids\":[],\"asks\":[]}"), ether);
        assertEquals(bitcoin, ask(DEPTH));
        assertEquals(ether, ask("/api/v3/depth?symbol=ETHUSDT&limit=69"));
    }
}
