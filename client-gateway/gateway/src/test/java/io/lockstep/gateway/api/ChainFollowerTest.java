package io.lockstep.gateway.api;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.fix.FixKey;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.RawFixClient;
import io.lockstep.gateway.fix.SessionFixture;
import io.lockstep.gateway.fix.SessionKind;
import io.lockstep.gateway.fix.order.OrderSessions;
import io.lockstep.gateway.fix.order.ReportPublisher;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.RestartedModel;
import io.lockstep.projection.OrderExtras;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.ChainRole;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static io.lockstep.gateway.api.HttpFixture.ALICE;
import static io.lockstep.gateway.api.HttpFixture.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The OrderID of a chain, where the read model has evicted the chain or has not seen all of it. */
class ChainFollowerTest
{
    private static final String ORDER = "/api/v3/order";
    private static final String BUSY = "\"code\":-1001";
    private static final String UNKNOWN = "\"reject\":\"UNKNOWN_ORDER\"";
    private static final String CLOSED = "\"reject\":\"ORDER_ALREADY_CLOSED\"";
    private static final String CANCELED = "\"status\":\"CANCELED\"";
    private static final String FILLED = "\"status\":\"FILLED\"";
    private static final String SELL = "55=BTCUSDT|54=2|60=20260101-00:00:00";
    private static final long PRICE = 5_000_000;
    private static final long QUANTITY = 10_000;
    /** One event can close two orders, so the core may have forgotten an order that was open so many events ago. */
    private static final long LONG_LAG = ExchangeLimits.MAX_CLOSED_ORDERS / 2;

    /** What the core remembers from feature level 9 on. */
    private final Map<Long, ChainRole> chainRoles = new HashMap<>();
    @TempDir
    private Path directory;
    private HttpFixture http;
    private EventScript script;

