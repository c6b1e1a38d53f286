package io.lockstep.gateway.api;

import io.lockstep.client.AccountRequest;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.FeesRequest;
import io.lockstep.client.InstrumentUpdateRequest;
import io.lockstep.client.TransferRequest;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.RejectCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static io.lockstep.gateway.api.order.OrderRoutesTest.rejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Transfers, two-phase withdrawals and admin changes. */
class MoneyAndChangesTest
{
    private static final String TRANSFER =
        "{\"request_id\":\"t-1\",\"user_id\":1001,\"to_user_id\":1002,\"asset\":\"USDT\",\"amount\":\"5\"}";
    private static final String HOLD = "{\"request_id\":\"w-1\",\"user_id\":1001,\"asset\":\"USDT\",\"amount\":\"5\"}";
    private static final String ADJUST = "{\"transferId\":\"a-1\",\"accountId\":1001,\"asset\":\"BTC\"," +
        "\"amount\":\"-0.5\",\"note\":\"ticket-9\"}";

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        http.cluster.answer = (command) -> applied(900_000_000, 500_000_000, 3);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private static Outcome applied(final long available, final long held, final int affectedOrders)
    {
        return new Outcome(
            Outcome.Kind.APPLIED, RejectCode.NONE, null, 10, 0, null, List.of(), available, held, false, 0, 0,
            affectedOrders, false, null, 0, PayoutState.NONE);
    }

    /** The next request is parsed with what these commands change. */
    private void assertChanges(final ClusterCommand.Request... requests)
    {
        http.cluster.assertSent(requests);
        assertTrue(http.cluster.commands.stream().allMatch(ClusterCommand::awaitsModel));
    }

    private static TransferRequest transfer()
    {
        return new TransferRequest().accountId(1001).toAccountId(1002).assetId(EventScript.USDT).amount(500_000_000)
            .transferId("t-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/", "/api/v1/user/"})
    void shouldMoveMoneyBetweenAccounts(final String prefix)
    {
        assertEquals(
            "{\"success\":true,\"message\":\"ok\",\"request_id\":\"t-1\",\"user_id\":1001,\"asset\":\"USDT\"," +
            "\"amount\":\"5.00000000\",\"duplicate\":false,\"event_seq\":10," +
            "\"site_epoch\":0,\"avail\":\"9.00000000\"," +
            "\"frozen\":\"5.00000000\",\"to_user_id\":1002}",
            http.json(prefix + "transfer", TRANSFER, http.cashier).body());
        http.cluster.assertSent((client) -> client.transfer(transfer()));
    }

