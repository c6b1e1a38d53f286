package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.fix.FixClient;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.gateway.fix.FixKey;
import io.lockstep.gateway.fix.RawFixClient;
import io.lockstep.gateway.websocket.KeyGateway;
import io.lockstep.testing.Await;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quickfix.Message;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.lockstep.gateway.fix.FixClient.get;
import static io.lockstep.gateway.fix.FixExchange.BOB;
import static io.lockstep.gateway.fix.FixProfile.BINANCE;
import static io.lockstep.gateway.fix.FixProfile.PLAIN;
import static io.lockstep.gateway.fix.RawFixClient.frame;
import static io.lockstep.gateway.fix.SessionKind.DROP_COPY;
import static io.lockstep.gateway.fix.SessionKind.ORDER_ENTRY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * QuickFIX/J trades on a real cluster, with validation on: in the plain profile by its stock FIX 4.4 dictionary. Each
 * test has an account of its own, and leaves the book empty.
 */
@Tag("system")
class FixOrdersTest
{
    private static final int ACCOUNTS = 27;
    private static final String BUY = "55=BTCUSDT|54=1|60=20260101-00:00:00";
    private static final List<FixKey> HMAC_KEYS =
        IntStream.range(0, ACCOUNTS).mapToObj((i) -> FixKey.hmac("hmac" + i, 2000 + i, "READ,TRADE")).toList();
    private static final List<FixKey> ED_KEYS =
        IntStream.range(0, ACCOUNTS).mapToObj((i) -> FixKey.ed25519("ed" + i, 2000 + i, "READ,TRADE")).toList();
    private static final FixKey BLIND = FixKey.hmac("blind", 1001, "TRADE");
    private static FixExchange exchange;
    private static int testCount;

    private FixKey key;
    private FixKey edKey;

    @BeforeAll
    static void launch(@TempDir final Path directory)
    {
        exchange = new FixExchange(directory, Map.of(),
            Stream.of(HMAC_KEYS, ED_KEYS, List.of(BLIND)).flatMap(List::stream).toArray(FixKey[]::new));
    }

    @AfterAll
    static void stop()
    {
        exchange.close();
    }

    @BeforeEach
    void addAccount()
    {
        key = HMAC_KEYS.get(testCount);
        edKey = ED_KEYS.get(testCount++);
        exchange.admin("accounts", "accountId=" + key.accountId());
        Reports.FUNDS.forEach((asset, amount) -> exchange.ok(FixExchange.CASHIER, "POST", "/api/v1/transfer_in",
            "request_id=" + asset + "&user_id=" + key.accountId() + "&asset=" + asset + "&amount=" + amount));
    }

    @AfterEach
    void emptyTheBook()
    {
        exchange.signed(key, "DELETE", "/api/v3/openOrders", "symbol=BTCUSDT");
        exchange.signed(BOB, "DELETE", "/api/v3/openOrders", "symbol=BTCUSDT");
    }

    private static void bob(final String side, final String quantity, final String price)
    {
        exchange.ok(BOB, "POST", "/api/v3/order",
            "symbol=BTCUSDT&type=LIMIT&timeInForce=GTC&side=" + side + "&quantity=" + quantity + "&price=" + price);
    }

    /** Sets the last price by a trade of Bob's with himself. */
    private static void tradeAt(final String price)
    {
        bob("SELL", "1", price);
        exchange.ok(BOB, "POST", "/api/v3/order",
            "symbol=BTCUSDT&type=MARKET&side=BUY&quantity=1&selfTradePreventionMode=NONE");
    }

    private static void assertText(final Message message, final String start)
    {
        assertTrue(get(message, 58).startsWith(start), get(message, 58));
    }