    private void launch(final boolean hasStore) throws IOException
    {
        http = HttpFixture.followingChains(directory, hasStore);
        script = http.cluster.script;
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldTakeTheEndOfAnEvictedChainFromTheStore(final boolean isKnownToCore) throws IOException
    {
        launch(true);
        fillChain(1);
        replaceWithoutChain(5);
        closeOrders(ReadModel.DEFAULT_MAX_CLOSED_ORDERS);
        http.store = http.everything();
        http.cluster.answer = isKnownToCore ? this::report : (command) -> reject(RejectCode.UNKNOWN_ORDER, 0);

        assertHas(query("1"), FILLED, "\"orderId\":3");
        assertHas(query("1&origClientOrderId=replacement-3"), FILLED);
        assertHas(http.signed("GET", "/api/v1/admin/order", "orderId=1", http.admin), FILLED);
        assertHas(query("1&origClientOrderId=other"), "\"code\":-2013");
        // These ids mean their own orders.
        assertHas(query("1&origClientOrderId=c1"), CANCELED, "\"orderId\":1");
        assertHas(query("2"), CANCELED, "\"orderId\":2");
        assertHas(query("5"), CANCELED, "\"orderId\":5");
        assertHas(http.signed("GET", "/api/v3/myTrades", "symbol=BTCUSDT&orderId=3", http.alice), "\"orderId\":3");
    }

    @Test
    void shouldAnswerTheStatusRequestOfFixForAnEvictedChain() throws IOException
    {
        launch(true);
        fillChain(1);
        closeOrders(ReadModel.DEFAULT_MAX_CLOSED_ORDERS);
        http.store = http.everything();
        http.cluster.answer = this::report;

        overFix(true, (client) -> client.send("H", "11=c1|37=1", SELL).next("8", "150=I", "39=2", "37=1"));
    }

    /** Order 3 has ended a chain, and order 100 is of none. Only from level 9 on does the core say so. */
    @ParameterizedTest
    @CsvSource({
        "8, evicted,  gone, j, 8",
        "8, reloaded, gone, j, 8",
        "8, released, kept, j, 8",
        "8, snapshot, kept, j, 8",
        "8, released, gone, j, j",
        "8, snapshot, gone, j, j",
        "8, snapshot, slow, j, j",
        "9, snapshot, gone, j, 8"})
    void shouldRejectTheStatusRequestForALastOrderWithoutTheFillsOfItsChain(
        final int level, final String past, final String events, final String ofLast, final String ofPlain)
        throws IOException
    {
        launch(false);
        fillChain(1);
        closeOrders(ReadModel.DEFAULT_MAX_CLOSED_ORDERS + 1);
        chainRoles.putAll(9 == level ? Map.of(3L, ChainRole.LATER, 100L, ChainRole.NONE) : Map.of());
        http.cluster.answer = this::report;
        switch (past)
        {
            case "reloaded" -> RestartedModel.reload(http.cluster.model);
            case "released" -> RestartedModel.reloadWithoutEvictedChains(http.cluster.model);
            case "snapshot" -> RestartedModel.restart(http.cluster.model, ALICE, 10_000);
            default -> assertEquals("evicted", past);
        }

        recordedEventsAre(events);

        overFix(true, (client) ->
        {
            client.send("H", "11=replacement-3|37=3", SELL).next(ofLast);
            client.send("H", "11=c100|37=100", SELL).next(ofPlain);
        });
    }

    /** Without one OrderID for a chain, the core's report of its last order lacks only the earlier fills. */
    @ParameterizedTest
    @CsvSource({"UNKNOWN, 0, 8", "UNKNOWN, 1000, j", "LATER, 0, 8", "AFTER_FILLS, 1000, j"})
    void shouldStateTheStatusOfALastOrderWhoseReportIsWhole(
        final ChainRole role, final long earlierFills, final String answer) throws IOException
    {
        launch(false);
        place(1);
        script.chained(2, ALICE, 1, earlierFills).replaced(2, 1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, QUANTITY)
            .closed(2, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 0);
        closeOrders(ReadModel.DEFAULT_MAX_CLOSED_ORDERS);
        chainRoles.put(2L, role);
        http.cluster.answer = this::report;

        overFix(false, (client) -> client.send("H", "11=replacement-2|37=2", SELL).next(answer));
    }

    @Test
    void shouldRejectAChangeOfAnOrderThatClosedBelowLevel9WithItsStatus() throws IOException
    {
        launch(false);
        fillChain(1);
        closeOrders(ReadModel.DEFAULT_MAX_CLOSED_ORDERS + 1);
        final Map<String, Long> ids = Map.of("c1", 1L, "replacement-3", 3L, "c100", 100L);
        http.cluster.answer = (command) -> command instanceof QueryOrder query ?
            report(null == query.clientOrderId() ? query :
                new QueryOrder(ALICE, 1, ids.get(query.clientOrderId()), null)) :
            reject(RejectCode.UNKNOWN_ORDER, 0);

        overFix(true, (client) ->
        {
            final String change = SELL + "|40=2|38=1|44=1|11=g";
            client.send("G", "41=replacement-3|37=1", change).next("9", "39=2", "102=0", "37=NONE");
            client.send("G", "41=replacement-3|37=100", change).next("9", "39=4", "37=100");
            client.send("G", "41=replacement-3", change).next("9", "39=2", "102=0", "37=NONE");
            client.send("G", "41=c100", change).next("9", "39=4", "102=0", "37=100");
            client.send("G", "41=c100|37=2", change).next("9", "39=8", "102=1");
            // Its own status is CANCELED, but its chain has filled.
            final long weight = http.gate.usedWeight(InetAddress.getLoopbackAddress()).count();
            client.send("G", "41=c1", change).next("9", "39=8", "102=1");
            assertEquals(weight + 1, http.gate.usedWeight(InetAddress.getLoopbackAddress()).count());
        });
    }

    private void overFix(final boolean keepsOrderId, final Consumer<RawFixClient> script) throws IOException
    {
        final ReportPublisher reports = new ReportPublisher();
        reports.onReady(http.cluster.model, 0);
        final OrderSessions sessions = new OrderSessions(http.cluster, http.gate, reports, null, false, keepsOrderId);
        try (SessionFixture fix = new SessionFixture(directory, http.gate, sessions::create);
            RawFixClient client = new RawFixClient(fix.port(SessionKind.ORDER_ENTRY), FixProfile.PLAIN))
        {
            script.accept(client.logOn(new FixKey(http.alice.key(), ALICE, "READ,TRADE", http.alice.secret(), null)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldStateNoStatusOfAnEvictedChainWithoutTheStore(final boolean hasStore) throws IOException
    {
        launch(hasStore);
        fillChain(1);
        replaceWithoutChain(5);
        closeOrders(ReadModel.DEFAULT_MAX_CLOSED_ORDERS);
        http.cluster.answer = this::report;

        assertHas(query("1"), "\"code\":-1127", "order 1 was replaced");
        assertEquals(404, http.signed("GET", "/api/v1/admin/order", "orderId=1", http.admin).statusCode());
        assertHas(cancel("1"), CLOSED, "order 1 was replaced before");
        assertHas(query("1&origClientOrderId=c1"), CANCELED);
        assertHas(query("5"), CANCELED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldStateNoStatusOfAChainThatEndedBeforeARestart(final boolean isFromFile) throws IOException
    {
        launch(false);
        fillChain(1);
        closeOrders(ReadModel.DEFAULT_MAX_CLOSED_ORDERS);
        http.cluster.answer = this::report;
        if (isFromFile)
        {
            RestartedModel.reload(http.cluster.model);
        }
        else
        {
            RestartedModel.restart(http.cluster.model, ALICE, 10_000);
        }

        assertHas(query("1"), "\"code\":-1127");
    }

    @Test
    void shouldRememberAcrossRestartsThatAnEvictedOrderBeganNoChain() throws IOException
    {
        launch(false);
        fillChain(1);
        replaceWithoutChain(5);
        closeOrders(ReadModel.DEFAULT_MAX_CLOSED_ORDERS);
        http.cluster.answer = this::report;

        for (int restart = 0; restart < 2; restart++)
        {
            RestartedModel.reload(http.cluster.model);
            assertHas(query("5"), CANCELED);
            assertHas(query("1"), "\"code\":-1127");
        }
    }

    @Test
    void shouldStateTheStatusOfAReplacedOrderThatIsOlderThanAnEvictedChain() throws IOException
    {
        launch(false);
        replaceWithoutChain(1);
        fillChain(5);
        closeOrders(ReadModel.DEFAULT_MAX_CLOSED_ORDERS);
        http.cluster.answer = this::report;

        for (int start = 0; start < 2; start++)
        {
            assertHas(query("1"), CANCELED);
            assertHas(query("5"), "\"code\":-1127");
            RestartedModel.reload(http.cluster.model);
        }
    }

    @Test
    void shouldStateNoStatusOfAChainThatAnEarlierReleaseHasEvicted() throws IOException
    {
        launch(false);
        fillChain(1);
        closeOrders(ReadModel.DEFAULT_MAX_CLOSED_ORDERS);
        http.cluster.answer = this::report;

        RestartedModel.reloadWithoutEvictedChains(http.cluster.model);
        assertHas(query("1"), "\"code\":-1127");
        RestartedModel.reload(http.cluster.model);
        assertHas(query("1"), "\"code\":-1127");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void shouldAskTheEventsWhetherAnOrderHasBegunAChainIfNothingElseKnows(
        final boolean hasStore, final boolean isFromFile) throws IOException
    {
        launch(hasStore);
        fillChain(1);
        replaceWithoutChain(5);
        closeOrders(ReadModel.DEFAULT_MAX_CLOSED_ORDERS);
        http.cluster.answer = this::report;
        assertHas(query("1"), "\"code\":-1127");

        if (isFromFile)
        {
            RestartedModel.reloadWithoutEvictedChains(http.cluster.model);
        }
        else
        {
            RestartedModel.restart(http.cluster.model, ALICE, 10_000);
        }

        assertHas(query("1"), "\"code\":-1127");
        assertHas(query("2"), CANCELED, "\"orderId\":2");
        assertHas(query("5"), CANCELED, "\"orderId\":5");
        recordedEventsAre("slow");
        assertHas(query("5"), BUSY);
        recordedEventsAre("gone");
        assertHas(query("5"), "\"code\":-1127");
        if (hasStore)
        {
            http.store = http.everything();
            assertHas(query("1"), FILLED, "\"orderId\":3");
            assertHas(query("5"), CANCELED, "\"orderId\":5");
        }
    }

    private void recordedEventsAre(final String state)
    {
        http.cluster.recordedEvents = switch (state)
        {
            case "gone" -> (role) -> CompletableFuture.completedFuture(ChainRole.UNKNOWN);
            case "slow" -> (role) -> CompletableFuture.failedFuture(ApiErrors.busy("reading"));
            default -> CompletableFuture::completedFuture;
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldTakeTheCoresWordOnAChainOfWhichTheModelKnowsNothing(final boolean hasStore) throws IOException
    {
        launch(hasStore);
        recordedEventsAre("gone");
        fillChain(1);
        replaceWithoutChain(5);
        chainRoles.putAll(Map.of(1L, ChainRole.FIRST, 2L, ChainRole.LATER, 5L, ChainRole.NONE));
        http.cluster.answer = this::report;
        RestartedModel.restart(http.cluster.model, ALICE, 10_000);

        assertHas(query("1"), "\"code\":-1127");
        assertHas(query("2"), CANCELED, "\"orderId\":2");
        assertHas(query("5"), CANCELED, "\"orderId\":5");
        if (hasStore)
        {
            http.store = http.everything();
            assertHas(query("1"), FILLED, "\"orderId\":3");
        }
    }

    @Test
    void shouldShowAnEvictedFirstOrderByBothItsIdsWhileItsChainIsRetained() throws IOException
    {
        launch(false);
        place(1);
        continueChain(2, 1);
        closeOrders(ReadModel.DEFAULT_MAX_CLOSED_ORDERS);
        http.cluster.answer = this::report;

        assertHas(query("1"), "\"status\":\"NEW\"");
        assertHas(query("1&origClientOrderId=c1"), CANCELED);
        assertHas(query("1&origClientOrderId=other"), "\"code\":-2013");
    }

    @Test
    void shouldPassOnTheRejectOfAnUnknownOrderWhileTheModelLags() throws IOException
    {
        launch(false);
        place(1);
        fillChain(2);
        http.cluster.isBehind = true;
        http.cluster.answer = (command) -> reject(RejectCode.UNKNOWN_ORDER, LONG_LAG - 1);

        for (final String id : List.of("999", "999&origClientOrderId=c", "999&cancelRestrictions=ONLY_NEW", "1", "2"))
        {
            assertHas(cancel(id), UNKNOWN);
        }
        assertHas(amend("999"), UNKNOWN);
    }

    @Test
    void shouldWaitForALaggingModelOnlyIfTheIdMayBeThatOfALiveChain() throws IOException
    {
        launch(false);
        place(1);
        continueChain(2, 1);
        replaceWithoutChain(4);
        script.limit(7, BOB, Side.SELL, TimeInForce.GTC, PRICE, QUANTITY, "bob");
        http.cluster.isBehind = true;

        http.cluster.answer = (command) -> reject(RejectCode.UNKNOWN_ORDER, 1);
        assertHas(cancel("1"), BUSY);

        http.cluster.answer = (command) -> reject(RejectCode.UNKNOWN_ORDER, LONG_LAG);
        Stream.of("1", "5", "8").forEach((id) -> assertHas(cancel(id), BUSY));
        Stream.of("2", "3", "4", "7").forEach((id) -> assertHas(cancel(id), UNKNOWN));

        http.cluster.answer = this::report;
        assertHas(cancel("4"), CLOSED);
        // The model is between the two events that replace an iceberg.
        script.more().closed(5, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.REPLACED, 0, 0, 0);
        assertHas(cancel("5"), BUSY);
    }

    @Test
    void shouldAskTheCoreWhyAnOrderHasClosedIfTheModelLags() throws IOException
    {
        launch(false);
        place(42);
        http.cluster.isBehind = true;
        for (final CloseReason reason : List.of(CloseReason.USER_REQUEST, CloseReason.REPLACED))
        {
            http.cluster.answer = (command) -> command instanceof QueryOrder ?
                closedOrder(42, "c42", OrderStatus.CANCELED, reason, false) :
                reject(RejectCode.ORDER_ALREADY_CLOSED, 1);
            assertHas(amend("42"), CloseReason.REPLACED == reason ? BUSY : CLOSED);
        }
    }

    private void place(final long orderId)
    {
        script.limit(orderId, ALICE, Side.SELL, TimeInForce.GTC, PRICE, QUANTITY, "c" + orderId);
    }

    private void continueChain(final long orderId, final long chainOrderId)
    {
        script.chained(orderId, ALICE, chainOrderId, 0)
            .replaced(orderId, orderId - 1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, QUANTITY);
    }

    /** Takes four ids: those of the chain's three orders, and that of the buyer. */
    private void fillChain(final long firstId)
    {
        place(firstId);
        continueChain(firstId + 1, firstId);
        continueChain(firstId + 2, firstId);
        script.limit(firstId + 3, BOB, Side.BUY, TimeInForce.GTC, PRICE, QUANTITY, "buy")
            .trade(1, firstId + 3, BOB, firstId + 2, ALICE, PRICE, QUANTITY, Side.BUY);
    }

    private void replaceWithoutChain(final long orderId)
    {
        place(orderId);
        script.replaced(orderId + 1, orderId, ALICE, Side.SELL, TimeInForce.GTC, PRICE, QUANTITY);
    }

    private void closeOrders(final int count)
    {
        for (long id = 100; id < 100 + count; id++)
        {
            place(id);
            script.closed(id, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 0);
        }
    }

    /** The core's answer to the query or the cancel of a closed order. */
    private Outcome report(final ClusterCommand command)
    {
        final OrderInfo order = http.cluster.everything.order(
            command instanceof CancelOrder cancel ? cancel.orderId() : ((QueryOrder)command).orderId());
        return closedOrder(
            order.orderId(), order.clientOrderId(), order.status(), order.closeReason(),
            command instanceof CancelOrder);
    }

    private Outcome closedOrder(
        final long orderId,
        final String clientOrderId,
        final OrderStatus status,
        final CloseReason reason,
        final boolean isDuplicate)
    {
        final long none = OrderInfo.NONE;
        final OrderReport order = new OrderReport(
            orderId, ALICE, 1, clientOrderId, PRICE, QUANTITY, none, none, none, none, 0, 0, status, reason, Side.SELL,
            OrderType.LIMIT, TimeInForce.GTC, null, 1, 1, 2, OrderInfo.NO_LIST, 0, OrderExtras.NONE,
            chainRoles.getOrDefault(orderId, ChainRole.UNKNOWN));
        return Outcome.ofOrder(order, List.of(), script.eventSeq(), Long.MAX_VALUE, isDuplicate);
    }

    private Outcome reject(final RejectCode code, final long eventsAhead)
    {
        return new Outcome(
            Outcome.Kind.REJECTED, code, null, script.eventSeq() + eventsAhead, Long.MAX_VALUE, null, List.of(), 0, 0,
            false, 0, 0, 0, false, null, 0, PayoutState.NONE);
    }

    private HttpResponse<String> query(final String ids)
    {
        return http.signed("GET", ORDER, "symbol=BTCUSDT&orderId=" + ids, http.alice);
    }

    private HttpResponse<String> cancel(final String ids)
    {
        return http.signed("DELETE", ORDER, "symbol=BTCUSDT&orderId=" + ids, http.alice);
    }

    private HttpResponse<String> amend(final String id)
    {
        final String query = "symbol=BTCUSDT&newQty=0.001&orderId=" + id;
        return http.signed("PUT", ORDER + "/amend/keepPriority", query, http.alice);
    }

    private static void assertHas(final HttpResponse<String> response, final String... parts)
    {
        final String body = response.body();
        Stream.of(parts).forEach((part) ->
            assertTrue(body.contains(part), part + " is not in " + body + " for " + response.uri().getQuery()));
    }
}
