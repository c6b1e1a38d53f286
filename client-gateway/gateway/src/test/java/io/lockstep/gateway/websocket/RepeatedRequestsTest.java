package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import static io.lockstep.gateway.websocket.RealExchange.ADMIN;
import static io.lockstep.gateway.websocket.RealExchange.ALICE;
import static io.lockstep.gateway.websocket.RealExchange.ALICES_BOT;
import static io.lockstep.gateway.websocket.RealExchange.BOB;
import static io.lockstep.gateway.websocket.RealExchange.CASHIER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Duplicates, retries and reused ids on three real nodes. Each duplicate goes to a different gateway. */
@Tag("system")
class RepeatedRequestsTest
{
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String BUY = "side=BUY&type=LIMIT&timeInForce=GTC&price=100&quantity=";
    private static final String SELL = "side=SELL&type=LIMIT&timeInForce=GTC&price=100&quantity=";

    @TempDir
    private static Path directory;
    private static RealExchange shared;
    private static long lastTimeMs;

    private RealExchange exchange = shared;
    private long clockOffsetMs;

    @BeforeAll
    static void start() throws IOException
    {
        shared = new RealExchange(directory);
    }

    @AfterAll
    static void stop()
    {
        shared.close();
    }

    @AfterEach
    void clearBook()
    {
        exchange = shared;
        trade(ALICE, "DELETE", "openOrders", "").send();
        trade(BOB, "DELETE", "openOrders", "").send();
    }

    /** Signed once, so every sending has the same bytes. */
    private final class Request
    {
        private final NewKey key;
        private final String method;
        private final String path;
        private final String query;
        private final long timeMs;

        private Request(final NewKey key, final String method, final String path, final String query)
        {
            this.key = key;
            this.method = method;
            this.path = path;
            this.query = query;
            lastTimeMs = Math.max(lastTimeMs + 1, System.currentTimeMillis());
            timeMs = lastTimeMs + clockOffsetMs;
        }

        JsonNode send()
        {
            return send(exchange.tradingPort(), 200);
        }

        JsonNode copy()
        {
            return send(exchange.listeningPort(), 200);
        }

        JsonNode send(final int port, final int status)
        {
            final HttpResponse<String> response = exchange.signed(port, method, path, query, key, timeMs);
            assertEquals(status, response.statusCode(), response.body());
            return parse(response.body());
        }

        int rejectCode()
        {
            return send(exchange.tradingPort(), 400).get("code").asInt();
        }
    }

    private static JsonNode parse(final String json)
    {
        try
        {
            return JSON.readTree(json);
        }
        catch (final JacksonException ex)
        {
            throw new AssertionError(json, ex);
        }
    }

    private Request trade(final NewKey key, final String method, final String route, final String query)
    {
        return new Request(key, method, "/api/v3/" + route, "symbol=BTCUSDT" + (query.isEmpty() ? "" : '&' + query));
    }

    private Request order(final NewKey key, final String query)
    {
        return trade(key, "POST", "order", query);
    }

    private Request cancel(final String id)
    {
        return trade(ALICE, "DELETE", "order", "origClientOrderId=" + id);
    }

    private Request money(final String route, final String query)
    {
        return new Request(CASHIER, "POST", "/api/v1/" + route, "user_id=1001&" + query);
    }

    private List<String> openOrders()
    {
        return trade(ALICE, "GET", "openOrders", "").send().findValuesAsString("clientOrderId");
    }

    private static void assertRepeats(final JsonNode first, final JsonNode repeat, final String... fields)
    {
        assertFalse(first.has("duplicate"), first::toString);
        assertTrue(repeat.path("duplicate").asBoolean(), repeat::toString);
        for (final String field : fields)
        {
            assertTrue(first.has(field), field);
            assertEquals(first.get(field), repeat.get(field), field);
        }
    }

    @Test
    void shouldNeverPayARejectedWithdrawal()
    {
        final String query = "request_id=w&asset=BTC&amount=5000000";
        final Request withdrawal = money("transfer_out", query);
        final String timed = query + "&request_time=" + (System.currentTimeMillis() - 1_000);
        assertEquals(-2010, withdrawal.rejectCode());
        assertEquals(-2010, money("transfer_out", timed).rejectCode());
        money("transfer_in", "request_id=d&asset=BTC&amount=5000000").send();

        assertEquals("INSUFFICIENT_BALANCE", withdrawal.send(exchange.listeningPort(), 400).get("reject").asString());
        assertEquals(-2010, money("transfer_out", timed).rejectCode(), "the same request_time");
        assertEquals(400, exchange.signed(
            exchange.tradingPort(), "POST", "/api/v1/user/transfer_out", withdrawal.query, CASHIER, withdrawal.timeMs)
            .statusCode(), "the same bytes at the route's alias");
        assertFalse(money("transfer_out", query).send().get("duplicate").asBoolean(), "a new request");
    }

