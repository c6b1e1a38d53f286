package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.ClusterCommand.ReplaceOrder;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static io.lockstep.gateway.api.HttpFixture.ALICE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Cancels that depend on the order's status, and those that end a list. */
class CancelRoutesTest
{
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String ORDER = "/api/v3/order";
    private static final String RESTRICTED = "\"msg\":\"Order was not canceled due to cancel restrictions.\"";
    private static final String REPLACE = "symbol=BTCUSDT&cancelOrderId=42&side=SELL&type=LIMIT&timeInForce=GTC" +
        "&quantity=0.02&price=51000&cancelRestrictions=ONLY_NEW&cancelReplaceMode=";

    @TempDir
    private Path directory;

    private HttpFixture withOrder(final OrderStatus status) throws IOException
    {
        final HttpFixture http = new HttpFixture(directory);
        http.cluster.answer = (command) -> command instanceof CancelOrder && OrderStatus.CANCELED == status ?
            OrderRoutesTest.rejected(RejectCode.ORDER_ALREADY_CLOSED) :
            OrderRoutesTest.applied(
                command, command instanceof QueryOrder ? status : OrderStatus.CANCELED, 0, List.of());
        return http;
    }

    @ParameterizedTest
    @CsvSource({
        "ONLY_NEW, NEW, true", "ONLY_NEW, PENDING_TRIGGER, true", "ONLY_NEW, PARTIALLY_FILLED, false",
        "ONLY_PARTIALLY_FILLED, PARTIALLY_FILLED, true", "ONLY_PARTIALLY_FILLED, NEW, false"
    })
    void shouldCancelOnlyAnOrderOfTheStatus(
        final String restriction, final OrderStatus status, final boolean isCancelled) throws IOException
    {
        try (HttpFixture http = withOrder(status))
        {
            final HttpResponse<String> response = http.signed(
                "DELETE", ORDER, "symbol=BTCUSDT&origClientOrderId=c1&cancelRestrictions=" + restriction, http.alice);
            final ClusterCommand query = new QueryOrder(ALICE, 1, OrderInfo.NONE, "c1");
            final ClusterCommand cancel = new CancelOrder(ALICE, 1, OrderInfo.NONE, "c1");
            assertEquals(isCancelled ? List.of(query, cancel) : List.of(query), http.cluster.commands);
            if (isCancelled)
            {
                assertEquals(200, response.statusCode(), response.body());
            }
            else
            {
                assertError(400, -2011, response);
                assertTrue(response.body().contains(RESTRICTED), response.body());
                assertTrue(response.body().contains(
                    "cancelRestrictions: " + restriction + ", but order 42 is " + status), response.body());
            }
        }
    }

    @Test
    void shouldQueryACheckedOrderOnceIfItHasNoReplacement() throws IOException
    {
        try (HttpFixture http = HttpFixture.followingChains(directory, true))
        {
            http.cluster.answer = (command) -> OrderRoutesTest.applied(
                command, command instanceof CancelOrder ? OrderStatus.CANCELED : OrderStatus.NEW, 0, List.of());
            final String order = "symbol=BTCUSDT&orderId=42";
            final String bothIds = order + "&origClientOrderId=" +
                http.cluster.answer.apply(new QueryOrder(ALICE, 1, 42, null)).order().clientOrderId();
            final List<String> sent = List.of(
                "DELETE " + ORDER + " " + order + "&cancelRestrictions=ONLY_NEW",
                "DELETE " + ORDER + " " + bothIds,
                "PUT " + ORDER + "/amend/keepPriority " + bothIds + "&newQty=0.01",
                "POST " + ORDER + "/cancelReplace " + REPLACE + "STOP_ON_FAILURE").stream().map((line) ->
                {
                    final String[] request = line.split(" ");
                    http.cluster.commands.clear();
                    http.signed(request[0], request[1], request[2], http.alice);
                    return http.cluster.commands.stream().map((it) -> it.getClass().getSimpleName()).toList() + "";
                }).toList();
            assertEquals(
                List.of("[QueryOrder, CancelOrder]", "[QueryOrder, CancelOrder]", "[QueryOrder, AmendOrder]",
                "[QueryOrder, ReplaceOrder]"), sent);
        }
    }

