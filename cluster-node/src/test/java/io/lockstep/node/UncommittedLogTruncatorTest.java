package io.lockstep.node;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.status.RecordingPos;
import io.aeron.driver.MediaDriver;
import io.lockstep.aeronpatch.ArchiveRequestGuard;
import io.lockstep.aeronpatch.UncommittedLogTruncator;
import io.lockstep.node.integrity.SetAsideStore;
import io.lockstep.node.integrity.TruncationGuard;
import io.lockstep.node.integrity.Watermark;
import io.lockstep.node.security.Principals;
import io.lockstep.node.tuning.AgentThreadTracker;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import io.lockstep.util.UncheckedIo;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A crashed leader drops its unreplicated log entries before it counts in a quorum again. */
@Tag("system")
@Timeout(90)
class UncommittedLogTruncatorTest
{
    private static final int NODES = 3;
    private static final int MESSAGE_BYTES = 10_000;
    /** The leader admits no more at once while it cannot commit. */
    private static final int MESSAGES = 2;

    @Test
    void shouldCutWhatWasNeverAcknowledged()
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            // A leader without followers takes commands until then.
            cluster.leaderTimeout(Duration.ofMinutes(1));
            for (int i = 0; i < NODES; i++)
            {
                cluster.start(i);
            }
            final int leader = cluster.awaitReady();
            final NodeConfiguration configuration = cluster.node(leader).configuration();
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            new TestTrading(client).setUp();
            for (int i = 1; i < NODES; i++)
            {
                cluster.kill((leader + i) % NODES);
            }
            sendUntilRecorded(client, configuration);
            cluster.kill(leader);
            cluster.leaderTimeout(Duration.ofSeconds(1));
            for (int i = 1; i < NODES; i++)
            {
                cluster.start((leader + i) % NODES);
            }
            cluster.awaitReady();

            assertTrue(truncate(configuration) > MESSAGE_BYTES, "the leader alone had recorded what was sent last");
            assertTrue(UncheckedIo.sizeBytes(configuration.dataDir().resolve(SetAsideStore.FOLDER)) > MESSAGE_BYTES);
            assertEquals(0, truncate(configuration), "nothing is left of it");

            cluster.start(leader);
            cluster.awaitReady();
            final StateHashReportDecoder report = TestClient.stateHashReport(
                new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).stateHash());
            cluster.awaitEvent(report.eventSeq());
            assertEquals(report.stateHash(), cluster.node(leader).status().stateHash());
        }
    }

    private static void sendUntilRecorded(final TestClient client, final NodeConfiguration leader)
    {
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(leader.aeronDirectoryName())))
        {
            final long end = recordedLogPosition(aeron.countersReader()) + MESSAGES * MESSAGE_BYTES;
            for (int i = 0; i < MESSAGES; i++)
            {
                client.send(new UnsafeBuffer(new byte[MESSAGE_BYTES]), MESSAGE_BYTES);
            }
            Await.until("the leader has recorded them", () -> recordedLogPosition(aeron.countersReader()) >= end);
        }
    }

    private static long recordedLogPosition(final CountersReader counters)
    {
        final MutableLong position = new MutableLong();
        counters.forEach((id, typeId, key, label) ->
        {
            if (RecordingPos.RECORDING_POSITION_TYPE_ID == typeId && label.contains("alias=log"))
            {
                position.set(Math.max(position.get(), counters.getCounterValue(id)));
            }
        });
        return position.get();
    }

    /** What a node does when it starts, between its archive and its consensus module. */
    private static long truncate(final NodeConfiguration configuration)
    {
        final NodeContexts contexts = new NodeContexts(configuration, Principals.read(configuration.principalsFile()),
            new AgentThreadTracker(), Throwable::printStackTrace, () ->
            {
            });
        final MediaDriver mediaDriver = MediaDriver.launch(contexts.mediaDriver());
        final Watermark watermark = Watermark.open(configuration.dataDir());
        final Archive archive = contexts.launchArchive(new ArchiveRequestGuard.Policies(
            new TruncationGuard(configuration.dataDir(), watermark, Assertions::fail)::permits,
            (id, position) -> true));
        try (AeronArchive client = contexts.connectArchive())
        {
            return UncommittedLogTruncator.truncate(
                contexts.clusterDir(), client, contexts.peerTerms(), contexts.acceptedTerm());
        }
        finally
        {
            CloseHelper.quietCloseAll(archive, mediaDriver, watermark);
        }
    }
}
