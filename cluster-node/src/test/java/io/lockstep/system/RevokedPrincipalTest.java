package io.lockstep.system;

import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The leader timeout is long, so the only election is the one that the test causes. */
@Tag("system")
class RevokedPrincipalTest
{
    private static final int NODES = 3;

    @Test
    void shouldEndOnlyTheSessionsThatTheLeadersFileHasRevoked() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.leaderTimeout(Duration.ofSeconds(10));
            IntStream.range(0, NODES).forEach(cluster::start);
            final int leader = cluster.awaitReady();
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
            final Path file = Path.of(cluster.properties(0).getProperty("principals.file"));
            Files.writeString(file, Files.readString(file).replaceAll("principal.trader1001.*", "")
                .replaceAll("(principal.cashier.secret=).*", "$1" + "A".repeat(43) + '='));
            for (final int follower : List.of((leader + 1) % NODES, (leader + 2) % NODES))
            {
                cluster.stop(follower);
                cluster.start(follower);
                assertEquals(leader, cluster.awaitReady());
            }
            final TestClient removed = cluster.connect(TestPrincipals.TRADER_1001);
            final TestClient rotated = cluster.connectWithProof(TestPrincipals.CASHIER);
            final TestClient kept = cluster.connectWithProof(TestPrincipals.TRADER_1002);
            new TestTrading(removed).balances(1001);
            new TestTrading(rotated).balances(1001);
            new TestTrading(kept).balances(1002);
            final long keptSessionId = kept.sessionId();

            cluster.stop(leader);

            Await.until("the end of both sessions", () ->
            {
                Stream.of(removed, rotated, kept).filter(TestClient::isConnected).forEach(TestClient::poll);
                return !removed.isConnected() && !rotated.isConnected();
            });
            new TestTrading(kept).balances(1002);
            assertEquals(keptSessionId, kept.sessionId());
        }
    }
}
