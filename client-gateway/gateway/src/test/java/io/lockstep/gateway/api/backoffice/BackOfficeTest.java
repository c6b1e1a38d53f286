package io.lockstep.gateway.api.backoffice;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.api.WholeHistory;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.RestartedModel;
import io.lockstep.gateway.model.history.TrailCoverage;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.json.JsonNodes;
import io.lockstep.sbe.client.CancelOrderDecoder;
import io.lockstep.sbe.client.DepositDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.client.UpdateAccountDecoder;
import io.lockstep.sbe.client.WithdrawDecoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static io.lockstep.gateway.api.HttpFixture.ALICE;
import static io.lockstep.gateway.api.HttpFixture.BOB;
import static io.lockstep.gateway.model.EventScript.BTC;
import static io.lockstep.gateway.model.EventScript.USDT;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The back office's routes over HTTP, on a model that a script of events fills. */
class BackOfficeTest
{
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final long PRICE = 5_000_000;
    private static final String STAFF = "AbCdEfGh1234567890AbCdEfGh1234567890";

    @TempDir
    private Path directory;
    private HttpFixture http;
    private ApiKeyFile.NewKey support;
    private EventScript script;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        support = http.newSupportKey();
        script = http.cluster.script.deposit(ALICE, BTC, 900_000_000_000L).deposit(BOB, USDT, 900_000_000_000_000L);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private JsonNode ask(final String method, final String route, final String query, final int status)
    {
        final HttpResponse<String> response =
            http.signed(method, "/api/v1/admin/" + route, query, "GET".equals(method) ? support : http.admin);
        assertEquals(status, response.statusCode(), response.body());

        return assertDoesNotThrow(() -> MAPPER.readTree(response.body()));
    }

    private JsonNode get(final String route, final String query)
    {
        return ask("GET", route, query, 200);
    }

    /** Follows the cursors, and returns some fields of each item. Every page must be complete. */
    private List<String> all(final String route, final String query, final String... fields)
    {
        final List<String> items = new ArrayList<>();
        String cursor = "";
        while (null != cursor)
        {
            final JsonNode page = get(route, query + cursor);
            assertTrue(page.get("incomplete").isNull(), page.toString());
            items.addAll(texts(page.get("items"), fields));
            cursor = page.get("next").isNull() ? null : "&cursor=" + page.get("next").asString();
        }
        return items;
    }

    private static List<String> texts(final JsonNode items, final String... fields)
    {
        final List<String> texts = new ArrayList<>();
        items.forEach((item) -> texts.add(
            Stream.of(fields).map((field) -> JsonNodes.text(item.get(field))).collect(Collectors.joining(" "))));
        return texts;
    }

    private static List<String> downFrom(final long first)
    {
        return LongStream.range(0, first).mapToObj((i) -> Long.toString(first - i)).toList();
    }

    private void sell(final long orderId)
    {
        script.limit(orderId, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10_000, "a" + orderId);
    }

    private void cancel(final long orderId, final long filled)
    {
        script.closed(orderId, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, filled, 0, 1);
    }

    @Test
    void shouldFindACustomerByIdOrKey()
    {
        sell(1);
        script.money(BalanceReason.WITHDRAWAL_HOLD, ALICE, BTC, -5, 5, "w1");
        final JsonNode account = get("account", "apiKey=reader");
        assertEquals(account, get("account", "accountId=1001"));
        assertEquals(
            List.of("1001 ACTIVE 1 1"), texts(MAPPER.createArrayNode().add(account), "accountId", "accountStatus",
            "openOrders", "waitingWithdrawals"));
        assertEquals(
            List.of("BTC 8999.98999995 0.01000005"), texts(account.get("balances"), "asset", "available", "held"));
        assertEquals(
            "accountId: no account has the id 7", ask("GET", "account", "accountId=7", 404).get("detail").asString());
        ask("GET", "account", "apiKey=admin", 404);
        ask("GET", "account", "apiKey=read", 404);
    }

    @Test
    void shouldPageThroughAccountsAndReferenceData()
    {
        script.account(7).accountChanged(BOB, 2, AccountStatus.SUSPENDED).instrument(2, "ETH_USDT")
            .fees(2, 0, 1, 2).fees(2, 1, -3, 4).fees(0, 2, 5, 6);
        assertEquals(List.of("1", "1001", "1002", "7"), all("accounts", "limit=3", "accountId"));
        assertEquals(List.of("1002 2"), all("accounts", "limit=1&accountStatus=SUSPENDED", "accountId", "feeGroupId"));
        assertEquals(List.of("BTC 8", "USDT 8"), all("assets", "limit=1", "code", "scale"));
        assertEquals(List.of("BTC_USDT 0.01", "ETH_USDT 0.01"), all("instruments", "limit=1", "symbol", "tickSize"));
        assertEquals(
            List.of("0 BTC_USDT 1000", "0 ETH_USDT 5", "2 null 1", "2 BTC_USDT -3"),
            all("fees", "limit=1", "feeGroupId", "symbol", "makerFeePpm"));
        for (final String cursor : List.of("x", "1-", "1-2-3-4", "1-99999999999999-1", "1-1-999999"))
        {
            assertTrue(ask("GET", "orders", "accountId=1001&cursor=" + cursor, 400).toString().contains("cursor: "));
        }
    }

