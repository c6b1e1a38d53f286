package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.Caller.Lane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Every way out of the market reaches the cluster while orders and queries are rejected. */
class OverloadRoutesTest
{
    private HttpFixture http;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException
    {
        http = new HttpFixture(directory);
        http.cluster.script.oco(10, HttpFixture.ALICE, 6_000_000, 10_000, 4_000_000);
        http.cluster.fullLanes.addAll(List.of(Lane.QUERY, Lane.TRADE, Lane.ADMIN));
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    @ParameterizedTest
    @CsvSource({
        "DELETE, v3/order, symbol=BTCUSDT&orderId=10",
        "DELETE, v3/order, symbol=BTCUSDT&orderId=10&cancelRestrictions=ONLY_NEW",
        "DELETE, v3/orderList, symbol=BTCUSDT&orderListId=10",
        "DELETE, v3/openOrders, symbol=BTCUSDT",
        "DELETE, v3/batchOrders, symbol=BTCUSDT&orderIdList=%5B10%5D",
        "POST, v3/countdownCancelAll, countdownTime=1000",
        "POST, v1/order/cancel, order_id=10",
    })
    void shouldSendCancels(final String method, final String route, final String query)
    {
        final String answer = http.signed(method, "/api/" + route, query, http.alice).body();

        assertEquals(1, http.cluster.commands.size(), answer);
    }

    @ParameterizedTest
    @CsvSource({
        "trading-halt, ''",
        "instrument-status, symbol=BTCUSDT&instrumentStatus=HALT",
        "account-updates, accountId=1001&accountStatus=SUSPENDED",
    })
    void shouldSendHaltsWhileEvenCancelsAreRejected(final String route, final String query)
    {
        http.cluster.fullLanes.add(Lane.CANCEL);

        final String answer = http.signed("POST", "/api/v1/admin/" + route, query, http.admin).body();

        assertEquals(1, http.cluster.commands.size(), answer);
    }

    @Test
    void shouldKeepEveryWithdrawalOutOfTheLaneOfOrders()
    {
        for (final String prefix : List.of("/api/v1/", "/api/v1/user/"))
        {
            List.of("transfer_out", "withdraw_hold").forEach((route) ->
                http.signed("POST", prefix + route, "request_id=w&user_id=1001&asset=BTC&amount=1", http.cashier));
            List.of("withdraw_settle", "withdraw_release").forEach((route) ->
                http.signed("POST", prefix + route, "request_id=w&user_id=1001", http.cashier));
        }
        http.signed("POST", "/api/v1/admin/withdrawals", "accountId=1001&transferId=w&decision=SETTLE", http.admin);

        assertEquals(9, http.cluster.commands.size());
    }

    @Test
    void shouldRejectOrdersAndQueries()
    {
        assertEquals(503, http.signed(
            "POST", "/api/v3/order", "symbol=BTCUSDT&side=BUY&type=MARKET&quantity=1", http.alice).statusCode());
        assertEquals(503, http.signed("GET", "/api/v3/account", "", http.alice).statusCode());
        assertEquals(List.of(), http.cluster.commands);
    }
}
