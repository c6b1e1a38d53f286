package io.lockstep.gateway.api.order;

import io.lockstep.client.OrderListRequest;
import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrderList;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrderList;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.RestartedModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static io.lockstep.gateway.api.HttpFixture.ALICE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Order lists over HTTP. */
class OrderListRoutesTest
{
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String OCO = "/api/v3/orderList/oco";
    private static final String SALE = "symbol=BTCUSDT&side=SELL&quantity=0.01&listClientOrderId=l1" +
        "&aboveType=LIMIT_MAKER&abovePrice=60000&belowType=STOP_LOSS_LIMIT&belowStopPrice=40000&belowPrice=39000" +
        "&belowTimeInForce=GTC";
    private static final String SHORT_SALE = "symbol=BTCUSDT&side=SELL&quantity=0.01&aboveType=LIMIT_MAKER" +
        "&abovePrice=60000&belowType=STOP_LOSS&belowStopPrice=40000";

    @TempDir
    private Path directory;
    private HttpFixture http;
    private EventScript script;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        script = http.cluster.script;
        script.deposit(ALICE, EventScript.BTC, 1_000_000_000);
        http.cluster.answer = this::answer;
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private Outcome answer(final ClusterCommand command)
    {
        if (command instanceof NewOrderList)
        {
            script.oco(10, ALICE, 6_000_000, 10_000, 4_000_000);
        }
        else
        {
            script.more()
                .closed(10, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1_000_000)
                .closed(11, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.ORDER_LIST, 0, 0, 0);
        }
        return Outcome.ofOrder(
            http.cluster.model.order(10), List.of(), script.eventSeq(), 1_700_000_000_002_000_000L, false);
    }

    private static OrderRequest fill(
        final OrderRequest order,
        final Side side,
        final OrderType type,
        final long price,
        final long stopPrice,
        final String clientOrderId)
    {
        return order.side(side).orderType(type).price(price).quantity(10_000).stopPrice(stopPrice)
            .clientOrderId(clientOrderId);
    }

    private JsonNode ok(final HttpResponse<String> response) throws IOException
    {
        assertEquals(200, response.statusCode(), response.body());
        return MAPPER.readTree(response.body());
    }

    private static OrderListRequest list(final ContingencyType contingencyType)
    {
        return new OrderListRequest().accountId(ALICE).instrumentId(1).contingencyType(contingencyType)
            .clientListId("l1");
    }

    private void assertSends(final OrderListRequest expected, final String path, final String query) throws IOException
    {
        http.cluster.commands.clear();
        ok(http.signed("POST", path, query, http.alice));
        http.cluster.assertSent((client) -> client.newOrderList(expected));
    }

    @Test
    void shouldSendTheProfitFirstWhicheverSideItIsOn() throws IOException
    {
        final OrderListRequest sale = list(ContingencyType.OCO);
        fill(sale.first(), Side.SELL, OrderType.LIMIT_MAKER, 6_000_000, OrderInfo.NONE, "l1:1");
        fill(sale.second(), Side.SELL, OrderType.STOP_LOSS_LIMIT, 3_900_000, 4_000_000, "l1:2");
        assertSends(sale, OCO, SALE);
        assertSends(sale, "/api/v3/order/oco", "symbol=BTCUSDT&side=SELL&quantity=0.01&listClientOrderId=l1" +
            "&price=60000&stopPrice=40000&stopLimitPrice=39000&stopLimitTimeInForce=GTC");
        final OrderListRequest buy = list(ContingencyType.OCO);
        fill(buy.first(), Side.BUY, OrderType.TAKE_PROFIT, OrderInfo.NONE, 4_000_000, "b");
        fill(buy.second(), Side.BUY, OrderType.STOP_LOSS, OrderInfo.NONE, 6_000_000, "a");
        assertSends(buy, OCO, "symbol=BTCUSDT&side=BUY&quantity=0.01&aboveType=STOP_LOSS&aboveStopPrice=60000" +
            "&aboveClientOrderId=a&belowType=TAKE_PROFIT&belowStopPrice=40000&belowClientOrderId=b" +
            "&listClientOrderId=l1");
        final OrderListRequest iceberg = list(ContingencyType.OCO).selfTradePrevention(SelfTradePrevention.NONE);
        fill(iceberg.first(), Side.SELL, OrderType.LIMIT_MAKER, 6_000_000, OrderInfo.NONE, "l1:1")
            .displayQuantity(2_000);
        fill(iceberg.second(), Side.SELL, OrderType.STOP_LOSS, OrderInfo.NONE, 4_000_000, "l1:2");
        assertSends(
            iceberg, OCO, SHORT_SALE + "&aboveIcebergQty=0.002&selfTradePreventionMode=NONE&listClientOrderId=l1");
    }