    @Test
    void shouldTellWhenMoneyWasFirstAskedFor()
    {
        final String transfer = TRANSFER.replace("}", ",\"request_time\":1700000000123}");
        assertEquals(200, http.json("/api/v1/transfer", transfer, http.cashier).statusCode());
        final String movement = HOLD.replace("}", ",\"request_time\":1700000000123}");
        http.json("/api/v1/transfer_in", movement, http.cashier);
        http.json("/api/v1/transfer_out", movement, http.cashier);
        http.json("/api/v1/withdraw_hold", movement, http.cashier);
        http.json(
            "/api/v1/admin/balance-adjustments", ADJUST.replace("}", ",\"requestTime\":1700000000123}"), http.admin);
        final long timeNs = 1_700_000_000_123_000_000L;
        http.cluster.assertSent(
            (client) -> client.transfer(transfer().requestTimeNs(timeNs)),
            (client) -> client.deposit(1001, EventScript.USDT, 500_000_000, "w-1", timeNs),
            (client) -> client.withdraw(1001, EventScript.USDT, 500_000_000, "w-1", timeNs),
            (client) -> client.holdWithdrawal(1001, EventScript.USDT, 500_000_000, "w-1", timeNs),
            (client) -> client.adjustBalance(1001, EventScript.BTC, -50_000_000, "a-1", "ticket-9", timeNs));
        final String wrong = TRANSFER.replace("}", ",\"request_time\":0}");
        assertTrue(http.json("/api/v1/transfer", wrong, http.cashier).body().contains("request_time"));
        assertEquals(5, http.cluster.commands.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/", "/api/v1/user/"})
    void shouldWithdrawInTwoPhases(final String prefix)
    {
        assertTrue(http.json(prefix + "withdraw_hold", HOLD, http.cashier).body().endsWith(
            "\"duplicate\":false,\"event_seq\":10," +
            "\"site_epoch\":0,\"avail\":\"9.00000000\",\"frozen\":\"5.00000000\"}"));
        final String completion = "{\"request_id\":\"w-1\",\"user_id\":1001}";
        assertEquals(
            "{\"success\":true,\"message\":\"ok\",\"request_id\":\"w-1\",\"user_id\":1001,\"settled\":true," +
            "\"duplicate\":false,\"event_seq\":10," +
            "\"site_epoch\":0}",
            http.json(prefix + "withdraw_settle", completion, http.cashier).body());
        assertTrue(http.json(prefix + "withdraw_release", completion, http.cashier).body()
            .contains("\"settled\":false"));
        http.cluster.assertSent(
            (client) -> client.holdWithdrawal(1001, EventScript.USDT, 500_000_000, "w-1"),
            (client) -> client.completeWithdrawal(1001, "w-1", true),
            (client) -> client.completeWithdrawal(1001, "w-1", false));
    }

    @ParameterizedTest
    @CsvSource({
        "t-1, '', -1102", "t-1, a b, -1100", "\"user_id\":1001, \"user_id\":0, -1130", "1002, 1001, -1130",
        "to_user_id, to, -1102", "USDT, DOGE, -1130", "\"5\", \"0\", -1130", "\"5\", \"-5\", -1100",
        "\"5\", \"0.000000001\", -1111", "\"5\"}, '\"5\",\"note\":\"x\"}', -1104"
    })
    void shouldRefuseBadTransfers(final String good, final String bad, final int code)
    {
        final HttpResponse<String> response = http.json(
            "/api/v1/transfer", TRANSFER.replace(good, bad), http.cashier);
        assertError(400, code, response);
        assertTrue(response.body().contains("\"detail\":"), response.body());
        assertTrue(http.cluster.commands.isEmpty());
    }

    @Test
    void shouldRefuseBadWithdrawals()
    {
        assertError(400, -1102, http.json("/api/v1/withdraw_hold", HOLD.replace("w-1", ""), http.cashier));
        assertError(400, -1130, http.json("/api/v1/withdraw_hold", HOLD.replace("USDT", "DOGE"), http.cashier));
        assertError(400, -1104, http.json("/api/v1/withdraw_settle", HOLD, http.cashier));
        assertError(400, -1102, http.json("/api/v1/withdraw_settle", "{\"user_id\":1001}", http.cashier));
        assertError(400, -1102, http.json("/api/v1/withdraw_release", "{\"request_id\":\"w-1\"}", http.cashier));
        assertTrue(http.cluster.commands.isEmpty());
        for (final RejectCode reject : List.of(RejectCode.UNKNOWN_TRANSFER, RejectCode.WRONG_TRANSFER_STATE))
        {
            http.cluster.answer = (command) -> rejected(reject);
            final HttpResponse<String> response = http.json(
                "/api/v1/withdraw_settle", "{\"request_id\":\"w-1\",\"user_id\":1001}", http.cashier);
            assertError(400, -1130, response);
            assertTrue(response.body().contains("'request_id'") && response.body().contains(reject.name()));
        }
    }

    @Test
    void shouldAdjustABalanceEitherWay()
    {
        final String body = http.json("/api/v1/admin/balance-adjustments", ADJUST, http.admin).body();
        assertEquals(
            "{\"success\":true,\"duplicate\":false,\"eventSeq\":10,\"siteEpoch\":0," +
            "\"transferId\":\"a-1\",\"accountId\":1001," +
            "\"asset\":\"BTC\",\"amount\":\"-0.50000000\",\"note\":\"ticket-9\",\"available\":\"9.00000000\"," +
            "\"held\":\"5.00000000\"}",
            body);
        http.json("/api/v1/admin/balance-adjustments", ADJUST.replace("\"-0.5\"", "0.5").replace(
            "\"asset\":\"BTC\"", "\"assetId\":2"), http.admin);
        http.json("/api/v1/admin/balance-adjustments", ADJUST.replace("\"-0.5\"", "-0.5"), http.admin);
        http.cluster.assertSent(
            (client) -> client.adjustBalance(1001, EventScript.BTC, -50_000_000, "a-1", "ticket-9"),
            (client) -> client.adjustBalance(1001, EventScript.USDT, 50_000_000, "a-1", "ticket-9"),
            (client) -> client.adjustBalance(1001, EventScript.BTC, -50_000_000, "a-1", "ticket-9"));
    }

    @ParameterizedTest
    @CsvSource({
        "a-1, '', -1102", "ticket-9, '', -1102", "ticket-9, two words, -1100", "-0.5, 0, -1130", "-0.5, -0, -1130",
        "-0.5, --1, -1100", "-0.5, -, -1100", "-0.5, -0.000000001, -1111", "-0.5, -99999999999999999999, -1130",
        "BTC, DOGE, -1130", "accountId, account, -1102"
    })
    void shouldRefuseBadAdjustments(final String good, final String bad, final int code)
    {
        assertError(400, code, http.json(
            "/api/v1/admin/balance-adjustments", ADJUST.replace(good, bad), http.admin));
        assertTrue(http.cluster.commands.isEmpty());
    }

    @Test
    void shouldUpdateAccounts()
    {
        final String path = "/api/v1/admin/account-updates";
        assertEquals(
            "{\"success\":true,\"duplicate\":false,\"eventSeq\":10,\"accountId\":1001,\"cancelledOrders\":3}",
            http.json(path, "{\"accountId\":1001,\"accountStatus\":\"SUSPENDED\",\"cancelOrders\":true}", http.admin)
                .body());
        http.json(path, "{\"accountId\":1001,\"feeGroupId\":7}", http.admin);
        assertChanges(
            (client) -> client.updateAccount(
                new AccountRequest().accountId(1001).accountStatus(AccountStatus.SUSPENDED).cancelOrders(true)),
            (client) -> client.updateAccount(new AccountRequest().accountId(1001).feeGroupId(7)));
        for (final String bad : new String[]{
            "{\"accountId\":1001}", "{\"accountId\":1001,\"cancelOrders\":false}", "{\"accountStatus\":\"ACTIVE\"}",
            "{\"accountId\":1001,\"accountStatus\":\"ASLEEP\"}", "{\"accountId\":1001,\"feeGroupId\":-1}",
            "{\"accountId\":1001,\"accountStatus\":\"NON_REPRESENTABLE\"}",
            "{\"accountId\":1001,\"cancelOrders\":\"yes\"}"})
        {
            final HttpResponse<String> response = http.json(path, bad, http.admin);
            assertEquals(400, response.statusCode(), bad);
            assertTrue(response.body().contains("\"detail\":"), response.body());
        }
        assertEquals(2, http.cluster.commands.size());
    }

    @Test
    void shouldHaltAllTrading()
    {
        assertEquals(
            "{\"success\":true,\"duplicate\":false,\"eventSeq\":10}",
            http.json("/api/v1/admin/trading-halt", "{\"reason\":\"runaway prices\"}", http.admin).body());
        assertChanges(ExchangeCommands::haltTrading);
        assertError(401, -2015, http.json("/api/v1/admin/trading-halt", "{}", http.alice));
    }

    @Test
    void shouldResumeTrading()
    {
        assertEquals(
            "{\"success\":true,\"duplicate\":false,\"eventSeq\":10,\"resumedMarkets\":3}",
            http.json("/api/v1/admin/trading-resume", "{}", http.admin).body());
        assertChanges(ExchangeCommands::resumeTrading);
        assertError(401, -2015, http.json("/api/v1/admin/trading-resume", "{}", http.alice));
    }

    @Test
    void shouldSetTheReferencePriceAloneOrBeforeTheRules()
    {
        for (final String query : List.of("referencePrice=10", "referencePrice=1.5&tickSize=0.5"))
        {
            assertEquals(200, http.signed(
                "POST", "/api/v1/admin/instrument-updates", "symbol=BTCUSDT&" + query, http.admin).statusCode());
        }
        assertChanges(
            (client) -> client.setReferencePrice(1, 1_000),
            (client) -> client.setReferencePrice(1, 150),
            (client) -> client.updateInstrument(new InstrumentUpdateRequest().instrumentId(1).tickSize(50)));
        assertNotEquals(http.cluster.commands.get(1).step(), http.cluster.commands.get(2).step());
    }

    @Test
    void shouldSendOnlyTheRulesThatAreGiven()
    {
        final String path = "/api/v1/admin/instrument-updates";
        assertEquals(
            "{\"success\":true,\"duplicate\":false,\"eventSeq\":10,\"symbol\":\"BTC_USDT\",\"cancelledOrders\":3}",
            http.json(path, "{\"symbol\":\"BTCUSDT\",\"tickSize\":\"0.5\",\"priceBandBps\":0}", http.admin).body());
        assertChanges((client) ->
            client.updateInstrument(new InstrumentUpdateRequest().instrumentId(1).tickSize(50).priceBandBps(0)));
        assertError(401, -2015, http.json(path, "{\"symbol\":\"BTCUSDT\",\"tickSize\":1}", http.alice));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "'' | send at least one of tickSize, minPrice",
        "&tickSize=0 | tickSize: must be at least 0.01, not 0",
        "&tickSize=0.001 | tickSize",
        "&tickSize=0.5&minPrice=0.7 | minPrice: must be a multiple of tickSize, which is 0.50, not 0.70",
        "&minNotional=9&maxNotional=8 | maxNotional: must be 9.0",
        "&referencePrice=0 | referencePrice: must be 0.01 to ",
        "&tickSize=0.5&referencePrice=0.7 | referencePrice: must be a multiple of tickSize, which is 0.50, not 0.70",
        "&maxOpenOrders=0 | maxOpenOrders",
        "&priceScale=3 | priceScale"})
    void shouldNameTheRuleThatIsWrong(final String rules, final String detail)
    {
        final HttpResponse<String> response =
            http.signed("POST", "/api/v1/admin/instrument-updates", "symbol=BTCUSDT" + rules, http.admin);

        assertEquals(400, response.statusCode(), response.body());
        assertTrue(response.body().contains(detail), response.body());
        assertEquals(List.of(), http.cluster.commands);
    }

    @Test
    void shouldSetTheStatusOfAnInstrument()
    {
        final String path = "/api/v1/admin/instrument-status";
        assertEquals(
            "{\"success\":true,\"duplicate\":false,\"eventSeq\":10,\"symbol\":\"BTC_USDT\"," +
            "\"instrumentStatus\":\"DELISTED\",\"cancelledOrders\":3}",
            http.json(path, "{\"symbol\":\"BTCUSDT\",\"instrumentStatus\":\"DELISTED\"}", http.admin).body());
        assertChanges((client) -> client.setInstrumentStatus(1, InstrumentStatus.DELISTED));
        assertError(400, -1121, http.json(path, "{\"symbol\":\"X\",\"instrumentStatus\":\"HALT\"}", http.admin));
        assertError(400, -1102, http.json(path, "{\"symbol\":\"BTCUSDT\"}", http.admin));
        assertError(400, -1130, http.json(
            path, "{\"symbol\":\"BTCUSDT\",\"instrumentStatus\":\"CLOSED\"}", http.admin));
        assertEquals(1, http.cluster.commands.size());
    }

    @Test
    void shouldSetFeesOfGroupsAndInstruments()
    {
        final String path = "/api/v1/admin/fees";
        assertEquals(
            "{\"success\":true,\"duplicate\":false,\"eventSeq\":10,\"feeGroupId\":7,\"symbol\":null," +
            "\"makerFeePpm\":-50,\"takerFeePpm\":200}",
            http.json(path, "{\"feeGroupId\":7,\"makerFeePpm\":-50,\"takerFeeBps\":2}", http.admin).body());
        http.json(path, "{\"feeGroupId\":7,\"symbol\":\"BTC_USDT\",\"makerFeePpm\":1,\"takerFeePpm\":2}", http.admin);
        http.json(path, "{\"symbol\":\"BTC_USDT\",\"makerFeePpm\":1,\"takerFeePpm\":2}", http.admin);
        assertChanges(
            (client) -> client.setFees(new FeesRequest().feeGroupId(7).makerFeePpm(-50).takerFeePpm(200)),
            (client) -> client.setFees(
                new FeesRequest().feeGroupId(7).instrumentId(1).makerFeePpm(1).takerFeePpm(2)),
            (client) -> client.setFees(new FeesRequest().instrumentId(1).makerFeePpm(1).takerFeePpm(2)));
        assertError(400, -1102, http.json(path, "{\"makerFeePpm\":1,\"takerFeePpm\":2}", http.admin));
        assertError(400, -1102, http.json(path, "{\"feeGroupId\":7,\"makerFeePpm\":1}", http.admin));
        assertError(400, -1130, http.json(
            path, "{\"feeGroupId\":7,\"makerFeePpm\":1,\"takerFeePpm\":1000001}", http.admin));
        assertEquals(3, http.cluster.commands.size());
    }

    @Test
    void shouldSetOrderRatesOfAllAndOfOne()
    {
        final String path = "/api/v1/admin/order-rates";
        assertEquals(
            "{\"success\":true,\"duplicate\":false,\"eventSeq\":10,\"ordersPer10Seconds\":100,\"ordersPerDay\":0}",
            http.json(path, "{\"ordersPer10Seconds\":100,\"ordersPerDay\":0}", http.admin).body());
        final String ofOne = http.json(path, "{\"accountId\":7,\"ordersPerDay\":5}", http.admin).body();
        assertTrue(ofOne.endsWith("\"accountId\":7,\"ordersPer10Seconds\":null,\"ordersPerDay\":5}"), ofOne);
        assertChanges((client) -> client.setOrderRates(0, 100, 0), (client) -> client.setOrderRates(7, -1, 5));
        assertError(400, -1102, http.json(path, "{\"ordersPerDay\":0}", http.admin));
        assertError(400, -1130, http.json(
            path, "{\"ordersPer10Seconds\":2147483648,\"ordersPerDay\":0}", http.admin));
        assertEquals(2, http.cluster.commands.size());
    }

    @Test
    void shouldTellAnAccountItsStateAndItsRates()
    {
        final String path = "/api/v3/account/commission";
        assertEquals(
            "{\"symbol\":\"BTCUSDT\",\"standardCommission\":{\"maker\":\"0.001000\",\"taker\":\"0.002000\"," +
            "\"buyer\":\"0.000000\",\"seller\":\"0.000000\"},\"specialCommission\":{\"maker\":\"0.000000\"," +
            "\"taker\":\"0.000000\",\"buyer\":\"0.000000\",\"seller\":\"0.000000\"},\"taxCommission\":{" +
            "\"maker\":\"0.000000\",\"taker\":\"0.000000\",\"buyer\":\"0.000000\",\"seller\":\"0.000000\"}," +
            "\"discount\":{\"enabledForAccount\":false,\"enabledForSymbol\":false,\"discountAsset\":null," +
            "\"discount\":\"0.000000\"}}",
            http.signed("GET", path, "symbol=BTCUSDT", http.alice).body());
        http.cluster.script.fees(7, 0, -10, 20).accountChanged(HttpFixture.ALICE, 7, AccountStatus.CANCEL_ONLY);
        assertTrue(http.signed("GET", path, "symbol=BTCUSDT", http.alice).body()
            .contains("\"maker\":\"-0.000010\",\"taker\":\"0.000020\""));
        assertTrue(http.signed("GET", "/api/v3/account", "", http.alice).body()
            .contains("\"canTrade\":false,\"canWithdraw\":true,\"canDeposit\":true"));
        http.cluster.script.accountChanged(HttpFixture.ALICE, 7, AccountStatus.SUSPENDED);
        assertTrue(http.signed("GET", "/api/v3/account", "", http.alice).body()
            .contains("\"canTrade\":false,\"canWithdraw\":false,\"canDeposit\":true"));
    }
}
