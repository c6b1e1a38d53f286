package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.fix.FixClient;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.gateway.fix.RawFixClient;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.websocket.KeyGateway;
import io.lockstep.sbe.StatusTrailer;
import io.lockstep.sbe.client.OrderQueryEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestPrincipals;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static io.lockstep.gateway.fix.FixClient.get;
import static io.lockstep.gateway.fix.FixExchange.ALICE;
import static io.lockstep.gateway.fix.FixExchange.BOB;
import static io.lockstep.gateway.fix.FixProfile.BINANCE;
import static io.lockstep.gateway.fix.FixProfile.PLAIN;
import static io.lockstep.gateway.fix.SessionKind.ORDER_ENTRY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The other APIs take the OrderID that plain FIX reports for a chain of replacements. */
@Tag("system")
class ChainOrderIdTest
{
    private static final String BUY = "55=BTCUSDT|54=1|60=20260101-00:00:00";
    private static final String ORDER = "/api/v3/order";
    private static final String REPLACEMENT = "&type=LIMIT_MAKER&side=BUY&quantity=1&price=80&cancelReplaceMode=";
    private static FixExchange exchange;

    @BeforeAll
    static void launch(@TempDir final Path directory)
    {
        exchange = new FixExchange(directory, Map.of("fix.logon.shared", "true"));
    }

    @AfterAll
    static void stop()
    {
        exchange.close();
    }

    @AfterEach
    void emptyTheBook()
    {
        exchange.signed(ALICE, "DELETE", "/api/v3/openOrders", "symbol=BTCUSDT");
    }

    private static void assertHas(final String body, final String... parts)
    {
        Stream.of(parts).forEach((part) -> assertTrue(body.contains(part), part + " is not in " + body));
    }

    /** Places the order "a", and replaces it by "b" and then "c", which is for 5 at 92. Returns their OrderID. */
    private static String placeChain(final RawFixClient client, final String prefix)
    {
        final String id = get(client.send("D", "11=" + prefix + "a", BUY, "40=2|38=5|44=90").next("8", "150=0"), 37);
        client.send("G", "11=" + prefix + "b|41=" + prefix + "a", BUY, "40=2|38=5|44=91").next("8", "150=5");
        client.send("G", "11=" + prefix + "c|41=" + prefix + "b", BUY, "40=2|38=5|44=92")
            .next("8", "150=5", "37=" + id);
        return id;
    }

