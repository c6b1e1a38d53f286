package io.lockstep.gateway.websocket;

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
import java.util.concurrent.TimeUnit;

import static io.lockstep.gateway.api.HttpFixture.ALICE;
import static io.lockstep.gateway.api.HttpFixture.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The messages of the market data streams. */
class MarketStreamsTest
{
    private static final String SUBSCRIBED = "{\"result\":null,\"id\":1}";

    @TempDir
    private Path directory;
    private HttpFixture http;
    private EventScript script;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        script = http.cluster.script;
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private SocketClient reader(final String... streams)
    {
        final SocketClient client = new SocketClient(http.port(), "/ws");
        assertEquals(SUBSCRIBED, client.ask(
            "{\"method\":\"SUBSCRIBE\",\"params\":[\"" + String.join("\",\"", streams) + "\"],\"id\":1}"));
        return client;
    }

    private void sell(final long orderId, final long price, final long quantity)
    {
        script.limit(orderId, BOB, Side.SELL, TimeInForce.GTC, price, quantity, "s" + orderId);
    }

    private void sellThree()
    {
        sell(1, 5_000_000, 1_000);
        sell(2, 5_000_000, 1_000);
        sell(3, 5_000_100, 2_000);
    }

    /** Alice's order 9 takes 1,000 of each, in one command. */
    private void takeThree()
    {
        final long timeMs = script.timeMs();
        script.more().limit(9, ALICE, Side.BUY, TimeInForce.GTC, 5_000_100, 3_000, "b")
            .at(timeMs).more().trade(1, 9, ALICE, 1, BOB, 5_000_000, 1_000, Side.BUY)
            .at(timeMs).more().trade(2, 9, ALICE, 2, BOB, 5_000_000, 1_000, Side.BUY)
            .at(timeMs).trade(3, 9, ALICE, 3, BOB, 5_000_100, 1_000, Side.BUY);
    }

    @Test
    void shouldTellEachTradeAndWhatOneOrderTookAtOnePrice()
    {
        try (SocketClient trades = reader("btcusdt@trade");
            SocketClient aggregates = reader("btcusdt@aggTrade"))
        {
            sellThree();
            takeThree();
            http.passTime(1);
            final long timeMs = script.timeMs() - 1;
            assertEquals("{\"e\":\"trade\",\"E\":" + timeMs + ",\"s\":\"BTCUSDT\",\"t\":1,\"p\":\"50000.00\"," +
                "\"q\":\"0.001000\",\"T\":" + timeMs + ",\"m\":false,\"M\":true}", trades.next());
            assertTrue(trades.next().contains("\"t\":2,"));
            assertTrue(trades.next().contains("\"t\":3,\"p\":\"50001.00\""));
            final String first = aggregates.next();
            assertTrue(first.contains("\"a\":1,\"p\":\"50000.00\",\"q\":\"0.002000\",\"f\":1,\"l\":2,"), first);
            final String second = aggregates.next();
            assertTrue(second.contains("\"a\":3,\"p\":\"50001.00\",\"q\":\"0.001000\",\"f\":3,\"l\":3,"), second);
        }
    }

    @Test
    void shouldTellWhatChangedInTheBookEveryTenthOfASecondOrEverySecond()
    {
        try (SocketClient fast = reader("btcusdt@depth@100ms"); SocketClient slow = reader("btcusdt@depth"))
        {
            sellThree();
            http.passTime(100);
            final long seq = script.eventSeq();
            final String first = fast.next();
            assertEquals("{\"e\":\"depthUpdate\",\"E\":" + (script.timeMs() - 1) +
                ",\"s\":\"BTCUSDT\",\"U\":1,\"u\":" + seq +
                ",\"b\":[],\"a\":[[\"50000.00\",\"0.002000\"],[\"50001.00\",\"0.002000\"]]}", first);

            takeThree();
            http.passTime(100);
            final String second = fast.next();
            assertTrue(second.endsWith("\"U\":" + (seq + 1) + ",\"u\":" + (seq + 4) +
                ",\"b\":[],\"a\":[[\"50000.00\",\"0.000000\"],[\"50001.00\",\"0.001000\"]]}"), second);
            for (int tick = 3; tick <= 10; tick++)
            {
                http.passTime(100);
            }
            final String whole = slow.next();
            assertTrue(whole.endsWith(
                "\"U\":1,\"u\":" + (seq + 4) +
                ",\"b\":[],\"a\":[[\"50000.00\",\"0.000000\"],[\"50001.00\",\"0.001000\"]]}"), whole);
        }
    }

