package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.fix.FixClient;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.gateway.websocket.KeyGateway;
import io.lockstep.testing.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static io.lockstep.gateway.fix.FixExchange.ADMIN;
import static io.lockstep.gateway.fix.FixExchange.ALICE;
import static io.lockstep.gateway.fix.FixExchange.BOB;
import static io.lockstep.gateway.fix.FixExchange.BOB_ED25519;
import static io.lockstep.gateway.fix.FixProfile.BINANCE;
import static io.lockstep.gateway.fix.FixProfile.PLAIN;
import static io.lockstep.gateway.fix.SessionKind.ORDER_ENTRY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Orders that reach the limit on fills, through a real node. An iceberg offers 100 fills. */
@Tag("system")
class LargeOrderTest
{
    private static final String ORDER = "symbol=BTCUSDT&type=LIMIT&price=100&quantity=100";
    private static final String PATH = "/api/v3/order";

    @Test
    void shouldGiveEveryFillAndTheReasonOverEachProtocol(@TempDir final Path directory)
    {
        try (FixExchange exchange = new FixExchange(directory))
        {
            assertFalse(exchange.get("/api/v3/exchangeInfo").contains("maxFills"));
            exchange.admin("fill-limit", "maxFills=40");
            exchange.ok(ALICE, "POST", PATH, ORDER + "&timeInForce=GTC&side=SELL&icebergQty=1");
            assertContains(exchange.get("/api/v3/exchangeInfo"), "\"maxFills\":40");

            final String taken = exchange.ok(BOB, "POST", PATH, ORDER + "&timeInForce=IOC&side=BUY");
            assertEquals(40, taken.split("\"tradeId\"").length - 1, taken);
            for (final String order : List.of(taken, exchange.ok(BOB, "GET", PATH, "symbol=BTCUSDT&orderId=2")))
            {
                assertContains(order, "\"status\":\"EXPIRED\"");
                assertContains(order, "\"expiryReason\":\"FILL_LIMIT_EXCEEDED\"");
            }

            exchange.admin("fill-limit", "symbol=BTCUSDT&maxFills=1");
            exchange.admin("order-limits",
                "symbol=BTCUSDT&maxNumAlgoOrders=1&maxNumIcebergOrders=0&maxNumOrderLists=0&maxNumOrderAmends=0");
            assertContains(exchange.ok(ADMIN, "GET", "/api/v1/admin/instruments", ""), "\"maxFills\":1,");
            try (FixClient client = exchange.logOn(ORDER_ENTRY, PLAIN, BOB))
            {
                assertCutShort(client, "11=a", "150=4");
            }
            try (FixClient client = exchange.logOn(ORDER_ENTRY, BINANCE, BOB_ED25519))
            {
                assertCutShort(client, "11=b", "25056=5");
            }

            exchange.admin("fill-limit", "symbol=BTCUSDT&maxFills=-1");
            assertContains(exchange.get("/api/v3/exchangeInfo"), "\"maxFills\":40");
            assertContains(exchange.signed(ADMIN, "POST", "/api/v1/admin/fill-limit", "symbol=BTCUSDT&maxFills=-2")
                .body(), "must be -1 to 2147483647, not -2");
            assertEquals(400, exchange.signed(ADMIN, "POST", "/api/v1/admin/fill-limit", "maxFills=-1").statusCode());
        }
    }

    /** The read model keeps 1,000 trades of an account, so the response cannot take them from there. */
    @Test
    void shouldListMoreFillsThanTheModelKeeps(@TempDir final Path directory)
    {
        try (FixExchange exchange = new FixExchange(directory, Map.of("limit.fills.per.second", "0")))
        {
            for (int i = 0; i < 11; i++)
            {
                exchange.ok(ALICE, "POST", PATH, ORDER + "&timeInForce=GTC&side=SELL&icebergQty=1");
            }
            final String taken = exchange.ok(BOB, "POST", PATH, "symbol=BTCUSDT&type=MARKET&side=BUY&quantity=1100");
            assertEquals(1_100, taken.split("\"tradeId\"").length - 1);
        }
    }

    @Test
    void shouldKeepALiftedLimitThroughARepeatedGenesis(@TempDir final Path directory)
    {
        try (TestCluster cluster = TestCluster.launch(1);
            KeyGateway gateway = new KeyGateway(cluster, directory.resolve("api.keys"), ADMIN.lines(), Map.of()))
        {
            gateway.awaitReady();
            // A limit that is in force already is a duplicate.
            for (final String step : List.of("genesis chainId=42 false", "fill-limit maxFills=500 true",
                "fill-limit maxFills=0 false", "genesis chainId=42 true", "fill-limit maxFills=0 true"))
            {
                final String[] words = step.split(" ");
                final String body =
                    gateway.signed("POST", "/api/v1/admin/" + words[0], words[1], ADMIN.forHttp()).body();
                assertTrue(body.contains("\"duplicate\":" + words[2]), step + ": " + body);
            }
        }
    }

    private static void assertCutShort(final FixClient client, final String id, final String end)
    {
        client.send("D", id + "|55=BTCUSDT|54=1|40=2|38=5|44=100|59=1");
        client.next("8", id, "150=0");
        client.next("8", id, "150=F");
        client.next("8", id, end, "58=FILL_LIMIT");
    }

    private static void assertContains(final String body, final String part)
    {
        assertTrue(body.contains(part), body);
    }
}
