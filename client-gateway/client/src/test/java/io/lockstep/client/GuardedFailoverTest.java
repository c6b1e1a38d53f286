package io.lockstep.client;

import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** A client with a {@link LeaderGuard} against three real nodes. */
@Tag("system")
@Timeout(120)
class GuardedFailoverTest
{
    private final RecordingListener listener = new RecordingListener();

    /** No archive can be reached, so only the new leader's report can release the deposit. */
    @Test
    void shouldSendToTheNextLeaderWithoutAReplay(final @TempDir Path folder)
    {
        try (TestCluster cluster = TestCluster.launch(3);
            HistoryMark mark = new HistoryMark(folder.resolve("mark"), System.out::println))
        {
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
            final LeaderGuard guard = new LeaderGuard(
                mark, new EventTail.Context().archives("127.0.0.1:1").key(ArchiveNode.KEY), System.out::println);
            try (ExchangeClient client = ExchangeClient.connect(new ExchangeClient.Context()
                .ingressEndpoints(cluster.ingressEndpoints())
                .aeronDirectoryName(cluster.clientAeronDirectoryName())
                .keyFile(cluster.keyFile(TestPrincipals.CASHIER))
                .listener(listener)
                .leaderGuard(guard)))
            {
                deposit(client, "first");
                cluster.stop(cluster.awaitReady());
                deposit(client, "second");
            }
        }
    }

    private void deposit(final ExchangeClient client, final String transferId)
    {
        final long[] correlationId = new long[1];
        Await.until(() -> "the deposit is sent: " + listener.lines,
            () -> client.poll() >= 0 && (correlationId[0] = client.deposit(1001, TestTrading.BTC, 1, transferId)) > 0);
        Await.until(() -> "its result: " + listener.lines,
            () -> client.poll() >= 0 && listener.lines.contains("result " + correlationId[0] + " NONE"));
    }
}