    @Test
    void shouldPageThroughOrdersAndFillsOfOneMillisecond()
    {
        final long timeMs = script.timeMs();
        for (long id = 1; id <= 20; id += 2)
        {
            script.at(timeMs + id / 12);
            sell(id);
            script.at(timeMs + id / 12).limit(id + 1, ALICE, Side.BUY, TimeInForce.GTC, PRICE, 10_000, "b" + id)
                .at(timeMs + id / 12).trade(id, id + 1, ALICE, id, ALICE, PRICE, 10_000, Side.BUY);
        }
        sell(21);
        assertEquals(downFrom(21), all("orders", "accountId=1001&limit=3", "orderId"));
        assertEquals(List.of("21 true"), all("orders", "accountId=1001&open=true", "orderId", "open"));
        assertEquals(downFrom(12), all("orders", "accountId=1001&limit=5&endTime=" + timeMs, "orderId"));
        final List<String> fills = all("fills", "accountId=1001&limit=3", "orderId");
        assertEquals(20, fills.size());
        assertEquals(Set.copyOf(downFrom(20)), Set.copyOf(fills));
    }

    @Test
    void shouldTakeEvictedOrdersFromTheStoreOrSayThatTheyAreMissing()
    {
        final int count = ReadModel.DEFAULT_MAX_CLOSED_ORDERS + 50;
        for (long id = 1; id <= count; id++)
        {
            sell(id);
            cancel(id, 0);
        }
        assertTrue(get("orders", "accountId=1001").get("incomplete").isNull());
        final JsonNode oldest = get("orders", "accountId=1001&endTime=" + (script.timeMs() - 2 * count + 119));
        assertEquals(10, oldest.get("items").size());
        assertEquals(
            "older orders may be missing: the CQL store cannot be reached", oldest.get("incomplete").asString());
        assertTrue(ask("GET", "order", "orderId=1", 404).toString().contains("the CQL store cannot be reached"));

        http.store = http.everything();
        assertEquals(downFrom(count), all("orders", "accountId=1001&limit=900", "orderId"));
        final JsonNode found = get("order", "orderId=1");
        assertEquals(List.of("ACCEPTED", "CLOSED"), texts(found.get("life"), "event"));
        assertEquals(found, get("order", "accountId=1001&clientOrderId=a1"));
        assertEquals(
            "orderId: no order of account 1002 has the id 1",
            ask("GET", "order", "accountId=1002&orderId=1", 404).get("detail").asString());
    }

    private void rename(final long orderId, final String oldId, final String newId)
    {
        script.renamed(orderId, ALICE, oldId, newId).reduced(orderId, ALICE, Side.SELL, 1, CloseReason.USER_REQUEST);
    }

    @Test
    void shouldFindAnOrderByEveryClientOrderIdThatItHasHad()
    {
        sell(1);
        rename(1, "a1", "second");
        rename(1, "second", "third");
        final JsonNode open = get("order", "orderId=1");
        for (final String id : List.of("a1", "second", "third"))
        {
            assertEquals(open, get("order", "accountId=1001&clientOrderId=" + id), id);
            ask("GET", "order", "accountId=1002&clientOrderId=" + id, 404);
        }

        cancel(1, 0);
        assertEquals("CANCELED", get("order", "accountId=1001&clientOrderId=a1").at("/order/status").asString());
        script.limit(2, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10_000, "a1");
        assertEquals(2, get("order", "accountId=1001&clientOrderId=a1").at("/order/orderId").asLong());
    }

    @Test
    void shouldAskTheStoreForAnEarlierClientOrderIdThatTheModelHasEvicted()
    {
        sell(1);
        rename(1, "a1", "renamed");
        script.limit(2, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10_000, "n0");
        for (int i = 0; i < 100_000; i++)
        {
            script.renamed(2, ALICE, "n" + i, "n" + (i + 1));
        }
        final String query = "accountId=1001&clientOrderId=a1";
        assertTrue(ask("GET", "order", query, 404).toString().contains("the CQL store cannot be reached"));

        http.store = http.everything();
        assertEquals("renamed", get("order", query).at("/order/clientOrderId").asString());
    }