    @Test
    void shouldTellNewReadersTheBestPricesAndLevelsThatThereAre()
    {
        sell(1, 5_000_000, 1_000);
        sell(2, 5_000_100, 1_000);
        http.passTime(100);
        try (SocketClient best = reader("btcusdt@bookTicker"); SocketClient five = reader("btcusdt@depth5@100ms"))
        {
            http.passTime(100);
            final long seq = script.eventSeq();
            assertEquals("{\"u\":" + seq + ",\"s\":\"BTCUSDT\",\"b\":\"0.00\",\"B\":\"0.000000\"," +
                "\"a\":\"50000.00\",\"A\":\"0.001000\"}", best.next());
            assertEquals("{\"lastUpdateId\":" + seq + ",\"bids\":[]," +
                "\"asks\":[[\"50000.00\",\"0.001000\"],[\"50001.00\",\"0.001000\"]]}", five.next());

            sell(3, 5_000_200, 1_000);
            script.limit(4, ALICE, Side.BUY, TimeInForce.GTC, 4_900_000, 2_000, "b");
            http.passTime(1);
            final String next = best.next();
            assertTrue(
                next.contains("\"b\":\"49000.00\",\"B\":\"0.002000\""), "order 3 does not change the best: " + next);
        }
    }

    private void passSecond()
    {
        for (int tick = 0; tick < 10; tick++)
        {
            http.passTime(100);
        }
    }

    @Test
    void shouldTellTheOpenCandleWhileItChangesAndEachThatIsComplete()
    {
        final long minuteMs = 1_700_000_040_000L;
        script.at(minuteMs - 30_000);
        sellThree();
        try (SocketClient candles = reader("btcusdt@kline_1m"))
        {
            script.at(minuteMs + 1_000);
            takeThree();
            passSecond();
            final String open = candles.next();
            assertEquals("{\"e\":\"kline\",\"E\":" + (minuteMs + 1_000) + ",\"s\":\"BTCUSDT\"," +
                "\"k\":{\"t\":" + minuteMs + ",\"T\":" + (minuteMs + 59_999) +
                ",\"s\":\"BTCUSDT\",\"i\":\"1m\",\"f\":1,\"L\":3,\"o\":\"50000.00\"," +
                "\"c\":\"50001.00\",\"h\":\"50001.00\",\"l\":\"50000.00\"," +
                "\"v\":\"0.003000\",\"n\":3,\"x\":false,\"q\":\"150.00100000\"," +
                "\"V\":\"0.003000\",\"Q\":\"150.00100000\",\"B\":\"0\"}}", open);

            // Nothing new is told twice, and a minute without trades is told, too.
            passSecond();
            script.at(minuteMs + 125_000);
            sell(10, 5_000_500, 1);
            passSecond();
            assertTrue(candles.next().contains("{\"t\":" + minuteMs + ","));
            final String quiet = candles.next();
            assertTrue(quiet.contains("{\"t\":" + (minuteMs + 60_000) + ",") && quiet.contains("\"n\":0,\"x\":true"),
                quiet);
            final String next = candles.next();
            assertTrue(next.contains("{\"t\":" + (minuteMs + 120_000) + ",") && next.contains("\"x\":false"), next);
        }
    }