    @Test
    void shouldSayThatARetryIsARepeatAndKeepItsTimes()
    {
        order(BOB, SELL + 2).send();
        final String query = "side=BUY&type=MARKET&quantity=1&newClientOrderId=retry";
        final JsonNode first = order(ALICE, query).send();

        assertRepeats(first, order(ALICE, query).send(), "orderId", "transactTime", "workingTime", "fills");
    }

    @Test
    void shouldFreeTheIdOfAClosedOrderForAKeyWithBinancesRule()
    {
        final String query = BUY + "1&newClientOrderId=first-buy";
        final Request request = order(ALICES_BOT, query);
        final JsonNode first = request.send();
        final Request whileOpen = order(ALICES_BOT, query);
        assertEquals(-2010, whileOpen.rejectCode());
        order(BOB, SELL + 1).send();

        assertEquals(-2010, whileOpen.rejectCode(), "a copy of the rejected request");
        final JsonNode second = order(ALICES_BOT, query).send();
        assertNotEquals(first.get("orderId"), second.get("orderId"));
        assertFalse(second.has("duplicate"));
        assertRepeats(first, request.copy(), "orderId", "transactTime");
        assertEquals(List.of("first-buy"), openOrders());
    }

    @Test
    void shouldTreatTheIdOfAFilledListByTheKeysRule()
    {
        final String query = "listClientOrderId=exit&side=BUY&quantity=1&belowType=LIMIT_MAKER&belowPrice=99" +
            "&aboveType=STOP_LOSS&aboveStopPrice=";
        final JsonNode first = trade(ALICE, "POST", "orderList/oco", query + 200).send();
        order(BOB, "side=SELL&type=MARKET&quantity=1").send();

        assertRepeats(
            first, trade(ALICE, "POST", "orderList/oco", query + 200).send(), "orderListId", "transactionTime");
        final Request anew = trade(ALICES_BOT, "POST", "orderList/oco", query.replace("99", "98") + 300);
        final JsonNode second = anew.send();
        assertNotEquals(first.get("orderListId"), second.get("orderListId"));
        assertRepeats(second, anew.copy(), "orderListId", "transactionTime");
    }

    @Test
    void shouldApplyACancelAndANewOrderWithOneIdOnce()
    {
        order(ALICE, "side=BUY&type=LIMIT&timeInForce=GTC&price=50&quantity=5&newClientOrderId=same").send();
        order(BOB, SELL + 4).send();
        final Request replace = trade(ALICE, "POST", "order/cancelReplace",
            BUY + "5&cancelReplaceMode=ALLOW_FAILURE&cancelOrigClientOrderId=same&newClientOrderId=same");
        final JsonNode first = replace.send();

        final JsonNode copy = replace.copy();

        assertRepeats(first.get("cancelResponse"), copy.get("cancelResponse"), "orderId", "transactTime");
        assertRepeats(first.get("newOrderResponse"), copy.get("newOrderResponse"), "orderId", "executedQty", "status");
    }

    @Test
    void shouldNotPlaceARenamedOrderAgain()
    {
        final Request request = order(ALICE, BUY + "5&newClientOrderId=before");
        final JsonNode first = request.send();
        final Request amend = trade(ALICE, "PUT", "order/amend/keepPriority",
            "orderId=" + first.get("orderId") + "&origClientOrderId=before&newQty=4&newClientOrderId=after");
        final JsonNode amended = amend.send();

        assertRepeats(first, request.copy(), "orderId", "transactTime");
        assertRepeats(amended, amend.copy(), "executionId", "transactTime");
        assertRepeats(amended, trade(ALICE, "PUT", "order/amend/keepPriority",
            "origClientOrderId=before&newQty=4&newClientOrderId=after").send(), "executionId", "transactTime");
        assertEquals(List.of("after"), openOrders());
    }

