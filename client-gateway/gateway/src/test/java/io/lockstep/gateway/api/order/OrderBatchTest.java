package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.api.RequestWeights;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.RejectCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Several orders in one request. */
public class OrderBatchTest
{
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String PATH = "/api/v3/batchOrders";

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        http.cluster.answer = (command) -> OrderRoutesTest.applied(command, OrderStatus.NEW, 0, List.of());
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    public static String encoded(final String json)
    {
        return URLEncoder.encode(json, StandardCharsets.UTF_8);
    }

    /** An order as an element of the list. */
    public static String order(final String clientOrderId)
    {
        return "{\"symbol\":\"BTCUSDT\",\"side\":\"SELL\",\"type\":\"LIMIT\",\"timeInForce\":\"GTC\"," +
            "\"quantity\":0.01,\"price\":\"50000\",\"newClientOrderId\":\"" + clientOrderId + "\"}";
    }

    private HttpResponse<String> place(final String... orders)
    {
        return http.form(PATH, "batchOrders=" + encoded('[' + String.join(",", orders) + ']'), http.alice);
    }

    private HttpResponse<String> cancel(final String query)
    {
        return http.signed("DELETE", PATH, query, http.alice);
    }

    private static JsonNode answers(final HttpResponse<String> response) throws IOException
    {
        assertEquals(200, response.statusCode(), response.body());
        return MAPPER.readTree(response.body());
    }

    private List<String> sentIds()
    {
        return http.cluster.commands.stream().map(ClusterCommand::requestId).toList();
    }

    @Test
    void shouldAnswerEachOrderAsIfItHadComeAlone() throws IOException
    {
        http.cluster.answer = (command) -> "poor".equals(command.requestId()) ?
            OrderRoutesTest.rejected(RejectCode.INSUFFICIENT_BALANCE) :
            OrderRoutesTest.applied(command, OrderStatus.NEW, 0, List.of());
        final JsonNode answers = answers(place(
            order("c1"), order("poor"), order("c3").replace("BTCUSDT", "NONE"), order("c4").replace("}", ",\"x\":1}"),
            order("c5").replace("}", ",\"price\":\"1\"}"), order("c6")));

        assertEquals(List.of("c1", "poor", "c6"), sentIds());
        assertEquals(6, answers.size());
        final String alone = http.signed(
            "POST", "/api/v3/order", OrderRoutesTest.LIMIT + "&newClientOrderId=c1", http.alice).body();
        assertEquals(MAPPER.readTree(alone), answers.get(0));
        assertEquals(-2010, answers.get(1).get("code").asInt());
        assertEquals("INSUFFICIENT_BALANCE", answers.get(1).get("reject").asString());
        assertEquals(-1121, answers.get(2).get("code").asInt());
        assertEquals("Invalid symbol.", answers.get(2).get("msg").asString());
        assertEquals(-1104, answers.get(3).get("code").asInt());
        assertEquals(-1101, answers.get(4).get("code").asInt());
        assertEquals("c6", answers.get(5).get("clientOrderId").asString());
    }

    @Test
    void shouldSendAllBeforeItWaitsForAnAnswer() throws IOException
    {
        final int count = RequestWeights.MAX_BATCH_ORDERS;
        http.cluster.answer = (command) -> afterAllAreSent(command, count);
        final List<String> ids = IntStream.range(0, count).mapToObj((i) -> "c" + i).toList();
        final JsonNode answers = answers(place(ids.stream().map(OrderBatchTest::order).toArray(String[]::new)));

        assertEquals(ids, sentIds());
        for (int i = 0; i < count; i++)
        {
            assertEquals(ids.get(i), answers.get(i).path("clientOrderId").asString(), answers.toString());
        }
    }

