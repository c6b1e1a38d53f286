package io.lockstep.gateway.api.account;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.InstrumentStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The routes that client libraries call at start-up. */
class WalletTest
{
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

    @Test
    void shouldListCoinsWithTheBalancesOfTheAccount()
    {
        http.cluster.script.deposit(HttpFixture.ALICE, EventScript.BTC, 150_000_000);
        final String coins = get("capital/config/getall", "");
        assertTrue(coins.startsWith(
            "[{\"coin\":\"BTC\",\"name\":\"BTC\",\"depositAllEnable\":true,\"withdrawAllEnable\":true," +
            "\"free\":\"1.50000000\",\"locked\":\"0.00000000\",\"freeze\":\"0.00000000\","), coins);
        assertTrue(coins.endsWith("\"isLegalMoney\":false,\"trading\":true,\"networkList\":[]}]"), coins);
        http.cluster.script.status(InstrumentStatus.TRADING, InstrumentStatus.DELISTED);
        assertTrue(get("capital/config/getall", "").contains("\"trading\":false"));
    }

    @Test
    void shouldListWhatTheAccountHas()
    {
        http.cluster.script.deposit(HttpFixture.ALICE, EventScript.BTC, 150_000_000)
            .deposit(HttpFixture.ALICE, EventScript.USDT, 0);
        final String path = "/sapi/v3/asset/getUserAsset";
        assertEquals(
            "[{\"asset\":\"BTC\",\"free\":\"1.50000000\",\"locked\":\"0.00000000\",\"freeze\":\"0.00000000\"," +
            "\"withdrawing\":\"0.00000000\",\"ipoable\":\"0.00000000\",\"btcValuation\":\"0\"}]",
            http.signed("POST", path, "needBtcValuation=false", http.reader).body());
        assertEquals("[]", http.signed("POST", path, "asset=USDT", http.reader).body());
        assertError(400, -1130, http.signed("POST", path, "needBtcValuation=true", http.reader));
    }

    @Test
    void shouldTellTheDetailsOfAssets()
    {
        final String usdt = "\"USDT\":{\"minWithdrawAmount\":\"0.00000001\",\"depositStatus\":true," +
            "\"withdrawFee\":\"0.00000000\",\"withdrawStatus\":true}}";
        final String all = get("asset/assetDetail", "");
        assertTrue(all.startsWith("{\"BTC\":{") && all.endsWith(usdt), all);
        assertEquals("{" + usdt, get("asset/assetDetail", "asset=USDT"));
    }

    @Test
    void shouldTellTheFeesOfTheAccount()
    {
        assertEquals(fee("0.001000", "0.002000"), get("asset/tradeFee", ""));
        http.cluster.script.accountChanged(HttpFixture.ALICE, 7, AccountStatus.ACTIVE).fees(7, 0, -100, 400);
        assertEquals(fee("-0.000100", "0.000400"), get("asset/tradeFee", ""));
        assertEquals(fee("-0.000100", "0.000400"), get("asset/tradeFee", "symbol=BTCUSDT"));
        http.cluster.script.instrument(2, "BTC_USDT2");
        assertEquals(fee("-0.000100", "0.000400"), get("asset/tradeFee", "symbol=BTCUSDT"));
    }

    @Test
    void shouldHaveNeitherMarginNorFutures()
    {
        assertEquals("[]", get("margin/allPairs", ""));
        assertEquals("[]", get("margin/isolated/allPairs", "symbol=BTCUSDT"));
        assertTrue(get("margin/account", "").endsWith(",\"userAssets\":[]}"));
        assertTrue(get("margin/isolated/account", "symbols=BTCUSDT").endsWith(",\"assets\":[]}"));
        assertEquals("{\"total\":0,\"rows\":[]}", get("asset/transfer", "type=MAIN_FUNDING&current=1"));
        assertEquals("[]", http.send("GET", "/sapi/v1/margin/allPairs", "reader", null, null).body());
        assertError(401, -2014, http.get("/sapi/v1/margin/allPairs"));
        assertError(401, -1102, http.send("GET", "/sapi/v1/margin/account", "reader", null, null));
        assertEquals(200, http.signed("POST", "/api/v3/userDataStream", "", http.reader).statusCode());
        assertEquals("[]", http.signed("POST", "/sapi/v1/asset/get-funding-asset", "", http.reader).body());
        for (final String path : new String[]{"/fapi/v1/exchangeInfo", "/dapi/v1/exchangeInfo"})
        {
            assertTrue(http.get(path).body().endsWith("\"symbols\":[]}"), path);
        }
    }

    @Test
    void shouldAnswerWhatBotsAskAtTheirStart()
    {
        assertEquals("{\"spotBNBBurn\":false,\"interestBNBBurn\":false}", get("bnbBurn", ""));
        assertTrue(get("equity/market/exchangeInfo", "recvWindow=10000").endsWith("\"symbols\":[]}"));
        assertTrue(http.get("/eapi/v1/exchangeInfo").body().endsWith("\"optionSymbols\":[]}"));
        assertEquals("[]", http.signed("GET", "/fapi/v3/positionRisk", "symbol=BTCUSDT", http.reader).body());
    }

    @Test
    void shouldTellWhatTheKeyAndTheAccountMayDo()
    {
        assertTrue(get("account/apiRestrictions", "").startsWith(
            "{\"ipRestrict\":false,\"enableReading\":true,\"enableSpotAndMarginTrading\":false,"));
        http.signed("PUT", "/api/v1/admin/api-keys", "apiKey=reader&addresses=127.0.0.1", http.admin);
        assertTrue(get("account/apiRestrictions", "").startsWith("{\"ipRestrict\":true,"));
        assertTrue(http.signed("GET", "/sapi/v1/account/apiRestrictions", "", http.alice).body()
            .contains("\"enableSpotAndMarginTrading\":true"));
        assertEquals("{\"data\":\"Normal\"}", get("account/status", ""));
        http.cluster.script.accountChanged(HttpFixture.ALICE, 0, AccountStatus.CANCEL_ONLY);
        assertEquals("{\"data\":\"Locked\"}", get("account/status", ""));
    }

    @Test
    void shouldTellWhetherItWorks()
    {
        assertEquals("{\"status\":0,\"msg\":\"normal\"}", http.get("/sapi/v1/system/status").body());
        http.cluster.notReady = "no session with the cluster";
        assertEquals("{\"status\":1,\"msg\":\"system_maintenance\"}", http.get("/sapi/v1/system/status").body());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "capital/config/getall", "asset/assetDetail", "asset/tradeFee", "account/status", "account/apiRestrictions",
        "capital/deposit/hisrec", "capital/withdraw/history"})
    void shouldAskForAKeyAndRefuseWhatItDoesNotKnow(final String path)
    {
        assertError(401, -2014, http.get("/sapi/v1/" + path));
        assertError(400, -1104, http.signed("GET", "/sapi/v1/" + path, "colour=red", http.alice));
    }

    private String get(final String path, final String query)
    {
        return http.signed("GET", "/sapi/v1/" + path, query, http.reader).body();
    }

    private static String fee(final String maker, final String taker)
    {
        return "[{\"symbol\":\"BTCUSDT\",\"makerCommission\":\"" + maker + "\",\"takerCommission\":\"" + taker +
            "\"}]";
    }
}