    @Test
    void shouldAnswerTheRetryOfAnAmendmentWithTheOriginalTime()
    {
        final JsonNode first = order(ALICE, BUY + "5&newClientOrderId=amended").send();
        final String query = "orderId=" + first.get("orderId") + "&newQty=4&newClientOrderId=renamed";
        final JsonNode amended = trade(ALICE, "PUT", "order/amend/keepPriority", query).send();
        order(ALICE, BUY + "1&newClientOrderId=between").send();
        final Request retry = trade(ALICE, "PUT", "order/amend/keepPriority", query);

        assertRepeats(amended, retry.send(), "executionId", "transactTime", "amendedOrder");
        assertRepeats(amended, retry.copy(), "executionId", "transactTime", "amendedOrder");
    }

    @ParameterizedTest
    @ValueSource(longs = {800, -30_000})
    void shouldTellALateRetryFromANewOrderWhateverTheClientsClock(final long offsetMs)
    {
        clockOffsetMs = offsetMs;
        final String id = "clock" + offsetMs;
        final String query = BUY + "1&newClientOrderId=" + id;
        final Request request = order(ALICE, query);
        final Request lateRetry = order(ALICE, query);
        final JsonNode first = request.send();
        final Request cancel = cancel(id);
        final JsonNode cancelled = cancel.send();

        assertRepeats(first, request.copy(), "orderId");
        assertRepeats(first, lateRetry.send(), "orderId");
        assertRepeats(first, lateRetry.copy(), "orderId");
        assertEquals(List.of(), openOrders());
        final Request reuse = order(ALICE, query);
        final JsonNode second = reuse.send();
        assertRepeats(second, reuse.copy(), "orderId");
        assertRepeats(cancelled, cancel.copy(), "orderId", "transactTime");
        assertEquals(List.of(id), openOrders());
    }

    @Test
    void shouldApplyOrdersWithoutIdsOnce()
    {
        final Request single = order(ALICE, BUY + 1);
        final String element = "{\"symbol\":\"BTCUSDT\",\"side\":\"BUY\",\"type\":\"LIMIT\",\"price\":\"1\"," +
            "\"quantity\":\"1\",\"timeInForce\":\"GTC\"}";
        final Request batch = new Request(ALICE, "POST", "/api/v3/batchOrders", batchOf(element, 2));

        assertRepeats(single.send(), single.copy(), "orderId", "clientOrderId");
        final JsonNode first = batch.send();
        assertRepeats(first.get(1), batch.copy().get(1), "orderId", "clientOrderId");
        assertEquals(3, openOrders().size());
    }

    private static String batchOf(final String element, final int count)
    {
        return "batchOrders=" + URLEncoder.encode(
            '[' + String.join(",", Collections.nCopies(count, element)) + ']', StandardCharsets.UTF_8);
    }

    @Test
    void shouldKeepTheVerdictOnACancelWithARestriction()
    {
        order(ALICE, BUY + "5&newClientOrderId=r").send();
        final String query = "origClientOrderId=r&cancelRestrictions=ONLY_PARTIALLY_FILLED";
        final Request early = trade(ALICE, "DELETE", "order", query);
        assertEquals(-2011, early.rejectCode());
        order(BOB, SELL + 1).send();

        assertEquals(-2011, early.rejectCode());
        final Request late = trade(ALICE, "DELETE", "order", query);
        assertRepeats(late.send(), late.copy(), "orderId", "transactTime");
        assertEquals(-2011, cancel("r").rejectCode(), "another request");
    }

    private void updateMarket(final String rules)
    {
        new Request(ADMIN, "POST", "/api/v1/admin/instrument-updates", "symbol=BTCUSDT&" + rules).send();
    }

    @Test
    void shouldKeepTheVerdictWhenAMarketsRulesChange()
    {
        final String pegged = BUY + "1&pegPriceType=PRIMARY_PEG&newClientOrderId=pegged";
        final String replace = BUY + "1&cancelReplaceMode=ALLOW_FAILURE&cancelOrigClientOrderId=";
        final String cancelOnly = "orderRateLimitExceededMode=CANCEL_ONLY&newClientOrderId=new&" + replace + "old2";
        final String list = "listClientOrderId=pegs&workingType=LIMIT&workingSide=BUY&workingTimeInForce=GTC" +
            "&workingQuantity=1&workingPrice=100&workingPegPriceType=PRIMARY_PEG&pendingType=LIMIT_MAKER" +
            "&pendingSide=SELL&pendingQuantity=1&pendingPrice=900";
        List.of("old1", "old2", "old3").forEach((id) -> order(ALICE, BUY + "1&newClientOrderId=" + id).send());
        final List<Request> applied = List.of(
            order(ALICE, pegged), trade(ALICE, "POST", "orderList/oto", list),
            trade(ALICE, "POST", "order/cancelReplace", cancelOnly),
            trade(ALICES_BOT, "POST", "order/cancelReplace", replace + "old1"));
        applied.forEach(Request::send);
        final List<String> open = openOrders();
        final List<Request> rejected = List.of(
            order(ALICE, pegged + 2), trade(ALICES_BOT, "POST", "order/cancelReplace", replace + "old3"));

        updateMarket("minNotional=500");
        try
        {
            applied.forEach((request) -> assertTrue(request.send().findPath("duplicate").asBoolean(), request.query));
            assertTrue(order(ALICE, pegged).send().get("duplicate").asBoolean(), "a retry");
            trade(ALICE, "POST", "orderList/oto", list).send();
            assertEquals("SUCCESS", trade(ALICE, "POST", "order/cancelReplace", cancelOnly)
                .send(exchange.tradingPort(), 409).at("/data/newOrderResult").asString());
            rejected.forEach((request) -> assertEquals(-1013, request.rejectCode()));
        }
        finally
        {
            updateMarket("minNotional=0");
        }
        rejected.forEach(Request::rejectCode);
        assertEquals(open, openOrders());
    }

