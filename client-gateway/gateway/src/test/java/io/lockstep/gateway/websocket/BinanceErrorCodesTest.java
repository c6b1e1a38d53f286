package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.security.Dialect;
import io.lockstep.gateway.security.TestKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A key with Binance's rule gets Binance's own codes. All other requests keep the released ones. */
class BinanceErrorCodesTest
{
    private HttpFixture http;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException
    {
        http = new HttpFixture(directory);
        TestKeys.configure(http.keys, "alice", (options) -> options.with(Dialect.BINANCE));
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private static void assertCode(final int code, final String answer)
    {
        assertTrue(answer.contains("\"code\":" + code + ','), answer);
    }

    @ParameterizedTest
    @CsvSource({
        "ticker/price?symbolStatus=OPEN, -1130, -1122",
        "ticker/24hr?type=HUGE, -1130, -1139",
        "exchangeInfo?symbols=BTCUSDT, -1130, -1135",
        "ticker/price?symbol=BTCUSDT&symbols=%5B%22BTCUSDT%22%5D, -1106, -1128",
        "historicalTrades?symbol=BTCUSDT&fromId=9223372036854775808, -1130, -1108",
        "historicalTrades?symbol=BTCUSDT&limit=0, -1130, -1130"})
    void shouldFollowTheKeyThatAPublicRequestNames(final String route, final int released, final int binance)
    {
        final String path = "/api/v3/" + route;
        assertCode(released, http.get(path).body());
        assertCode(released, http.send("GET", path, "reader", null, null).body());
        assertCode(binance, http.send("GET", path, "alice", null, null).body());
    }

    @Test
    void shouldFollowTheKeyThatSigns()
    {
        assertCode(-1131, http.signed("GET", "/api/v3/account", "recvWindow=60001", http.reader).body());
        assertCode(-1102, http.signed("GET", "/api/v3/account", "recvWindow=60001", http.alice).body());
        assertEquals(401, http.send("GET", "/api/v3/account", "reader", null, null).statusCode());
        assertEquals(400, http.send("GET", "/api/v3/account", "alice", null, null).statusCode());
    }

    @Test
    void shouldFollowTheKeyOfASession()
    {
        final Map<String, String> type = Map.of("type", "\"HUGE\"");
        final Map<String, String> subscription = Map.of("subscriptionId", "7");
        try (ApiClient client = new ApiClient(http, ""))
        {
            assertCode(-1130, client.ask("ticker.24hr", type));
            assertCode(-1130, client.ask("userDataStream.unsubscribe", subscription));
            client.askSigned("session.logon", Map.of(), http.alice);
            assertCode(-1139, client.ask("ticker.24hr", type));
            assertCode(-2036, client.ask("userDataStream.unsubscribe", subscription));
        }
    }
}