    private Outcome afterAllAreSent(final ClusterCommand command, final int count)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        while (http.cluster.commands.size() < count)
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                return Outcome.of(Outcome.Kind.UNKNOWN, null);
            }
            Thread.onSpinWait();
        }
        return OrderRoutesTest.applied(command, OrderStatus.NEW, 0, List.of());
    }

    @Test
    void shouldSayOfEachOrderWhetherItWasSent() throws IOException
    {
        http.cluster.answer = (command) -> Outcome.of(Outcome.Kind.UNKNOWN, null);
        assertEquals(-1007, answers(place(order("c1"))).get(0).get("code").asInt());
        http.cluster.isFull = true;
        assertEquals(-1001, answers(place(order("c1"))).get(0).get("code").asInt());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "[]|must have 1 to 20 elements, not 0",
        "[{]|must be a JSON list of 1 to 20 objects",
        "{}|must be a JSON list of 1 to 20 objects",
        "[1]|must be a JSON list of 1 to 20 objects",
        "none|must be a JSON list of 1 to 20 objects"
    })
    void shouldRefuseAListThatIsNoneAsAWhole(final String list, final String rule)
    {
        final HttpResponse<String> response = http.form(PATH, "batchOrders=" + encoded(list), http.alice);
        assertError(400, -1130, response);
        assertTrue(response.body().contains("\"detail\":\"batchOrders: " + rule), response.body());
        assertTrue(http.cluster.commands.isEmpty());
    }

    @Test
    void shouldRefuseAListThatIsTooLongAsAWhole()
    {
        final HttpResponse<String> response = place(
            Collections.nCopies(RequestWeights.MAX_BATCH_ORDERS + 1, order("c1")).toArray(String[]::new));
        assertError(400, -1130, response);
        assertTrue(response.body().contains("batchOrders: must have 1 to 20 elements, not 21"), response.body());
        final String ids = IntStream.rangeClosed(1, 21).mapToObj(Integer::toString).collect(Collectors.joining(","));
        final HttpResponse<String> cancelled = cancel("symbol=BTCUSDT&orderIdList=" + encoded('[' + ids + ']'));
        assertError(400, -1130, cancelled);
        assertTrue(cancelled.body().contains("orderIdList: must have 1 to 20 elements, not 21"), cancelled.body());
        assertError(400, -1102, http.form(PATH, "", http.alice));
        assertError(400, -1104, http.form(PATH, "x=1&batchOrders=" + encoded('[' + order("c1") + ']'), http.alice));
        assertTrue(http.cluster.commands.isEmpty());
    }

    @Test
    void shouldCancelEachOrderByItsId() throws IOException
    {
        http.cluster.answer = (command) -> 7 == ((CancelOrder)command).orderId() ?
            OrderRoutesTest.rejected(RejectCode.UNKNOWN_ORDER) :
            OrderRoutesTest.applied(command, OrderStatus.CANCELED, 0, List.of());
        final JsonNode byId = answers(cancel("symbol=BTCUSDT&orderIdList=" + encoded("[7, \"x\", 42]")));
        assertEquals(-2011, byId.get(0).get("code").asInt());
        assertEquals(-1100, byId.get(1).get("code").asInt());
        assertEquals("CANCELED", byId.get(2).get("status").asString());
        final JsonNode byName = answers(cancel("symbol=BTCUSDT&origClientOrderIdList=" + encoded("[\"c1\"]")));
        assertEquals("c1", byName.get(0).get("origClientOrderId").asString());
        assertEquals(
            List.of(
                new CancelOrder(HttpFixture.ALICE, 1, 7, null), new CancelOrder(HttpFixture.ALICE, 1, 42, null),
                new CancelOrder(HttpFixture.ALICE, 1, OrderInfo.NONE, "c1")),
            http.cluster.commands);
    }

    @Test
    void shouldRefuseToCancelWithoutOneListAndAMarket()
    {
        final String ids = "orderIdList=" + encoded("[42]");
        assertError(400, -1102, cancel("symbol=BTCUSDT"));
        assertError(400, -1102, cancel(ids));
        assertError(400, -1121, cancel("symbol=NONE&" + ids));
        assertError(400, -1106, cancel("symbol=BTCUSDT&origClientOrderIdList=" + encoded("[\"c1\"]") + '&' + ids));
        assertTrue(http.cluster.commands.isEmpty());
    }
}
