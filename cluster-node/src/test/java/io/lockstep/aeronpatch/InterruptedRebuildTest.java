package io.lockstep.aeronpatch;

import io.aeron.Counter;
import io.aeron.archive.Archive;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.client.ClusterEvent;
import io.lockstep.node.ExchangeNode;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

import static io.lockstep.aeronpatch.Reflection.method;
import static io.lockstep.aeronpatch.Reflection.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An empty node replicates the log of a cluster whose term 0 is empty, and has to begin again. */
@Tag("system")
@Tag("slow")
@Timeout(120)
class InterruptedRebuildTest
{
    private static final int NODES = 3;

    private final AtomicBoolean isInterrupted = new AtomicBoolean();

    @Test
    void shouldCountNoError() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.leaderTimeout(Duration.ofSeconds(10));
            cluster.configure(Map.of("leader.host.timeout.ms", "1000"));
            for (int i = 0; i < NODES; i++)
            {
                failFirstBallot(cluster.dataDir(i));
                cluster.start(i);
            }
            final int emptied = cluster.awaitReady();
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
            cluster.stop(emptied);
            cluster.wipe(emptied);
            final ExchangeNode leader = cluster.node(cluster.awaitReady());

            // The leader is held, so that the replication cannot begin before the hook is in place.
            final CompletableFuture<Void> held = new CompletableFuture<>();
            final CompletableFuture<Void> hooked = new CompletableFuture<>();
            new Thread(new FutureTask<>(() ->
            {
                executor(leader).run(() ->
                {
                    held.complete(null);
                    hooked.join();
                });
                return null;
            })).start();
            held.get();
            try
            {
                cluster.start(emptied);
                final ConsensusModule module = (ConsensusModule)read(cluster.node(emptied), "consensusModule");
                final Counter written =
                    ((Archive)read(cluster.node(emptied), "archive")).context().totalWriteBytesCounter();
                executor(cluster.node(emptied)).runAfterEachCycle(() -> interruptOnce(module, written));
            }
            finally
            {
                hooked.complete(null);
            }

            cluster.awaitReady();
            cluster.awaitEvent(leader.status().eventSeq());
            assertTrue(isInterrupted.get());
            assertEquals(0, cluster.node(emptied).status().errorCount());
        }
    }

    private static void failFirstBallot(final Path dataDir) throws IOException
    {
        final Path clusterDir = Files.createDirectories(dataDir.resolve(StorageContext.CLUSTER_FOLDER));
        try (NodeStateFile state = new NodeStateFile(clusterDir.toFile(), true, 0))
        {
            state.updateCandidateTermId(0, 0, 0);
        }
    }

    static ConsensusThreadExecutor executor(final ExchangeNode node) throws ReflectiveOperationException
    {
        return (ConsensusThreadExecutor)read(read(read(node, "leaderMover"), "consensus"), "executor");
    }

    /** Fails the election once the archive has some of the log, as a timeout of the replication does. */
    private void interruptOnce(final ConsensusModule module, final Counter writtenBytes)
    {
        try
        {
            final Object agent = read(module, "conductor");
            final long recordingId = (Long)read(agent, "logRecordingId");
            if (RecordingPos.NULL_RECORDING_ID != recordingId && !isInterrupted.getAndSet(true))
            {
                Await.until("the archive has written", () -> writtenBytes.get() > 0);
                final Object election = read(agent, "election");
                method(election.getClass(), "handleError", long.class, Throwable.class).invoke(
                    election, module.context().clusterClock().timeNanos(), new ClusterEvent("interrupted by the test"));
            }
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }
}