    @Test
    void shouldSendTheWorkingOrderFirst() throws IOException
    {
        final String working = "symbol=BTCUSDT&listClientOrderId=l1&workingType=LIMIT&workingSide=BUY" +
            "&workingPrice=50000&workingQuantity=0.01&workingTimeInForce=GTC&pendingSide=SELL&pendingQuantity=0.01";
        final OrderListRequest oto = list(ContingencyType.OTO);
        fill(oto.first(), Side.BUY, OrderType.LIMIT, 5_000_000, OrderInfo.NONE, "l1:1");
        fill(oto.second(), Side.SELL, OrderType.MARKET, OrderInfo.NONE, OrderInfo.NONE, "l1:2");
        assertSends(oto, "/api/v3/orderList/oto", working + "&pendingType=MARKET");
        final OrderListRequest otoco = list(ContingencyType.OTOCO).trailingDeltas(0, 0, 150);
        fill(otoco.first(), Side.BUY, OrderType.LIMIT, 5_000_000, OrderInfo.NONE, "l1:1");
        fill(otoco.second(), Side.SELL, OrderType.LIMIT_MAKER, 6_000_000, OrderInfo.NONE, "l1:2");
        fill(otoco.third(), Side.SELL, OrderType.STOP_LOSS, OrderInfo.NONE, OrderInfo.NONE, "l1:3");
        assertSends(otoco, "/api/v3/orderList/otoco", working + "&pendingAboveType=LIMIT_MAKER" +
            "&pendingAbovePrice=60000&pendingBelowType=STOP_LOSS&pendingBelowTrailingDelta=150");
    }

    @Test
    void shouldTellAPendingOrderUntilItIsPlaced() throws IOException
    {
        script.oto(20, ALICE, 5_000_000, 10_000, 6_000_000);
        final JsonNode list = ok(http.signed("GET", "/api/v3/orderList", "orderListId=20", http.alice));
        assertEquals("OTO", list.get("contingencyType").asString());
        final JsonNode pending = ok(http.signed("GET", "/api/v3/order", "symbol=BTCUSDT&orderId=21", http.alice));
        assertEquals("PENDING_NEW", pending.get("status").asString());
        assertEquals(false, pending.get("isWorking").asBoolean());
        assertEquals(2, ok(http.signed("GET", "/api/v3/openOrders", "symbol=BTCUSDT", http.alice)).size());
        assertEquals(0, http.cluster.model.book(1).orderCount(Side.SELL, 6_000_000));

        script.limit(30, HttpFixture.BOB, Side.SELL, TimeInForce.GTC, 5_000_000, 10_000, "b1")
            .more().trade(1, 20, ALICE, 30, HttpFixture.BOB, 5_000_000, 10_000, Side.SELL)
            .placed(21, ALICE, 6_000_000, 10_000);
        assertEquals("NEW", ok(
            http.signed("GET", "/api/v3/order", "symbol=BTCUSDT&orderId=21", http.alice)).get("status").asString());
        assertEquals(1, http.cluster.model.book(1).orderCount(Side.SELL, 6_000_000));
        assertEquals(20, ok(
            http.signed("GET", "/api/v3/myTrades", "symbol=BTCUSDT", http.alice)).get(0).get("orderListId").asInt());
        script.closed(21, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1_000_000);
        assertEquals("ALL_DONE", ok(http.signed("GET", "/api/v3/orderList", "orderListId=20", http.alice))
            .get("listOrderStatus").asString());
    }