    @Test
    void shouldCentreTheBandOfATestOrderAsTheCoreDoes()
    {
        order(ALICE, BUY + 1).send();
        order(BOB, SELL + 1).send();
        try
        {
            // The last price stays 100, although the coarser tick has no such price.
            updateMarket("tickSize=7&priceBandBps=1000");
            assertBand("91", "105", "112");
            updateMarket("tickSize=0.01&minPrice=0.01");
            assertBand("90", "110", "110.01");
            order(BOB, SELL + 1).send();
            assertBand("99", "121", "121.01");
        }
        finally
        {
            updateMarket("tickSize=0.01&minPrice=0.01&priceBandBps=0");
        }
    }

    private void assertBand(final String lowest, final String highest, final String beyond)
    {
        final String buy = "side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=";
        for (final String route : List.of("order/test", "order"))
        {
            trade(ALICE, "POST", route, buy + lowest).send();
            trade(ALICE, "POST", route, buy + highest).send();
            assertEquals(-1013, trade(ALICE, "POST", route, buy + beyond).rejectCode(), route);
        }
    }

    @Test
    void shouldApplyASignedWebSocketRequestOnce()
    {
        final String payload = "apiKey=alice&price=1&quantity=1&side=BUY&symbol=BTCUSDT&timeInForce=GTC&timestamp=" +
            System.currentTimeMillis() + "&type=LIMIT";
        final String params = (payload + "&signature=" + HttpFixture.sign(payload, ALICE))
            .replaceAll("(\\w+)=(\\w+)", "\"$1\":\"$2\"").replace('&', ',');
        try (SocketClient socket = new SocketClient(exchange.tradingPort(), "/ws-api/v3"))
        {
            final String rest = ",\"method\":\"order.place\",\"params\":{" + params + "}}";
            assertRepeats(
                parse(socket.ask("{\"id\":1" + rest)).get("result"),
                parse(socket.ask("{\"id\":2" + rest)).get("result"), "orderId");
        }
    }

    @Test
    void shouldAnswerARepeatedHoldWithThePresentState()
    {
        final String query = "request_id=h&asset=USDT&amount=10";
        final Request hold = money("withdraw_hold", query);
        final JsonNode first = hold.send();
        assertEquals("HELD", first.get("withdrawal_status").asString());
        assertEquals(10, first.get("frozen").asDouble());
        money("withdraw_release", "request_id=h").send();

        for (final JsonNode repeat : List.of(hold.copy(), money("withdraw_hold", query).send()))
        {
            assertEquals("RELEASED", repeat.get("withdrawal_status").asString());
            assertEquals(0, repeat.get("frozen").asDouble());
        }
    }

    @Test
    void shouldListMoreCancelledOrdersThanTheHistoryKeeps()
    {
        final String element = "{\"symbol\":\"BTCUSDT\",\"side\":\"BUY\",\"type\":\"LIMIT_MAKER\",\"price\":\"1\"," +
            "\"quantity\":\"1\"}";
        for (int i = 0; i < 101; i++)
        {
            new Request(ALICE, "POST", "/api/v3/batchOrders", batchOf(element, 20)).send();
        }

        final JsonNode cancelled = trade(ALICE, "DELETE", "openOrders", "").send();

        assertEquals(Collections.nCopies(2_020, "CANCELED"), cancelled.findValuesAsString("status"));
    }

