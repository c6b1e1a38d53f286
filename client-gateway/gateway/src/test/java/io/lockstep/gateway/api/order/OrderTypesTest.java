package io.lockstep.gateway.api.order;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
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
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The parameters that each order type accepts, and the commands that they produce. */
class OrderTypesTest
{
    private static final long NONE = OrderInfo.NONE;
    private static final long PRICE = 5_000_000;
    private static final long STOP = 5_100_000;
    private static final long QUANTITY = 10_000;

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

    private HttpResponse<String> place(final String terms)
    {
        return http.form("/api/v3/order", "symbol=BTCUSDT&newClientOrderId=c1&" + terms, http.alice);
    }

    private static NewOrder order(
        final Side side, final OrderType type, final TimeInForce timeInForce, final long... terms)
    {
        return new NewOrder(
            new OrderRequest().accountId(HttpFixture.ALICE).instrumentId(1).side(side).orderType(type)
                .timeInForce(timeInForce).price(terms[0]).quantity(terms[1]).quoteQuantity(terms[2]).stopPrice(terms[3])
                .displayQuantity(terms[4]).expireTimeNs(terms[5]).clientOrderId("c1"),
            0, false);
    }

    private static NewOrder trailing(
        final OrderType type, final long price, final long stopPrice, final int trailingDelta)
    {
        final NewOrder order =
            order(Side.SELL, type, TimeInForce.GTC, price, QUANTITY, NONE, stopPrice, NONE, NONE);
        return new NewOrder(order.terms(), trailingDelta, false);
    }

    private void assertPlaces(final String terms, final NewOrder expected)
    {
        http.cluster.commands.clear();
        final HttpResponse<String> response = place(terms);
        assertEquals(200, response.statusCode(), response.body());
        http.cluster.assertSent(expected.request());
    }

    @ParameterizedTest
    @EnumSource(value = OrderType.class, names = {"STOP_LOSS", "TAKE_PROFIT"})
    void shouldPlaceConditionalOrdersWithoutALimit(final OrderType type)
    {
        assertPlaces("side=SELL&type=" + type + "&quantity=0.01&stopPrice=51000",
            order(Side.SELL, type, TimeInForce.GTC, NONE, QUANTITY, NONE, STOP, NONE, NONE));
        assertPlaces("side=BUY&type=" + type + "&quantity=0.01&stopPrice=51000",
            order(Side.BUY, type, TimeInForce.GTC, NONE, QUANTITY, NONE, STOP, NONE, NONE));
        assertPlaces("side=BUY&type=" + type + "&quoteOrderQty=100&stopPrice=51000",
            order(Side.BUY, type, TimeInForce.GTC, NONE, NONE, 10_000_000_000L, STOP, NONE, NONE));
    }

    @ParameterizedTest
    @EnumSource(value = OrderType.class, names = {"STOP_LOSS_LIMIT", "TAKE_PROFIT_LIMIT"})
    void shouldPlaceConditionalOrdersWithALimit(final OrderType type)
    {
        for (final TimeInForce time : new TimeInForce[]{TimeInForce.GTC, TimeInForce.IOC, TimeInForce.FOK})
        {
            assertPlaces(
                "side=SELL&type=" + type + "&timeInForce=" + time + "&quantity=0.01&price=50000&stopPrice=51000",
                order(Side.SELL, type, time, PRICE, QUANTITY, NONE, STOP, NONE, NONE));
        }
        assertPlaces(
            "side=SELL&type=" + type + "&timeInForce=GTD&goodTillDate=1900000000000&quantity=0.01&price=50000" +
            "&stopPrice=51000",
            order(Side.SELL, type, TimeInForce.GTD, PRICE, QUANTITY, NONE, STOP, NONE, 1_900_000_000_000_000_000L));
    }