    @Test
    void shouldTellAListWhosePendingOrderWasRefused() throws IOException
    {
        script.oto(20, ALICE, 5_000_000, 10_000, 6_000_000)
            .limit(30, HttpFixture.BOB, Side.SELL, TimeInForce.GTC, 5_000_000, 10_000, "b1")
            .more().trade(1, 20, ALICE, 30, HttpFixture.BOB, 5_000_000, 10_000, Side.SELL)
            .closed(21, ALICE, Side.SELL, OrderStatus.EXPIRED, CloseReason.INSUFFICIENT_BALANCE, 0, 0, 0);
        final JsonNode list = ok(http.signed("GET", "/api/v3/orderList", "orderListId=20", http.alice));
        assertEquals("REJECT", list.get("listOrderStatus").asString());
        assertEquals("ALL_DONE", list.get("listStatusType").asString());
    }

    @Test
    void shouldTellTheListAndItsOrders() throws IOException
    {
        final JsonNode placed = ok(http.signed("POST", OCO, SALE, http.alice));
        assertEquals(
            "{\"orderListId\":10,\"contingencyType\":\"OCO\",\"listStatusType\":\"EXEC_STARTED\"," +
            "\"listOrderStatus\":\"EXECUTING\",\"listClientOrderId\":\"list-10\",\"transactionTime\":1700000000002," +
            "\"symbol\":\"BTCUSDT\",\"orders\":[" +
            "{\"symbol\":\"BTCUSDT\",\"orderId\":10,\"clientOrderId\":\"limit-10\"}," +
            "{\"symbol\":\"BTCUSDT\",\"orderId\":11,\"clientOrderId\":\"stop-10\"}]",
            placed.toString().substring(0, placed.toString().indexOf(",\"orderReports\"")));
        assertEquals(10, placed.at("/orderReports/1/orderListId").asInt());
        assertEquals("40000.00", placed.at("/orderReports/1/stopPrice").asString());
        assertEquals(10, ok(http.signed("GET", "/api/v3/order", "symbol=BTCUSDT&orderId=11", http.alice))
            .get("orderListId").asInt());

        final String one = ok(http.signed("GET", "/api/v3/orderList", "orderListId=10", http.alice)).toString();
        assertTrue(one.contains("\"listOrderStatus\":\"EXECUTING\""), one);
        assertEquals(one, ok(
            http.signed("GET", "/api/v3/orderList", "origClientOrderId=list-10", http.alice)).toString());
        assertEquals('[' + one + ']', ok(http.signed("GET", "/api/v3/openOrderList", "", http.alice)).toString());
        assertEquals('[' + one + ']', ok(http.signed("GET", "/api/v3/allOrderList", "", http.alice)).toString());

        final JsonNode cancelled = ok(
            http.signed("DELETE", "/api/v3/orderList", "symbol=BTCUSDT&orderListId=10", http.alice));
        assertEquals("ALL_DONE", cancelled.get("listOrderStatus").asString());
        assertEquals("CANCELED", cancelled.at("/orderReports/0/status").asString());
        assertEquals("CANCELED", cancelled.at("/orderReports/1/status").asString());
        assertEquals(
            new CancelOrderList(ALICE, 1, 10, null, null), http.cluster.commands.getLast());
        assertEquals("[]", ok(http.signed("GET", "/api/v3/openOrderList", "", http.alice)).toString());
        assertEquals("[]", ok(
            http.signed("GET", "/api/v3/allOrderList", "fromId=11", http.alice)).toString());
        assertError(400, -2018, http.signed("GET", "/api/v3/orderList", "orderListId=11", http.alice));
    }

