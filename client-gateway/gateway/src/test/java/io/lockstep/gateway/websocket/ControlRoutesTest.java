package io.lockstep.gateway.websocket;

import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.json.JsonNodes;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestRestores;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.lockstep.gateway.websocket.BadDayFixture.json;
import static io.lockstep.gateway.websocket.RealExchange.ADMIN;
import static io.lockstep.gateway.websocket.RealExchange.ALICE;
import static io.lockstep.gateway.websocket.RealExchange.CASHIER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Closures and approvals through the routes, on three real nodes. */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ControlRoutesTest
{
    @TempDir
    private static Path directory;
    private static RealExchange exchange;
    private static NewKey second;
    private static long lastTimeMs;

    @BeforeAll
    static void start() throws IOException
    {
        exchange = new RealExchange(directory);
        second = createKey("ADMIN", "Ben");
    }

    @AfterAll
    static void stop()
    {
        exchange.close();
    }

    private static JsonNode send(final NewKey key, final String route, final String query, final int status)
    {
        lastTimeMs = Math.max(lastTimeMs + 1, System.currentTimeMillis());
        final String[] words = route.split(" ");
        final HttpResponse<String> response =
            exchange.signed(exchange.tradingPort(), words[0], "/api/" + words[1], query, key, lastTimeMs);
        assertEquals(status, response.statusCode(), response.body());
        return json(response.body());
    }

    @Test
    void shouldShowAMakerProtectionInTheAuditTrailButNoDeadMansSwitch()
    {
        send(ALICE, "POST v3/makerProtection", "symbol=BTCUSDT&maxQty=2.5&interval=500", 200);
        send(ALICE, "POST v3/countdownCancelAll", "countdownTime=0", 200);

        final JsonNode entry = send(ADMIN, "GET v1/admin/audit", "accountId=1001&limit=1", 200).at("/items/0");
        assertEquals("SetMakerProtection", entry.path("command").asString(), entry::toString);
        assertTrue(entry.path("requestedBy").isNull(), entry::toString);
        assertEquals("MakerProtectionChanged BTC_USDT 2.500000 500.000000",
            Stream.of("event", "symbol", "maxQuantity", "intervalMs")
            .map((field) -> JsonNodes.text(entry.at("/changes/0/" + field))).collect(Collectors.joining(" ")));
    }

    private static NewKey createKey(final String permissions, final String label)
    {
        final JsonNode created =
            send(ADMIN, "POST v1/admin/api-keys", "accountId=0&permissions=" + permissions + "&label=" + label, 200);
        return new NewKey(created.get("apiKey").asString(), created.get("secret").asString());
    }

    /** The parts have single quotes for double ones. */
    private static void assertHas(final Object answer, final String... parts)
    {
        Stream.of(parts).forEach((part) ->
            assertTrue(answer.toString().contains(part.replace('\'', '"')), part + " in " + answer));
    }

    private static String marketStatus()
    {
        return json(exchange.send(exchange.tradingPort(), "GET", "/api/v3/exchangeInfo", null).body())
            .at("/symbols/0/status").asString();
    }

    private static BigDecimal freeBitcoin()
    {
        return new BigDecimal(send(ALICE, "GET v3/account", "", 200).at("/balances/0/free").asString());
    }

    @Test
    void shouldRejectOrdersAndWithdrawalsWhileClosed()
    {
        final String order = BadDayFixture.order("BUY", 100, null);
        final String withdrawal = "request_id=closed&user_id=1001&asset=USDT&amount=1";
        send(ADMIN, "POST v1/admin/closure", "closed=true&reason=maintenance", 200);

        assertEquals("OPERATOR", send(ADMIN, "GET v1/admin/closure", "", 200).get("reason").asString());
        assertEquals("CANCEL_ONLY", marketStatus());
        assertEquals("EXCHANGE_CLOSED", send(ALICE, "POST v3/order", order, 400).get("reject").asString());
        assertEquals(
            "EXCHANGE_CLOSED", send(CASHIER, "POST v1/transfer_out", withdrawal, 400).get("reject").asString());

        send(ADMIN, "POST v1/admin/closure", "closed=false", 200);
        assertEquals("TRADING", marketStatus());
        send(ALICE, "POST v3/order", order, 200);
        send(CASHIER, "POST v1/transfer_out", withdrawal, 200);
    }

    @Test
    void shouldMoveMoneyOnlyAfterASecondPersonApproves() throws IOException
    {
        send(ADMIN, "POST v1/admin/approval-rules", "asset=BTC&adjustmentsAbove=0&withdrawalsAbove=2", 200);
        final BigDecimal before = freeBitcoin();
        final String withdrawal = "request_id=large&user_id=1001&asset=BTC&amount=3";
        final JsonNode adjustment = send(ADMIN, "POST v1/admin/balance-adjustments",
            "transferId=a&accountId=1001&asset=BTC&amount=0.5&note=t-7&reason=f%C3%BCr%20Alice", 409);
        final JsonNode hold = send(CASHIER, "POST v1/withdraw_hold", withdrawal, 409);
        assertEquals("APPROVAL_REQUIRED", hold.get("reject").asString());

        final JsonNode waiting = send(second, "GET v1/admin/approvals", "", 200);
        assertEquals("ADJUSTMENT 0.50000000 admin f\u00fcr Alice", Stream.of("kind", "amount", "requestedBy", "reason")
            .map((field) -> JsonNodes.text(waiting.get(0).get(field))).collect(Collectors.joining(" ")));
        assertEquals(waiting.findValues("approvalId"), List.of(adjustment.path("approvalId"), hold.path("approvalId")));
        assertEquals(waiting, listAtRestartedGateway());
        assertEquals(before, freeBitcoin());

        send(ADMIN, "POST v1/admin/approvals", "decision=APPROVE&approvalId=" + waiting.at("/0/approvalId"), 403);
        waiting.forEach((one) ->
            send(second, "POST v1/admin/approvals", "decision=APPROVE&approvalId=" + one.get("approvalId"), 200));
        assertEquals("PERMITTED", send(second, "GET v1/admin/approvals", "", 200).at("/0/status").asString());
        send(CASHIER, "POST v1/withdraw_hold", withdrawal, 200);
        assertEquals(before.subtract(new BigDecimal("2.5")), freeBitcoin());
        assertEquals(0, send(second, "GET v1/admin/approvals", "", 200).size());
        assertEquals(
            List.of("DecideApproval", "AdjustBalance"),
            send(ADMIN, "GET v1/admin/audit", "command=AdjustBalance&accountId=1001", 200)
                .findValuesAsString("command"));

        final JsonNode looser = send(ADMIN, "POST v1/admin/approval-rules", "asset=BTC&withdrawalsAbove=2", 409);
        assertEquals(
            "it loosens the asset's approval rule, and waits for a second person as approval " +
            send(second, "GET v1/admin/approvals", "", 200).at("/0/approvalId"), looser.get("detail").asString());
        send(second, "POST v1/admin/approvals", "decision=DECLINE&approvalId=" + looser.get("approvalId"), 200);
        assertEquals(0, send(second, "GET v1/admin/approvals", "", 200).size());
        assertEquals(
            "0.00000000", send(second, "GET v1/admin/approval-rules", "", 200).at("/0/adjustmentsAbove").asString());
    }

    @Test
    void shouldPayOutASettledWithdrawalAndReturnAReleasedOne()
    {
        for (final String decision : List.of("SETTLE", "RELEASE"))
        {
            final BigDecimal before = freeBitcoin();
            send(CASHIER, "POST v1/withdraw_hold", "user_id=1001&asset=BTC&amount=1&request_id=" + decision, 200);
            send(ADMIN, "POST v1/admin/withdrawals",
                "accountId=1001&transferId=" + decision + "&decision=" + decision, 200);

            assertEquals("SETTLE".equals(decision) ? before.subtract(BigDecimal.ONE) : before, freeBitcoin(), decision);
        }
    }

    @Test
    void shouldNameTheStaffMemberWhoCancelsAnOrder()
    {
        final String id = "orderId=" +
            send(ALICE, "POST v3/order", BadDayFixture.order("BUY", 100, null), 200).get("orderId");
        send(ADMIN, "POST v1/admin/order-cancellations", id + "&reason=ticket", 200);

        final JsonNode found = send(ADMIN, "GET v1/admin/order", id, 200);
        assertEquals("CANCELED by admin with CancelOrder: ticket", found.at("/life/1/detail").asString());
        assertEquals("STAFF_REQUEST", found.at("/order/closeReason").asString());
        assertEquals("admin", found.at("/order/closedBy").asString());

        final String own = send(ALICE, "POST v3/order", BadDayFixture.order("BUY", 100, null), 200).get("orderId") + "";
        send(ALICE, "DELETE v3/order", "symbol=BTCUSDT&orderId=" + own + "&newClientOrderId=staff-" + own, 200);
        assertEquals(
            List.of("USER_REQUEST", "STAFF_REQUEST"),
            send(ADMIN, "GET v1/admin/orders", "accountId=1001&limit=2", 200).findValuesAsString("closeReason"));
    }

    @Test
    void shouldShowTheTermsOfARejectedOrder()
    {
        send(ALICE, "POST v3/order", "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&price=50000" +
            "&quantity=900000000&newClientOrderId=too-big", 400);
        final String query = "accountId=1001&clientOrderId=too-big";

        final JsonNode rejects = send(ADMIN, "GET v1/admin/rejects", query, 200);
        assertEquals(
            List.of("BUY", "LIMIT", "50000.00", "null", "900000000.000000", "null"),
            Stream.of("side", "type", "price", "stopPrice", "quantity", "quoteQuantity")
                .map((field) -> JsonNodes.text(rejects.findValue(field))).toList());
        final JsonNode step = send(ADMIN, "GET v1/admin/order", query, 200).at("/life/0");
        assertEquals("50000.00 900000000.000000", step.get("price").asString() + ' ' + step.get("quantity").asString());
        assertTrue(step.get("detail").asString().startsWith("NewOrder BUY LIMIT in BTC_USDT: "), step.toString());
    }

    @Test
    void shouldWarnWhoRotatesAnotherPersonsKey()
    {
        for (final String owner : List.of("accountId=0&permissions=SUPPORT", "accountId=1001&permissions=READ"))
        {
            final String key = "apiKey=" + send(ADMIN, "POST v1/admin/api-keys", owner, 200).get("apiKey").asString();
            final JsonNode rotated = send(ADMIN, "POST v1/admin/api-keys/rotation", key, 200);
            assertEquals(owner.contains("SUPPORT"), rotated.has("warning"), rotated.toString());
        }
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void shouldWithholdAWithdrawalUntilTwoPersonsLiftTheFence()
    {
        final String hold = "request_id=fenced&user_id=1001&asset=USDT&amount=1";
        send(ADMIN, "POST v1/admin/approval-rules", "asset=USDT&adjustmentsAbove=5", 200);
        send(ADMIN, "POST v1/admin/payout-fence", "fenced=true", 200);
        assertHas(send(ADMIN, "GET v1/admin/site", "", 200), "'fenced':true");

        assertHas(send(CASHIER, "POST v1/withdraw_hold", hold, 503), "-1007", "lift-fence", "'site_epoch':0");

        assertHas(send(second, "POST v1/admin/payout-fence", "fenced=false", 400), "reason");
        final JsonNode lift = send(second, "POST v1/admin/payout-fence", "fenced=false&reason=fire", 409);
        assertHas(send(ADMIN, "GET v1/admin/approvals", "", 200), "FENCE", "'requestedByLabel':'Ben','reason':'fire'");
        send(ADMIN, "POST v1/admin/approvals", "decision=APPROVE&approvalId=" + lift.get("approvalId"), 200);
        assertHas(send(CASHIER, "POST v1/withdraw_hold", hold, 200), "HELD");
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void shouldShowTheApproverThePayeeAndWhoAsks()
    {
        final String transfer = "request_id=t&user_id=1001&to_user_id=1002&asset=USDT&amount=3";
        send(ADMIN, "POST v1/admin/transfer-rules", "asset=USDT&transfersAbove=2", 200);
        send(ADMIN, "POST v1/admin/approval-rules", "asset=USDT&adjustmentsAbove=4", 200);
        assertHas(
            send(ADMIN, "GET v1/admin/approval-rules", "", 200), "'depositsAbove':null,'transfersAbove':'2.00000000'");
        final JsonNode asked = send(CASHIER, "POST v1/transfer", transfer, 409);
        final NewKey twin = createKey("ADMIN,CASHIER", "b%C3%A9n.");
        assertHas(send(twin, "POST v1/transfer", transfer, 403), "moves no money until a second person");
        assertHas(send(twin, "POST v1/admin/transfer-rules", "asset=USDT&transfersAbove=9", 409), "approvalId");

        assertHas(send(second, "GET v1/admin/approvals", "", 200), "'toAccountId':1002", "'transfersAbove':'9.0",
            "'keyLabel':'b\u00e9n.','warning':'2 keys have a label like", "is not approved, and counts as its issuer");
        send(second, "POST v1/admin/approvals", "decision=DECLINE&approvalId=" + asked.get("approvalId"), 200);
        assertHas(send(CASHIER, "POST v1/transfer", transfer, 403), "APPROVAL_DECLINED", "needs a new id");

        final String key = "apiKey=" + twin.key();
        assertHas(send(ADMIN, "PUT v1/admin/api-keys", key + "&label=Anna", 400), "label: never changes");
        send(ADMIN, "PUT v1/admin/api-keys", key + "&addresses=127.0.0.1", 200);
        assertHas(send(ADMIN, "POST v1/admin/api-keys/rotation", key, 200), "'label':'b\u00e9n.'", "127.0.0.1");
        Map.of("B%E2%80%AEen", "U+202E", "%C3%A9".repeat(33), "has 66", "...", "a letter").forEach((label, why) ->
            assertHas(send(ADMIN, "POST v1/admin/api-keys", "accountId=0&permissions=ADMIN&label=" + label, 400), why));
    }

    @Test
    @Order(Order.DEFAULT + 3)
    void shouldLockKeysAndHoldsAfterARestore() throws IOException
    {
        final String money = "user_id=1002&asset=USDT&amount=1&request_id=";
        final long beforeMs = System.currentTimeMillis();
        assertHas(send(CASHIER, "POST v1/transfer_out", money + "out", 200), "'site_epoch':0", "'inherited':false");
        send(CASHIER, "POST v1/withdraw_hold", money + "one", 200);
        send(CASHIER, "POST v1/withdraw_hold", money + "two", 200);
        final String listenKey = exchange.listenKey();

        TestRestores.beginEpoch(exchange.cluster);
        assertLocked(listenKey);
        TestRestores.open(exchange.cluster);
        Await.until("keys act again", () -> 200 == exchange.trade(ALICE, "GET", "account", "").statusCode());

        final long epoch = send(ADMIN, "GET v1/admin/site", "", 200).get("siteEpoch").asLong();
        final String ofEpoch = "'site_epoch':" + epoch;
        assertTrue(epoch > 0);
        assertHas(send(CASHIER, "POST v1/transfer_out", money + "out", 200), ofEpoch, "'inherited':true");
        assertHas(send(CASHIER, "POST v1/transfer_out", money + "lost&request_time=" + beforeMs, 400),
            ofEpoch, "STALE_REQUEST", "the restore at");
        assertHas(send(CASHIER, "POST v1/withdraw_hold", money + "one", 503), ofEpoch, "-1007", "confirm-hold");
        assertHas(send(ADMIN, "POST v1/admin/withdrawals", "accountId=1002&transferId=one&decision=RELEASE", 409),
            "'siteEpoch':" + epoch, "confirm-hold 1002 one");

        final String confirm = "POST v1/admin/hold-confirmations";
        send(ADMIN, confirm, "", 400);
        assertHas(send(ADMIN, confirm, "accountId=1002&transferId=one", 200), "'confirmedHolds':1");
        assertEquals(List.of("false", "true"),
            send(ADMIN, "GET v1/admin/withdrawals", "accountId=1002", 200).findValuesAsString("unconfirmed"));
        assertHas(send(CASHIER, "POST v1/withdraw_hold", money + "one", 200), ofEpoch, "HELD");
        send(ADMIN, confirm, "all=true", 200);
        assertHas(send(CASHIER, "POST v1/withdraw_release", "user_id=1002&request_id=two", 200), ofEpoch);
    }

    private static void assertLocked(final String listenKey) throws IOException
    {
        Await.until("keys are locked", () -> 503 == exchange.trade(ALICE, "GET", "account", "").statusCode());
        for (final String route : List.of("GET v1/admin/identity", "POST v1/admin/trading-halt"))
        {
            assertHas(send(ADMIN, route, "", 503), "-1001", "loss apply");
        }
        assertEquals("CANCEL_ONLY", marketStatus());
        assertHas(listAtRestartedGateway(), "loss apply");
        try (SocketClient socket = new SocketClient(exchange.tradingPort(), "/ws"))
        {
            assertHas(socket.ask("{\"method\":\"SUBSCRIBE\",\"params\":[\"" + listenKey + "\"],\"id\":1}"),
                "loss apply");
        }
    }

    private static JsonNode listAtRestartedGateway() throws IOException
    {
        exchange.stopListening();
        exchange.startListening();
        return json(exchange.signed(exchange.listeningPort(), "GET", "/api/v1/admin/approvals", "", ADMIN).body());
    }
}
