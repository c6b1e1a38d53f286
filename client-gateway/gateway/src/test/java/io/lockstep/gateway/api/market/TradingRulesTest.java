package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.projection.OrderState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The rules of a market, as bots read them. */
class TradingRulesTest
{
    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        http.cluster.script.strictInstrument(2, "BANDED");
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private String get(final String route)
    {
        return http.get("/api/v3/" + route).body();
    }

    private static void assertHas(final String part, final String text)
    {
        assertTrue(text.contains(part), text);
    }

    @Test
    void shouldGiveFiltersEightDecimalsOrMore()
    {
        http.cluster.script.instrument(3, "WHOLE", 10, 0, OrderState.NONE);
        final String info = get("exchangeInfo?symbol=WHOLE");
        assertHas("\"tickSize\":\"0.0000000001\"", info);
        assertHas("\"minQty\":\"1.00000000\",\"maxQty\":\"1000000000.00000000\",\"stepSize\":\"1.00000000\"", info);
    }

    @Test
    void shouldListThePriceBandOfAMarketThatHasOne()
    {
        assertHas(
            "{\"filterType\":\"PERCENT_PRICE\",\"multiplierUp\":\"1.1000\",\"multiplierDown\":\"0.9000\"," +
            "\"avgPriceMins\":0}", get("exchangeInfo?symbol=BANDED"));
        assertFalse(get("exchangeInfo?symbol=BTCUSDT").contains("PERCENT_PRICE"));
    }
}