    private List<Integer> all(final String query) throws IOException
    {
        final List<Integer> ids = new ArrayList<>();
        ok(http.signed("GET", "/api/v3/allOrderList", query, http.alice))
            .forEach((list) -> ids.add(list.get("orderListId").asInt()));
        return ids;
    }

    /** Places lists and cancels them, starts from a snapshot, and places one more. Returns when the second came. */
    private long forgetLists()
    {
        long secondMs = 0;
        for (int listId = 10; listId <= 30; listId += 10)
        {
            secondMs = 20 == listId ? script.timeMs() : secondMs;
            script.oco(listId, ALICE, 6_000_000, 10_000, 4_000_000)
                .more().closed(
                    listId, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1_000_000)
                .closed(listId + 1, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.ORDER_LIST, 0, 0, 0);
        }
        RestartedModel.restart(http.cluster.model, ALICE, 31);
        script.oco(40, ALICE, 6_000_000, 10_000, 4_000_000);
        return secondMs;
    }

    @Test
    void shouldRefuseListsThatAreNoLongerKept() throws IOException
    {
        final long secondMs = forgetLists();
        for (final String query : List.of("", "fromId=0", "fromId=31", "startTime=" + secondMs))
        {
            final HttpResponse<String> response = http.signed("GET", "/api/v3/allOrderList", query, http.alice);
            assertError(400, -1127, response);
            assertTrue(response.body().contains("the order lists up to id 31 and time "), response.body());
            assertTrue(response.body().contains("send fromId=32 or startTime="), response.body());
        }
        assertEquals(List.of(40), all("fromId=32"));
        assertEquals(List.of(40), all("limit=1"));
        assertError(400, -1127, http.signed("GET", "/api/v3/orderList", "orderListId=20", http.alice));
        assertError(400, -2018, http.signed("GET", "/api/v3/orderList", "orderListId=32", http.alice));
        final HttpResponse<String> unknown =
            http.signed("GET", "/api/v3/orderList", "origClientOrderId=list-20", http.alice);
        assertError(400, -2018, unknown);
        assertTrue(unknown.body().contains(
            "list-20 is no list of this account; the lists up to id 31 are no longer kept here, and the store of " +
            "older ones cannot be reached"), unknown.body());
    }

    @Test
    void shouldTakeListsThatAreNoLongerKeptFromTheStore() throws IOException
    {
        final long secondMs = forgetLists();
        http.store = http.everything();
        assertEquals(List.of(10, 20, 30, 40), all(""));
        assertEquals(List.of(30, 40), all("limit=2"));
        assertEquals(List.of(20, 30), all("limit=2&fromId=11"));
        assertEquals(List.of(20, 30, 40), all("startTime=" + secondMs));
        assertEquals(List.of(10), all("endTime=" + (secondMs - 1)));
        final JsonNode list = ok(http.signed("GET", "/api/v3/orderList", "orderListId=20", http.alice));
        assertEquals("ALL_DONE", list.get("listOrderStatus").asString());
        assertEquals("stop-20", list.at("/orders/1/clientOrderId").asString());
        assertEquals(list, ok(http.signed("GET", "/api/v3/orderList", "origClientOrderId=list-20", http.alice)));
        for (final String query : List.of("orderListId=20&origClientOrderId=list-10", "orderListId=21",
            "origClientOrderId=list-21"))
        {
            assertError(400, -2018, http.signed("GET", "/api/v3/orderList", query, http.alice));
        }
    }

