package io.lockstep.gateway.websocket;

import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.testing.Await;
import io.lockstep.testing.HistoryForker;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

import static io.lockstep.gateway.websocket.KeyGateway.lines;
import static io.lockstep.gateway.websocket.KeyGateway.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A gateway meets a leader that lacks a change which the gateway has acknowledged. */
@Tag("system")
@Timeout(300)
class LostHistoryTest
{
    private static final NewKey ADMIN = new NewKey("theAdminOfTheFile", "secret-of-the-admin");

    @TempDir
    private Path directory;
    private final TestCluster cluster = TestCluster.launch(1);
    private KeyGateway gateway;
    private int adjustments;

    @AfterEach
    void close()
    {
        CloseHelper.quietCloseAll(gateway, cluster);
    }

    @Test
    @Tag("slow")
    void shouldSendNothingUntilTheHistoryIsBackOrTheMarkIsGone() throws IOException
    {
        send(TestTrading::setUp);
        restartGateway(lines(ADMIN, 0, "ADMIN"));
        awaitServing();
        final HistoryForker forker = new HistoryForker(cluster, directory.resolve("copy"));
        awaitServing();
        final long seenSeq = eventSeq();
        Await.until("the gateway has read it", () -> get("/status").contains("\"eventSeq\":" + seenSeq + ','));

        forker.swap();
        assertSendsNothing("lacks event " + seenSeq);

        // A key import must wait too. The leader's history is now longer than the lost one.
        while (eventSeq() < 2 * seenSeq)
        {
            send((trading) -> trading.deposit(1001, TestTrading.BTC, 1, "other" + eventSeq()));
        }
        restartGateway(lines(ADMIN, 0, "ADMIN") + lines(new NewKey("aKeyToImport", "secret-to-import"), 0, "ADMIN"));
        assertSendsNothing("has another history");

        gateway.close();
        gateway = null;
        forker.swap();
        restartGateway(null);
        awaitServing();

        forker.swap();
        gateway.close();
        gateway = null;
        Files.delete(directory.resolve("keys.model.seen"));
        restartGateway(null);
        awaitServing();
    }

    private void assertSendsNothing(final String reason)
    {
        final long eventSeq = eventSeq();
        Await.until(() -> "the gateway says why: " + get("/readyz"), () ->
        {
            final HttpResponse<String> response = adjust();
            assertEquals(eventSeq, eventSeq(), response.body());
            return response.body().contains("-1001") && get("/readyz").contains(reason);
        });
        assertEquals(503, gateway.send("GET", "/readyz", null).statusCode());
        assertTrue(get("/metrics").contains("\nlockstep_history_unconfirmed 1"));
    }

    private void awaitServing()
    {
        Await.until("the gateway serves", () -> 200 == adjust().statusCode());
        gateway.awaitReady();
        ok(adjust());
    }

    private HttpResponse<String> adjust()
    {
        return gateway.signed("POST", "/api/v1/admin/balance-adjustments",
            "accountId=1001&asset=BTC&amount=1&note=test&transferId=t" + ++adjustments, ADMIN);
    }

    private String get(final String path)
    {
        return gateway.send("GET", path, null).body();
    }

    private long eventSeq()
    {
        return cluster.node(0).status().eventSeq();
    }

    private void restartGateway(final String keyFile)
    {
        CloseHelper.quietClose(gateway);
        gateway = new KeyGateway(cluster, directory.resolve("keys"), keyFile, Map.of());
    }

    private void send(final Consumer<TestTrading> commands)
    {
        try (TestClient client = cluster.connect(TestPrincipals.GATEWAY))
        {
            commands.accept(new TestTrading(client));
        }
    }
}
