package io.lockstep.gateway.websocket;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.json.JsonNodes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.lockstep.gateway.websocket.RealExchange.ADMIN;
import static io.lockstep.gateway.websocket.RealExchange.ALICE;
import static io.lockstep.gateway.websocket.RealExchange.ALICES_BOT;
import static io.lockstep.gateway.websocket.RealExchange.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Binance's order features on three real nodes, for keys with and without Binance's rule. Each test starts with an
 * empty book and a last price of 50,000. Orders and reports are checked against the OpenAPI and AsyncAPI documents.
 */
@Tag("system")
class BinanceOrdersTest
{
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private static final String BUY = "side=BUY&type=LIMIT&timeInForce=GTC&";
    private static final String SELL = "side=SELL&type=LIMIT&timeInForce=GTC&";
    private static final String STOP = "side=SELL&type=STOP_LOSS_LIMIT&timeInForce=GTC&stopPrice=40000&";
    private static final String OCO =
        "side=SELL&quantity=2&aboveType=LIMIT_MAKER&abovePrice=60000&belowType=STOP_LOSS&belowStopPrice=40000";
    private static final String WORKING =
        "workingType=LIMIT&workingSide=BUY&workingPrice=49000&workingQuantity=1&pendingSide=SELL&workingTimeInForce=";
    private static final String REPLACE = "cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=";

    @TempDir
    private static Path directory;
    private static RealExchange shared;
    private static long lastTimeMs;
    private static int lastAccountId = 2_000;

    private RealExchange exchange = shared;
    private final List<SocketClient> streams = new ArrayList<>();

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

    @BeforeEach
    void setLastPrice()
    {
        order(BOB, SELL + "price=50000&quantity=1");
        order(ALICE, BUY + "price=50000&quantity=1");
    }

    @AfterEach
    void clearBook()
    {
        exchange = shared;
        streams.forEach(SocketClient::close);
        send(ALICE, "DELETE openOrders", "", 200);
        send(BOB, "DELETE openOrders", "", 200);
    }

    @ParameterizedTest
    @CsvSource({
        "EXPIRE_TAKER, EXPIRED_IN_MATCH, 2, -, NEW, -",
        "EXPIRE_MAKER, NEW, -, 6, EXPIRED_IN_MATCH, 6",
        "EXPIRE_BOTH, EXPIRED_IN_MATCH, 2, 6, EXPIRED_IN_MATCH, 6",
        "DECREMENT, EXPIRED_IN_MATCH, 2, 2, NEW, 2",
        "TRANSFER, EXPIRED_IN_MATCH, 2, 2, NEW, 2"})
    void shouldReportAPreventedMatch(
        final String mode, final String status, final String takerLoss, final String makerLoss,
        final String makerStatus, final String makerTotal)
    {
        final String maker = id(order(ALICES_BOT, BUY + "price=49000&quantity=6"));
        final JsonNode taker = order(ALICES_BOT, SELL + "price=48000&quantity=2&selfTradePreventionMode=" + mode);
        final String matchId = taker.at("/preventedMatches/0/preventedMatchId").asString();
        final String match = "makerOrderId=" + maker + " price=49000 takerPreventedQuantity=" + takerLoss +
            " makerPreventedQuantity=" + makerLoss;

        assertHas("origQty=2 status=" + status + " preventedQuantity=" + takerLoss, taker);
        assertHas(match, taker.at("/preventedMatches/0"));
        assertHas("origQty=6 status=" + makerStatus + " preventedQuantity=" + makerTotal, query(ALICES_BOT, maker));
        for (final String by : List.of("orderId=" + maker, "orderId=" + id(taker), "preventedMatchId=" + matchId))
        {
            final JsonNode matches = send(ALICE, "GET myPreventedMatches", by, 200);
            assertEquals(1, matches.size());
            assertHas(match + " takerOrderId=" + id(taker), described("PreventedMatch", matches.get(0)));
        }
        assertEquals(0, send(BOB, "GET myPreventedMatches", "preventedMatchId=" + matchId, 200).size());
    }