    /** Many clients make 36 characters, which leave no room for the number of an order. */
    @Test
    void shouldSendTheSameOrdersAgainForAnIdOfFullLength() throws IOException
    {
        final String request = SHORT_SALE + "&listClientOrderId=0d5c1a52-9f4e-4b57-8a53-6a1e1d0c7b2";
        ok(http.signed("POST", OCO, request + "9", http.alice));
        final NewOrderList first = (NewOrderList)http.cluster.commands.get(0);
        http.cluster.assertSent((client) -> client.newOrderList(first.terms()));
        ok(http.signed("POST", OCO, request + "9", http.alice));
        http.cluster.assertSent(
            (client) -> client.newOrderList(first.terms()), (client) -> client.newOrderList(first.terms()));
        ok(http.signed("POST", OCO, request + "8", http.alice));
        final Set<String> ids = http.cluster.commands.stream()
            .flatMap((command) -> ((NewOrderList)command).orders().stream()).map(NewOrder::requestId)
            .collect(Collectors.toSet());
        assertEquals(4, ids.size(), ids::toString);
    }

    @Test
    void shouldCancelAListByBothItsIdsWhenTheyNameOne() throws IOException
    {
        ok(http.signed("POST", OCO, SALE, http.alice));
        http.cluster.commands.clear();
        final String request = "symbol=BTCUSDT&orderListId=10&listClientOrderId=list-1";
        final HttpResponse<String> response = http.signed("DELETE", "/api/v3/orderList", request, http.alice);
        assertError(400, -2011, response);
        assertTrue(response.body().contains("the client's id of list 10 is list-10, not list-1"), response.body());
        assertTrue(http.cluster.commands.isEmpty());
        assertEquals("ALL_DONE", ok(http.signed("DELETE", "/api/v3/orderList", request + "0", http.alice))
            .get("listOrderStatus").asString());
        assertEquals(List.of(new CancelOrderList(ALICE, 1, 10, null, null)), http.cluster.commands);
    }

    @Test
    void shouldTellACancelledListAmongTheOrdersOfAMarket() throws IOException
    {
        script.oco(10, ALICE, 6_000_000, 10_000, 4_000_000)
            .limit(12, ALICE, Side.SELL, TimeInForce.GTC, 5_000_000, 10_000, "alone");
        http.cluster.answer = (command) ->
        {
            script.more().closed(10, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.MASS_CANCEL, 0, 0, 1_000_000)
                .more().closed(11, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.ORDER_LIST, 0, 0, 0)
                .closed(12, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.MASS_CANCEL, 0, 0, 1_000_000);
            return new Outcome(
                Outcome.Kind.APPLIED, RejectCode.NONE, null, script.eventSeq(), 1_700_000_000_002_000_000L, null,
                List.of(), OrderInfo.NONE, OrderInfo.NONE, false, 0, 0, 3, false, null, 0, PayoutState.NONE);
        };
        final JsonNode cancelled = ok(http.signed("DELETE", "/api/v3/openOrders", "symbol=BTCUSDT", http.alice));
        assertEquals(2, cancelled.size(), cancelled::toString);
        assertEquals("ALL_DONE", cancelled.at("/0/listStatusType").asString());
        assertEquals("list-10", cancelled.at("/0/listClientOrderId").asString());
        assertEquals(2, cancelled.at("/0/orderReports").size());
        assertEquals("stop-10", cancelled.at("/0/orderReports/1/origClientOrderId").asString());
        assertEquals("alone", cancelled.at("/1/origClientOrderId").asString());
    }