    @Test
    void shouldEndTheLiveOrderOfAChainByItsOrderIdOnEveryRoute() throws IOException
    {
        final List<String> requests = List.of(
            "DELETE /api/v3/order symbol=BTCUSDT&orderId=#",
            "DELETE /api/v3/order symbol=BTCUSDT&orderId=#&origClientOrderId=@c",
            "DELETE /api/v3/order symbol=BTCUSDT&orderId=#&cancelRestrictions=ONLY_NEW",
            "DELETE /api/v3/batchOrders symbol=BTCUSDT&orderIdList=%5B#%5D",
            "POST /api/v1/order/cancel order_id=#",
            "POST /api/v3/order/cancelReplace symbol=BTCUSDT&cancelOrderId=#" + REPLACEMENT + "STOP_ON_FAILURE",
            "POST /api/v3/order/cancelReplace symbol=BTCUSDT&cancelOrderId=#" + REPLACEMENT + "ALLOW_FAILURE",
            "POST /api/v3/order/cancelReplace symbol=BTCUSDT&cancelOrderId=#&cancelOrigClientOrderId=@c" +
            REPLACEMENT + "STOP_ON_FAILURE");
        for (int i = 0; i < requests.size(); i++)
        {
            final String prefix = "r" + i;
            final String id;
            try (RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).named(prefix).logOn(ALICE))
            {
                id = placeChain(client, prefix);
            }
            final String[] request = requests.get(i).replace("#", id).replace("@", prefix).split(" ");
            final String signed = KeyGateway.sign(request[1], request[2], ALICE.forHttp());
            for (int copy = 0; copy < 2; copy++)
            {
                final HttpResponse<String> response = exchange.send(ALICE, request[0], signed);
                assertEquals(200, response.statusCode(), requests.get(i) + response.body());
                assertHas(response.body(), '"' + prefix + "c\"");
            }
            assertFalse(exchange.ok(ALICE, "GET", "/api/v3/openOrders", "").contains("92.00"), requests.get(i));
            assertHas(exchange.signed(ALICE, "DELETE", ORDER, "symbol=BTCUSDT&orderId=" + id).body(), "-2011");
        }
        assertEquals(3, exchange.ok(ALICE, "GET", "/api/v3/openOrders", "").split("80.00").length - 1);
    }

    @Test
    void shouldTellOnlyAGatewayWhichReplacedOrderBeganAChain() throws IOException
    {
        final long id;
        try (RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).named("role").logOn(ALICE))
        {
            id = Long.parseLong(placeChain(client, "role"));
        }
        for (final long replaced : List.of(id, id + 3))
        {
            exchange.ok(ALICE, "POST", ORDER + "/cancelReplace",
                "symbol=BTCUSDT&cancelOrderId=" + replaced + REPLACEMENT + "STOP_ON_FAILURE");
        }

        assertEquals("[FIRST, LATER, LATER, NONE, UNKNOWN]", chainRoles(TestPrincipals.GATEWAY, id));
        assertEquals("[UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN]", chainRoles(TestPrincipals.TRADER_1001, id));
    }

    @Test
    void shouldStateNoWrongStatusOfAChainThatTheModelHasEvicted() throws IOException
    {
        final long chainId;
        try (RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).named("old").logOn(ALICE))
        {
            chainId = Long.parseLong(placeChain(client, "old"));
            sell("5");
            client.next("8", "150=F", "39=2");
        }
        try (RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).named("later").logOn(ALICE))
        {
            final String tooLate = get(client.send("F", "11=f|41=oldc|37=" + chainId, BUY).next("9", "39=2"), 58);
            assertHas(tooLate, "has already closed");
            assertHas(get(client.send("F", "11=g|41=olda", BUY).next("9", "39=2"), 58), "was replaced before");

            final String reducedId = get(client.send("D", "11=r", BUY, "40=2|38=5|44=92").next("8", "150=0"), 37);
            sell("3");
            client.next("8", "150=F");
            client.send("G", "11=s|41=r", BUY, "40=2|38=3|44=92").next("8", "150=5", "39=2");
            final String plainId = get(client.send("D", "11=p", BUY, "40=2|38=5|44=70").next("8", "150=0"), 37);
            exchange.ok(ALICE, "POST", ORDER + "/cancelReplace",
                "symbol=BTCUSDT&cancelOrderId=" + plainId + REPLACEMENT + "STOP_ON_FAILURE");
            client.next("8", "150=5");
            for (int i = 0; i <= ReadModel.DEFAULT_MAX_CLOSED_ORDERS; i++)
            {
                client.send("D", "11=ioc" + i, BUY, "40=2|38=1|44=1|59=3").next("8", "150=0");
                client.next("8", "39=4");
            }

            for (final String change : List.of("F", "G"))
            {
                final String fields = BUY + "|11=h" + ("G".equals(change) ? "|40=2|38=9|44=1" : "");
                client.send(change, "41=oldc|37=" + chainId, fields).next("9", "39=2", "102=0", "37=NONE");
                client.send(change, "41=oldc", fields).next("9", "39=2", "102=0", "37=NONE");
                client.send(change, "41=s|37=" + reducedId, fields).next("9", "39=2", "102=0", "37=" + reducedId);
                client.send(change, "41=p", fields).next("9", "39=4", "102=0", "37=" + plainId);
                client.send(change, "41=p|37=" + chainId, fields).next("9", "39=8", "102=1");
                client.send(change, "41=oldc|37=" + plainId, fields).next("9", "39=4", "37=" + plainId);
                client.send(change, "41=never", fields).next("9", "39=8", "102=1");
            }
            client.send("H", "11=r|37=" + reducedId, BUY).next("8", "150=I", "39=2", "38=3.000000", "14=3.000000");
            client.send("H", "11=p|37=" + plainId, BUY).next("8", "150=I", "39=4");
            assertHas(get(client.send("H", "11=oldc|37=" + (chainId + 2), BUY).next("j"), 58), "-1127");
            assertHas(get(client.send("H", "11=oldc", BUY).next("j"), 58), "-1127");
        }
    }

    @Test
    void shouldReportTheIcebergQuantityAndTheListOfAnEvictedOrder()
    {
        final String buy = "symbol=BTCUSDT&side=BUY&quantity=4&";
        final String limit = buy + "type=LIMIT&price=50&timeInForce=";
        exchange.ok(ALICE, "POST", ORDER, limit + "GTC&newClientOrderId=iceberg&icebergQty=2");
        exchange.ok(ALICE, "POST", ORDER, limit + "GTC&newClientOrderId=plain");
        final String list = exchange.ok(ALICE, "POST", "/api/v3/orderList/oco", buy +
            "aboveType=STOP_LOSS_LIMIT&aboveStopPrice=9000&abovePrice=9000&aboveTimeInForce=GTC&aboveClientOrderId=" +
            "above&belowType=LIMIT_MAKER&belowPrice=50&belowClientOrderId=below");
        final String listId = list.replaceFirst(".*?(\"orderListId\":\\d+,).*", "$1");
        emptyTheBook();
        for (int i = 0; i <= ReadModel.DEFAULT_MAX_CLOSED_ORDERS; i++)
        {
            exchange.ok(ALICE, "POST", ORDER, limit + "IOC");
        }

        final String query = "symbol=BTCUSDT&origClientOrderId=";
        final String plain = exchange.ok(ALICE, "GET", ORDER, query + "plain");
        assertFalse(plain.contains("selfTradePreventionMode"), "the gateway has not evicted " + plain);
        assertHas(plain, "\"icebergQty\":\"0.0", "\"orderListId\":-1,");
        assertHas(exchange.ok(ALICE, "GET", ORDER, query + "iceberg"), "\"icebergQty\":\"2.0", "\"orderListId\":-1,");
        assertHas(exchange.ok(ALICE, "GET", ORDER, query + "above"), "\"icebergQty\":\"0.0", listId);
        assertHas(exchange.ok(ALICE, "GET", ORDER, query + "below"), "\"icebergQty\":\"0.0", listId);
    }

    private static void sell(final String quantity)
    {
        exchange.ok(BOB, "POST", ORDER, "symbol=BTCUSDT&type=MARKET&side=SELL&quantity=" + quantity);
    }

    /** Queries the node for five consecutive orders. */
    private static String chainRoles(final String principal, final long firstId)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        try (TestClient client = exchange.cluster.connect(principal))
        {
            return LongStream.range(firstId, firstId + 5).mapToObj((orderId) ->
            {
                final int length = new OrderQueryEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .correlationId(client.nextCorrelationId()).accountId(ALICE.accountId()).orderId(orderId)
                    .instrumentId(1).clientOrderId("").limit();
                return StatusTrailer.chainRole(TestClient.report(client.call(buffer, length).get(0)));
            }).toList().toString();
        }
    }

    @Test
    void shouldShowAndAmendTheLatestOrderOfAChainByItsOrderId() throws IOException
    {
        try (RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(ALICE))
        {
            final String id = placeChain(client, "");
            final String order = "symbol=BTCUSDT&orderId=" + id;
            assertHas(exchange.ok(ALICE, "GET", ORDER, order), "\"NEW\"", "92.00");
            assertHas(exchange.ok(ALICE, "GET", ORDER, order + "&origClientOrderId=c"), "\"NEW\"");
            assertHas(exchange.ok(FixExchange.ADMIN, "GET", "/api/v1/admin/order", "orderId=" + id), "\"NEW\"");
            assertHas(exchange.signed(BOB, "DELETE", ORDER, order).body(), "-2011");
            assertHas(exchange.signed(ALICE, "DELETE", ORDER, order + "&origClientOrderId=other").body(), "-2011");

            // The earlier orders keep their own answers.
            assertHas(exchange.ok(ALICE, "GET", ORDER, order + "&origClientOrderId=a"), "CANCELED", "90.00");
            final long secondId = Long.parseLong(id) + 1;
            assertHas(exchange.ok(ALICE, "GET", ORDER, "symbol=BTCUSDT&orderId=" + secondId), "CANCELED");

            final String amendment =
                KeyGateway.sign(ORDER + "/amend/keepPriority", order + "&newQty=4", ALICE.forHttp());
            assertHas(exchange.send(ALICE, "PUT", amendment).body(), "\"qty\":\"4.000000\"");
            client.next("8", "37=" + id, "151=4.000000");
            client.send("G", "11=d|41=c", BUY, "40=2|38=6|44=93").next("8", "150=5", "151=6.000000");
            assertHas(exchange.send(ALICE, "PUT", amendment).body(), "\"duplicate\":true");
            assertHas(exchange.ok(ALICE, "GET", ORDER, order), "\"origQty\":\"6.000000\"");

            exchange.ok(BOB, "POST", ORDER, "symbol=BTCUSDT&type=MARKET&side=SELL&quantity=6");
            client.next("8", "39=2");
            assertHas(exchange.ok(ALICE, "GET", ORDER, order), "\"FILLED\"");
            assertHas(exchange.signed(ALICE, "DELETE", ORDER, order).body(), "-2011", "FILLED");
        }
    }

    @Test
    void shouldCancelAChainByItsOrderIdInBinancesProfile() throws IOException
    {
        try (RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).named("plain").logOn(ALICE))
        {
            final String id = "37=" + placeChain(client, "x");
            try (FixClient other = exchange.logOn(ORDER_ENTRY, BINANCE, FixExchange.ALICE_ED25519))
            {
                other.send("F", "11=x|55=BTCUSDT", id);
                other.next("8", "150=4", "41=xc");
            }
            client.next("8", "150=4", id);
        }
    }
}
