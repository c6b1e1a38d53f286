package io.lockstep.gateway.api.account;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.sbe.common.AccountStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertTrue;

class AccountRouteTest
{
    /** Clients count with these fields; one that is missing becomes NaN. */
    @Test
    void shouldTellTheHighestRatesOfTheAccount(@TempDir final Path directory) throws IOException
    {
        try (HttpFixture http = new HttpFixture(directory))
        {
            http.cluster.script.strictInstrument(2, "ETH_USDT");
            assertStarts(http, "\"makerCommission\":11,\"takerCommission\":30,\"buyerCommission\":0," +
                "\"sellerCommission\":0,\"commissionRates\":{\"maker\":\"0.001050\",\"taker\":\"0.003000\"," +
                "\"buyer\":\"0.000000\",\"seller\":\"0.000000\"},\"canTrade\":true,\"canWithdraw\":true," +
                "\"canDeposit\":true,\"brokered\":false,\"requireSelfTradePrevention\":false,\"preventSor\":false,");
            http.cluster.script.fees(7, 0, -150, 100)
                .accountChanged(HttpFixture.ALICE, 7, AccountStatus.ACTIVE);
            assertStarts(http, "\"makerCommission\":-1,\"takerCommission\":1,");
        }
    }

    private static void assertStarts(final HttpFixture http, final String fields)
    {
        final String body = http.signed("GET", "/api/v3/account", "", http.alice).body();
        assertTrue(body.startsWith("{\"uid\":1001,\"accountType\":\"SPOT\"," + fields), body);
    }
}
