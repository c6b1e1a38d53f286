package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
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
import java.util.List;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A replacement whose new order is placed even if the cancel was rejected. */
class CancelThenPlaceHandlerTest
{
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String REPLACE = "symbol=BTCUSDT&cancelReplaceMode=ALLOW_FAILURE&cancelOrderId=42&side=SELL" +
        "&type=LIMIT&timeInForce=GTC&quantity=0.02&price=51000&newClientOrderId=c2";

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private HttpResponse<String> replace(final String request)
    {
        return http.signed("POST", "/api/v3/order/cancelReplace", request, http.alice);
    }

    private void answer(final Outcome ofCancel, final Outcome ofOrder)
    {
        http.cluster.answer = (command) ->
        {
            final Outcome outcome = command instanceof CancelOrder ? ofCancel : ofOrder;
            return null == outcome ? OrderRoutesTest.applied(
                command, command instanceof CancelOrder ? OrderStatus.CANCELED : OrderStatus.NEW, 0, List.of()) :
                outcome;
        };
    }

    private static Outcome outcome(final String name)
    {
        return switch (name)
        {
            case "APPLIED" -> null;
            case "UNKNOWN", "NOT_SENT", "EXPIRED" -> Outcome.of(Outcome.Kind.valueOf(name), "x");
            default -> OrderRoutesTest.rejected(RejectCode.valueOf(name));
        };
    }

    @ParameterizedTest
    @CsvSource({
        "APPLIED,       APPLIED,              200, 0,     SUCCESS, SUCCESS, ,      ",
        "APPLIED,       INSUFFICIENT_BALANCE, 409, -2021, SUCCESS, FAILURE, ,      -2010",
        "UNKNOWN_ORDER, APPLIED,              409, -2021, FAILURE, SUCCESS, -2011, ",
        "UNKNOWN_ORDER, INSUFFICIENT_BALANCE, 400, -2022, FAILURE, FAILURE, -2011, -2010"
    })
    void shouldTellWhatBecameOfEach(
        final String ofCancel,
        final String ofOrder,
        final int status,
        final int code,
        final String cancelResult,
        final String orderResult,
        final Integer cancelCode,
        final Integer orderCode) throws IOException
    {
        answer(outcome(ofCancel), outcome(ofOrder));
        final HttpResponse<String> response = replace(REPLACE);
        assertEquals(status, response.statusCode(), response.body());
        final JsonNode answer = MAPPER.readTree(response.body());
        assertEquals(code, answer.path("code").asInt());
        final JsonNode data = 200 == status ? answer : answer.get("data");
        assertEquals(cancelResult, data.get("cancelResult").asString());
        assertEquals(orderResult, data.get("newOrderResult").asString());
        if (null == cancelCode)
        {
            assertEquals("CANCELED", data.at("/cancelResponse/status").asString());
        }
        else
        {
            assertEquals(cancelCode, data.at("/cancelResponse/code").asInt());
        }
        if (null == orderCode)
        {
            assertEquals("c2", data.at("/newOrderResponse/clientOrderId").asString());
        }
        else
        {
            assertEquals(orderCode, data.at("/newOrderResponse/code").asInt());
        }
        assertEquals(new CancelOrder(HttpFixture.ALICE, 1, 42, null), http.cluster.commands.get(0));
        final NewOrder placed = (NewOrder)http.cluster.commands.get(1);
        assertEquals("c2", placed.requestId());
        assertEquals("APPLIED".equals(ofCancel), placed.mayReuseId());
    }

    /** An order that may be open must not be reported as rejected: its owner would place another. */
    @ParameterizedTest
    @CsvSource({
        "UNKNOWN,       APPLIED,  503, -1007, 1",
        "NOT_SENT,      APPLIED,  503, -1001, 1",
        "EXPIRED,       APPLIED,  400, -1021, 1",
        "APPLIED,       UNKNOWN,  503, -1007, 2",
        "APPLIED,       NOT_SENT, 503, -1007, 2",
        "APPLIED,       EXPIRED,  503, -1007, 2",
        "UNKNOWN_ORDER, UNKNOWN,  503, -1007, 2",
        "UNKNOWN_ORDER, NOT_SENT, 503, -1001, 2"
    })
    void shouldFailAsAWholeWhenTheClientMustAskAgain(
        final String ofCancel, final String ofOrder, final int status, final int code, final int commands)
    {
        answer(outcome(ofCancel), outcome(ofOrder));
        assertError(status, code, replace(REPLACE));
        assertEquals(commands, http.cluster.commands.size());
    }

    @Test
    void shouldPlaceAnOrderOfAnyKind()
    {
        answer(null, null);
        final HttpResponse<String> response = replace(REPLACE.replace("side=SELL", "side=BUY")
            .replace("type=LIMIT&timeInForce=GTC&quantity=0.02&price=51000", "type=MARKET&quantity=0.02"));
        assertEquals(200, response.statusCode(), response.body());
        final ClusterCommand placed = http.cluster.commands.get(1);
        assertEquals(Side.BUY, placed.newOrder().terms().side());
        assertEquals(OrderType.MARKET, placed.newOrder().terms().orderType());
    }

    @ParameterizedTest
    @CsvSource({
        "price=51000, price=51000.001, -1013",
        "price=51000, price=51000&colour=red, -1104",
        "price=51000, price=51000&newOrderRespType=ALL, -1130",
        "cancelOrderId=42&, '', -1102"
    })
    void shouldCancelNothingForABadRequest(final String good, final String bad, final int code)
    {
        answer(null, null);
        assertError(400, code, replace(REPLACE.replace(good, bad)));
        assertTrue(http.cluster.commands.isEmpty());
    }
}