    @Test
    void shouldShowAnOrdersLifeWithItsRejectsAndWhoCancelledIt()
    {
        script.rejected(ALICE, NewOrderDecoder.TEMPLATE_ID, RejectCode.INSUFFICIENT_BALANCE, "a1");
        final JsonNode rejected = get("order", "accountId=1001&clientOrderId=a1");
        assertTrue(rejected.get("order").isNull());
        assertEquals(List.of("NewOrder in BTC_USDT: INSUFFICIENT_BALANCE"), texts(rejected.get("life"), "detail"));
        ask("GET", "order", "accountId=1002&clientOrderId=a1", 404);

        sell(1);
        script.limit(2, BOB, Side.BUY, TimeInForce.GTC, PRICE, 4_000, "b")
            .trade(1, 2, BOB, 1, ALICE, PRICE, 4_000, Side.BUY)
            .reduced(1, ALICE, Side.SELL, 1_000, CloseReason.USER_REQUEST);
        final long cancelMs = script.timeMs();
        script.attributed(ALICE, CancelOrderDecoder.TEMPLATE_ID, STAFF, "ticket 17")
            .at(cancelMs).cancelRequested(1, ALICE).at(cancelMs);
        cancel(1, 4_000);
        final JsonNode found = get("order", "accountId=1001&clientOrderId=a1");
        assertEquals(
            List.of("REJECTED null null", "ACCEPTED 50000.00 0.010000", "FILL 50000.00 0.004000",
            "REDUCED null 0.009000", "CLOSED null null"), texts(found.get("life"), "event", "price", "quantity"));
        assertEquals("CANCELED by AbCdEfGh... with CancelOrder: ticket 17", found.at("/life/4/detail").asString());
        assertTrue(found.get("incomplete").asString().startsWith("changes of price may be missing"));
        assertEquals(found.get("order"), get("order", "orderId=1").get("order"));
    }

    @Test
    void shouldListMovementsAndTheWithdrawalsThatWait()
    {
        script.money(BalanceReason.WITHDRAWAL_HOLD, ALICE, BTC, -5, 5, "w1")
            .money(BalanceReason.WITHDRAWAL_HOLD, BOB, USDT, -6, 6, "w1")
            .money(BalanceReason.WITHDRAWAL_HOLD, ALICE, BTC, -7, 7, "w2")
            .money(BalanceReason.WITHDRAWAL_HOLD, ALICE, BTC, -8, 8, "w3")
            .money(BalanceReason.WITHDRAWAL_RELEASE, ALICE, BTC, 5, -5, "w1")
            .money(BalanceReason.ADJUSTMENT, ALICE, BTC, -9, 0, "fix");
        assertEquals(
            List.of("1002 w1 0.00000006", "1001 w2 0.00000007", "1001 w3 0.00000008"),
            all("withdrawals", "limit=2", "accountId", "transferId", "amount"));
        assertEquals(List.of("w2", "w3"), all("withdrawals", "limit=1&accountId=1001", "transferId"));
        assertEquals(
            List.of("ADJUSTMENT -0.00000009 DONE", "WITHDRAWAL -0.00000008 HELD", "WITHDRAWAL -0.00000007 HELD",
            "WITHDRAWAL -0.00000005 RELEASED", "DEPOSIT 9000.00000000 DONE"),
            all("movements", "accountId=1001&limit=2", "kind", "amount", "status"));
        assertEquals(List.of(), all("movements", "accountId=1001&asset=USDT", "kind"));
    }

    @Test
    void shouldFilterTheAuditTrailAndMaskKeysForSupport()
    {
        final long startMs = script.timeMs();
        script.attributed(BOB, UpdateAccountDecoder.TEMPLATE_ID, STAFF, "fraud \"17\"\n\u00fc")
            .accountChanged(BOB, 0, AccountStatus.SUSPENDED)
            .attributed(ALICE, WithdrawDecoder.TEMPLATE_ID, "cashier", "")
            .rejected(ALICE, WithdrawDecoder.TEMPLATE_ID, RejectCode.INSUFFICIENT_BALANCE, "w")
            .rejected(ALICE, NewOrderDecoder.TEMPLATE_ID, RejectCode.INSUFFICIENT_BALANCE, "own");
        final String[] fields = {"requestedBy", "command", "reason", "reject"};
        final String freeze = "AbCdEfGh... UpdateAccount fraud \"17\"\n\u00fc null";
        assertEquals(
            List.of("cas... Withdraw null INSUFFICIENT_BALANCE", freeze),
            all("audit", "limit=1&startTime=" + startMs, fields));
        for (final String filter : List.of("command=UpdateAccount", "requestedBy=AbCdEfGh...", "requestedBy=" + STAFF,
            "requestedBy=AbCdEfGh", "accountId=1002&startTime=" + startMs,
            "startTime=" + startMs + "&endTime=" + startMs))
        {
            assertEquals(List.of(freeze), all("audit", filter, fields), filter);
        }
        assertEquals(List.of(), all("audit", "requestedBy=AbCdEfGh1", fields));
        assertEquals(
            "[{\"event\":\"AccountChanged\",\"accountId\":1002,\"feeGroupId\":0,\"accountStatus\":\"SUSPENDED\"}]",
            get("audit", "accountId=1002").at("/items/0/changes").toString());
        assertTrue(http.signed("GET", "/api/v1/admin/audit", "", http.admin).body().contains(STAFF));
    }