    @Test
    void shouldNotCancelLaterOrdersByACopyOfCancelAll()
    {
        order(ALICE, BUY + "1&newClientOrderId=earlier").send();
        final Request all = trade(ALICE, "DELETE", "openOrders", "");
        final JsonNode first = all.send();
        order(ALICE, BUY + "1&newClientOrderId=later").send();

        assertRepeats(first.get(0), all.copy().get(0), "orderId", "transactTime");
        assertEquals(List.of("later"), openOrders());
    }

    @Test
    void shouldChangeAnApiKeyOnce()
    {
        final String path = "/api/v1/admin/api-keys";
        final Request create = new Request(ADMIN, "POST", path, "accountId=1002&permissions=READ");
        final JsonNode created = create.send();
        assertRepeats(created, create.send(), "apiKey");
        final String name = created.get("apiKey").asString();
        final Request rotate = new Request(ADMIN, "POST", path + "/rotation", "apiKey=" + name);
        final NewKey rotated = new NewKey(name, rotate.send().get("secret").asString());

        assertFalse(rotate.send().has("secret"));
        assertEquals(1002, new Request(rotated, "GET", "/api/v3/account", "").send().get("uid").asInt());
        final Request revoke = new Request(ADMIN, "DELETE", path, "apiKey=" + name);
        assertRepeats(revoke.send(), revoke.send(), "apiKey");
    }

    @Test
    void shouldServeAClusterWhoseFeatureLevelIsNotRaisedYet(@TempDir final Path other) throws IOException
    {
        try (RealExchange older = new RealExchange(other, 4))
        {
            exchange = older;
            final String query = BUY + "1&newClientOrderId=x";
            final JsonNode first = order(ALICE, query).send();
            assertRepeats(first, order(ALICE, query).send(), "orderId");
            assertEquals(-2011, trade(ALICE, "DELETE", "order",
                "origClientOrderId=x&cancelRestrictions=ONLY_PARTIALLY_FILLED").rejectCode());
            cancel("x").send();

            assertNotEquals(first.get("orderId"), order(ALICE, query).send().get("orderId"));
        }
    }

    /** Every value in these queries that is in lower case belongs to an enum. */
    @ParameterizedTest
    @CsvSource({
        "order, side=buy&type=limit&timeInForce=gtc&price=100&quantity=1&newClientOrderId=CASE1" +
            "&newOrderRespType=result&selfTradePreventionMode=expire_both",
        "order, side=Buy&type=Limit_Maker&pegPriceType=primary_peg&pegOffsetType=price_level&pegOffsetValue=0" +
            "&quantity=1&newClientOrderId=CASE2&newOrderRespType=full",
        "order/cancelReplace, side=buy&type=limit&timeInForce=gtc&price=99&quantity=1&newClientOrderId=CASE3" +
            "&cancelReplaceMode=stop_on_failure&cancelRestrictions=only_new&orderRateLimitExceededMode=do_nothing" +
            "&cancelOrigClientOrderId=RESTING",
        "orderList/otoco, workingType=limit&workingSide=buy&workingTimeInForce=gtc&workingPrice=100&workingQuantity=1" +
            "&pendingSide=sell&pendingQuantity=1&pendingAboveType=limit_maker&pendingAbovePrice=110" +
            "&pendingBelowType=stop_loss_limit&pendingBelowStopPrice=90&pendingBelowPrice=89" +
            "&pendingBelowTimeInForce=ioc&listClientOrderId=CASE4&workingClientOrderId=CASE5" +
            "&pendingAboveClientOrderId=CASE6&pendingBelowClientOrderId=CASE7",
    })
    void shouldTakeEnumsInAnyCaseAsTheSameOrder(final String route, final String query)
    {
        order(ALICE, BUY + "1&newClientOrderId=" + (query.contains("RESTING") ? "RESTING" : "r" + lastTimeMs)).send();
        final String upper =
            Pattern.compile("=\\w+").matcher(query).replaceAll((value) -> value.group().toUpperCase(Locale.ROOT));

        final JsonNode first = trade(ALICE, "POST", route, query).send();
        final List<String> open = openOrders();
        final JsonNode retry = trade(ALICE, "POST", route, upper).send();

        assertEquals("BUY", first.findValue("side").asString());
        assertEquals(first.findValues("orderId"), retry.findValues("orderId"));
        assertTrue(retry.findPath("duplicate").asBoolean(), retry::toString);
        assertEquals(open, openOrders());
    }

    @Test
    void shouldNotTakeOtherLettersThatUnicodeMapsToAnEnum()
    {
        assertEquals(-1117, order(ALICE, SELL.replace("SELL", "%C5%BFell") + 1).rejectCode());
    }
}
