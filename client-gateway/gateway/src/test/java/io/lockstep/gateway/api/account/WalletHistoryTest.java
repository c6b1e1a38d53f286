package io.lockstep.gateway.api.account;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.gateway.security.Dialect;
import io.lockstep.gateway.security.TestKeys;
import io.lockstep.sbe.common.BalanceReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Deposits, withdrawals and the balances of past days. */
class WalletHistoryTest
{
    private static final long DAY_MS = 86_400_000;
    /** 2023-11-14T22:13:20Z. */
    private static final long TIME_MS = 1_700_000_000_000L;
    private static final String DEPOSITS = "capital/deposit/hisrec";
    private static final String WITHDRAWALS = "capital/withdraw/history";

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

    private EventScript money(
        final BalanceReason reason, final int assetId, final long available, final long held, final String id)
    {
        return http.cluster.script.money(reason, HttpFixture.ALICE, assetId, available, held, id);
    }

    private HttpResponse<String> get(final String path, final String query)
    {
        return http.signed("GET", "/sapi/v1/" + path, query, http.reader);
    }

    private List<String> ids(final String path, final String query)
    {
        final HttpResponse<String> response = get(path, query);
        assertEquals(200, response.statusCode(), response.body());
        return Pattern.compile("\"txId\":\"([^\"]+)\"").matcher(response.body()).results()
            .map((match) -> match.group(1)).toList();
    }

    @Test
    void shouldListDepositsTheNewestFirst()
    {
        http.cluster.script.at(TIME_MS);
        money(BalanceReason.DEPOSIT, EventScript.BTC, 150_000_000, 0, "d1");
        money(BalanceReason.DEPOSIT, EventScript.USDT, 5, 0, "d2");
        money(BalanceReason.WITHDRAWAL, EventScript.BTC, -5, 0, "w1");
        money(BalanceReason.TRANSFER_IN, EventScript.BTC, 5, 0, "t1");
        money(BalanceReason.ADJUSTMENT, EventScript.BTC, 5, 0, "a1");
        money(BalanceReason.DEPOSIT, EventScript.BTC, 7, 0, "d3");
        assertEquals(List.of("d3", "d2", "d1"), ids(DEPOSITS, ""));
        assertEquals(List.of("d3", "d1"), ids(DEPOSITS, "coin=BTC"));
        assertEquals(List.of("d2"), ids(DEPOSITS, "offset=1&limit=1"));
        assertEquals(List.of("d2", "d1"), ids(DEPOSITS, "endTime=" + (TIME_MS + 1)));
        assertEquals(List.of("d1"), ids(DEPOSITS, "txId=d1"));
        assertEquals(List.of(), ids(DEPOSITS, "status=0"));
        final long eventSeq = http.cluster.script.eventSeq() - 5;
        assertEquals(
            "[{\"id\":\"" + eventSeq + "\",\"coin\":\"BTC\",\"amount\":\"1.50000000\",\"txId\":\"d1\"," +
            "\"network\":\"\",\"address\":\"\",\"addressTag\":\"\",\"transferType\":0,\"status\":1," +
            "\"insertTime\":" + TIME_MS + ",\"completeTime\":" + TIME_MS + "}]",
            get(DEPOSITS, "endTime=" + TIME_MS).body());
    }

    @Test
    void shouldTellHowFarAWithdrawalIs()
    {
        money(BalanceReason.DEPOSIT, EventScript.BTC, 1_000, 0, "d1").at(TIME_MS);
        money(BalanceReason.WITHDRAWAL, EventScript.BTC, -1, 0, "paid");
        money(BalanceReason.WITHDRAWAL_HOLD, EventScript.BTC, -2, 2, "held");
        money(BalanceReason.WITHDRAWAL_HOLD, EventScript.BTC, -3, 3, "left");
        money(BalanceReason.WITHDRAWAL_HOLD, EventScript.BTC, -4, 4, "back");
        money(BalanceReason.WITHDRAWAL_SETTLE, EventScript.BTC, 0, -3, "left");
        money(BalanceReason.WITHDRAWAL_RELEASE, EventScript.BTC, 4, -4, "back");
        assertEquals(List.of("back", "left", "held", "paid"), ids(WITHDRAWALS, ""));
        assertEquals(List.of("back"), ids(WITHDRAWALS, "status=1"));
        assertEquals(List.of("held"), ids(WITHDRAWALS, "status=4"));
        assertEquals(List.of("left", "paid"), ids(WITHDRAWALS, "status=6"));
        assertEquals(
            "[{\"id\":\"" + (http.cluster.script.eventSeq() - 4) + "\",\"coin\":\"BTC\",\"amount\":\"0.00000002\"," +
            "\"txId\":\"held\",\"network\":\"\",\"address\":\"\",\"addressTag\":\"\",\"transferType\":0,\"status\":4," +
            "\"withdrawOrderId\":\"held\",\"transactionFee\":\"0.00000000\"," +
            "\"applyTime\":\"2023-11-14 22:13:20\"}]",
            get(WITHDRAWALS, "withdrawOrderId=held").body());
    }