    @Test
    void shouldTradeInPlainFixWithBalancesEqualToTheFills()
    {
        try (FixClient copy = exchange.logOn(DROP_COPY, PLAIN, key))
        {
            final Reports reports;
            try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key, "8013=Y"))
            {
                reports = new Reports(client);
                client.send("D", "11=a", BUY, "21=1|40=2|38=10|44=100");
                final String id = get(reports.next("11=a", "150=0", "39=0", "151=10.000000", "6=0"), 37);
                bob("SELL", "3", "100");
                reports.next("150=F", "39=1", "32=3.000000", "31=100.00", "151=7.000000", "6=100", "851=1");
                client.send("G", "11=b|41=a", BUY, "40=2|38=8|44=100");
                reports.next("150=5", "11=b", "41=a", "37=" + id, "39=1", "38=8.000000", "14=3.000000");
                client.send("G", "11=c|41=b|37=" + id, BUY, "40=2|38=9|44=101");
                reports.next("150=5", "11=c", "41=b", "44=101.00", "151=6.000000", "37=" + id);
                client.send("F", "11=d|41=c", BUY);
                reports.next("150=4", "39=4", "11=d", "41=c", "151=0.000000");

                bob("SELL", "1", "102");
                bob("SELL", "3", "103");
                client.send("D", "11=e", BUY, "40=1|152=308.0001|59=0");
                reports.next("11=e", "150=0");
                reports.next("150=F", "39=1", "31=102.00", "851=2");
                reports.next("150=F", "39=2", "14=3.000000", "6=102.66666667");
                client.send("D", "11=f", BUY, "40=4|99=110|44=111|38=1");
                reports.next("11=f", "150=0", "99=110.00", "636=N");
                client.send("D", "11=g", BUY, "40=2|38=2|44=103|59=3");
                reports.next("11=g", "150=0");
                reports.next("150=F", "14=1.000000");
                reports.next("150=4", "58=IOC_REMAINDER");
                tradeAt("110");
                reports.next("11=f", "150=D", "636=Y");
                client.assertQuiet();
            }
            reports.assertCopiedTo(copy);
            copy.next("8", "11=f", "150=4", "58=MASS_CANCEL");
            copy.assertQuiet();
            assertEquals("[]", exchange.ok(key, "GET", "/api/v3/openOrders", ""));
            reports.assertBalances(exchange, key);
        }
    }

    @Test
    void shouldCountTheFillsOfAWholeChainOfReplacements()
    {
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key))
        {
            client.send("D", "11=a", BUY, "40=2|38=10|44=100");
            client.next("8", "150=0");
            bob("SELL", "3", "100");
            client.next("8", "150=F");
            client.send("G", "11=b|41=a", BUY, "40=2|38=10|44=101");
            client.next("8", "150=5", "151=7.000000", "38=10.000000", "14=3.000000", "39=1", "6=100");
            bob("SELL", "2", "101");
            client.next("8", "150=F", "151=5.000000", "14=5.000000", "6=100.4");
        }
        // The chain is in the exchange's state, not in the session's.
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key))
        {
            client.send("G", "11=c|41=b", BUY, "40=2|38=10|44=102");
            client.next("8", "150=5", "151=5.000000", "38=10.000000", "14=5.000000");
            client.send("G", "11=d|41=c", BUY, "40=2|38=7|44=102");
            client.next("8", "150=5", "151=2.000000", "38=7.000000", "14=5.000000");
            client.send("H", "11=d|55=BTCUSDT|54=1");
            client.next("8", "150=I", "151=2.000000", "38=7.000000", "14=5.000000", "39=1");
            client.send("G", "11=e|41=d", BUY, "40=2|38=8|44=102");
            client.next("8", "150=5", "151=3.000000", "38=8.000000");
            bob("SELL", "10", "102");
            client.next("8", "150=F", "32=3.000000", "14=8.000000", "39=2", "6=101");
        }
        assertTrue(exchange.signed(key, "POST", "/api/v3/order/cancelReplace",
            "symbol=BTCUSDT&type=LIMIT_MAKER&side=BUY&quantity=1&price=1&cancelReplaceMode=STOP_ON_FAILURE" +
            "&cancelOrderId=1&chainFilledQty=0").body().contains("-1104"));
    }

    @Test
    void shouldRejectTheChangeOfAFilledOrderByAnEarlierIdAsTooLate()
    {
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key))
        {
            client.send("D", "11=a", BUY, "40=2|38=2|44=100");
            final String id = FixClient.get(client.next("8", "150=0"), 37);
            client.send("G", "11=b|41=a", BUY, "40=2|38=1|44=100");
            client.next("8", "150=5");
            bob("SELL", "1", "100");
            client.next("8", "39=2");

            client.send("G", "11=c|41=a|37=" + id, BUY, "40=2|38=3|44=100");

            final String text = FixClient.get(client.next("9", "39=2"), 58);
            assertTrue(text.contains("no open order is known as a"), text);
        }
    }

    @Test
    void shouldSubtractTheFillsThatRaceWithAReplacement()
    {
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key);
            FixClient seller = exchange.logOn(ORDER_ENTRY, PLAIN, BOB))
        {
            client.send("D", "11=o0", BUY, "40=2|38=500|44=100");
            client.next("8", "150=0");
            BigDecimal bought = BigDecimal.ZERO;
            for (int round = 1; round <= 20; round++)
            {
                for (int i = 0; i < 20; i++)
                {
                    seller.send("D", "11=s" + round + '-' + i, "55=BTCUSDT|54=2|40=2|38=1|44=100|59=3");
                    if (i == round % 10)
                    {
                        client.send(
                            "G", "11=o" + round + "|41=o" + (round - 1), BUY, "40=2|38=500|44=" + (100 + round));
                    }
                }
                boolean isAnswered = false;
                while (!isAnswered || bought.intValue() < 20 * round)
                {
                    final Message message = client.next();
                    if ("F".equals(get(message, 150)))
                    {
                        bought = bought.add(new BigDecimal(get(message, 32)));
                        continue;
                    }
                    isAnswered = true;
                    final BigDecimal leaves = new BigDecimal("500.000000").subtract(bought);
                    FixClient.assertFields(message, "150=5", "151=" + leaves);
                }
            }
            bob("SELL", "500", "100");
            client.next("8", "150=F", "32=100.000000", "14=500.000000", "39=2");
        }
    }

    @Test
    void shouldReportTheExpiryOfAGoodTillDateOrder()
    {
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key))
        {
            Await.until("an order arrives before its expiry", () ->
            {
                final String expiry = RawFixClient.time(Instant.now().plusSeconds(1));
                client.send("D", "11=a", BUY, "40=2|38=1|44=90|59=6|126=" + expiry);
                return "0".equals(get(client.next("8"), 150));
            });
            client.next("8", "11=a", "150=C", "39=C", "59=6", "151=0.000000", "58=GTD_EXPIRED");
            client.send("F", "11=b|41=a", BUY);
            client.next("9", "39=C", "102=0");
        }
    }

    @Test
    void shouldAnswerEachMessageOfAnUnorderedSessionOnce()
    {
        final int orders = 100;
        try (FixClient client = exchange.logOn(ORDER_ENTRY, BINANCE, edKey, "25035=1"))
        {
            final Set<String> expected = new HashSet<>();
            for (int i = 0; i < orders; i++)
            {
                client.send("D", "11=a" + i, "55=BTCUSDT|54=1|40=2|59=1|38=2|44=100");
                final String id = get(client.next("8", "150=0"), 37);
                expected.add("41=a" + i + "|37=" + id);
            }
            // With both ids a cancel has two steps, so these overlap.
            expected.forEach((ids) -> client.send("F", "11=c" + ids.split("37=")[1], ids, "55=BTCUSDT"));
            for (int i = 0; i < orders; i++)
            {
                final Message report = client.next("8", "150=4");
                assertTrue(expected.remove("41=" + get(report, 41) + "|37=" + get(report, 37)));
            }
            client.assertQuiet();
            assertEquals("[]", exchange.ok(key, "GET", "/api/v3/openOrders", ""));
        }
    }

    @Test
    void shouldReportStatusesAndCancelAllInPlainFix()
    {
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key))
        {
            client.send("AF", "584=none|585=7");
            client.next("8", "150=I", "39=8", "584=none", "911=0", "912=Y");
            final String expiry = RawFixClient.time(Instant.now().plus(Duration.ofHours(1)));
            client.send("D", "11=a", BUY, "40=2|38=1|44=90|59=6|126=" + expiry);
            client.send("D", "11=b", BUY, "40=2|38=4|44=91|18=6|111=1");
            client.send("H", "11=a|55=BTCUSDT|54=1|790=h");
            client.send("H", "11=z|55=BTCUSDT|54=1");
            client.send("AF", "584=all|585=1|55=BTCUSDT");
            client.send("q", "11=m|530=7|60=20260101-00:00:00");
            client.next("8", "11=a", "150=0", "59=6", "126=" + expiry);
            client.next("8", "11=b", "150=0", "18=6", "111=1.000000");
            client.next("8", "11=a", "150=I", "17=0", "39=0", "790=h");
            client.next("8", "11=z", "150=I", "39=8", "103=5");
            client.next("8", "11=a", "150=I", "911=2", "912=N");
            client.next("8", "11=b", "150=I", "911=2", "912=Y");
            client.next("8", "11=a", "150=4");
            client.next("8", "11=b", "150=4");
            client.next("r", "11=m", "531=7", "533=2");
            client.send("q", "11=n|530=1|55=NONE");
            client.next("r", "11=n", "531=0", "532=1");
        }
    }

    @Test
    void shouldRejectWithTheOrdersTrueStatusInPlainFix()
    {
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key);
            FixClient copy = exchange.logOn(DROP_COPY, PLAIN, key))
        {
            client.send("D", "11=a|55=NONE|54=1|40=2|38=1|44=1");
            assertText(client.next("8", "150=8", "39=8", "103=1", "37=NONE"), "-1121");
            client.send("D", "11=a", BUY, "40=2|38=1|44=1.001");
            assertText(client.next("8", "150=8", "44=1.001"), "-1013 Filter failure: PRICE_FILTER");
            client.send("F", "11=x|41=a", BUY);
            client.next("9", "11=x", "41=a", "39=8", "102=1", "434=1");
            client.send("G", "11=x|41=a", BUY, "40=2|38=1|44=1");
            client.next("9", "39=8", "102=1", "434=2");
            copy.send("D", "11=a", BUY, "40=2|38=2|44=100");
            copy.next("j", "372=D");

            client.send("D", "11=a", BUY, "40=2|38=2|44=100");
            final String id = get(client.next("8", "150=0"), 37);
            bob("SELL", "1", "100");
            client.next("8", "150=F");
            client.send("D", "11=a", BUY, "40=2|38=2|44=100");
            client.next("8", "150=8", "103=6", "39=1", "37=" + id);
            client.send("G", "11=x|41=a", BUY, "40=2|38=2|44=100|111=1");
            client.next("9", "39=1", "102=99", "37=" + id);
            client.send("G", "11=x|41=a", BUY, "40=2|38=900000|44=100");
            assertText(client.next("9", "39=1", "434=2"), "-1013");
            bob("SELL", "1", "100");
            client.next("8", "150=F", "39=2", "37=" + id);
            client.send("F", "11=x|41=a", BUY);
            client.next("9", "39=2", "102=0");
        }
    }

    @Test
    void shouldNeverPlaceAResentOrderTwice() throws IOException
    {
        // This key has Binance's rule, so the id of a filled order is free.
        try (RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(edKey))
        {
            final String order = "11=a|55=BTCUSDT|54=1|40=2|38=1|44=100";
            final String possDup = "43=Y|122=" + RawFixClient.time(Instant.now().minusSeconds(1));
            client.send("D", order).next("8", "150=0");
            bob("SELL", "1", "100");
            client.next("8", "150=F", "39=2");
            client.send("D", "97=Y", order).next("8", "150=I", "39=2");
            client.send("D", possDup, order).next("8", "150=I", "39=2");

            final String renamed = "11=b|55=BTCUSDT|54=1|40=2|38=2|44=100";
            client.send("D", renamed).next("8", "150=0");
            client.send("G", "11=c|41=b|55=BTCUSDT|54=1|40=2|38=1|44=100").next("8", "150=5");
            client.send("D", "97=Y", renamed).next("8", "150=I", "11=c", "39=0");
            assertText(client.send("D", "97=Y", renamed.replace("11=b", "11=z")).next("j"), "-2013");
            assertText(client.send("D", possDup, renamed.replace("11=b", "11=z")).next("j"), "-2013");

            final String now = RawFixClient.time(Instant.now());
            client.write(RawFixClient.frame(
                client.fieldsAt(now, "D", "43=Y|122=" + now, "11=lost|55=BTCUSDT|54=1|40=2|38=1|44=99")));
            client.next("8", "11=lost", "150=0");
            client.send("q", "11=m|530=7").next("8", "11=c");
            client.next("8", "11=lost");
            client.next("r", "533=2");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"38=1|44=100", "38=2|44=99"})
    void shouldRejectAnEarlierIdOfAnOpenChain(final String change) throws IOException
    {
        try (RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(key))
        {
            final String order = "11=x|55=BTCUSDT|54=1|40=2|38=2|44=100";
            client.send("D", order).send("G", "11=y|41=x|55=BTCUSDT|54=1|40=2", change).send("D", order);
            client.next("8", "150=0");
            client.next("8", "150=5");
            client.next("8", "150=8", "103=6", "39=0");
            client.send("F", "11=z|41=y", BUY).next("8", "150=4");
            client.send("D", order).next("8", "150=0");
        }
    }

    @Test
    void shouldKeepPipelinedMessagesInOrder()
    {
        final int orders = 200;
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key);
            FixClient copy = exchange.logOn(DROP_COPY, PLAIN, key))
        {
            for (int i = 0; i < orders; i++)
            {
                client.send("D", "11=a" + i, BUY, "40=2|38=2|44=100");
                if (i % 100 == 99)
                {
                    client.send("G", "11=b" + i + "|41=a" + i, BUY, "40=2|38=2|44=99");
                }
                client.send("F", "11=c" + i + (i % 100 == 99 ? "|41=b" : "|41=a") + i, BUY);
            }
            final Reports reports = new Reports(client);
            for (int i = 0; i < orders; i++)
            {
                reports.next("11=a" + i, "150=0");
                if (i % 100 == 99)
                {
                    reports.next("11=b" + i, "150=5");
                }
                reports.next("11=c" + i, "150=4");
            }
            reports.assertCopiedTo(copy);
            client.assertQuiet();
        }
    }

    @Test
    void shouldTradeInBinancesProfileWithBalancesEqualToTheFills()
    {
        try (FixClient client = exchange.logOn(ORDER_ENTRY, BINANCE, edKey);
            FixClient copy = exchange.logOn(DROP_COPY, BINANCE, edKey))
        {
            final Reports reports = new Reports(client);
            final String buy = "55=BTCUSDT|54=1|40=2|59=1";
            client.send("D", "11=a", buy, "38=10|44=100|7940=7|847=1000000");
            final String id = get(reports.next("11=a", "150=0", "32=0.000000", "7940=7", "847=1000000"), 37);
            bob("SELL", "3", "100");
            reports.next("150=F", "1057=N", "25017=300.00000000");
            client.send("XAK", "11=b|55=BTCUSDT|38=8|37=" + id);
            reports.next("150=5", "11=b", "41=a", "151=5.000000");
            client.send("XAK", "11=x|55=BTCUSDT|38=9|41=b");
            client.next("XAR", "11=x", "25016=-2038");
            client.send("XCN", "25033=1|25034=c|41=b|11=d", buy, "38=1|44=99");
            reports.next("150=4", "11=c", "41=b");
            reports.next("150=0", "11=d");
            client.send("XCN", "25033=1|25034=x|41=b|11=y", buy, "38=1|44=99");
            client.next("9", "11=x", "25016=-2011", "58=Unknown order sent.");
            client.send("XCN", "25033=1|41=d|11=y", buy, "38=100001|44=1");
            client.next("9", "25016=-1013");
            client.next("8", "11=y", "150=8");
            client.send("D", "11=d", buy, "38=1|44=99");
            client.next("8", "150=8", "25016=-2010");
            client.send("D", "11=x|55=NONE|54=1|40=1|38=1");
            client.next("3", "25016=-1121");

            client.send("D", "11=e|55=BTCUSDT|54=2|40=2|59=3|38=1|44=99|25001=2");
            reports.next("11=e", "150=0");
            assertNotNull(get(reports.next("150=C", "39=C", "25030=1.000000"), 25024));
            client.send("D", "11=f|55=BTCUSDT|54=1|40=P|59=1|38=1|1094=5|835=1");
            reports.next("11=f", "40=P", "839=99.00");
            client.send("D", "11=g|55=BTCUSDT|54=2|40=3|38=1|1100=4|1101=1|1107=2|25009=100");
            reports.next("11=g", "40=3", "1109=U", "25009=100", "636=N");
            client.send("D", "11=h|55=BTCUSDT|54=2|40=2|59=4|38=1|44=200");
            reports.next("11=h", "150=0");
            reports.next("150=C", "25056=6");
            client.send("F", "11=i|41=g|55=BTCUSDT|25002=1");
            reports.next("150=4", "11=i", "41=g");
            client.send("q", "11=m|55=BTCUSDT|530=1");
            reports.next("150=4", "41=d");
            reports.next("150=4", "41=f");
            client.next("r", "531=1", "533=2");
            client.send("XLQ", "6136=l");
            FixClient.assertFields(client.next("XLR", "6136=l", "25003=3").getGroups(25003).get(2), "25008=d");
            reports.assertCopiedTo(copy);
            copy.assertQuiet();
            reports.assertBalances(exchange, key);
        }
    }

    /** The gateway that places an order acknowledges it from the cluster's reply, and any other from the event. */
    @Test
    void shouldAcknowledgeAsAnotherGatewayDoes(@TempDir final Path directory)
    {
        final int port = exchange.cluster.freePort();
        try (KeyGateway other = exchange.addGateway(directory.resolve("other.keys"), port, edKey);
            FixClient copy = FixClient.logOn(port, BINANCE, edKey, "9406=Y");
            FixClient client = exchange.logOn(ORDER_ENTRY, BINANCE, edKey))
        {
            final Reports reports = new Reports(client);
            bob("SELL", "100", "100");
            final List<String> takers = List.of(
                "40=2|59=1|38=1|44=101", "40=2|59=3|38=1|44=100|25001=5", "40=2|59=4|38=1|44=100|7940=7|847=1000000",
                "40=1|38=1", "40=1|152=100", "40=2|59=1|38=4|111=2|44=100", "40=P|59=1|38=1|1094=4|835=1");
            for (int i = 0; i < takers.size(); i++)
            {
                client.send("D", "11=t" + i, "55=BTCUSDT|54=1", takers.get(i));
                reports.next("11=t" + i, "150=0", "39=0", "14=0.000000");
                reports.next("11=t" + i, "150=F", "39=2");
            }
            client.send("D", "11=m|55=BTCUSDT|54=1|40=2|18=6|38=1|44=99");
            reports.next("11=m", "150=0");
            reports.assertCopiedTo(copy);
            client.assertQuiet();
            other.awaitReady();
        }
    }

    @Test
    void shouldPlaceAndCancelOrderLists() throws IOException
    {
        tradeAt("100");
        final String below = "11=low|55=BTCUSDT|54=2|38=1|40=3|1100=4|1101=1|1107=2|1109=D|1102=90";
        final String above = "11=high|55=BTCUSDT|54=2|38=1|40=2|18=6|44=110";
        final String working = "11=work|55=BTCUSDT|54=1|38=1|40=2|59=1|44=99";
        // QuickFIX/J would insist on the dictionary's order of a group's fields, which Binance's clients do not keep.
        try (RawFixClient client = exchange.connect(ORDER_ENTRY, BINANCE).logOn(edKey))
        {
            client.send("E", "25014=oco|1385=1|73=2", below, "25010=1|25011=2|25012=1|25013=2", above);
            final String listId = get(client.next("8", "11=high", "150=0"), 66);
            client.next("8", "11=low", "1102=90.00", "1109=D");
            client.next("N", "66=" + listId, "25014=oco", "1385=1", "429=4", "431=3", "73=2");
            client.send("F", "11=x|55=BTCUSDT|25015=oco");
            client.next("8", "150=4");
            client.next("8", "150=4");
            client.next("N", "429=5", "431=6");

            client.send("E", "25014=otoco|1385=2|73=3", working, below, above);
            client.next("8", "11=work", "39=0");
            client.next("8", "11=high", "39=A");
            client.next("8", "11=low", "39=A");
            client.next("N", "1385=2", "73=3");
            client.send("E", "25014=again|1385=2|73=2", working, above);
            client.next("N", "25014=again", "431=7", "25016=-2010");
            client.send("E", "25014=bad|1385=1|73=2", below, above.replace("38=1", "38=2"));
            client.next("3", "371=38");
            bob("SELL", "1", "99");
            client.next("8", "11=work", "39=2");
            client.next("8", "11=high", "39=0");
        }
    }

    @Test
    void shouldSendOnlyAcknowledgementsIfAsked()
    {
        try (FixClient client = exchange.logOn(ORDER_ENTRY, BINANCE, edKey, "25036=2"))
        {
            exchange.ok(key, "POST", "/api/v3/order",
                "symbol=BTCUSDT&type=LIMIT&timeInForce=GTC&side=BUY&quantity=1&price=1");
            client.send("D", "11=a|55=BTCUSDT|54=1|40=2|59=1|38=2|44=100");
            client.next("8", "11=a", "150=0");
            bob("SELL", "1", "100");
            client.send("F", "11=b|41=a|55=BTCUSDT");
            client.next("8", "11=b", "150=4", "14=1.000000");
            client.send("q", "11=m|55=BTCUSDT|530=1");
            client.next("r", "533=1");
        }
    }

    @Test
    void shouldKeepTheOrdersOfASessionWithoutCancelOnDisconnect()
    {
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key))
        {
            client.send("D", "11=a", BUY, "40=2|38=1|44=90");
            client.next("8", "150=0");
            client.logOut();
        }
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key))
        {
            client.send("F", "11=b|41=a", BUY);
            client.next("8", "150=4", "58=USER_REQUEST");
        }
    }

    @Test
    void shouldSendTheReportsOfEveryEarlierRequestBeforeItConfirmsALogout() throws IOException
    {
        for (int i = 0; i < 10; i++)
        {
            bob("SELL", "1", "100");
            try (RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(key))
            {
                client.write(frame(client.fields("D", "11=a" + i, BUY, "40=2|38=2|44=100|59=3")) +
                    frame(client.fields("5")) + frame(client.fields("D", "11=late", BUY, "40=2|38=1|44=90")));
                client.next("8", "11=a" + i, "150=0");
                client.next("8", "150=F", "32=1.000000");
                client.next("8", "150=4");
                assertEquals("Logout acknowledgment.", client.awaitLogout());
            }
        }
        assertEquals("[]", exchange.ok(key, "GET", "/api/v3/openOrders", ""));
    }

    @Test
    void shouldListAndCancelTheOrdersOfOneSide() throws IOException
    {
        try (RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(key))
        {
            client.send("D", "11=bid", BUY, "40=2|38=1|44=90").next("8", "150=0");
            client.send("D", "11=ask|55=BTCUSDT|54=2|40=2|38=1|44=110").next("8", "150=0");
            client.send("AF", "584=s|585=7|54=2").next("8", "11=ask", "911=1", "912=Y");
            client.send("q", "11=q|530=7|54=7").next("3", "371=54", "373=5");
            client.send("q", "11=q|530=7|54=2").next("8", "11=ask", "150=4");
            client.next("r", "533=1", "54=2");
            client.send("AF", "584=s|585=7").next("8", "11=bid", "911=1");
        }
    }

    @Test
    void shouldRejectAnOrderThatNamesAnotherAccountOrCurrencyOnlyIfSetTo(@TempDir final Path own) throws IOException
    {
        final String order = BUY + "|40=2|38=1|44=90";
        try (RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(key))
        {
            client.send("D", "11=a|1=1002|15=JPY", order).next("8", "11=a", "150=0");
        }
        try (FixExchange strict = new FixExchange(own, Map.of("fix.contradictions", "reject"));
            RawFixClient client = strict.connect(ORDER_ENTRY, PLAIN).logOn(FixExchange.ALICE))
        {
            assertText(client.send("D", "11=a|1=1002", order).next("3", "371=1", "373=5"),
                "Account (1) must be 1001");
            client.send("D", "11=a|15=JPY", order)
                .next("3", "371=15", "58=Currency (15) must be BTC or USDT, not JPY");
            client.send("D", "11=b|15=USD|1=001001", order).next("8", "11=b", "150=0");
            client.send("D", "11=c|15=BTC|1=DESK7", order).next("8", "11=c", "150=0");
            client.send("G", "11=d|41=c|1=1002", order).next("3", "371=1");
            client.send("q", "11=q|530=7|1=1002").next("8", "11=b", "150=4");
            client.next("8", "11=c", "150=4");
            client.next("r", "533=2");
        }
    }

    @Test
    void shouldShowNoReportsToAKeyThatMayNotRead() throws IOException
    {
        try (RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN))
        {
            assertTrue(client.sendLogon(BLIND).awaitLogout().contains("READ"));
        }
    }

    @Test
    void shouldReportTheIdThatHttpTakesAsTheReleasesDid(@TempDir final Path own) throws IOException
    {
        try (FixExchange upgraded = new FixExchange(own, Map.of("fix.replace.keeps.order.id", "false"));
            RawFixClient client = upgraded.connect(ORDER_ENTRY, PLAIN).logOn(FixExchange.ALICE))
        {
            client.send("D", "11=a", BUY, "40=2|38=1|44=90").next("8", "150=0", "37=1");
            client.send("G", "11=b|41=a|37=1", BUY, "40=2|38=1|44=91").next("8", "150=5", "37=2");
            client.send("G", "11=c|41=b|37=2", BUY, "40=2|38=1|44=92").next("8", "150=5", "37=3");
            client.send("H", "11=a|55=BTCUSDT|54=1").next("8", "150=I", "39=0", "37=3");
            final String first = "symbol=BTCUSDT&orderId=1";
            assertTrue(upgraded.ok(FixExchange.ALICE, "GET", "/api/v3/order", first).contains("CANCELED"));
            assertTrue(upgraded.signed(FixExchange.ALICE, "DELETE", "/api/v3/order", first).body().contains("-2011"));
            upgraded.ok(FixExchange.ALICE, "DELETE", "/api/v3/order", "symbol=BTCUSDT&orderId=3");
            client.next("8", "150=4", "37=3");
            client.send("F", "11=d|41=c", BUY).next("9", "39=4", "37=3");
        }
    }

    @Test
    void shouldLeadFromEveryIdOfAChainToItsLiveOrder()
    {
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key);
            FixClient other = exchange.logOn(ORDER_ENTRY, PLAIN, key, "25036=2"))
        {
            for (int round = 0; round < 6; round++)
            {
                client.send("D", "11=a" + round, BUY, "40=2|38=9|44=100");
                final String id = "37=" + get(client.next("8", "150=0"), 37);
                client.send("G", "11=b" + round + "|41=a" + round, BUY, "40=2|38=8|44=100");
                client.send("G", "11=c" + round + "|41=b" + round, id, BUY, "40=2|38=8|44=99");
                client.next("8", "150=5", id);
                client.next("8", "150=5", id);
                for (final String name : List.of("11=a" + round, "11=b" + round, "11=c" + round + '|' + id))
                {
                    client.send("H", name, "55=BTCUSDT|54=1");
                    client.next("8", "150=I", "39=0", "11=c" + round, id);
                }
                client.send("F", "11=x|41=foreign", id, BUY);
                client.next("9", "39=0", "102=99", id);

                final String name = List.of("41=a", "41=b", id + "|41=c").get(round % 3) + round;
                (round < 3 ? client : other).send("F", "11=d" + round, name, BUY);
                client.next("8", "150=4", "11=d" + round, "41=c" + round, id);
                client.send("F", "11=x", name, BUY);
                client.next("9", "39=4", "102=0", id);
            }
            assertEquals("[]", exchange.ok(key, "GET", "/api/v3/openOrders", ""));
        }
    }

    @Test
    void shouldKeepDisplayAndExpiryAndCancelARestThatIsNotWanted()
    {
        final String expiry = "126=20990101-00:00:00.000";
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key))
        {
            final Reports reports = new Reports(client);
            client.send("D", "11=a", BUY, "40=2|38=100|44=10|111=80|59=6", expiry);
            final String id = "37=" + get(reports.next("150=0"), 37);
            bob("SELL", "50", "10");
            reports.next("150=F");
            client.send("G", "11=b|41=a", BUY, "40=2|38=100|44=19");
            reports.next("150=5", "11=b", "41=a", id, "111=80.000000", "59=6", expiry, "151=50.000000", "6=10");
            client.send("G", "11=c|41=b", BUY, "40=2|38=200|44=20|111=80|59=6", expiry);
            reports.next("150=5", "11=c", "41=b", id, "111=80.000000", expiry, "151=150.000000");
            assertTrue(exchange.get("/api/v3/depth?symbol=BTCUSDT").contains("\"80.000000"));
            assertFalse(exchange.ok(key, "GET", "/api/v3/openOrders", "").contains("strategy"));
            bob("SELL", "50", "20");
            reports.next("150=F", "14=100.000000", "6=15");

            client.send("G", "11=d|41=c", BUY, "40=2|38=70|44=20");
            reports.next("150=5", "39=2", "11=d", "41=c", id, "38=100.000000", "151=0.000000", "6=15");
            client.send("H", "11=d|55=BTCUSDT|54=1");
            client.next("8", "150=I", "39=2", "11=d", id);
            assertEquals("[]", exchange.ok(key, "GET", "/api/v3/openOrders", ""));
            reports.assertBalances(exchange, key);
            try (FixClient replayed = exchange.logOn(DROP_COPY, PLAIN, key, "8014=0-0"))
            {
                reports.assertCopiedTo(replayed);
            }
        }
    }

    @Test
    void shouldCancelOnlyTheOrdersOfTheConnectionThatEnds() throws IOException
    {
        try (FixClient backup = exchange.logOn(ORDER_ENTRY, PLAIN, key, "8015=Y"))
        {
            backup.send("D", "11=kept", BUY, "40=2|38=1|44=90");
            backup.next("8", "150=0");
            try (RawFixClient primary = exchange.connect(ORDER_ENTRY, PLAIN).logOn(key, "8015=Y"))
            {
                primary.send("D", "11=a", BUY, "40=2|38=1|44=91").next("8", "150=0");
                primary.send("G", "11=b|41=a", BUY, "40=2|38=1|44=92").next("8", "150=5");
            }
            backup.next("8", "11=a");
            backup.next("8", "11=b");
            backup.next("8", "11=b", "150=4", "58=DISCONNECT");
            backup.send("AF", "584=s|585=7");
            backup.next("8", "11=kept", "911=1");
        }
    }

    @Test
    void shouldPullPostOnlyOrdersBeyondTheMakersLimitUntilAReset()
    {
        final String protection = "symbol=BTCUSDT&maxQty=1&interval=86400000";
        exchange.ok(key, "POST", "/api/v3/makerProtection", protection);
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key))
        {
            client.send("D", "11=a", BUY, "40=2|18=6|38=5|44=100");
            client.next("8", "150=0");
            bob("SELL", "1", "100");
            client.next("8", "150=F");
            final String sell = "symbol=BTCUSDT&type=LIMIT&timeInForce=GTC&side=SELL&quantity=1";
            exchange.ok(BOB, "POST", "/api/v3/order", sell + "&price=200&newClientOrderId=far");
            exchange.ok(BOB, "POST", "/api/v3/order/cancelReplace", sell +
                "&price=100&cancelReplaceMode=STOP_ON_FAILURE&cancelOrigClientOrderId=far&cancelNewClientOrderId=bobs");
            client.next("8", "150=F");
            client.next("8", "150=4", "11=a", "58=MAKER_PROTECTION");
            client.send("D", "11=b", BUY, "40=2|18=6|38=5|44=100");
            assertText(client.next("8", "150=8"), "-2010 Maker protection has tripped. (reset it");

            exchange.ok(key, "POST", "/api/v3/makerProtection", protection);
            client.send("D", "11=b", BUY, "40=2|18=6|38=5|44=100");
            client.next("8", "150=0");
        }
    }

    @Test
    void shouldReportACancelByStaffUnderTheOrdersOwnId()
    {
        try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, key))
        {
            client.send("D", "11=a", BUY, "40=2|38=5|44=100");
            client.next("8", "150=0");
            client.send("G", "11=a2|41=a", BUY, "40=2|38=5|44=101");
            exchange.admin("order-cancellations", "orderId=" + get(client.next("8", "150=5"), 37));
            client.next("8", "150=4", "11=a2", "58=STAFF");

            client.send("D", "11=b", BUY, "40=2|38=5|44=100");
            final String lookalike = "11=staff-" + get(client.next("8", "150=0"), 37);
            client.send("F", lookalike, "41=b", BUY);
            client.next("8", "150=4", lookalike, "58=USER_REQUEST");
        }
    }
}