    @Test
    void shouldTellTheFillsOfAWorkingOrder() throws IOException
    {
        http.cluster.answer = (command) ->
        {
            script.limit(9, HttpFixture.BOB, Side.SELL, TimeInForce.GTC, 5_000_000, 10_000, "b1")
                .oto(20, ALICE, 5_000_000, 10_000, 6_000_000)
                .trade(1, 20, ALICE, 9, HttpFixture.BOB, 5_000_000, 10_000, Side.BUY);
            return Outcome.ofOrder(
                http.cluster.model.order(20), List.of(), script.eventSeq(), 1_700_000_000_002_000_000L, false);
        };
        final JsonNode placed = ok(http.signed("POST", "/api/v3/orderList/oto", "symbol=BTCUSDT&workingType=LIMIT" +
            "&workingSide=BUY&workingPrice=50000&workingQuantity=0.01&workingTimeInForce=GTC&pendingSide=SELL" +
            "&pendingQuantity=0.01&pendingType=LIMIT_MAKER&pendingPrice=60000&newOrderRespType=FULL", http.alice));
        assertEquals("FILLED", placed.at("/orderReports/0/status").asString());
        assertEquals("50000.00", placed.at("/orderReports/0/fills/0/price").asString());
        assertEquals("[]", placed.at("/orderReports/1/fills").toString());
    }

    @Test
    void shouldTellAnAppliedListWithoutTheModel() throws IOException
    {
        http.cluster.isBehind = true;
        assertEquals(
            "{\"orderListId\":10,\"contingencyType\":\"OCO\",\"listStatusType\":\"EXEC_STARTED\"," +
            "\"listOrderStatus\":\"EXECUTING\",\"listClientOrderId\":\"l1\",\"transactionTime\":1700000000002," +
            "\"symbol\":\"BTCUSDT\",\"orders\":[{\"symbol\":\"BTCUSDT\",\"orderId\":10,\"clientOrderId\":\"l1:1\"}," +
            "{\"symbol\":\"BTCUSDT\",\"orderId\":11,\"clientOrderId\":\"l1:2\"}]}",
            ok(http.signed("POST", OCO, SALE, http.alice)).toString());
    }

    @ParameterizedTest
    @CsvSource({
        "aboveType=LIMIT_MAKER, aboveType=STOP_LOSS, -1130, aboveType",
        "belowType=STOP_LOSS, belowType=TAKE_PROFIT, -1130, belowType",
        "belowType=STOP_LOSS, belowType=STOP, -1116, belowType",
        "&abovePrice=60000, '', -1102, abovePrice",
        "&belowStopPrice=40000, '', -1102, belowStopPrice",
        "&belowStopPrice, &belowPrice=1&belowStopPrice, -1106, belowPrice",
        "&abovePrice, &aboveStopPrice=1&abovePrice, -1106, aboveStopPrice",
        "&abovePrice, &aboveTimeInForce=GTC&abovePrice, -1106, aboveTimeInForce",
        "belowType=STOP_LOSS, belowType=STOP_LOSS_LIMIT&belowPrice=1&belowTimeInForce=GTD, -1130, belowTimeInForce",
        "&belowStopPrice, &belowIcebergQty=0.001&belowStopPrice, -1106, belowIcebergQty",
        "side=SELL, side=UP, -1117, side",
    })
    void shouldNameWhatIsWrong(final String right, final String wrong, final int code, final String named)
    {
        final HttpResponse<String> response =
            http.signed("POST", OCO, SHORT_SALE.replaceFirst(right, wrong), http.alice);
        assertError(400, code, response);
        assertTrue(response.body().contains(named), response.body());
        assertTrue(http.cluster.commands.isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "INVALID_COMBINATION, The relationship of the prices for the orders is not correct.",
        "STOP_WOULD_TRIGGER, stopPrice: 40000.00 is reached",
        "WOULD_TAKE_LIQUIDITY, price: 60000.00 reaches the best bid",
        "DUPLICATE_CLIENT_ORDER_ID, listClientOrderId: l1",
        "INSUFFICIENT_BALANCE, the order needs 0.010000 BTC",
    })
    void shouldSayWhichOrderTheClusterRefused(final RejectCode reject, final String detail)
    {
        http.cluster.answer = (command) -> OrderRoutesTest.rejected(reject);
        final HttpResponse<String> response = http.signed("POST", OCO, SALE, http.alice);
        assertError(400, -2010, response);
        assertTrue(response.body().contains(detail), response.body());
    }
}
