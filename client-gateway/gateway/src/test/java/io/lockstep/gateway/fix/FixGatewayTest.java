package io.lockstep.gateway.fix;

import static io.lockstep.gateway.fix.FixExchange.ADMIN;
import static io.lockstep.gateway.fix.FixExchange.ALICE;
import static io.lockstep.gateway.fix.FixExchange.ALICE_ED25519;
import static io.lockstep.gateway.fix.FixExchange.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quickfix.ConfigError;
import quickfix.DataDictionary;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** FIX sessions on a gateway of a real cluster. */
class FixGatewayTest
{
    @TempDir
    private Path directory;

    @Test
    void shouldServeQuickFixUntilItsKeyIsRevokedOrTheGatewayStops() throws ConfigError, IOException
    {
        try (FixExchange exchange = new FixExchange(directory))
        {
            for (final FixProfile profile : FixProfile.values())
            {
                final byte[] served = exchange.get(profile.dictionaryPath()).getBytes(StandardCharsets.UTF_8);
                assertEquals(
                    FixProfile.BINANCE == profile, new DataDictionary(new ByteArrayInputStream(served)).isField(25016));
                for (final SessionKind kind : SessionKind.values())
                {
                    logOnAndOut(exchange, kind, profile);
                }
            }
            try (FixClient revoked = exchange.logOn(SessionKind.ORDER_ENTRY, FixProfile.PLAIN, ALICE);
                RawFixClient staying = exchange.connect(SessionKind.DROP_COPY, FixProfile.PLAIN).logOn(BOB))
            {
                exchange.ok(ADMIN, "DELETE", "/api/v1/admin/api-keys", "apiKey=" + ALICE.apiKey());
                revoked.next("5", "58=the API key was revoked or changed");
                final String metrics = exchange.get("/metrics");
                assertTrue(metrics.contains("fix_ended_sessions_total{reason=\"key_revoked\"} 1\n"), metrics);

                exchange.stopGateway();
                assertEquals("the gateway is stopping", staying.awaitLogout());
            }
        }
    }

    private static void logOnAndOut(final FixExchange exchange, final SessionKind kind, final FixProfile profile)
    {
        try (FixClient client = exchange.logOn(kind, profile, FixProfile.PLAIN == profile ? ALICE : ALICE_ED25519))
        {
            client.assertQuiet();
            if (FixProfile.PLAIN == profile)
            {
                // The engine gets the gateway's ResendRequest and fills the gap by itself.
                client.skipSeqNums(3);
                client.send("0");
                client.next("2");
                Await.until("the gap is filled", client::hasFilledGap);
                client.assertQuiet();
            }
            client.logOut();
        }
    }

    @Test
    @Tag("system")
    void shouldEndSessionsAndRefuseLogonsWhenItMayHaveMissedARevocation() throws IOException
    {
        try (FixExchange exchange = new FixExchange(directory, Map.of("api.keys.max.age.ms", "5000"));
            RawFixClient client = exchange.connect(SessionKind.MARKET_DATA, FixProfile.PLAIN).logOn(ALICE))
        {
            exchange.cluster.stop(0);
            assertEquals("the gateway has lost touch with the cluster", client.awaitLogout());
            try (RawFixClient again = exchange.connect(SessionKind.MARKET_DATA, FixProfile.PLAIN))
            {
                final String text = again.sendLogon(ALICE).awaitLogout();
                assertTrue(text.contains("api.keys.max.age.ms is 5000"), text);
            }
        }
    }
}