    @Test
    void shouldSayOfAnEndedOrderThatItHasEnded() throws IOException
    {
        try (HttpFixture http = withOrder(OrderStatus.CANCELED))
        {
            final HttpResponse<String> response = http.signed(
                "DELETE", ORDER, "symbol=BTCUSDT&orderId=42&cancelRestrictions=ONLY_NEW", http.alice);
            assertError(400, -2011, response);
            assertTrue(response.body().contains("Unknown order sent."), response.body());
            assertError(400, -1130, http.signed(
                "DELETE", ORDER, "symbol=BTCUSDT&orderId=42&cancelRestrictions=NONE", http.alice));
        }
    }

    @Test
    void shouldReplaceOnlyAnOrderOfTheStatus() throws IOException
    {
        try (HttpFixture http = withOrder(OrderStatus.PARTIALLY_FILLED))
        {
            final HttpResponse<String> both =
                http.signed("POST", "/api/v3/order/cancelReplace", REPLACE + "STOP_ON_FAILURE", http.alice);
            assertError(400, -2022, both);
            assertTrue(both.body().contains("\"cancelResult\":\"FAILURE\",\"newOrderResult\":\"NOT_ATTEMPTED\"," +
                "\"cancelResponse\":{\"code\":-2011," + RESTRICTED + "},\"newOrderResponse\":null}"), both.body());
            assertTrue(http.cluster.commands.stream().noneMatch((command) -> command instanceof ReplaceOrder));

            final HttpResponse<String> either =
                http.signed("POST", "/api/v3/order/cancelReplace", REPLACE + "ALLOW_FAILURE", http.alice);
            assertError(409, -2021, either);
            assertTrue(either.body().contains(RESTRICTED), either.body());
            assertTrue(http.cluster.commands.stream().noneMatch((command) -> command instanceof CancelOrder));
        }
    }

    private String cancelList(final String path, final String name) throws IOException
    {
        try (HttpFixture http = new HttpFixture(directory))
        {
            final EventScript script = http.cluster.script;
            script.oco(10, ALICE, 6_000_000, 10_000, 4_000_000);
            http.cluster.answer = (command) ->
            {
                script.more()
                    .closed(11, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 0)
                    .closed(10, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.ORDER_LIST, 0, 0, 1_000_000);
                return Outcome.ofOrder(
                    OrderReport.of(http.cluster.model.order(10)), List.of(), script.eventSeq(),
                    1_700_000_000_002_000_000L, false);
            };
            final HttpResponse<String> response =
                http.signed("DELETE", path, "symbol=BTCUSDT&newClientOrderId=x1&" + name, http.alice);
            assertEquals(200, response.statusCode(), response.body());
            return response.body();
        }
    }

    @Test
    void shouldTellTheListThatEndsWithAnOrder() throws IOException
    {
        final String list = cancelList("/api/v3/orderList", "orderListId=10");
        assertEquals(list, cancelList(ORDER, "orderId=11"));
        final JsonNode told = MAPPER.readTree(list);
        assertEquals("ALL_DONE", told.get("listOrderStatus").asString());
        assertEquals(2, told.get("orderReports").size());
    }

    @Test
    void shouldNotTellHalfAListWhenTheModelIsBehind() throws IOException
    {
        try (HttpFixture http = new HttpFixture(directory))
        {
            http.cluster.script.oco(10, ALICE, 6_000_000, 10_000, 4_000_000);
            http.cluster.answer = (command) ->
            {
                http.cluster.isBehind = true;
                return Outcome.ofOrder(
                    OrderReport.of(http.cluster.model.order(10)), List.of(), 10, 1_700_000_000_002_000_000L, false);
            };
            assertError(503, -1007, http.signed("DELETE", ORDER, "symbol=BTCUSDT&orderId=10", http.alice));
        }
    }
}