    @ParameterizedTest
    @CsvSource({
        "quantity=1, EXPIRED_IN_MATCH, 0, 1",
        "quantity=3, FILLED, 1, 2",
        "quoteOrderQty=49000, EXPIRED_IN_MATCH, 0, 1",
        "quoteOrderQty=146000, FILLED, 1, 2"})
    void shouldDecrementAMarketOrder(
        final String size, final String status, final String executed, final String prevented)
    {
        order(ALICES_BOT, BUY + "price=49000&quantity=2");
        order(BOB, BUY + "price=48000&quantity=5");
        final JsonNode taker = order(ALICES_BOT, "side=SELL&type=MARKET&selfTradePreventionMode=DECREMENT&" + size);
        final String expected = "status=" + status + " executedQty=" + executed + " preventedQuantity=" + prevented;

        assertHas(expected, taker);
        assertHas(expected, query(ALICES_BOT, id(taker)));
        assertHas(
            "takerPreventedQuantity=" + prevented + " makerPreventedQuantity=" + prevented,
            taker.at("/preventedMatches/0"));
    }

    @Test
    void shouldCountADecrementByTheRuleOfTheKey()
    {
        final SocketClient binance = stream(ALICES_BOT);
        final SocketClient released = stream(ALICE);
        final String maker = id(order(ALICE, BUY + "price=49000&quantity=6"));
        final String decrement = SELL + "price=49000&selfTradePreventionMode=DECREMENT&quantity=";
        order(ALICE, decrement + 2);
        final String taker = id(order(ALICE, decrement + 1));

        assertHas("q=6 A=2 B=2", report(binance, "x=TRADE_PREVENTION i=" + maker));
        assertHas("q=6 A=3 B=1 pl=1 pL=49000 pY=49000 U=" + taker, report(binance, "x=TRADE_PREVENTION i=" + maker));
        assertHas("q=1 A=1 B=1 X=EXPIRED_IN_MATCH U=" + maker, report(binance, "x=TRADE_PREVENTION i=" + taker));
        assertHas("q=4 A=2", report(released, "x=TRADE_PREVENTION i=" + maker));
        assertHas("origQty=3 preventedQuantity=3", query(ALICE, maker));
        assertHas("qty=5 preventedQty=3", amend(ALICES_BOT, maker, "5").get("amendedOrder"));
        assertHas("origQty=2", query(ALICE, maker));
    }

    @Test
    void shouldGiveEveryExpiryItsReason()
    {
        final SocketClient stream = stream(ALICES_BOT);
        order(BOB, SELL + "price=50000&quantity=1");
        assertExpiry(stream, order(ALICE, "side=BUY&type=LIMIT&timeInForce=FOK&price=50000&quantity=2"),
            "UNFILLED_FOK_ORDER_EXPIRED");
        assertExpiry(stream, order(ALICE, "side=BUY&type=MARKET&quantity=2"), "INSUFFICIENT_LIQUIDITY");

        final JsonNode unfilled = list(ALICE, "oto", WORKING + "IOC&pendingType=MARKET&pendingQuantity=1");
        assertExpiry(stream, unfilled.at("/orderReports/0"), "UNFILLED_IOC_QUANTITY_EXPIRED");
        assertExpiry(stream, unfilled.at("/orderReports/1"), "OTO_PHASE_ONE_EXPIRED");

        final JsonNode pair = list(ALICE, "oco", OCO);
        order(BOB, BUY + "price=60000&quantity=1");
        assertExpiry(stream, query(ALICE, id(pair.at("/orders/1"))), "OCO_TRIGGER");
    }

