package io.lockstep.market;

import io.lockstep.market.file.ReadOptions;
import io.lockstep.testing.Await;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.SignedHttpClient;
import io.lockstep.tools.ToolException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Replays on a real node and gateway, as a bot sees them. */
@Tag("system")
@Tag("slow")
class FileReplayTest
{
    private static final double FULL_SPEED = 1_000_000;
    private static final Pattern TRADE =
        Pattern.compile("\"price\":\"([0-9.]+)\",\"qty\":\"([0-9.]+)\".*?\"isBuyerMaker\":(\\w+)");

    @TempDir
    private Path dir;
    private final List<String> progress = new ArrayList<>();
    private TestMarket market;
    private SignedHttpClient http;

    @BeforeEach
    void start() throws IOException
    {
        market = new TestMarket(dir);
        http = new SignedHttpClient(market.gatewayUrl(), Duration.ofSeconds(30));
    }

    @AfterEach
    void stop()
    {
        market.close();
    }

    private FileReplay.Result play(final Path... files) throws IOException
    {
        try (FileReplay replay = new FileReplay(List.of(files), ReadOptions.NONE, progress::add))
        {
            final FileReplay.Result result = replay.play(market.configurationFile(), FULL_SPEED, 0);
            assertEquals(0, result.failedCount(), result::toString);
            return result;
        }
    }

    /** Writes trades of the form price,quantity,side. */
    private Path file(final String symbol, final String... trades) throws IOException
    {
        return Files.writeString(
            dir.resolve(symbol + ".csv"), "time,price,qty,side\n1738314000," + String.join("\n1738314000,", trades));
    }

    @Test
    void shouldRepeatEveryTradeOfSeveralSymbols() throws IOException
    {
        final MadeUpTrades file = new MadeUpTrades(7, 5, 1_000);

        final FileReplay.Result result = play(file.saveAll(dir).get(1).get(0),
            file("PEPEUSDT", "0.00000912,3,buy", "0.00000901,1500000000000,sell"), file("OPBNB", "0.0025,7.5,sell"));

        assertEquals(file.rows.size() + 3, result.tradeCount());
        assertTrades("BTCUSDT", file.rows.stream()
            .map((row) -> trade(row.price().toString(), row.quantity().toString(), row.isTakerBuy())).toList());
        // The second trade is above the largest order.
        assertTrades("PEPEUSDT", List.of(
            "0.00000912,3,buy", "0.00000901,998890122086,sell", "0.00000901,501109877914,sell"));
        assertTrades("OPBNB", List.of("0.0025,7.5,sell"));
        final String[] past = get("klines", "symbol=BTCUSDT&interval=1d&limit=1000").split("],\\[");
        assertEquals(1_000, past.length);
        assertTrue(order("PEPEUSDT", "side=SELL&type=MARKET&quantity=2000000").containsValue("FILLED"));
    }

    @Test
    void shouldFillARestingOrderWhenThePricePassesIt() throws IOException
    {
        play(file("BTCUSDT", "42000,0.001,buy"));
        final Map<String, String> passedBid = limit("BUY", "41900");
        final Map<String, String> touchedBid = limit("BUY", "41800");
        final Map<String, String> farBid = limit("BUY", "41799.99");
        final Map<String, String> passedAsk = limit("SELL", "42100");
        final Map<String, String> stop = order("BTCUSDT", "side=SELL&type=STOP_LOSS&quantity=0.1&stopPrice=41890");

        play(file("BTCUSDT", "42000,0.001,buy", "41880,0.00001,buy", "42100.01,0.001,sell", "41800,0.25,sell"));

        assertEquals("FILLED 2.00000 83800.00000000", state(passedBid));
        assertEquals("FILLED 2.00000 84200.00000000", state(passedAsk));
        assertEquals("PARTIALLY_FILLED 0.25000 10450.00000000", state(touchedBid));
        assertEquals("NEW 0.00000 0.00000000", state(farBid));
        assertTrue(state(stop).startsWith("FILLED 0.10000 4187."), state(stop));
    }

    @Test
    void shouldKeepTheRulesOfAnExistingMarketAndLetTheSimulatorGoOn() throws IOException
    {
        play(file("ETHUSDT", "3400.001,1,buy"));

        play(file("ETHUSDT", "3400.0006,0.000000001,sell"));
        final Path tooFine = file("ETHUSDT", "0.0504,100,buy");
        final String message = assertThrows(ToolException.class, () -> play(tooFine)).getMessage();

        assertTrue(message.contains("line 2: price 0.0504 is not a multiple of the tick of ETHUSDT"), message);
        assertTrue(progress.stream().anyMatch((line) -> line.endsWith("3400.0006 becomes 3400.001")), "" + progress);
        Await.until("the rounded trade", () -> trades("ETHUSDT").contains("3400.001,0.0001,sell"));
        assertEquals("3400.001,1,buy", trades("ETHUSDT").get(1));
        market.start();
        assertEquals(4, market.maker().markets().size());
    }

    private Map<String, String> limit(final String side, final String price) throws IOException
    {
        return order("BTCUSDT", "type=LIMIT&timeInForce=GTC&quantity=2&side=" + side + "&price=" + price);
    }

    private Map<String, String> order(final String symbol, final String params) throws IOException
    {
        return signed("POST", "symbol=" + symbol + "&" + params);
    }

    private String state(final Map<String, String> order) throws IOException
    {
        // The reply to a command makes the gateway's next read wait for all earlier events.
        order("BTCUSDT", "type=LIMIT&timeInForce=IOC&quantity=1&side=BUY&price=1000");
        final Map<String, String> now = signed("GET", "symbol=BTCUSDT&orderId=" + order.get("orderId"));
        return now.get("status") + " " + now.get("executedQty") + " " + now.get("cummulativeQuoteQty");
    }

    private Map<String, String> signed(final String method, final String params) throws IOException
    {
        final SignedHttpClient.Response response =
            http.send(ApiKey.read(market.keyFile("alice")), method, "/api/v3/order", params, "");
        assertTrue(response.isOk(), response.body());
        return response.fields();
    }

    /** Compares all trades after the opening trade. */
    private void assertTrades(final String symbol, final List<String> expected)
    {
        Await.until("the trades of " + symbol, () -> trades(symbol).size() > expected.size());
        final List<String> trades = trades(symbol);
        assertEquals(expected, trades.subList(1, trades.size()));
    }

    private List<String> trades(final String symbol)
    {
        return TRADE.matcher(get("trades", "limit=1000&symbol=" + symbol)).results()
            .map((match) -> trade(match.group(1), match.group(2), "false".equals(match.group(3)))).toList();
    }

    private static String trade(final String price, final String quantity, final boolean isTakerBuy)
    {
        return new BigDecimal(price).stripTrailingZeros().toPlainString() + "," +
            new BigDecimal(quantity).stripTrailingZeros().toPlainString() + (isTakerBuy ? ",buy" : ",sell");
    }

    private String get(final String route, final String query)
    {
        try
        {
            return http.get("/api/v3/" + route, query).body();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