    @Test
    void shouldTellTheLastDayWhenItChanges()
    {
        sellThree();
        takeThree();
        try (SocketClient shorts = reader("btcusdt@miniTicker"); SocketClient fulls = reader("btcusdt@ticker");
            SocketClient all = reader("!miniTicker@arr"))
        {
            passSecond();
            final String totals = "\"c\":\"50001.00\",\"o\":\"50000.00\",\"h\":\"50001.00\",\"l\":\"50000.00\"," +
                "\"v\":\"0.003000\",\"q\":\"150.00100000\"";
            final String ticker = "{\"e\":\"24hrMiniTicker\",\"E\":" + (script.timeMs() - 1) + ",\"s\":\"BTCUSDT\"," +
                totals + '}';
            assertEquals(ticker, shorts.next());
            assertEquals('[' + ticker + ']', all.next());
            final String full = fulls.next();
            assertTrue(full.contains("\"p\":\"1.00\",\"P\":\"0.002\",\"w\":\"50000.33333333\",\"x\":\"0.00\"," +
                "\"Q\":\"0.001000\",\"b\":\"0.00\",\"B\":\"0.000000\",\"a\":\"50001.00\"," +
                "\"A\":\"0.001000\"," + totals), full);

            // Another price is news for the full ticker only.
            sell(10, 4_999_900, 1_000);
            passSecond();
            assertTrue(fulls.next().contains("\"a\":\"49999.00\""));
            script.limit(11, ALICE, Side.BUY, TimeInForce.GTC, 4_999_900, 1_000, "b")
                .trade(4, 11, ALICE, 10, BOB, 4_999_900, 1_000, Side.BUY);
            passSecond();
            assertTrue(shorts.next().contains("\"c\":\"49999.00\""));
        }
    }

    @Test
    void shouldTellWhatTheLatestTradesComeTo()
    {
        sellThree();
        takeThree();
        try (SocketClient hour = reader("btcusdt@ticker_1h"); SocketClient average = reader("btcusdt@avgPrice");
            SocketClient all = reader("!ticker_4h@arr"))
        {
            passSecond();
            final long tradeMs = script.timeMs() - 1;
            assertEquals("{\"e\":\"avgPrice\",\"E\":" + tradeMs + ",\"s\":\"BTCUSDT\",\"i\":\"5m\"," +
                "\"w\":\"50000.33333333\",\"T\":" + tradeMs + '}', average.next());
            final String first = hour.next();
            assertTrue(first.startsWith("{\"e\":\"1hTicker\",\"E\":" + tradeMs + ",\"s\":\"BTCUSDT\"," +
                "\"p\":\"1.00\",\"P\":\"0.002\",\"w\":\"50000.33333333\",\"c\":\"50001.00\""), first);
            assertTrue(first.endsWith("\"F\":1,\"L\":3,\"n\":3}"), first);
            final String ofAll = all.next();
            assertTrue(ofAll.startsWith("[{\"e\":\"4hTicker\",") && ofAll.endsWith("\"n\":3}]"), ofAll);

            script.at(tradeMs + TimeUnit.HOURS.toMillis(2));
            sell(10, 5_000_500, 1);
            passSecond();
            final String quiet = hour.next();
            assertTrue(quiet.contains("\"c\":\"50001.00\",\"o\":\"50001.00\"") && quiet.endsWith("\"n\":0}"), quiet);
        }
    }

    /** A day begins at 16:00 UTC there. */
    @Test
    void shouldTellACandleThatClosesBeforeTheStreamsFirstMessage()
    {
        final long secondMs = 1_700_000_040_000L;
        script.at(secondMs - 30_000);
        sellThree();
        try (SocketClient candles = reader("btcusdt@kline_1s"))
        {
            script.at(secondMs + 900);
            takeThree();
            script.at(secondMs + 1_100);
            sell(10, 5_000_500, 1);
            passSecond();
            final String closed = candles.next();
            assertTrue(closed.contains("{\"t\":" + secondMs + ",") && closed.contains("\"n\":3,\"x\":true"), closed);
        }
    }

    @Test
    void shouldBeginCandlesAsInTheOtherTimeZone()
    {
        final long middayMs = 1_700_049_600_000L;
        script.at(middayMs);
        sellThree();
        takeThree();
        try (SocketClient path = reader("btcusdt@kline_1d@+08:00");
            SocketClient query = new SocketClient(http.port(), "/stream?streams=btcusdt@kline_1d@+08:00"))
        {
            assertTrue(query.ask("{\"method\":\"LIST_SUBSCRIPTIONS\"}").contains("[\"btcusdt@kline_1d@+08:00\"]"));
            passSecond();
            final String candle = path.next();
            assertTrue(candle.contains("\"k\":{\"t\":" + (middayMs - TimeUnit.HOURS.toMillis(20)) + ","), candle);
            assertEquals("{\"stream\":\"btcusdt@kline_1d@+08:00\",\"data\":" + candle + '}', query.next());
        }
    }
}