    @Test
    void shouldSayWhyAPendingOrderWasRejected() throws IOException
    {
        final NewKey buyer = newBuyer();
        final SocketClient stream = stream(buyer, exchange.tradingPort());
        order(BOB, SELL + "price=50000&quantity=0.01");
        final JsonNode list = list(buyer, "otoco", example("otoco").replace("0.0099", "0.01"));

        assertHas("eR=REJECTED r=INSUFFICIENT_BALANCES", report(stream, "x=EXPIRED"));
        assertHas("eR=OCO_TRIGGER r=NONE", report(stream, "x=EXPIRED"));
        assertHas("listOrderStatus=REJECT", list);
    }

    @ParameterizedTest
    @CsvSource({"otoco, 0.0099", "opoco, 0.00998"})
    void shouldLeaveBothExitsOfTheDocumentedExampleOpen(final String route, final String quantity) throws IOException
    {
        final NewKey buyer = newBuyer();
        order(BOB, SELL + "price=50000&quantity=0.01");
        assertHas("contingencyType=OTO listOrderStatus=EXECUTING", list(buyer, route, example(route)));

        final JsonNode exits = send(buyer, "GET openOrders", "", 200);
        send(buyer, "DELETE openOrders", "", 200);
        assertEquals(2, exits.size());
        exits.forEach((exit) -> assertHas("status=NEW side=SELL origQty=" + quantity, exit));
    }

