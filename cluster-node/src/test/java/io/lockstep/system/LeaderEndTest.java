package io.lockstep.system;

import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** The leader timeout is ten minutes, so any election shows that the followers detected the leader's exit. */
@Tag("system")
@Timeout(120)
class LeaderEndTest
{
    private static final int NODES = 3;

    @Test
    void shouldElectAsSoonAsTheLeadersProcessHasEnded() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.leaderTimeout(Duration.ofMinutes(10));
            for (int i = 0; i < NODES; i++)
            {
                cluster.start(i);
            }
            final int first = cluster.awaitReady();
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();

            cluster.kill(first);
            final int second = cluster.awaitReady();
            assertNotEquals(first, second);
            cluster.start(first);
            cluster.awaitReady();
            // A node that starts from a snapshot of the current term never replays the event that names the leader.
            Files.createFile(cluster.dataDir(second).resolve("take-snapshot"));
            final int third = NODES - first - second;
            Await.until("a snapshot", () -> cluster.node(third).snapshotCount() > 0);
            cluster.stop(third);
            cluster.start(third);
            cluster.awaitReady();
            trading.stateHash();

            cluster.kill(second);
            assertNotEquals(second, cluster.awaitReady());
            trading.stateHash();
        }
    }
}