    @Test
    void shouldPlaceOrdersThatFollowThePrice()
    {
        assertPlaces("side=SELL&type=STOP_LOSS&quantity=0.01&trailingDelta=10",
            trailing(OrderType.STOP_LOSS, NONE, NONE, 10));
        assertPlaces("side=SELL&type=TAKE_PROFIT_LIMIT&timeInForce=GTC&quantity=0.01&price=50000&stopPrice=51000" +
            "&trailingDelta=2000", trailing(OrderType.TAKE_PROFIT_LIMIT, PRICE, STOP, 2_000));
        http.cluster.script.waiting(
            1, HttpFixture.ALICE, Side.SELL, OrderType.STOP_LOSS, TimeInForce.GTC, NONE, QUANTITY, NONE)
            .following(1, HttpFixture.ALICE, 250, NONE);
        final String waiting = http.signed("GET", "/api/v3/order", "symbol=BTCUSDT&orderId=1", http.alice).body();
        assertTrue(waiting.contains("\"trailingDelta\":250") && waiting.contains("\"isWorking\":false"), waiting);
        assertFalse(waiting.contains("trailingTime"), waiting);

        http.cluster.script.following(1, HttpFixture.ALICE, 250, STOP);
        final long beganAt = http.cluster.script.timeMs() - 1;
        http.cluster.script.triggered(1, HttpFixture.ALICE, Side.SELL, OrderType.STOP_LOSS);
        final String following = http.signed("GET", "/api/v3/openOrders", "symbol=BTCUSDT", http.alice).body();
        assertTrue(following.contains("\"trailingDelta\":250,\"trailingTime\":" + beganAt + ','), following);
    }

    @Test
    void shouldPlaceIcebergs()
    {
        assertPlaces("side=SELL&type=LIMIT&timeInForce=GTC&quantity=0.01&price=50000&icebergQty=0.002",
            order(Side.SELL, OrderType.LIMIT, TimeInForce.GTC, PRICE, QUANTITY, NONE, NONE, 2_000, NONE));
        assertPlaces("side=SELL&type=LIMIT_MAKER&quantity=0.01&price=50000&icebergQty=0.002",
            order(Side.SELL, OrderType.LIMIT_MAKER, TimeInForce.GTC, PRICE, QUANTITY, NONE, NONE, 2_000, NONE));
    }

    @Test
    void shouldPlaceOrdersThatExpire()
    {
        final long expireTimeNs = 1_900_000_000_000_000_000L;
        assertPlaces("side=SELL&type=LIMIT&timeInForce=GTD&goodTillDate=1900000000000&quantity=0.01&price=50000",
            order(Side.SELL, OrderType.LIMIT, TimeInForce.GTD, PRICE, QUANTITY, NONE, NONE, NONE, expireTimeNs));
        assertPlaces(
            "side=SELL&type=LIMIT_MAKER&timeInForce=GTD&goodTillDate=1900000000000&quantity=0.01&price=50000",
            order(Side.SELL, OrderType.LIMIT_MAKER, TimeInForce.GTD, PRICE, QUANTITY, NONE, NONE, NONE, expireTimeNs));
    }

    @Test
    void shouldPlaceAMarketOrderWithACapOnItsTotal()
    {
        assertPlaces("side=BUY&type=MARKET&quantity=0.01&quoteOrderQty=500",
            order(Side.BUY, OrderType.MARKET, TimeInForce.IOC, NONE, QUANTITY, 50_000_000_000L, NONE, NONE, NONE));
    }