    @Test
    void shouldListTheStopLossFirstAndReportTheCancelsId()
    {
        final SocketClient binance = stream(ALICES_BOT);
        final SocketClient released = stream(ALICE);
        assertHas("type=LIMIT_MAKER", list(ALICE, "oco", OCO).at("/orderReports/0"));
        final JsonNode list = list(ALICES_BOT, "oco", OCO + "&belowClientOrderId=stop&belowStrategyId=5");
        assertHas("type=STOP_LOSS strategyId=5", list.at("/orderReports/0"));
        assertHas("clientOrderId=stop", list.at("/orders/0"));
        assertHas("c=stop", report(binance, "e=listStatus g=" + list.get("orderListId")).at("/O/0"));

        final JsonNode cancelled =
            send(ALICES_BOT, "DELETE orderList", "newClientOrderId=c1&orderListId=" + list.get("orderListId"), 200);
        assertHas("origClientOrderId=stop", cancelled.at("/orderReports/0"));
        assertHas("c=c1", report(binance, "x=CANCELED C=stop"));
        assertHas("c=stop", report(released, "x=CANCELED C=stop"));

        send(ALICES_BOT, "DELETE order", "newClientOrderId=c2&orderId=" + id(order(ALICE, rest("one"))), 200);
        assertHas("c=c2", report(binance, "x=CANCELED C=one"));
        send(ALICE, "POST order/cancelReplace",
            REPLACE + id(order(ALICE, rest("two"))) + "&cancelNewClientOrderId=c3&" + rest("three"), 200);
        assertHas("c=c3", report(binance, "x=CANCELED C=two"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        STOP + "price=39000&quantity=2&icebergQty=1", "side=BUY&type=MARKET&quantity=1",
        BUY + "price=41000&quantity=2&icebergQty=1", SELL + "price=70000&quantity=1", BUY + "price=41000&quantity=1"})
    void shouldReplaceAnyOrderByAnyOtherOnce(final String replacement)
    {
        order(BOB, SELL + "price=50000&quantity=10");
        for (final NewKey key : List.of(ALICE, ALICES_BOT))
        {
            for (final JsonNode old : List.of(
                order(key, BUY + "price=40000&quantity=1"), list(key, "oco", OCO).at("/orders/0"),
                order(key, "side=BUY&type=STOP_LOSS&stopPrice=60000&quantity=1")))
            {
                final long timeMs = nextTimeMs();
                final String mode = ALICE == key ? REPLACE.replace("STOP_ON", "ALLOW") : REPLACE;
                final String query = mode + id(old) + '&' + replacement;
                final JsonNode first = send(key, "POST order/cancelReplace", query, 200, timeMs);
                final JsonNode copy = send(key, "POST order/cancelReplace", query, 200, timeMs);

                assertHas("status=CANCELED", query(key, id(old)));
                assertEquals(id(described("ReplacedOrder", first).get("newOrderResponse")),
                    id(copy.get("newOrderResponse")));
                assertHas(replacement.replace("quantity", "origQty").replace('&', ' '),
                    query(key, id(first.get("newOrderResponse"))));
            }
        }
    }

    @Test
    void shouldKeepTheListOfAReleasedKeyWhoseReplacementFails()
    {
        final String leg = id(list(ALICE, "oco", OCO).at("/orders/0"));
        final String unaffordable = REPLACE + leg + '&' + SELL + "price=70000&quantity=9000";

        assertHas("code=-2022", send(ALICE, "POST order/cancelReplace", unaffordable, 400));
        assertEquals(2, send(ALICE, "GET openOrders", "", 200).size());
    }

    @Test
    void shouldReportEachHalfOfAFailedReplacement()
    {
        order(BOB, SELL + "price=50000&quantity=1");
        final String old = id(order(ALICES_BOT, rest("old")));
        final String taking = REPLACE + old + "&side=BUY&type=LIMIT_MAKER&price=50000&quantity=";
        assertHas("code=-1013", send(ALICES_BOT, "POST order/cancelReplace", taking + 200_000, 400));
        assertHas("code=-2022", send(ALICE, "POST order/cancelReplace", taking + 1, 400));
        assertHas("status=NEW", query(ALICE, old));

        assertHas("cancelResult=SUCCESS newOrderResult=FAILURE",
            send(ALICES_BOT, "POST order/cancelReplace", taking + 1, 409).get("data"));
        assertHas("cancelResult=FAILURE newOrderResult=NOT_ATTEMPTED newOrderResponse=null",
            send(ALICES_BOT, "POST order/cancelReplace", REPLACE + old + '&' + rest("new"), 400).get("data"));
        assertEquals(0, send(ALICE, "GET openOrders", "", 200).size());
    }

    @Test
    void shouldCancelBeyondTheOrderRateOnlyWhenAsked()
    {
        final NewKey buyer = newBuyer();
        admin("order-rates", "ordersPer10Seconds=0&ordersPerDay=2&accountId=" + lastAccountId);
        final String first = REPLACE + id(order(buyer, rest("a"))) + '&' + rest("c");
        final String second = REPLACE + id(order(buyer, rest("b"))) + '&' + rest("d");
        assertEquals(2, send(buyer, "GET openOrders", "", 200).size());

        assertHas("code=-1015", send(buyer, "POST order/cancelReplace", first, 429));
        final String cancelOnly = "&orderRateLimitExceededMode=CANCEL_ONLY";
        final JsonNode halfDone = send(buyer, "POST order/cancelReplace", first + cancelOnly, 429);
        assertHas("cancelResult=SUCCESS newOrderResult=FAILURE", halfDone.get("data"));
        assertHas("code=-1015", halfDone.at("/data/newOrderResponse"));
        assertHas("code=-2021", send(
            buyer, "POST order/cancelReplace", second.replace("STOP_ON", "ALLOW") + cancelOnly, 409));
        assertEquals(0, send(buyer, "GET openOrders", "", 200).size());
    }

    @Test
    void shouldReportWhatBinanceGeneratesAndExpires()
    {
        final NewKey buyer = newBuyer();
        final SocketClient stream = stream(buyer, exchange.tradingPort());
        final JsonNode cancelled = send(buyer, "DELETE order", "orderId=" + id(order(buyer, rest("a"))), 200);
        assertNotEquals("a", cancelled.get("clientOrderId").asString());
        assertHas("C=a c=" + cancelled.get("clientOrderId").asString(), report(stream, "x=CANCELED"));

        final String trailing = "side=BUY&type=STOP_LOSS&quantity=0.01&trailingDelta=100&newOrderRespType=RESULT";
        assertHas("trailingTime=-1", order(buyer, trailing + "&stopPrice=60000"));
        final JsonNode placed = order(buyer, trailing);
        assertHas("trailingTime=" + placed.get("transactTime"), placed);

        admin("account-updates", "cancelOrders=true&accountStatus=SUSPENDED&accountId=" + lastAccountId);
        assertExpiry(stream, query(buyer, id(placed)), "EXCHANGE_CANCELED");
    }

    @Test
    void shouldAmendAStopAndAList()
    {
        final SocketClient stream = stream(ALICES_BOT);
        final String stop = id(order(ALICES_BOT, STOP + "price=39000&quantity=2"));
        assertHas("qty=1 stopPrice=40000", amend(ALICES_BOT, stop, "1").get("amendedOrder"));
        assertTrue(send(ALICES_BOT, "PUT order/amend/keepPriority", "newQty=1&orderId=" + stop, 400)
            .get("msg").asString()
            .contains("would change no state"));

        final JsonNode pair = list(ALICES_BOT, "oco", OCO).get("orders");
        final JsonNode amended = amend(ALICES_BOT, id(pair.get(0)), "1&newClientOrderId=renamed");
        assertHas("qty=1 orderId=" + id(pair.get(0)), amended.get("amendedOrder"));
        assertHas("clientOrderId=renamed", amended.at("/listStatus/orders/0"));
        assertHas("origQty=1", query(ALICE, id(pair.get(1))));
        assertHas("c=renamed", report(stream, "l=UPDATED").at("/O/0"));

        final String paid = id(list(ALICE, "opo", WORKING + "GTC&pendingType=MARKET").at("/orders/1"));
        assertHas("code=-2038", send(ALICE, "PUT order/amend/keepPriority", "newQty=0.5&orderId=" + paid, 400));
    }

    @Test
    void shouldPegAndTagAnOrder()
    {
        final SocketClient stream = stream(ALICE);
        final String pegged = BUY + "quantity=1&pegPriceType=PRIMARY_PEG&strategyId=0&strategyType=1000001";
        assertTrue(send(ALICE, "POST order", pegged, 400).get("msg").asString().contains("too low for this pegged"));
        order(BOB, BUY + "price=49000&quantity=1");
        order(BOB, BUY + "price=48000&quantity=1");

        final JsonNode placed = order(ALICE, pegged + "&pegOffsetType=PRICE_LEVEL&pegOffsetValue=1&price=7");
        final String fields =
            "price=0 peggedPrice=48000 pegPriceType=PRIMARY_PEG pegOffsetValue=1 strategyId=0 strategyType=1000001";
        assertHas(fields, placed);
        assertHas(fields, query(ALICE, id(placed)));
        assertHas(fields, described("CancelledOrder", send(ALICE, "DELETE order", "orderId=" + id(placed), 200)));
        assertHas("p=0 gp=48000 gP=PRIMARY_PEG gOT=PRICE_LEVEL gOV=1 j=0 J=1000001", report(stream, "i=" + id(placed)));

        final String stop = id(order(ALICE, STOP.replace("40000", "49000") + "quantity=1&pegPriceType=MARKET_PEG"));
        assertHas("peggedPrice=-", query(ALICE, stop));
        order(ALICE, SELL + "price=49000&quantity=1");
        assertHas("peggedPrice=48000 status=FILLED", query(ALICE, stop));
    }

    /** As ccxt pages: it drops orders that were created before the start, and goes on after the newest. */
    @ParameterizedTest
    @ValueSource(ints = {1, 7})
    void shouldPageThroughOrdersThatChangedLater(final int changed)
    {
        final NewKey buyer = newBuyer();
        final List<String> placed = new ArrayList<>();
        long lastMs = 0;
        while (placed.size() < 13)
        {
            final JsonNode order = order(buyer, rest("o" + placed.size()));
            placed.add(id(order));
            lastMs = order.get("transactTime").asLong();
            // Paging by time needs distinct milliseconds.
            while (order(BOB, rest("tick" + nextTimeMs())).get("transactTime").asLong() == lastMs)
            {
                Thread.yield();
            }
        }
        placed.subList(0, changed).forEach((id) -> send(buyer, "DELETE order", "orderId=" + id, 200));

        final Set<String> found = new TreeSet<>();
        for (long since = 1, before = 0; since != before;)
        {
            before = since;
            for (final JsonNode order : send(buyer, "GET allOrders", "limit=5&startTime=" + before, 200))
            {
                if (order.get("time").asLong() >= before)
                {
                    found.add(id(order));
                    since = Math.max(since, order.get("time").asLong() + 1);
                }
            }
        }
        assertEquals(new TreeSet<>(placed), found);
        assertEquals(changed, send(buyer, "GET allOrders", "startTime=" + (lastMs + 1), 200).size());
        send(buyer, "DELETE openOrders", "", 200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "POST order|" + BUY + "price=1&quantity=1&strategyType=999999|-1130|-1134",
        "POST order|" + BUY + "price=1&quantity=1&icebergQty=2|-1130|-2010",
        "POST order|" + BUY + "price=1&quantity=1&newClientOrderId=|-1105|-1118",
        "POST order|" + BUY + "quantity=1&pegPriceType=BEST|-1210|-1210",
        "POST order|" + BUY + "quantity=1&pegPriceType=MARKET_PEG&pegOffsetType=BPS&pegOffsetValue=1|-1211|-1211",
        "POST order|" + BUY + "quantity=1&pegPriceType=MARKET_PEG&pegOffsetValue=1|-1128|-1128",
        "POST order|" + BUY + "quantity=1&pegPriceType=MARKET_PEG&price=99999999|-1013|-1013",
        "POST order|side=BUY&type=MARKET&quantity=1&pegPriceType=MARKET_PEG|-2010|-2010",
        "DELETE order|origClientOrderId=|-1105|-1119",
        "DELETE order|orderId=1&cancelRestrictions=ONLY_OLD|-1130|-1145",
        "GET order|orderId=2&origClientOrderId=other|-2013|-2039",
        "GET myPreventedMatches|orderId=2&preventedMatchId=1|-1128|-1128",
        "POST orderList/oco|side=SELL&quantity=1&aboveType=LIMIT&belowType=STOP_LOSS|-1130|-1158",
        "POST orderList/oco|side=BUY&quantity=1&aboveType=LIMIT_MAKER&belowType=STOP_LOSS|-1130|-1165",
        "POST orderList/oco|side=SELL&quantity=1&aboveType=TAKE_PROFIT&belowType=LIMIT_MAKER|-1130|-1166",
        "POST orderList/oco|side=SELL&quantity=1&aboveType=LIMIT_MAKER&belowType=LIMIT_MAKER|-1130|-1168",
        "POST orderList/oco|side=BUY&quantity=1&aboveType=STOP_LOSS&belowType=STOP_LOSS|-1130|-1196",
        "POST orderList/oco|side=SELL&quantity=1&aboveType=STOP_LOSS&belowType=STOP_LOSS|-1130|-1197",
        "POST orderList/oco|side=BUY&quantity=1&aboveType=TAKE_PROFIT&belowType=LIMIT_MAKER|-1130|-1198",
        "POST orderList/oco|side=SELL&quantity=1&aboveType=LIMIT_MAKER&belowType=TAKE_PROFIT|-1130|-1199",
        "POST orderList/oco|side=SELL&quantity=1&aboveType=LIMIT_MAKER&abovePrice=45000&belowType=STOP_LOSS" +
            "&belowStopPrice=40000|-2010|-2010",
        "POST orderList/oto|" + WORKING + "IOC&workingIcebergQty=0.5&pendingQuantity=1|-1106|-1160",
        "POST orderList/opo|workingSide=SELL&workingQuantity=1&pendingSide=SELL|-1222|-1222",
        "POST orderList/opoco|workingSide=BUY&workingQuantity=1&pendingSide=BUY|-1223|-1223",
        "POST orderList/opo|" + WORKING + "GTC&pendingQuantity=1|-1225|-1225"})
    void shouldKeepReleasedErrorCodesForOtherKeys(
        final String route, final String query, final int releasedCode, final int binanceCode)
    {
        assertHas("code=" + releasedCode, send(ALICE, route, query, 400));
        assertHas("code=" + binanceCode, send(ALICES_BOT, route, query, 400));
    }

    @Test
    void shouldDropTagsAndRejectNewOrderKindsBelowLevel6(@TempDir final Path other) throws IOException
    {
        try (RealExchange older = new RealExchange(other, 5))
        {
            exchange = older;
            final JsonNode tagged = order(ALICE, rest("a") + "&strategyId=7");
            assertHas("status=NEW strategyId=-", tagged);
            final JsonNode replaced = send(ALICE, "POST order/cancelReplace",
                REPLACE + id(tagged) + "&cancelNewClientOrderId=c&strategyId=7&" + rest("b"), 200);
            send(ALICE, "DELETE order", "newClientOrderId=c&orderId=" + id(replaced.get("newOrderResponse")), 200);

            for (final JsonNode error : List.of(
                send(ALICE, "POST order", BUY + "quantity=1&pegPriceType=PRIMARY_PEG&strategyId=7", 400),
                send(ALICE, "POST order", STOP + "price=39000&quantity=2&icebergQty=1", 400),
                send(ALICE, "POST orderList/opo", WORKING + "GTC&pendingType=MARKET", 400)))
            {
                assertTrue(error.get("detail").asString().contains("feature level 6"), error.toString());
            }
            final String decrement = "price=39000&quantity=2&selfTradePreventionMode=DECREMENT";
            final String kept = id(order(ALICE, rest("kept")));
            for (final JsonNode error : List.of(
                send(ALICE, "POST order", STOP + decrement, 400),
                send(ALICE, "POST order/test", STOP + decrement, 400),
                send(ALICE, "POST order/cancelReplace",
                    REPLACE + kept + "&orderRateLimitExceededMode=CANCEL_ONLY&" + STOP + decrement, 400)))
            {
                assertTrue(error.path("detail").asString().contains("feature level 8"), error.toString());
            }
            assertHas("status=NEW", send(ALICE, "GET order", "orderId=" + kept, 200));
        }
    }

    private static String rest(final String clientOrderId)
    {
        return BUY + "price=100&quantity=1&newClientOrderId=" + clientOrderId;
    }

    private static String example(final String route) throws IOException
    {
        final Matcher block = Pattern.compile("orderList/" + route + "\nsymbol=BTCUSDT&([^`]*)```")
            .matcher(Files.readString(Path.of("../../docs/api/http.md")));
        assertTrue(block.find(), route);

        return block.group(1).replace("\n", "");
    }

    /** A key with Binance's rule, of a new account that has no base asset. */
    private NewKey newBuyer()
    {
        admin("accounts", "accountId=" + ++lastAccountId);
        exchange.deposit("" + lastAccountId, "USDT", "10000", "first");
        final JsonNode key =
            admin("api-keys", "permissions=READ,TRADE&clientOrderIdRule=BINANCE&accountId=" + lastAccountId);

        return new NewKey(key.get("apiKey").asString(), key.get("secret").asString());
    }

    private JsonNode admin(final String route, final String query)
    {
        return body(200, exchange.signed(
            exchange.tradingPort(), "POST", "/api/v1/admin/" + route, query, ADMIN, nextTimeMs()));
    }

    private JsonNode order(final NewKey key, final String query)
    {
        return described("PlacedOrder", send(key, "POST order", query, 200));
    }

    private JsonNode list(final NewKey key, final String route, final String query)
    {
        return described("PlacedOrderList", send(key, "POST orderList/" + route, query, 200));
    }

    private JsonNode query(final NewKey key, final String orderId)
    {
        return described("Order", send(key, "GET order", "orderId=" + orderId, 200));
    }

    private JsonNode amend(final NewKey key, final String orderId, final String quantity)
    {
        return described(
            "AmendedOrder",
            send(key, "PUT order/amend/keepPriority", "orderId=" + orderId + "&newQty=" + quantity, 200));
    }

    private JsonNode send(final NewKey key, final String route, final String query, final int status)
    {
        return send(key, route, query, status, nextTimeMs());
    }

    private JsonNode send(final NewKey key, final String route, final String query, final int status, final long timeMs)
    {
        final String[] words = route.split(" ");

        return body(status, exchange.signed(
            exchange.tradingPort(), words[0], "/api/v3/" + words[1],
            "symbol=BTCUSDT" + (query.isEmpty() ? "" : '&' + query), key, timeMs));
    }

    private static long nextTimeMs()
    {
        lastTimeMs = Math.max(lastTimeMs + 1, System.currentTimeMillis());

        return lastTimeMs;
    }

    /** Reads at the gateway through which the tests do not trade. */
    private SocketClient stream(final NewKey key)
    {
        return stream(key, exchange.listeningPort());
    }

    private SocketClient stream(final NewKey key, final int port)
    {
        final SocketClient client = new SocketClient(port, "/ws-api/v3");
        final long timeMs = nextTimeMs();
        streams.add(client);
        assertHas("status=200", parse(client.ask(
            "{\"id\":1,\"method\":\"userDataStream.subscribe.signature\",\"params\":{\"apiKey\":\"" + key.key() +
            "\",\"timestamp\":" + timeMs + ",\"signature\":\"" +
            HttpFixture.sign("apiKey=" + key.key() + "&timestamp=" + timeMs, key) + "\"}}")));

        return client;
    }

    /** Skips to the next event with these fields. */
    private static JsonNode report(final SocketClient stream, final String fields)
    {
        JsonNode event = parse(stream.next()).get("event");
        while (!fields.equals(fieldsOf(fields, event)))
        {
            event = parse(stream.next()).get("event");
        }

        return described("asyncapi.json", event.get("e").asString(), event);
    }

    private static void assertExpiry(final SocketClient stream, final JsonNode order, final String reason)
    {
        assertHas("status=EXPIRED expiryReason=" + reason, order);
        assertHas("eR=" + reason, report(stream, "x=EXPIRED i=" + id(order)));
    }

    /** The fields are {@code name=value}. Decimals have no trailing zeros, and an absent field is {@code -}. */
    private static void assertHas(final String fields, final JsonNode json)
    {
        assertEquals(fields, fieldsOf(fields, json), json.toString());
    }

    private static String fieldsOf(final String wanted, final JsonNode json)
    {
        final List<String> found = new ArrayList<>();
        for (final String field : wanted.split(" "))
        {
            final String name = field.substring(0, field.indexOf('='));
            final String value = json.has(name) ? JsonNodes.text(json.get(name)) : "-";
            found.add(name + '=' +
                (value.matches("\\d+\\.\\d+") ? new BigDecimal(value).stripTrailingZeros().toPlainString() : value));
        }

        return String.join(" ", found);
    }

    private static String id(final JsonNode order)
    {
        return order.get("orderId").asString();
    }

    private static JsonNode described(final String schemaName, final JsonNode json)
    {
        return described("openapi.json", schemaName, json);
    }

    private static JsonNode described(final String document, final String schemaName, final JsonNode json)
    {
        try (InputStream text = HttpFixture.class.getResourceAsStream(document))
        {
            final ObjectNode schema = JSON.createObjectNode().put("$ref", "#/components/schemas/" + schemaName);
            schema.set("components", JSON.readTree(text).get("components"));
            assertEquals(List.of(), SCHEMAS.getSchema(schema).validate(json), json.toString());

            return json;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static JsonNode body(final int status, final HttpResponse<String> response)
    {
        assertEquals(status, response.statusCode(), response.body());

        return parse(response.body());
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
}
