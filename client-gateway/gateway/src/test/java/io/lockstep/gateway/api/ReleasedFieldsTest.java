package io.lockstep.gateway.api;

import io.lockstep.gateway.api.order.OrderBatchTest;
import io.lockstep.gateway.api.order.OrderRoutesTest;
import io.lockstep.gateway.cluster.FillReport;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Answers have every field that they had in a release. */
class ReleasedFieldsTest
{
    private static final String ORDER =
        "symbol=BTCUSDT&side=SELL&type=LIMIT&timeInForce=GTC&quantity=0.01&price=50000.00&newClientOrderId=c1";
    private static final List<String> REQUESTS = List.of(
        "GET /status",
        "GET /api/v3/time",
        "GET /api/v3/exchangeInfo",
        "GET /api/v3/depth?symbol=BTCUSDT",
        "GET /api/v3/trades?symbol=BTCUSDT",
        "GET /api/v3/aggTrades?symbol=BTCUSDT",
        "GET /api/v3/ticker/price?symbol=BTCUSDT",
        "GET /api/v3/ticker/bookTicker?symbol=BTCUSDT",
        "GET /api/v3/account?",
        "GET /api/v3/account/commission?symbol=BTCUSDT",
        "GET /api/v3/myTrades?symbol=BTCUSDT",
        "GET /api/v3/openOrders?symbol=BTCUSDT",
        "GET /api/v3/allOrders?symbol=BTCUSDT",
        "GET /api/user/balance?",
        "GET /api/v1/user/balance?",
        "GET /api/user/trade_history?",
        "GET /api/v1/order/trades?",
        "GET /api/user/order_history?",
        "GET /api/v1/order/history?",
        "GET /api/v1/order/active?",
        "POST /api/v3/order?" + ORDER,
        "DELETE /api/v3/order?symbol=BTCUSDT&orderId=42",
        "POST /api/v3/batchOrders?batchOrders=" + OrderBatchTest.encoded("[" + OrderBatchTest.order("c1") + "]"),
        "DELETE /api/v3/batchOrders?symbol=BTCUSDT&orderIdList=" + OrderBatchTest.encoded("[42]"));

    @TempDir
    private Path directory;

    @Test
    void shouldAnswerWithEveryReleasedField() throws IOException
    {
        final Set<String> released = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src", "test", "resources", "released")))
        {
            for (final Path file : files.filter((path) -> path.endsWith("http-fields.txt")).toList())
            {
                released.addAll(Files.readAllLines(file));
            }
        }
        assertTrue(released.size() > 100, "fields: " + released.size());

        final Set<String> today = fields(directory);
        // What the next release adds to the released ones.
        Files.write(Path.of("target", "http-fields.txt"), today);
        released.removeAll(today);
        assertEquals(Set.of(), released, "gone");
    }

    /** Lines of method, path and field; an element of a list is called 0. */
    static Set<String> fields(final Path directory) throws IOException
    {
        final Set<String> fields = new TreeSet<>();
        try (HttpFixture http = new HttpFixture(directory))
        {
            http.cluster.script
                .limit(41, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, 5_000_000, 20_000, "a1")
                .limit(42, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, 5_000_100, 20_000, "a2")
                .limit(43, HttpFixture.BOB, Side.BUY, TimeInForce.GTC, 4_000_000, 10_000, "b1")
                .limit(44, HttpFixture.BOB, Side.BUY, TimeInForce.GTC, 5_000_000, 10_000, "b2")
                .trade(77, 44, HttpFixture.BOB, 41, HttpFixture.ALICE, 5_000_000, 10_000, Side.BUY);
            http.cluster.answer = (command) -> OrderRoutesTest.applied(
                command, OrderStatus.FILLED, 10_000, List.of(new FillReport(7, 5_000_000, 10_000, 100_000_000, 2)));
            for (final String request : REQUESTS)
            {
                final String[] parts = request.split("[ ?]", -1);
                final HttpResponse<String> response = 2 == parts.length || isOpen(parts[1]) ?
                    http.get(request.substring(parts[0].length() + 1)) :
                    http.signed(parts[0], parts[1], parts[2], http.alice);
                assertEquals(200, response.statusCode(), () -> request + ": " + response.body());
                read(parts[0] + ' ' + parts[1], response.body(), fields);
            }
        }
        return fields;
    }

    private static boolean isOpen(final String path)
    {
        return path.matches("/api/v3/(depth|trades|aggTrades|ticker/.*)");
    }

    private static void read(final String route, final String body, final Set<String> fields) throws IOException
    {
        try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), body))
        {
            for (JsonToken token = parser.nextToken(); null != token; token = parser.nextToken())
            {
                if (JsonToken.PROPERTY_NAME == token)
                {
                    fields.add(route + ' ' +
                        parser.streamReadContext().pathAsPointer().toString().replaceAll("/\\d+(?=/|$)", "/0"));
                }
            }
        }
    }
}
