package io.lockstep.gateway.report;

import io.aeron.security.AuthenticationException;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.NoOpListener;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.PrincipalKey;
import io.lockstep.client.SessionEndReason;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.gateway.websocket.KeyGateway;
import io.lockstep.metrics.testing.Scraped;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** API keys with the permission SBE, against a real node and gateway. */
@Tag("system")
class SbeKeyTest extends NoOpListener
{
    private static final String KEYS = "/api/v1/admin/api-keys";
    private static final String CREATE = "accountId=1001&permissions=SBE";

    @TempDir
    private Path directory;
    private final List<RejectCode> rejects = new ArrayList<>();
    private final List<SessionEndReason> ends = new ArrayList<>();
    private FixExchange exchange;

    @AfterEach
    void stop()
    {
        exchange.close();
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        rejects.add(result.code());
    }

    @Override
    public void onSessionEnded(final SessionEndReason reason)
    {
        ends.add(reason);
    }

    private ExchangeClient connect(final String response)
    {
        final byte[] secret = Base64.getDecoder().decode(KeyGateway.field(response, "secret"));
        return ExchangeClient.connect(new ExchangeClient.Context().ingressEndpoints(exchange.cluster.ingressEndpoints())
            .key(new PrincipalKey(KeyGateway.field(response, "apiKey"), secret)).listener(this)
            .errorHandler((error) -> {}));
    }

    private void assertNoLogon(final String response)
    {
        assertThrows(AuthenticationException.class, () -> connect(response).close());
    }

    private static long bid(final ExchangeClient client, final long accountId, final String id)
    {
        return client.newOrder(new OrderRequest().accountId(accountId).instrumentId(1).side(Side.BUY).price(1_000)
            .quantity(1_000_000).clientOrderId(id));
    }

    private static void place(final ExchangeClient client, final long accountId, final String id)
    {
        SbeRecoveryTest.pollUntil(client, () -> bid(client, accountId, id) >= 0);
        SbeRecoveryTest.pollUntil(client, () -> 0 == client.inFlight());
    }

    /** The order follows the change at once, so it mostly precedes the close of the session. */
    private void assertEnds(final ExchangeClient client, final String key)
    {
        final long startNs = System.nanoTime();
        bid(client, 1001, "late");
        SbeRecoveryTest.pollUntil(client, () -> !client.isConnected());
        System.out.println("the session ended after " + (System.nanoTime() - startNs) / 1_000_000 + " ms");
        SbeRecoveryTest.pollUntil(client, client::isRevoked);
        assertEquals(List.of(SessionEndReason.CLOSED_BY_EXCHANGE, SessionEndReason.KEY_REVOKED), ends);
        assertNoLogon(key);
        ends.clear();
    }

    @Test
    void shouldTradeItsOwnAccountUntilItIsRotatedOrRevoked()
    {
        exchange = new FixExchange(directory);
        final String created = exchange.admin("api-keys", CREATE);
        final String name = "apiKey=" + KeyGateway.field(created, "apiKey");
        final String rotated;
        try (ExchangeClient client = connect(created))
        {
            place(client, 1001, "first");
            place(client, 1002, "foreign");
            assertEquals(List.of(RejectCode.UNAUTHORISED), rejects);
            rotated = exchange.admin("api-keys/rotation", name);
            assertEnds(client, created);
        }
        try (TestClient admin = exchange.cluster.connect(TestPrincipals.ADMIN))
        {
            Await.until("a snapshot is requested", admin::requestSnapshot);
            Await.until("the snapshot is taken", () -> exchange.cluster.node(0).snapshotCount() > 0);
        }
        exchange.cluster.stop(0);
        exchange.cluster.start(0);
        exchange.cluster.awaitReady();
        Await.until("the gateway has a session", () ->
            200 == exchange.signed(FixExchange.BOB, "POST", "/api/v3/countdownCancelAll", "countdownTime=0")
                .statusCode());
        try (ExchangeClient client = connect(rotated))
        {
            place(client, 1001, "second");
            exchange.ok(FixExchange.ADMIN, "DELETE", KEYS, name);
            assertEnds(client, rotated);
        }
        final String open = exchange.ok(FixExchange.ALICE, "GET", "/api/v3/openOrders", "");
        assertTrue(open.contains("first") && open.contains("second") && !open.contains("\"late"), open);
    }