    @ParameterizedTest
    @EnumSource(value = SelfTradePrevention.class, mode = EnumSource.Mode.EXCLUDE,
        names = {"NON_REPRESENTABLE", "SBE_UNKNOWN", "NULL_VAL"})
    void shouldPassOnEverySelfTradeMode(final SelfTradePrevention mode)
    {
        place("side=SELL&type=LIMIT&timeInForce=GTC&quantity=0.01&price=50000&selfTradePreventionMode=" + mode);
        assertEquals(mode, http.cluster.commands.get(0).newOrder().terms().selfTradePrevention());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "type=STOP_LOSS&quantity=1|-1102|stopPrice: required",
        "type=STOP_LOSS&stopPrice=1|-1102|quantity: required",
        "type=STOP_LOSS&quantity=1&stopPrice=1&price=1|-1106|price: a STOP_LOSS order takes none",
        "type=STOP_LOSS&quantity=1&stopPrice=1&timeInForce=GTC|-1106|timeInForce: a STOP_LOSS order takes none",
        "type=TAKE_PROFIT&quantity=1&stopPrice=1&icebergQty=1|-1106|icebergQty: a TAKE_PROFIT order takes none",
        "type=TAKE_PROFIT&quantity=1&stopPrice=1&goodTillDate=1|-1106|goodTillDate: a TAKE_PROFIT order takes none",
        "type=TAKE_PROFIT&quoteOrderQty=1&stopPrice=1|-1106|quoteOrderQty: a TAKE_PROFIT SELL goes by quantity",
        "type=STOP_LOSS_LIMIT&quantity=1&price=1&stopPrice=1|-1102|timeInForce: required",
        "type=STOP_LOSS_LIMIT&timeInForce=GTC&price=1&stopPrice=1|-1102|quantity: required",
        "type=STOP_LOSS_LIMIT&timeInForce=GTC&quantity=1&stopPrice=1|-1102|price: required",
        "type=STOP_LOSS_LIMIT&timeInForce=GTC&quantity=1&price=1|-1102|stopPrice: required",
        "type=TAKE_PROFIT_LIMIT&timeInForce=IOC&quantity=1&price=1&stopPrice=1&icebergQty=0.1|-1106|icebergQty: only",
        "type=TAKE_PROFIT_LIMIT&timeInForce=GTC&quantity=1&price=1&stopPrice=1&quoteOrderQty=1|-1106|quoteOrder",
        "type=TAKE_PROFIT_LIMIT&timeInForce=GTC&quantity=1&price=1&stopPrice=0.001|-1013|stopPrice: 0.001 is not",
        "type=LIMIT&timeInForce=GTD&quantity=1&price=1|-1102|goodTillDate: required",
        "type=LIMIT&timeInForce=GTC&quantity=1&price=1&goodTillDate=1|-1106|goodTillDate: only with timeInForce GTD",
        "type=LIMIT&timeInForce=GTD&quantity=1&price=1&goodTillDate=0|-1130|goodTillDate: must be 1 to",
        "type=LIMIT&timeInForce=GTD&quantity=1&price=1&goodTillDate=tomorrow|-1100|goodTillDate: must match",
        "type=LIMIT&timeInForce=IOC&quantity=1&price=1&icebergQty=0.1|-1106|icebergQty: only with timeInForce GTC",
        "type=LIMIT&timeInForce=GTC&quantity=1&price=1&icebergQty=1|-1130|icebergQty: must be more than 0 and less",
        "type=LIMIT&timeInForce=GTC&quantity=1&price=1&icebergQty=0|-1130|icebergQty: must be more than 0 and less",
        "type=LIMIT&timeInForce=GTC&quantity=1&price=1&quoteOrderQty=1|-1106|quoteOrderQty: only an order without",
        "type=LIMIT&timeInForce=GTC&quantity=1&price=1&stopPrice=1|-1106|stopPrice: only a STOP_LOSS or TAKE_PROFIT",
        "type=LIMIT&timeInForce=GTC&quantity=1&price=1&trailingDelta=10|-1106|trailingDelta: only a STOP_LOSS or",
        "type=LIMIT_MAKER&timeInForce=GTC&quantity=1&price=1|-1106|timeInForce: a LIMIT_MAKER order stands",
        "type=LIMIT_MAKER&goodTillDate=1&quantity=1&price=1|-1106|goodTillDate: only with timeInForce GTD",
        "type=MARKET&quantity=1&stopPrice=1|-1106|stopPrice: a MARKET order takes none",
        "type=MARKET&quantity=1&trailingDelta=10|-1106|trailingDelta: a MARKET order takes none",
        "type=MARKET&quantity=1&icebergQty=1|-1106|icebergQty: a MARKET order takes none",
        "type=MARKET&quantity=1&goodTillDate=1|-1106|goodTillDate: a MARKET order takes none",
        "type=MARKET|-1102|quantity: required",
        "type=STOP_LOSS&quantity=1&trailingDelta=9|-1013|trailingDelta: 9 is not within 10 to 2000",
        "type=STOP_LOSS&quantity=1&trailingDelta=2001|-1013|trailingDelta: 2001 is not within 10 to 2000",
        "type=STOP_LOSS_LIMIT&timeInForce=GTD&goodTillDate=1900000000000&quantity=1&price=1&trailingDelta=10|-1106" +
            "|goodTillDate: an order with trailingDelta takes none",
        "type=TRAILING|-1116|type: must be one of [LIMIT, LIMIT_MAKER, MARKET, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT"
    })
    void shouldNameTheFieldAndTheRuleThatItBreaks(final String terms, final int code, final String detail)
    {
        final HttpResponse<String> response = place("side=SELL&" + terms);
        assertError(400, code, response);
        assertTrue(response.body().contains("\"detail\":\"" + detail), response.body());
        assertTrue(http.cluster.commands.isEmpty());
    }

    @Test
    void shouldRefuseABuyByBothQuantities()
    {
        assertError(400, -1106, place("side=BUY&type=STOP_LOSS&quantity=1&quoteOrderQty=1&stopPrice=1"));
    }

    @Test
    void shouldTellLittleOfAnOrderThatWaitsUnlessAsked()
    {
        final String terms = "side=SELL&type=STOP_LOSS&quantity=0.01&stopPrice=51000";
        assertTrue(!place(terms).body().contains("status"));
        assertTrue(place(terms + "&newOrderRespType=RESULT").body().contains("\"status\":\"NEW\""));
    }

    @Test
    void shouldTellAllTermsOfAnOrderInTheModel()
    {
        http.cluster.script
            .waiting(1, HttpFixture.ALICE, Side.SELL, OrderType.STOP_LOSS_LIMIT, TimeInForce.GTC, PRICE, QUANTITY, STOP)
            .iceberg(2, HttpFixture.ALICE, Side.SELL, PRICE, QUANTITY, 2_000)
            .waiting(3, HttpFixture.ALICE, Side.SELL, OrderType.STOP_LOSS, TimeInForce.GTC, NONE, QUANTITY, STOP);
        final String waiting = http.signed("GET", "/api/v3/order", "symbol=BTCUSDT&orderId=1", http.alice).body();
        for (final String field : new String[]{"\"status\":\"NEW\"", "\"type\":\"STOP_LOSS_LIMIT\"",
            "\"stopPrice\":\"51000.00\"", "\"icebergQty\":\"0.000000\"", "\"isWorking\":false", "\"workingTime\":-1"})
        {
            assertTrue(waiting.contains(field), field + " in " + waiting);
        }
        final String iceberg = http.signed("GET", "/api/v3/order", "symbol=BTCUSDT&orderId=2", http.alice).body();
        for (final String field : new String[]{"\"icebergQty\":\"0.002000\"", "\"goodTillDate\":1900000000000",
            "\"stopPrice\":\"0.00\"", "\"isWorking\":true"})
        {
            assertTrue(iceberg.contains(field), field + " in " + iceberg);
        }
        http.cluster.script.triggered(1, HttpFixture.ALICE, Side.SELL, OrderType.STOP_LOSS_LIMIT);
        final String triggered = http.signed("GET", "/api/v3/order", "symbol=BTCUSDT&orderId=1", http.alice).body();
        assertTrue(triggered.contains("\"isWorking\":true") &&
            triggered.contains("\"workingTime\":" + (http.cluster.script.timeMs() - 1)), triggered);
        final String open = http.signed("GET", "/api/v3/openOrders", "symbol=BTCUSDT", http.alice).body();
        assertTrue(open.contains("\"orderId\":3,") && open.contains("\"price\":\"0.00\""), open);
    }

    @Test
    void shouldSayWhatTheClusterSaysOfAStopPriceThatIsReached()
    {
        http.cluster.answer = (command) -> OrderRoutesTest.rejected(
            io.lockstep.sbe.common.RejectCode.STOP_WOULD_TRIGGER);
        final HttpResponse<String> response = place("side=SELL&type=STOP_LOSS&quantity=0.01&stopPrice=51000");
        assertError(400, -2010, response);
        assertTrue(response.body().contains("Order would trigger immediately."));
        http.cluster.answer = (command) -> Outcome.of(Outcome.Kind.UNKNOWN, null);
        assertError(503, -1007, place("side=SELL&type=STOP_LOSS&quantity=0.01&stopPrice=51000"));
    }
}
