package io.lockstep.gateway.fix.market;

import io.lockstep.gateway.fix.FixClient;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.gateway.fix.FixKey;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.SessionKind;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quickfix.Group;
import quickfix.Message;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import static io.lockstep.gateway.fix.FixClient.assertFields;
import static io.lockstep.gateway.fix.FixClient.get;
import static io.lockstep.gateway.fix.FixExchange.ALICE;
import static io.lockstep.gateway.fix.FixExchange.BOB;
import static io.lockstep.gateway.fix.FixProfile.BINANCE;
import static io.lockstep.gateway.fix.FixProfile.PLAIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** QuickFIX/J, with validation on, reads the market data of a real gateway. {@code -Dlockstep.seed} sets the seed. */
class FixMarketDataTest
{
    private static final String BOOK = "267=2|269=0|269=1|146=1|55=BTCUSDT";
    private static final String TRADES = "267=1|269=2|146=1|55=BTCUSDT";
    private static final int FULL = 5_000;

    private static FixExchange exchange;
    private static int orderCount;

    private final Map<String, FixBook> books = new HashMap<>();

    @BeforeAll
    static void launch(@TempDir final Path directory)
    {
        exchange = new FixExchange(directory);
    }

    @AfterAll
    static void stop()
    {
        exchange.close();
    }

    @BeforeEach
    void emptyTheBook()
    {
        List.of(ALICE, BOB).forEach((key) -> exchange.signed(key, "DELETE", "/api/v3/openOrders", "symbol=BTCUSDT"));
    }