    @Test
    void shouldServeAClientThatPacesItselfAndCloseOneThatIgnoresItsLimit() throws Exception
    {
        exchange = new FixExchange(directory);
        final String created = exchange.admin("api-keys", CREATE);
        exchange.admin("message-limit", "messagesPerSecond=100");
        final String name = KeyGateway.field(exchange.admin(
            "message-limit", "messagesPerSecond=400&apiKey=" + KeyGateway.field(created, "apiKey")), "keyName");
        Map.of("messagesPerSecond=99", "100 to 1000000", "messagesPerSecond=100&apiKey=typo", "is no key").forEach(
            (query, error) -> assertTrue(exchange.signed(
            FixExchange.ADMIN, "POST", "/api/v1/admin/message-limit", query).body().contains(error), query));

        try (ExchangeClient paced = connect(created);
            TestClient flooder = exchange.cluster.connect(TestPrincipals.TRADER_1002))
        {
            SbeRecoveryTest.pollUntil(paced, () -> 400 == paced.messageLimit());
            for (int i = 0; i < 700; i++)
            {
                SbeRecoveryTest.pollUntil(paced, () -> paced.queryBalances(1001) >= 0);
            }
            SbeRecoveryTest.pollUntil(paced, () -> 0 == paced.inFlight());
            assertEquals(List.of(), rejects);

            final long firstSessionId = flooder.sessionId();
            final TestTrading flood = new TestTrading(flooder);
            for (int i = 0; !flooder.isConnected() || firstSessionId == flooder.sessionId(); i++)
            {
                flood.sendLimit(1002, Side.BUY, 1_000, 1_000_000, "flood" + i);
                paced.poll();
            }
        }

        final Scraped metrics = Scraped.from("http://127.0.0.1:" + exchange.cluster.node(0).httpPort() + "/metrics");
        assertEquals(1, metrics.value("lockstep_key_lockouts_total"));
        assertTrue(metrics.value("lockstep_refusals_total{code=\"BUSY\"}") > 0);
        assertEquals(100, metrics.value("lockstep_message_limit"));
        assertEquals(400, metrics.value("lockstep_key_message_limit{key=\"" + name + "\",account=\"1001\"}"));
        assertTrue(exchange.ok(FixExchange.ADMIN, "GET", "/api/v1/admin/audit", "").contains("MessageLimitChanged"));
        assertTrue(exchange.signed(FixExchange.ADMIN, "POST", "/api/v1/admin/lag-limit", "maxLagSeconds=119").body()
            .contains("120 to 86400"));
        exchange.admin("lag-limit", "maxLagSeconds=600");
        Await.until("the limit is in the audit trail",
            () -> exchange.ok(FixExchange.ADMIN, "GET", "/api/v1/admin/audit", "").contains("LagLimitChanged"));
    }

    @Test
    void shouldRejectWhatTheNodesCannotEnforce()
    {
        exchange = new FixExchange(directory, 7, Map.of());
        Map.of(CREATE, "feature level 8", CREATE + ",READ", "no other permission", "accountId=0&permissions=SBE",
            "needs an account", CREATE + "&addresses=10.0.0.1", "takes none of").forEach((query, error) ->
                assertTrue(exchange.signed(FixExchange.ADMIN, "POST", KEYS, query).body().contains(error), query));

        exchange.admin("feature-level", "featureLevel=8");
        final String name = "apiKey=" + KeyGateway.field(exchange.admin("api-keys", CREATE), "apiKey");
        assertTrue(exchange.signed(FixExchange.ADMIN, "PUT", KEYS, name + "&addresses=10.0.0.1").body()
            .contains("takes none of"));
    }
}
