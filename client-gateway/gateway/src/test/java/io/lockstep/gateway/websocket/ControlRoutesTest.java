package io.lockstep.gateway.websocket;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.lockstep.gateway.websocket.BadDayFixture.json;
import static io.lockstep.gateway.websocket.RealExchange.ADMIN;
import static io.lockstep.gateway.websocket.RealExchange.ALICE;
import static io.lockstep.gateway.websocket.RealExchange.CASHIER;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Closures and approvals through the routes, on three real nodes. */
@Tag("system")
class ControlRoutesTest
{
    @TempDir
    private static Path directory;
    private static RealExchange exchange;
    private static long lastTimeMs;

    @BeforeAll
    static void start() throws IOException
    {
        exchange = new RealExchange(directory);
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

    private static String marketStatus()
    {
        return json(exchange.send(exchange.tradingPort(), "GET", "/api/v3/exchangeInfo", null).body())
            .at("/symbols/0/status").asText();
    }

    private static BigDecimal freeBitcoin()
    {
        return new BigDecimal(send(ALICE, "GET v3/account", "", 200).at("/balances/0/free").asText());
    }

    @Test
    void shouldRejectOrdersAndWithdrawalsWhileClosed()
    {
        final String order = BadDayFixture.order("BUY", 100, null);
        final String withdrawal = "request_id=closed&user_id=1001&asset=USDT&amount=1";
        send(ADMIN, "POST v1/admin/closure", "closed=true&reason=maintenance", 200);

        assertEquals("OPERATOR", send(ADMIN, "GET v1/admin/closure", "", 200).get("reason").asText());
        assertEquals("CANCEL_ONLY", marketStatus());
        assertEquals("EXCHANGE_CLOSED", send(ALICE, "POST v3/order", order, 400).get("reject").asText());
        assertEquals("EXCHANGE_CLOSED", send(CASHIER, "POST v1/transfer_out", withdrawal, 400).get("reject").asText());

        send(ADMIN, "POST v1/admin/closure", "closed=false", 200);
        assertEquals("TRADING", marketStatus());
        send(ALICE, "POST v3/order", order, 200);
        send(CASHIER, "POST v1/transfer_out", withdrawal, 200);
    }

    @Test
    void shouldMoveMoneyOnlyAfterASecondPersonApproves() throws IOException
    {
        final JsonNode created = send(ADMIN, "POST v1/admin/api-keys", "accountId=0&permissions=ADMIN", 200);
        final NewKey second = new NewKey(created.get("apiKey").asText(), created.get("secret").asText());
        send(ADMIN, "POST v1/admin/approval-rules", "asset=BTC&adjustmentsAbove=0&withdrawalsAbove=2", 200);
        final BigDecimal before = freeBitcoin();
        final String withdrawal = "request_id=large&user_id=1001&asset=BTC&amount=3";
        final JsonNode adjustment = send(ADMIN, "POST v1/admin/balance-adjustments",
            "transferId=a&accountId=1001&asset=BTC&amount=0.5&note=t-7&reason=f%C3%BCr%20Alice", 409);
        final JsonNode hold = send(CASHIER, "POST v1/withdraw_hold", withdrawal, 409);
        assertEquals("APPROVAL_REQUIRED", hold.get("reject").asText());

        final JsonNode waiting = send(second, "GET v1/admin/approvals", "", 200);
        assertEquals("ADJUSTMENT 0.50000000 admin f\u00fcr Alice", Stream.of("kind", "amount", "requestedBy", "reason")
            .map((field) -> waiting.get(0).get(field).asText()).collect(Collectors.joining(" ")));
        assertEquals(waiting.findValues("approvalId"), List.of(adjustment.path("approvalId"), hold.path("approvalId")));
        assertEquals(waiting, listAtRestartedGateway());
        assertEquals(before, freeBitcoin());

        send(ADMIN, "POST v1/admin/approvals", "decision=APPROVE&approvalId=" + waiting.at("/0/approvalId"), 403);
        waiting.forEach((one) ->
            send(second, "POST v1/admin/approvals", "decision=APPROVE&approvalId=" + one.get("approvalId"), 200));
        assertEquals("PERMITTED", send(second, "GET v1/admin/approvals", "", 200).at("/0/status").asText());
        send(CASHIER, "POST v1/withdraw_hold", withdrawal, 200);
        assertEquals(before.subtract(new BigDecimal("2.5")), freeBitcoin());
        assertEquals(0, send(second, "GET v1/admin/approvals", "", 200).size());
        assertEquals(
            List.of("DecideApproval", "AdjustBalance"),
            send(ADMIN, "GET v1/admin/audit", "command=AdjustBalance&accountId=1001", 200).findValuesAsText("command"));

        final JsonNode looser = send(ADMIN, "POST v1/admin/approval-rules", "asset=BTC&withdrawalsAbove=2", 409);
        assertEquals(
            "it loosens the asset's approval rule, and waits for a second person as approval " +
            send(second, "GET v1/admin/approvals", "", 200).at("/0/approvalId"), looser.get("detail").asText());
        send(second, "POST v1/admin/approvals", "decision=DECLINE&approvalId=" + looser.get("approvalId"), 200);
        assertEquals(0, send(second, "GET v1/admin/approvals", "", 200).size());
        assertEquals(
            "0.00000000", send(second, "GET v1/admin/approval-rules", "", 200).at("/0/adjustmentsAbove").asText());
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
        assertEquals("CANCELED by admin with CancelOrder: ticket", found.at("/life/1/detail").asText());
        assertEquals("STAFF_REQUEST", found.at("/order/closeReason").asText());
        assertEquals("admin", found.at("/order/closedBy").asText());
    }

    @Test
    void shouldWarnWhoRotatesAnotherPersonsKey()
    {
        for (final String owner : List.of("accountId=0&permissions=SUPPORT", "accountId=1001&permissions=READ"))
        {
            final String key = "apiKey=" + send(ADMIN, "POST v1/admin/api-keys", owner, 200).get("apiKey").asText();
            final JsonNode rotated = send(ADMIN, "POST v1/admin/api-keys/rotation", key, 200);
            assertEquals(owner.contains("SUPPORT"), rotated.has("warning"), rotated.toString());
        }
    }

    private static JsonNode listAtRestartedGateway() throws IOException
    {
        exchange.stopListening();
        exchange.startListening();
        return json(exchange.signed(exchange.listeningPort(), "GET", "/api/v1/admin/approvals", "", ADMIN).body());
    }
}
