package io.lockstep.gateway.api;

import io.lockstep.gateway.api.order.OrderRoutesTest;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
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

/** Every reject of an order names the limit and the value, in addition to Binance's message. */
class RejectDetailTest
{
    private static final String LIMIT = "side=SELL&type=LIMIT&timeInForce=GTC";
    private static final String BUY = "side=BUY&type=LIMIT&timeInForce=GTC&quantity=2&price=50000";

    @TempDir
    private Path directory;
    private HttpFixture http;

    /** A book around 50,000, 100 USDT and 1 BTC free; prices go by 0.05, quantities by 0.001, the band is 10 %. */
    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        http.cluster.script.strictInstrument(2, "ETH_USDT").in(2)
            .deposit(HttpFixture.ALICE, EventScript.USDT, 10_000_000_000L)
            .deposit(HttpFixture.ALICE, EventScript.BTC, 101_000_000L)
            .limit(1, HttpFixture.BOB, Side.SELL, TimeInForce.GTC, 5_000_000, 10_000, "b1")
            .limit(2, HttpFixture.ALICE, Side.BUY, TimeInForce.GTC, 5_000_000, 0, "a2")
            .trade(1, 2, HttpFixture.ALICE, 1, HttpFixture.BOB, 5_000_000, 0, Side.BUY)
            .limit(3, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, 5_100_000, 10_000, "a3");
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "-1013|PRICE_FILTER|price=0.05&quantity=1|price: 0.05 is below minPrice 1.00",
        "-1013|PRICE_FILTER|price=2000000&quantity=1|price: 2000000.00 is above maxPrice 1000000.00",
        "-1013|PRICE_FILTER|price=50000.01&quantity=1|price: 50000.01 is not a multiple of tickSize 0.05",
        "-1013|PRICE_FILTER|price=50000.001&quantity=1|price: 50000.001 is not a multiple of tickSize 0.05",
        "-1013|PERCENT_PRICE|price=55000.05&quantity=1|price: 55000.05 is more than 10.00 % from the last price " +
            "50000.00; allowed is 45000.00 to 55000.00",
        "-1013|PERCENT_PRICE|price=44999.95&quantity=1|price: 44999.95 is more than 10.00 % from the last price",
        "-1013|LOT_SIZE|price=50000&quantity=0.001|quantity: 0.001000 is below minQty 0.002000",
        "-1013|LOT_SIZE|price=50000&quantity=101|quantity: 101.000000 is above maxQty 100.000000",
        "-1013|LOT_SIZE|price=50000&quantity=1.0001|quantity: 1.000100 is not a multiple of stepSize 0.001000",
        "-1013|LOT_SIZE|price=50000&quantity=1.0000001|quantity: 1.0000001 is not a multiple of stepSize 0.001000",
        "-1013|ICEBERG_PARTS|price=50000&quantity=1&icebergQty=0.005|icebergQty: 0.005000 splits quantity 1.000000",
        "-1013|LOT_SIZE|price=50000&quantity=1&icebergQty=0.001|icebergQty: 0.001000 is below minQty 0.002000",
        "-1013|LOT_SIZE|price=50000&quantity=1&icebergQty=0.0205|icebergQty: 0.020500 is not a multiple of stepSize",
        "-1013|NOTIONAL|price=45000&quantity=0.002|price × quantity: 90 USDT is below minNotional 100.00000000",
        "-1013|NOTIONAL|price=50000&quantity=100|price × quantity: 5000000 USDT is above maxNotional 1000000.00000000"
    })
    void shouldApplyTheFiltersToTestOrders(
        final int code, final String filter, final String terms, final String detail)
    {
        final HttpResponse<String> response = http.signed(
            "POST", "/api/v3/order/test", "symbol=ETHUSDT&" + LIMIT + '&' + terms, http.alice);
        assertError(400, code, response);
        assertTrue(response.body().contains("\"msg\":\"Filter failure: " + filter + "\""), response.body());
        assertTrue(response.body().contains("\"detail\":\"" + detail), response.body());
        assertTrue(http.cluster.commands.isEmpty());
    }

    @Test
    void shouldPassATestOrderThatKeepsTheRules()
    {
        for (final String terms : List.of(
            LIMIT + "&price=55000&quantity=0.002", LIMIT + "&price=45000&quantity=1&icebergQty=0.01",
            "side=SELL&type=MARKET&quantity=1", "side=BUY&type=MARKET&quoteOrderQty=100",
            "side=SELL&type=STOP_LOSS&quantity=1&stopPrice=1000"))
        {
            final HttpResponse<String> response = http.signed(
                "POST", "/api/v3/order/test", "symbol=ETHUSDT&" + terms, http.alice);
            assertEquals("{}", response.body(), terms);
        }
        http.cluster.script.limit(4, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, 5_100_000, 10_000, "a4");
        final HttpResponse<String> full = http.signed(
            "POST", "/api/v3/order/test", "symbol=ETHUSDT&" + LIMIT + "&price=55000&quantity=1", http.alice);
        assertError(400, -1013, full);
        assertTrue(full.body().contains(
            "MAX_NUM_ORDERS\",\"detail\":\"the account has 2 open orders in ETHUSDT; maxNumOrders is 2\""),
            full.body());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "PRICE_NOT_ON_TICK|" + LIMIT + "&price=50000.01&quantity=1|price: 50000.01 is not a multiple of tickSize 0.05",
        "INVALID_QUANTITY|" + LIMIT + "&price=50000&quantity=101|quantity: 101.000000 is above maxQty 100.000000",
        "PRICE_OUTSIDE_BAND|" + LIMIT + "&price=50000&quantity=1|price: 50000.00 is more than 10.00 % from the last",
        "INSUFFICIENT_BALANCE|" + BUY + "|the order needs 100000 USDT, free is 100.00000000 USDT",
        "INSUFFICIENT_BALANCE|" + LIMIT + "&price=50000&quantity=7.5|the order needs 7.500000 BTC, free is 0.9999",
        "INSUFFICIENT_BALANCE|" + LIMIT + "&price=50000&quantity=0.5|the order needs 0.500000 BTC, which were not free",
        "INSUFFICIENT_BALANCE|side=BUY&type=MARKET&quantity=1|the order needs more USDT than the free 100.00000000",
        "INSUFFICIENT_BALANCE|side=BUY&type=STOP_LOSS&quantity=1&stopPrice=60000|the order needs 63000 USDT, free",
        "DUPLICATE_CLIENT_ORDER_ID|" + BUY + "&newClientOrderId=a3|newClientOrderId: a3 is taken by order 3",
        "WOULD_TAKE_LIQUIDITY|side=BUY&type=LIMIT_MAKER&quantity=1&price=51000|price: 51000.00 reaches the best ask " +
            "50000.00",
        "STOP_WOULD_TRIGGER|side=SELL&type=STOP_LOSS&quantity=1&stopPrice=50000|stopPrice: 50000.00 is reached by " +
            "the last price 50000.00",
        "NO_LIQUIDITY|side=SELL&type=MARKET&quantity=1|nobody buys in ETHUSDT",
        "BELOW_MIN_NOTIONAL|side=BUY&type=MARKET&quantity=0.002|the order is worth less than minNotional 100.00000000",
        "INVALID_EXPIRY|side=BUY&type=LIMIT&timeInForce=GTD&goodTillDate=1600000000000&quantity=1&price=50000" +
            "|goodTillDate: 1600000000000 is not after the exchange's time 17000",
        "INSTRUMENT_NOT_TRADING|" + BUY + "|symbol: the status of ETHUSDT is HALT",
        "ACCOUNT_NOT_ACTIVE|" + BUY + "|the status of account 1001 is CANCEL_ONLY",
        "STALE_REQUEST|" + BUY + "|it reached the exchange at 0"
    })
    void shouldSayWhyTheClusterRefused(final RejectCode reject, final String terms, final String detail)
    {
        http.cluster.script.status(InstrumentStatus.TRADING, InstrumentStatus.HALT)
            .accountChanged(HttpFixture.ALICE, 0, AccountStatus.CANCEL_ONLY);
        http.cluster.answer = (command) -> OrderRoutesTest.rejected(reject);
        final HttpResponse<String> response = http.signed(
            "POST", "/api/v3/order", "symbol=ETHUSDT&" + terms, http.alice);
        assertEquals(400, response.statusCode());
        assertTrue(response.body().contains("\"detail\":\"" + detail), response.body());
        assertTrue(response.body().endsWith("\"reject\":\"" + reject + "\"}"), response.body());
    }

    /** The numbers may be missing when the model is behind, but the reject is still reported. */
    @ParameterizedTest
    @EnumSource(value = RejectCode.class, names = {
        "PRICE_OUTSIDE_BAND", "INSUFFICIENT_BALANCE", "DUPLICATE_CLIENT_ORDER_ID", "TOO_MANY_OPEN_ORDERS",
        "INSTRUMENT_NOT_TRADING", "ACCOUNT_NOT_ACTIVE", "AMOUNT_OVERFLOW", "ABOVE_MAX_NOTIONAL", "UNKNOWN_ACCOUNT",
        "INVALID_COMBINATION", "WOULD_TAKE_LIQUIDITY"})
    void shouldExplainWithoutTheModel(final RejectCode reject)
    {
        http.cluster.answer = (command) ->
        {
            http.cluster.isBehind = true;
            return OrderRoutesTest.rejected(reject);
        };
        final HttpResponse<String> response = http.signed("POST", "/api/v3/order", "symbol=ETHUSDT&" + BUY, http.alice);
        assertEquals(400, response.statusCode());
        assertTrue(response.body().contains("\"detail\":\""), response.body());
        assertFalse(response.body().contains("null"), response.body());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "PUT|/api/v3/order/amend/keepPriority|orderId=3&newQty=5|AMEND_NOT_SMALLER" +
            "|newQty: 5.000000 must be less than the order's quantity 0.010000 and more than what is filled 0.000000",
        "PUT|/api/v3/order/amend/keepPriority|orderId=3&newQty=0.0001|QUANTITY_NOT_ON_LOT" +
            "|newQty: 0.000100 is not a multiple of stepSize 0.001000",
        "DELETE|/api/v3/order|orderId=77|UNKNOWN_ORDER|orderId: 77 is no order of this account in ETHUSDT",
        "DELETE|/api/v3/order|origClientOrderId=a2|ORDER_ALREADY_CLOSED|origClientOrderId: a2 has ended: FILLED",
        "GET|/api/v3/order|orderId=77|UNKNOWN_ORDER|orderId: 77 is no order of this account in ETHUSDT"
    })
    void shouldSayWhyAnOrderCannotBeChanged(
        final String method, final String path, final String terms, final RejectCode reject, final String detail)
    {
        http.cluster.answer = (command) -> OrderRoutesTest.rejected(reject);
        final HttpResponse<String> response = http.signed(method, path, "symbol=ETHUSDT&" + terms, http.alice);
        assertEquals(400, response.statusCode());
        assertTrue(response.body().contains("\"detail\":\"" + detail), response.body());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "INSUFFICIENT_BALANCE|account 1001: 500.00000000 USDT are needed, free is 100.00000000 USDT",
        "AMOUNT_OVERFLOW|with 500.00000000 USDT more, all accounts together would have more than any amount can be",
        "UNKNOWN_ACCOUNT|account 1001 does not exist",
        "ACCOUNT_NOT_ACTIVE|account 1001 is not ACTIVE, it is SUSPENDED",
        "DUPLICATE_TRANSFER_ID|the id r1 was used for another movement of money",
        "STALE_REQUEST|the request time may be seven days less a minute before the exchange's time 0 at most"
    })
    void shouldSayWhyMoneyWasNotMoved(final RejectCode reject, final String detail)
    {
        http.cluster.script.accountChanged(HttpFixture.ALICE, 0, AccountStatus.SUSPENDED);
        http.cluster.answer = (command) -> OrderRoutesTest.rejected(reject);
        final String body = http.json(
            "/api/v1/transfer_out", "{\"request_id\":\"r1\",\"user_id\":1001,\"asset\":\"USDT\",\"amount\":\"500\"}",
            http.cashier).body();
        assertTrue(body.contains("\"detail\":\"" + detail), body);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "DELETE|/api/v3/order|orderId=3&origClientOrderId=a2|-2011",
        "PUT|/api/v3/order/amend/keepPriority|orderId=3&origClientOrderId=a2&newQty=0.005|-2011",
        "GET|/api/v3/order|orderId=3&origClientOrderId=a2|-2013",
        "POST|/api/v3/order/cancelReplace|cancelOrderId=3&cancelOrigClientOrderId=a2&cancelReplaceMode=" +
            "STOP_ON_FAILURE&side=SELL&type=LIMIT&timeInForce=GTC&quantity=1&price=50000|-2022",
        "POST|/api/v1/order/cancel|order_id=3&cid=a2|-2011"
    })
    void shouldRefuseTwoIdsThatNameTwoOrders(
        final String method, final String path, final String terms, final int code)
    {
        http.cluster.answer = (command) -> OrderRoutesTest.applied(command, OrderStatus.NEW, 0, List.of());
        final String query = path.contains("v1") ? terms : "symbol=ETHUSDT&" + terms;
        final HttpResponse<String> response = http.signed(method, path, query, http.alice);
        assertError(400, code, response);
        assertTrue(response.body().contains("the ids name two orders: "), response.body());
        assertTrue(http.cluster.commands.stream().allMatch(
            (command) -> command instanceof QueryOrder));
    }

    @Test
    void shouldTakeTwoIdsThatNameOneOrder()
    {
        http.cluster.answer = (command) -> OrderRoutesTest.applied(command, OrderStatus.CANCELED, 0, List.of());
        final HttpResponse<String> response = http.signed(
            "DELETE", "/api/v3/order", "symbol=BTCUSDT&orderId=42&origClientOrderId=c1", http.alice);
        assertEquals(200, response.statusCode(), response.body());
        assertEquals(2, http.cluster.commands.size());
        assertEquals(200, http.signed(
            "GET", "/api/v3/order", "symbol=ETHUSDT&orderId=3&origClientOrderId=a3", http.alice).statusCode());
    }

    @Test
    void shouldTellTheTermsOfACancelledStopOrder()
    {
        http.cluster.script.waiting(
            42, HttpFixture.ALICE, Side.SELL, OrderType.STOP_LOSS, TimeInForce.GTC,
            OrderInfo.NONE, 10_000, 4_000_000);
        http.cluster.answer = (command) ->
        {
            http.cluster.script.closed(
                42, HttpFixture.ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST,
                0, 0, 1);
            return OrderRoutesTest.applied(command, OrderStatus.CANCELED, 0, List.of());
        };
        final String cancelled = http.signed(
            "DELETE", "/api/v3/order", "symbol=ETHUSDT&orderId=42", http.alice).body();
        assertTrue(cancelled.contains("\"type\":\"STOP_LOSS\"") && cancelled.contains("\"stopPrice\":\"40000.00\"") &&
            cancelled.contains("\"selfTradePreventionMode\":\"EXPIRE_TAKER\""), cancelled);
        final String queried = http.signed("GET", "/api/v3/order", "symbol=ETHUSDT&orderId=42", http.alice).body();
        assertTrue(queried.contains("\"isWorking\":false") && queried.contains("\"workingTime\":-1"), queried);
    }

    @Test
    void shouldCallAnOrderUnknownThatWasCancelledBefore()
    {
        http.cluster.answer = (command) ->
        {
            final Outcome done =
                OrderRoutesTest.applied(command, OrderStatus.CANCELED, 0, List.of());
            return Outcome.ofOrder(done.order(), List.of(), 10, 0, true);
        };
        final HttpResponse<String> response = http.signed(
            "DELETE", "/api/v3/order", "symbol=BTCUSDT&orderId=42", http.alice);
        assertError(400, -2011, response);
        assertTrue(response.body().contains("Unknown order sent.\",\"detail\":\"order 42 was cancelled before"),
            response.body());
    }
}