    @Test
    void shouldRefuseMovementsThatAreNoLongerKept()
    {
        money(BalanceReason.DEPOSIT, EventScript.BTC, 1, 0, "d1");
        final long firstSeq = http.cluster.script.eventSeq();
        for (int i = 2; i <= 1_001; i++)
        {
            money(BalanceReason.DEPOSIT, EventScript.BTC, 1, 0, "d" + i);
        }
        assertEquals(1_000, ids(DEPOSITS, "").size());
        final HttpResponse<String> old = get(DEPOSITS, "offset=1");
        assertError(400, -1127, old);
        assertTrue(old.body().contains("the deposits up to id "), old.body());
        assertEquals(List.of(), ids(WITHDRAWALS, ""));
        http.store = http.everything(new MoneyMovement(
            firstSeq, "d1", true, EventScript.BTC, 1, MoneyMovement.State.DONE, 1, 1));
        assertEquals(List.of("d2", "d1"), ids(DEPOSITS, "offset=999"));
        assertEquals(List.of("d1"), ids(DEPOSITS, "txId=d1"));
    }

    @Test
    void shouldTellTheBalancesAtTheEndOfEachDay()
    {
        final long todayMs = System.currentTimeMillis() / DAY_MS * DAY_MS;
        money(BalanceReason.DEPOSIT, EventScript.BTC, 100, 0, "d0");
        http.cluster.script.at(todayMs - 3 * DAY_MS);
        money(BalanceReason.DEPOSIT, EventScript.BTC, 100, 0, "d1");
        http.cluster.script.at(todayMs - DAY_MS - 1);
        money(BalanceReason.DEPOSIT, EventScript.BTC, 200, 0, "d2");
        assertEquals(List.of("0.00000100", "0.00000200", "0.00000400", "0.00000400"), freeOfDays("limit=4"));
        http.cluster.script.at(todayMs);
        money(BalanceReason.DEPOSIT, EventScript.BTC, 400, 0, "d3");
        assertEquals(List.of("0.00000100", "0.00000200", "0.00000400", "0.00000400"), freeOfDays("limit=4"));
        assertEquals(List.of("0.00000200"), freeOfDays(
            "startTime=" + (todayMs - 3 * DAY_MS) + "&endTime=" + (todayMs - 2 * DAY_MS)));
        assertEquals(7, freeOfDays("").size());
        assertEquals(30, freeOfDays("limit=30").size());
        assertError(400, -1130, get("accountSnapshot", "type=MARGIN"));
        assertError(400, -1102, get("accountSnapshot", ""));
    }

    private List<String> freeOfDays(final String query)
    {
        final HttpResponse<String> response = get("accountSnapshot", "type=SPOT&" + query);
        assertEquals(200, response.statusCode(), response.body());
        return Pattern.compile("\"free\":\"([^\"]+)\"").matcher(response.body()).results()
            .map((match) -> match.group(1)).toList();
    }

    @Test
    void shouldListTransfersAndAdjustmentsAsInternalMovements() throws IOException
    {
        money(BalanceReason.DEPOSIT, EventScript.BTC, 100, 0, "d1");
        money(BalanceReason.TRANSFER_IN, EventScript.USDT, 5, 0, "in");
        money(BalanceReason.TRANSFER_OUT, EventScript.BTC, -6, 0, "out");
        money(BalanceReason.WITHDRAWAL, EventScript.BTC, -7, 0, "w1");
        money(BalanceReason.ADJUSTMENT, EventScript.BTC, 8, 0, "credit");
        money(BalanceReason.ADJUSTMENT, EventScript.BTC, -9, 0, "debit");
        assertEquals(List.of("w1"), ids(WITHDRAWALS, ""));
        assertEquals(List.of("debit", "w1", "out"), ids(WITHDRAWALS, "includeInternal=true&status=6"));

        TestKeys.configure(http.keys, "reader", (options) -> options.with(Dialect.BINANCE));
        assertEquals(List.of("credit", "in", "d1"), ids(DEPOSITS, ""));
        assertEquals(List.of("in"), ids(DEPOSITS, "offset=1&limit=1"));
        assertEquals(List.of("credit", "d1"), ids(DEPOSITS, "coin=BTC"));
        assertEquals(List.of("d1"), ids(DEPOSITS, "includeInternal=false"));
        final String out = get(WITHDRAWALS, "withdrawOrderId=out").body();
        assertTrue(out.contains("\"amount\":\"0.00000006\"") && out.contains("\"transferType\":1"), out);
    }

    @Test
    void shouldTakeEvictedTransfersFromTheStore()
    {
        money(BalanceReason.TRANSFER_IN, EventScript.BTC, 1, 0, "t0");
        final long firstSeq = http.cluster.script.eventSeq();
        for (int i = 1; i <= 1_000; i++)
        {
            money(BalanceReason.TRANSFER_IN, EventScript.BTC, 1, 0, "t" + i);
        }
        assertEquals(List.of(), ids(DEPOSITS, ""));
        assertError(400, -1127, get(DEPOSITS, "includeInternal=true&offset=999"));
        http.store = http.everything(MoneyMovement.internal(firstSeq, "t0", EventScript.BTC, 1, 1, false));
        assertEquals(List.of("t1", "t0"), ids(DEPOSITS, "includeInternal=true&offset=999"));
    }
}
