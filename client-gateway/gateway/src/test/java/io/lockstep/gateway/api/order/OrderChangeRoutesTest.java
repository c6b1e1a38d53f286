package io.lockstep.gateway.api.order;

import io.lockstep.client.ReplaceRequest;
import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.AmendOrder;
import io.lockstep.gateway.cluster.ClusterCommand.ReplaceOrder;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.projection.OrderExtras;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.ChainRole;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static io.lockstep.gateway.api.order.OrderRoutesTest.rejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OrderChangeRoutesTest
{
    private static final String REPLACE = "symbol=BTCUSDT&cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=9&side=SELL" +
        "&type=LIMIT&timeInForce=GTC&quantity=0.02&price=51000&newClientOrderId=c2";
    private static final String CANCEL_REPLACE = "/api/v3/order/cancelReplace";
    private static final String COUNTDOWN = "/api/v3/countdownCancelAll";
    private static final String AMEND = "/api/v3/order/amend/keepPriority";

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        http.cluster.script.limit(9, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, 5_000_000, 10_000, "c1");
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private static Outcome replacedBy(final long orderId)
    {
        return Outcome.ofOrder(
            new OrderReport(
                orderId, HttpFixture.ALICE, 1, "c2", 5_100_000, 20_000, OrderInfo.NONE, OrderInfo.NONE,
                OrderInfo.NONE, OrderInfo.NONE, 0, 0, OrderStatus.NEW, CloseReason.NONE, Side.SELL, OrderType.LIMIT,
                TimeInForce.GTC, SelfTradePrevention.EXPIRE_TAKER, 1_700_000_000_001_000_000L,
                1_700_000_000_001_000_000L, 1_700_000_000_002_000_000L, OrderInfo.NO_LIST, 0, OrderExtras.NONE,
                ChainRole.UNKNOWN),
            List.of(), 10, 1_700_000_000_002_000_000L, false);
    }

    private Outcome replace(final ClusterCommand command)
    {
        http.cluster.script.replaced(42, 9, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, 5_100_000, 20_000);
        return replacedBy(42);
    }

    private static ReplaceRequest replacement()
    {
        return new ReplaceRequest().accountId(HttpFixture.ALICE).instrumentId(1).price(5_100_000).quantity(20_000)
            .clientOrderId("c2");
    }

    @Test
    void shouldReplaceInOneCommandAndTellBothOrders()
    {
        http.cluster.answer = this::replace;
        final String body = http.signed("POST", CANCEL_REPLACE, REPLACE + "&cancelNewClientOrderId=x1", http.alice)
            .body();

        http.cluster.assertSent((client) -> client.replaceOrder(replacement().orderId(9).cancelClientOrderId("x1")));
        assertTrue(body.startsWith("{\"cancelResult\":\"SUCCESS\",\"newOrderResult\":\"SUCCESS\",\"cancelResponse\":{" +
            "\"origClientOrderId\":\"c1\",\"symbol\":\"BTCUSDT\",\"orderId\":9,\"orderListId\":-1," +
            "\"clientOrderId\":\"x1\",\"transactTime\":"), body);
        assertTrue(body.contains("\"origQty\":\"0.010000\",\"executedQty\":\"0.000000\"") &&
            body.contains("\"status\":\"CANCELED\""), body);
        assertTrue(body.contains("\"newOrderResponse\":{\"symbol\":\"BTCUSDT\",\"orderId\":42,\"orderListId\":-1," +
            "\"clientOrderId\":\"c2\",\"transactTime\":1700000000002,\"price\":\"51000.00\"") &&
            body.endsWith("\"fills\":[]}}"), body);
    }

    @Test
    void shouldReplaceByTheClientsIdAndPassOnTheTerms()
    {
        http.cluster.answer = this::replace;
        final String request = REPLACE.replace("cancelOrderId=9", "cancelOrigClientOrderId=c1")
            .replace("type=LIMIT&timeInForce=GTC", "type=LIMIT_MAKER") + "&selfTradePreventionMode=DECREMENT" +
            "&newOrderRespType=ACK";
        final String body = http.signed("POST", CANCEL_REPLACE, request, http.alice).body();
        http.cluster.assertSent((client) -> client.replaceOrder(replacement().origClientOrderId("c1")
            .orderType(OrderType.LIMIT_MAKER).selfTradePrevention(SelfTradePrevention.DECREMENT)));
        assertTrue(body.endsWith("\"newOrderResponse\":{\"symbol\":\"BTCUSDT\",\"orderId\":42,\"orderListId\":-1," +
            "\"clientOrderId\":\"c2\",\"transactTime\":1700000000002}}"), body);
    }

    @Test
    void shouldAnswerWithoutTheModelWhatTheClusterHasApplied()
    {
        http.cluster.answer = (command) ->
        {
            http.cluster.isBehind = true;
            return replacedBy(42);
        };
        final HttpResponse<String> response = http.signed("POST", CANCEL_REPLACE, REPLACE, http.alice);
        assertEquals(200, response.statusCode());
        assertTrue(response.body().contains("\"cancelResponse\":{\"symbol\":\"BTCUSDT\",\"orderId\":9," +
            "\"orderListId\":-1,\"origClientOrderId\":null,\"clientOrderId\":null,\"transactTime\":1700000000002," +
            "\"status\":\"CANCELED\"},\"newOrderResponse\":{\"symbol\":\"BTCUSDT\",\"orderId\":42,"), response.body());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "STOP_ON_FAILURE|BOTH|-1130|cancelReplaceMode: must be STOP_ON_FAILURE or ALLOW_FAILURE",
        "&cancelReplaceMode=STOP_ON_FAILURE||-1102|cancelReplaceMode: required",
        "&cancelOrderId=9||-1102|cancelOrderId or cancelOrigClientOrderId: required",
        "side=SELL|side=BUY|-1014|side: a replacement is on the side of the order that it replaces",
        "type=LIMIT&timeInForce=GTC&quantity=0.02&price=51000|type=MARKET&quantity=1|-1014|type: a replacement is",
        "type=LIMIT|type=STOP_LOSS_LIMIT&stopPrice=1|-1014|type: a replacement is LIMIT or LIMIT_MAKER",
        "timeInForce=GTC|timeInForce=GTD&goodTillDate=1900000000000|-1014|timeInForce: a replacement is GTC, IOC",
        "price=51000|price=51000&icebergQty=0.001|-1014|icebergQty: a replacement shows all",
        "price=51000|pegPriceType=PRIMARY_PEG|-1014|pegPriceType: a replacement has a price of its own",
        "price=51000|price=51000&orderRateLimitExceededMode=X|-1130|orderRateLimitExceededMode: must be CANCEL_ONLY",
        "price=51000|price=51000&cancelRestrictions=OLD|-1130|cancelRestrictions: must be ONLY_NEW or ONLY_",
        "price=51000|price=51000.001|-1013|price: 51000.001 is not a multiple of tickSize 0.01",
        "BTCUSDT|ETHUSDT|-1121|symbol: no such instrument"
    })
    void shouldRefuseAReplacementThatCannotBe(
        final String good, final String bad, final int code, final String detail)
    {
        final HttpResponse<String> response = http.form(
            CANCEL_REPLACE, REPLACE.replace(good, null == bad ? "" : bad), http.alice);
        assertError(400, code, response);
        assertTrue(response.body().contains("\"detail\":\"" + detail), response.body());
        assertTrue(http.cluster.commands.isEmpty());
    }

    @ParameterizedTest
    @EnumSource(value = RejectCode.class, names = {"UNKNOWN_ORDER", "ORDER_ALREADY_CLOSED"})
    void shouldSayThatTheOldOrderWouldNotDo(final RejectCode reject)
    {
        http.cluster.answer = (command) -> rejected(reject);
        final HttpResponse<String> response = http.signed("POST", CANCEL_REPLACE, REPLACE, http.alice);
        assertEquals(400, response.statusCode());
        assertEquals(
            "{\"code\":-2022,\"msg\":\"Order cancel-replace failed.\",\"data\":{\"cancelResult\":\"FAILURE\"," +
            "\"newOrderResult\":\"NOT_ATTEMPTED\",\"cancelResponse\":{\"code\":-2011," +
            "\"msg\":\"Unknown order sent.\"},\"newOrderResponse\":null},\"detail\":\"cancelOrderId: 9 " +
            (RejectCode.UNKNOWN_ORDER == reject ? "is no order of this account in BTCUSDT, or one that ended long ago" :
            "has ended: NEW") + "\",\"reject\":\"" + reject + "\"}",
            response.body());
    }

    @Test
    void shouldSayThatTheNewOrderWouldNotDo()
    {
        http.cluster.answer = (command) -> rejected(RejectCode.INSUFFICIENT_BALANCE);
        final HttpResponse<String> response = http.signed("POST", CANCEL_REPLACE, REPLACE, http.alice);
        assertEquals(400, response.statusCode());
        assertEquals(
            "{\"code\":-2022,\"msg\":\"Order cancel-replace failed.\",\"data\":{\"cancelResult\":\"NOT_ATTEMPTED\"," +
            "\"newOrderResult\":\"FAILURE\",\"cancelResponse\":null,\"newOrderResponse\":{\"code\":-2010," +
            "\"msg\":\"Account has insufficient balance for requested action.\"}}," +
            "\"detail\":\"the order needs 0.020000 BTC, free is -0.01000000 BTC\",\"reject\":\"INSUFFICIENT_BALANCE\"}",
            response.body());
        http.cluster.answer = (command) -> rejected(RejectCode.BUSY);
        assertError(503, -1001, http.signed("POST", CANCEL_REPLACE, REPLACE, http.alice));
        http.cluster.answer = (command) -> rejected(RejectCode.STALE_REQUEST);
        assertError(400, -1021, http.signed("POST", CANCEL_REPLACE, REPLACE, http.alice));
        http.cluster.answer = (command) -> Outcome.of(Outcome.Kind.UNKNOWN, null);
        assertError(503, -1007, http.signed("POST", CANCEL_REPLACE, REPLACE, http.alice));
    }

    @Test
    void shouldAskTheClusterAboutAnOrderThatTheModelDoesNotHave()
    {
        http.cluster.answer = (command) -> rejected(RejectCode.UNKNOWN_ORDER);
        final String request = REPLACE.replace("cancelOrderId=9", "cancelOrderId=77");
        assertError(400, -2022, http.signed("POST", CANCEL_REPLACE, request, http.alice));
        assertEquals(77, ((ReplaceOrder)http.cluster.commands.get(0)).orderId());
    }

    @Test
    void shouldAmendInPlace()
    {
        http.cluster.answer = (command) -> replacedBy(9);
        final String body = http.signed(
            "PUT", AMEND, "symbol=BTCUSDT&orderId=9&newQty=0.02", http.alice).body();
        assertEquals(List.of(new AmendOrder(HttpFixture.ALICE, 1, 9, null, 20_000, null)), http.cluster.commands);
        assertEquals(
            "{\"transactTime\":1700000000002,\"executionId\":100000000000020," +
            "\"amendedOrder\":{\"symbol\":\"BTCUSDT\"," +
            "\"orderId\":9,\"orderListId\":-1,\"origClientOrderId\":\"c2\",\"clientOrderId\":\"c2\"," +
            "\"price\":\"51000.00\",\"qty\":\"0.020000\",\"executedQty\":\"0.000000\",\"preventedQty\":\"0.000000\"," +
            "\"quoteOrderQty\":\"0.00000000\",\"cumulativeQuoteQty\":\"0.00000000\",\"status\":\"NEW\"," +
            "\"timeInForce\":\"GTC\",\"type\":\"LIMIT\",\"side\":\"SELL\",\"workingTime\":1700000000001," +
            "\"selfTradePreventionMode\":\"EXPIRE_TAKER\"}}",
            body);
        http.signed(
            "PUT", AMEND, "symbol=BTCUSDT&origClientOrderId=c1&newClientOrderId=c1&newQty=0.02", http.alice);
        assertEquals(
            new AmendOrder(HttpFixture.ALICE, 1, OrderInfo.NONE, "c1", 20_000, null), http.cluster.commands.get(1));
        final String renamed = http.signed(
            "PUT", AMEND, "symbol=BTCUSDT&origClientOrderId=c1&newClientOrderId=c2&newQty=0.02", http.alice).body();
        assertEquals(
            new AmendOrder(HttpFixture.ALICE, 1, OrderInfo.NONE, "c1", 20_000, "c2"), http.cluster.commands.get(2));
        assertTrue(renamed.contains("\"origClientOrderId\":\"c1\",\"clientOrderId\":\"c2\""), renamed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "symbol=BTCUSDT&newQty=1|-1102", "symbol=BTCUSDT&orderId=9|-1102", "orderId=9&newQty=1|-1102",
        "symbol=BTCUSDT&orderId=9&newQty=0.0000001|-1013",
        "symbol=BTCUSDT&orderId=9&newQty=1&newClientOrderId=a%20b|-1100",
        "symbol=BTCUSDT&orderId=9&newQty=1&price=1|-1104"
    })
    void shouldRefuseABadAmendment(final String request, final int code)
    {
        assertError(400, code, http.signed("PUT", AMEND, request, http.alice));
        assertTrue(http.cluster.commands.isEmpty());
    }

    @Test
    void shouldSayWhyAnOrderCannotBeAmended()
    {
        http.cluster.answer = (command) -> rejected(RejectCode.AMEND_NOT_SMALLER);
        final HttpResponse<String> response = http.signed(
            "PUT", AMEND, "symbol=BTCUSDT&orderId=9&newQty=5", http.alice);
        assertError(400, -2038, response);
        assertTrue(response.body().contains("Order amend (quantity increase) is not supported."));
        http.cluster.answer = (command) -> rejected(RejectCode.UNKNOWN_ORDER);
        assertError(400, -2011, http.signed("PUT", AMEND, "symbol=BTCUSDT&orderId=9&newQty=5", http.alice));
    }

    private Outcome massCancelled(final long eventSeq, final int affectedOrders)
    {
        return new Outcome(
            Outcome.Kind.APPLIED, RejectCode.NONE, null, eventSeq, 1_700_000_000_002_000_000L, null, List.of(),
            OrderInfo.NONE, OrderInfo.NONE, false, 0, 0, affectedOrders, false, null, 0, PayoutState.NONE);
    }

    @Test
    void shouldCancelAllAndListWhatThisCommandCancelled()
    {
        http.cluster.script.limit(10, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, 5_000_000, 10_000, "old")
            .limit(11, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, 5_000_000, 10_000, "c3")
            .closed(10, HttpFixture.ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.MASS_CANCEL, 0, 0, 1);
        http.cluster.answer = (command) ->
        {
            http.cluster.script.more()
                .closed(9, HttpFixture.ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.MASS_CANCEL, 0, 0, 1);
            http.cluster.script
                .closed(11, HttpFixture.ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.MASS_CANCEL, 0, 0, 1);
            return massCancelled(http.cluster.script.eventSeq(), 2);
        };
        final String body = http.signed("DELETE", "/api/v3/openOrders", "symbol=BTCUSDT", http.alice).body();
        http.cluster.assertSent((client) -> client.massCancel(HttpFixture.ALICE, 1, null));
        assertTrue(body.startsWith("[{\"origClientOrderId\":\"c1\",\"symbol\":\"BTCUSDT\",\"orderId\":9,") &&
            body.contains("\"orderId\":11,") && !body.contains("\"orderId\":10,") &&
            body.contains("\"status\":\"CANCELED\""), body);
    }

    @Test
    void shouldListNothingWhenNothingWasOpen()
    {
        http.cluster.answer = (command) -> massCancelled(http.cluster.script.eventSeq(), 0);
        final HttpResponse<String> response = http.signed(
            "DELETE", "/api/v3/openOrders", "symbol=BTCUSDT", http.alice);
        assertEquals(200, response.statusCode());
        assertEquals("[]", response.body());
    }

    @Test
    void shouldNotGuessWhatWasCancelledWhenTheModelIsBehind()
    {
        http.cluster.answer = (command) ->
        {
            http.cluster.isBehind = true;
            return massCancelled(10, 2);
        };
        assertError(503, -1007, http.signed("DELETE", "/api/v3/openOrders", "symbol=BTCUSDT", http.alice));
        http.cluster.isBehind = false;
        assertError(400, -1102, http.signed("DELETE", "/api/v3/openOrders", "", http.alice));
        assertError(400, -1104, http.signed("DELETE", "/api/v3/openOrders", "symbol=BTCUSDT&side=BUY", http.alice));
    }

    @ParameterizedTest
    @CsvSource({
        "symbol=BTCUSDT&countdownTime=5000, 1, 5000000000, '{\"symbol\":\"BTCUSDT\",\"countdownTime\":\"5000\"}'",
        "countdownTime=0, 0, 0, '{\"countdownTime\":\"0\"}'",
    })
    void shouldSetACountdownToCancelAll(
        final String query, final int instrumentId, final long countdownNs, final String answer)
    {
        http.cluster.answer = (command) -> massCancelled(10, 0);
        final HttpResponse<String> response = http.signed("POST", COUNTDOWN, query, http.alice);
        assertEquals(answer, response.body());
        http.cluster.assertSent((client) -> client.cancelAllAfter(HttpFixture.ALICE, instrumentId, countdownNs));
    }

    @Test
    void shouldRefuseACountdownWithoutATimeOrOfMoreThanADay()
    {
        assertError(400, -1102, http.signed("POST", COUNTDOWN, "symbol=BTCUSDT", http.alice));
        assertError(400, -1130, http.signed("POST", COUNTDOWN, "countdownTime=86400001", http.alice));
        assertError(400, -1100, http.signed("POST", COUNTDOWN, "countdownTime=-1", http.alice));
        assertError(400, -1121, http.signed("POST", COUNTDOWN, "symbol=NONE&countdownTime=1", http.alice));
        assertEquals(List.of(), http.cluster.commands);
    }
}