    @Test
    void shouldListTheCommandsOfTheAuditTrailAfterAWrongName()
    {
        final String detail = ask("GET", "audit", "command=Freeze", 400).get("detail").asString();
        assertTrue(
            detail.matches("command: must be one of AdjustBalance, .*CancelOrder, .*Withdraw, not Freeze"), detail);
        assertFalse(detail.contains("Report") || detail.contains("NewOrder"), detail);
    }

    @Test
    void shouldTellACustomersKeyWhatItIs()
    {
        final String body = http.signed("GET", "/api/v1/admin/identity", "", http.alice).body();
        assertTrue(body.contains("; it belongs to account 1001 and has READ,TRADE"), body);
    }

    @Test
    void shouldShowTheFirstQuantityOfAnOrderThatWasReduced()
    {
        sell(1);
        script.reduced(1, ALICE, Side.SELL, 500, CloseReason.SELF_TRADE)
            .reduced(1, ALICE, Side.SELL, 1_000, CloseReason.USER_REQUEST);
        assertEquals("0.010000", get("order", "orderId=1").at("/life/0/quantity").asString());
    }

    @Test
    void shouldContinueTheTrailInTheStoreAfterARestart()
    {
        script.rejected(ALICE, NewOrderDecoder.TEMPLATE_ID, RejectCode.INSUFFICIENT_BALANCE, "old")
            .attributed(ALICE, DepositDecoder.TEMPLATE_ID, STAFF, "old").deposit(ALICE, BTC, 1);
        final List<String> before = all("audit", "", "eventSeq", "reason", "chainHash");
        final long restartSeq = script.eventSeq();
        RestartedModel.restart(http.cluster.model, ALICE, 0);
        assertEquals(
            "older changes may be missing: the CQL store cannot be reached",
            get("audit", "").get("incomplete").asString());
        script.rejected(ALICE, NewOrderDecoder.TEMPLATE_ID, RejectCode.INSUFFICIENT_BALANCE, "new").account(7);

        final WholeHistory store = (WholeHistory)http.everything();
        http.store = store;
        final List<String> after = all("audit", "limit=2", "eventSeq", "reason", "chainHash");
        assertEquals(before, after.subList(1, after.size()));
        assertEquals(List.of("new", "old"), all("rejects", "accountId=1001&limit=1", "requestId"));
        assertEquals(List.of("old"), all("rejects", "accountId=1001&clientOrderId=old", "requestId"));

        store.coverage = new TrailCoverage(1, restartSeq - 2);
        assertTrue(get("audit", "").get("incomplete").asString().endsWith(", this needs " + restartSeq));
        store.coverage = new TrailCoverage(3, restartSeq);
        assertTrue(get("rejects", "accountId=1001").get("incomplete").asString().contains("from event 3 on"));
    }

    @Test
    void shouldAttributeACancelAndTheEndOfAWithdrawal()
    {
        sell(1);
        http.cluster.answer = (command) -> new Outcome(
            Outcome.Kind.APPLIED, RejectCode.NONE, null, 9, 0, null, List.of(), 0, 0, false, 0, 0, 0, false, null,
            0, PayoutState.NONE);
        ask("POST", "order-cancellations", "orderId=2", 404);
        ask("POST", "withdrawals", "accountId=1001&transferId=w1&decision=PAY", 400);
        assertEquals(ALICE, ask("POST", "order-cancellations", "orderId=1&reason=a+b", 200).get("accountId").asLong());
        ask("POST", "withdrawals", "accountId=1001&transferId=w1&decision=RELEASE&reason=c", 200);
        http.cluster.assertSent(
            (client) -> client.attributed("admin", "a b", (inner) -> inner.cancelOrder(ALICE, 1, 1, null, "staff-1")),
            (client) -> client.attributed("admin", "c", (inner) -> inner.completeWithdrawal(ALICE, "w1", false)));
    }
}