    @ParameterizedTest
    @EnumSource(FixProfile.class)
    void shouldBuildTheBookAndTheTradesOfHttp(final FixProfile profile) throws IOException
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        try (FixClient client = logOn(profile))
        {
            final FixBook trades = subscribe(client, "trades", new FixBook(0, false), "264=0", TRADES);
            subscribe(client, "best", new FixBook(1, BINANCE == profile), "264=1", BOOK);
            apply(client.next("W", "262=best", "268=0"));
            for (int round = 0; round < 8; round++)
            {
                trade(random);
                if (1 == round)
                {
                    subscribe(client, "full", new FixBook(FULL, false), BINANCE == profile ? "264=100" : "264=0", BOOK);
                }
                if (2 == round && PLAIN == profile)
                {
                    subscribe(client, "window", new FixBook(3, false), "264=3|265=1", BOOK);
                    subscribe(client, "snapshots", new FixBook(4, false), "264=4|265=0", BOOK);
                }
                assertBooks(client);
            }
            place(ALICE, "side=BUY&price=200&quantity=100");
            final List<String> expected = new ArrayList<>();
            new ObjectMapper().readTree(exchange.get("/api/v3/trades?symbol=BTCUSDT&limit=1000")).forEach((trade) ->
                expected.add(
                    trade.get("id") + " " + trade.get("price").asString() + ' ' + trade.get("qty").asString()));
            while (!trades.trades.contains(expected.getLast()))
            {
                apply(client.next());
            }
            assertTrue(trades.trades.size() > 10);
            assertEquals(expected.subList(expected.size() - trades.trades.size(), expected.size()), trades.trades);
            assertBooks(client);
            books.forEach((id, book) -> assertEquals("snapshots".equals(id), 0 == book.incrementCount, id));
        }
    }

    @Test
    void shouldGiveBinancesUpdateIdsAndTheTakersSide() throws IOException
    {
        place(ALICE, "side=BUY&price=100&quantity=2");
        place(ALICE, "side=BUY&price=99&quantity=1");
        place(ALICE, "side=BUY&price=98&quantity=1");
        final long before = lastUpdateId();
        try (FixClient client = logOn(BINANCE))
        {
            client.send("V", "262=t|263=1", TRADES);
            client.send("V", "262=d|263=1|264=2|266=Y", BOOK);
            client.next("W", "262=d", "55=BTCUSDT", "25044=" + before, "268=2");

            place(BOB, "side=SELL&price=100&quantity=2");

            assertFields(entry(client.next("X", "262=t")), "279=0", "269=2", "270=100.00", "271=2.000000", "2446=2");
            assertFields(entry(client.next("X", "262=d", "268=1")),
                "279=2", "269=0", "270=100.00", "271=null", "25043=" + (before + 1), "25044=" + lastUpdateId());
        }
    }

    @Test
    void shouldSendNothingAfterOneSnapshotOrAnUnsubscription()
    {
        place(ALICE, "side=BUY&price=100&quantity=2");
        place(ALICE, "side=SELL&price=101&quantity=3");
        try (FixClient client = logOn(PLAIN))
        {
            client.send("V", "262=a|263=0|264=1|267=1|269=1|146=1|55=BTCUSDT");
            assertFields(entry(client.next("W", "262=a", "268=1")), "269=1", "270=101.00", "271=3.000000");
            client.send("V", "262=a|263=1|264=1", BOOK);
            client.next("W", "262=a", "268=2");
            client.send("V", "262=a|263=2|264=1", BOOK);
            client.send("V", "262=b|263=1|264=0", BOOK);
            client.next("W", "262=b");

            place(ALICE, "side=SELL&price=101&quantity=1");

            assertFields(entry(client.next("X", "262=b")), "279=1", "271=4.000000");
            client.assertQuiet();
        }
    }

    @Test
    void shouldRejectARequestOfFix44AsAWhole()
    {
        try (FixClient client = logOn(PLAIN))
        {
            client.send("V", "262=a|263=1|264=1|267=1|269=2|146=2|55=BTCUSDT|55=NONE");
            client.next("Y", "262=a", "281=0", "58=Symbol (55): no instrument is named NONE");
            client.send("V", "262=a|263=2|264=1", TRADES);
            client.next("Y", "262=a", "281=null");
            client.send("V", "262=a|263=1|264=1001", BOOK);
            client.next("Y", "281=5", "58=MarketDepth (264): must be 0 to 1000, not 1001");
            client.send("V", "262=a|263=0|264=1", TRADES);
            client.next("Y", "281=4");
            client.send("V", "262=a|263=1|264=0|265=0", BOOK);
            client.next("Y", "281=6");
            client.send("V", "262=a|263=1|264=1|266=N", BOOK);
            client.next("Y", "281=7");
            client.send("V", "262=a|263=1|264=1|267=1|269=4|146=1|55=BTCUSDT");
            client.next("Y", "281=8");
            for (int i = 0; i <= MarketDataApplication.MAX_SUBSCRIPTIONS; i++)
            {
                client.send("V", "262=" + i + "|263=1|264=1", TRADES);
            }
            client.next("Y", "262=1000", "281=2");
            client.send("V", "262=7|263=1|264=1", TRADES);
            client.next("Y", "262=7", "281=1");
        }
    }

    @Test
    void shouldRejectWithBinancesCodes()
    {
        try (FixClient client = logOn(BINANCE))
        {
            client.send("V", "262=a|263=1", TRADES);
            client.send("V", "262=a|263=1|264=1", BOOK);
            client.next("Y", "262=a", "281=1", "25016=-1190");
            client.send("V", "262=b|263=1", TRADES);
            client.next("Y", "262=b", "281=2", "25016=-1191");
            client.send("V", "262=b|263=2");
            client.next("Y", "262=b", "25016=-1190");
            client.send("V", "262=b|263=1|264=5001", BOOK);
            client.next("Y", "281=null", "25016=-1130");
            client.send("V", "262=b|263=1|264=1");
            client.next("3", "371=146");
            client.send("V", "262=b|263=1|267=1|269=2|146=1|55=NONE");
            client.next("3", "25016=-1121");
            client.send("XLQ", "6136=c");
            assertFields(client.next("XLR", "6136=c").getGroups(25003).get(1), "25004=3", "25005=1", "25006=1000");
        }
    }

    @Test
    void shouldListTheInstruments()
    {
        try (FixClient binance = logOn(BINANCE); FixClient plain = logOn(PLAIN))
        {
            binance.send("x", "320=a|559=0|55=BTCUSDT");
            assertFields(binance.next("y", "320=a", "146=1").getGroups(146).get(0),
                "55=BTCUSDT", "15=USDT", "1140=100000.000000", "25039=0.000001", "969=0.01", "2552=10000000.00");
            binance.send("x", "320=b|559=0|55=NONE");
            binance.next("3", "25016=-1121");
            plain.send("x", "320=c|559=4");
            assertFields(
                plain.next("y", "320=c", "560=0", "146=1").getGroups(146).get(0), "55=BTCUSDT", "561=0.000001");
            plain.send("x", "320=d|559=0|55=NONE");
            plain.next("y", "320=d", "560=2");
        }
    }

    private static FixClient logOn(final FixProfile profile)
    {
        return exchange.logOn(SessionKind.MARKET_DATA, profile, PLAIN == profile ? ALICE : FixExchange.ALICE_ED25519);
    }

    private static Group entry(final Message message)
    {
        return message.getGroups(268).get(0);
    }

    private static long lastUpdateId() throws IOException
    {
        return new ObjectMapper().readTree(exchange.get("/api/v3/depth?symbol=BTCUSDT")).get("lastUpdateId").asLong();
    }

    private static void place(final FixKey key, final String terms)
    {
        exchange.ok(key, "POST", "/api/v3/order",
            "symbol=BTCUSDT&type=LIMIT&timeInForce=GTC&selfTradePreventionMode=NONE&" + terms);
    }

    /** Places orders that sometimes cross, with icebergs among them, and cancels some. */
    private static void trade(final Random random)
    {
        for (int i = 0; i < 15; i++)
        {
            final boolean isBuy = random.nextBoolean();
            final FixKey key = isBuy ? ALICE : BOB;
            final String id = "o" + ++orderCount;
            place(key, (isBuy ? "side=BUY&price=" + (92 + random.nextInt(11)) :
                "side=SELL&price=" + (98 + random.nextInt(11))) + "&quantity=0." + (2 + random.nextInt(8)) +
                (0 == i % 4 ? "&icebergQty=0.1" : "") + "&newClientOrderId=" + id);
            if (0 == random.nextInt(4))
            {
                exchange.signed(key, "DELETE", "/api/v3/order", "symbol=BTCUSDT&origClientOrderId=" + id);
            }
        }
    }

    private FixBook subscribe(
        final FixClient client, final String id, final FixBook book, final String depth, final String entries)
    {
        books.put(id, book);
        client.send("V", "262=" + id, "263=1", depth, entries);
        return book;
    }

    private void apply(final Message message)
    {
        books.get(get(message, 262)).apply(message);
    }

    /** Reads until every book equals the HTTP depth. */
    private void assertBooks(final FixClient client)
    {
        books.values().stream().filter((book) -> book.depth > 0).forEach((book) ->
        {
            final String depth = exchange.get("/api/v3/depth?symbol=BTCUSDT&limit=" + book.depth);
            while (!depth.endsWith(book.levels()))
            {
                apply(client.next());
            }
        });
    }
}
