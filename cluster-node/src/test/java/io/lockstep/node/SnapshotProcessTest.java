package io.lockstep.node;

import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.lockstep.node.security.Principals;
import io.lockstep.node.storage.SnapshotJob;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import io.lockstep.service.RandomCommands;
import io.lockstep.service.status.LogCheckpoint;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.File;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The snapshot process must write the same bytes as the node does at that log position, in Aeron's records and the
 * core's.
 */
@Tag("system")
@Timeout(120)
class SnapshotProcessTest
{
    private static final int COMMANDS = 3_000;
    private static final int STREAM_ID = 7_001;

    private final TestCluster cluster = TestCluster.launch(1);
    private final NodeConfiguration configuration = cluster.node(0).configuration();
    private final File clusterDir = configuration.dataDir().resolve("cluster").toFile();

    /** Frames of a recording, without Aeron's headers. */
    private List<byte[]> frames(final long recordingId)
    {
        final List<byte[]> frames = new ArrayList<>();
        try (AeronArchive archive = AeronArchive.connect(NodeContexts.localArchive(
            configuration.aeronDirectoryName(), Principals.read(configuration.principalsFile()))))
        {
            Await.until("the recording is closed",
                () -> AeronArchive.NULL_POSITION != archive.getStopPosition(recordingId));
            final long stopPosition = archive.getStopPosition(recordingId);
            try (Subscription replay = archive.replay(
                recordingId, 0, AeronArchive.NULL_LENGTH, "aeron:ipc", STREAM_ID))
            {
                final long[] position = {0};
                Await.until("the recording is read", () ->
                {
                    replay.poll((buffer, offset, length, header) ->
                    {
                        final byte[] frame = new byte[length];
                        buffer.getBytes(offset, frame);
                        frames.add(frame);
                        position[0] = header.position();
                    }, 1_000);
                    return position[0] == stopPosition;
                });
            }
        }
        return frames;
    }

    private RecordingLog.Entry takeSnapshot()
    {
        final long before = cluster.node(0).snapshotCount();
        assertTrue(cluster.connect(TestPrincipals.ADMIN).requestSnapshot());
        Await.until("the node takes a snapshot", () -> cluster.node(0).snapshotCount() > before);
        return newest(0);
    }

    private RecordingLog.Entry newest(final int serviceId)
    {
        try (RecordingLog recordingLog = new RecordingLog(clusterDir, false))
        {
            return recordingLog.getLatestSnapshot(serviceId);
        }
    }

    /** Where the service was when it took a snapshot. */
    private static LogCheckpoint markOf(final RecordingLog.Entry snapshot, final List<byte[]> frames)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final UnsafeBuffer first = new UnsafeBuffer(frames.stream()
            .filter((frame) -> SnapshotBeginDecoder.SCHEMA_ID == header.wrap(new UnsafeBuffer(frame), 0).schemaId())
            .findFirst().orElseThrow());
        final SnapshotBeginDecoder begin = new SnapshotBeginDecoder().wrapAndApplyHeader(first, 0, header);
        return new LogCheckpoint(snapshot.logPosition, snapshot.timestamp, snapshot.leadershipTermId,
            begin.eventSeq(), begin.eventPosition(), begin.chainHash());
    }

    @Test
    void shouldMakeByteForByteWhatTheNodeTakes()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        System.out.println("seed " + seed);
        try (cluster)
        {
            final RandomCommands commands = new RandomCommands(seed, 3 * COMMANDS);
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            for (int round = 0; round < 3; round++)
            {
                final SnapshotJob older = SnapshotJob.of(
                    configuration.aeronDirectoryName(), configuration.principalsFile(), clusterDir,
                    new LogCheckpoint(0, 0, 0, 0, 0, 0));
                assertEquals(round > 0, older.hasOlderSnapshot());
                commands.send(client, COMMANDS);
                final RecordingLog.Entry taken = takeSnapshot();
                final List<byte[]> service = frames(taken.recordingId);
                assertTrue(service.size() > COMMANDS / 10, service.size() + " records");

                final LogCheckpoint mark = markOf(taken, service);
                final List<Long> made = new ArrayList<>();
                SnapshotProcess.make(jobTo(older, mark), made::add);
                assertArrayEquals(frames(newest(ConsensusModule.Configuration.SERVICE_ID).recordingId).toArray(),
                    frames(made.get(0)).toArray(), "consensus module, seed " + seed);
                assertArrayEquals(service.toArray(), frames(made.get(1)).toArray(), "service, seed " + seed);

                final LogCheckpoint other = new LogCheckpoint(
                    mark.logPosition(), mark.timeNs(), mark.leadershipTermId(),
                    mark.eventSeq(), mark.eventPosition(), mark.chainHash() + 1);
                assertThrows(RuntimeException.class, () -> SnapshotProcess.make(jobTo(older, other), made::add));
                assertEquals(2, made.size(), "nothing is recorded when the node came to another state");
            }
        }
    }

    private static SnapshotJob jobTo(final SnapshotJob older, final LogCheckpoint mark)
    {
        return new SnapshotJob(
            older.aeronDirectoryName(), older.principalsFile(), older.clusterDir(), older.logRecordingId(),
            older.fromPosition(), older.consensusSnapshotId(), older.serviceSnapshotId(), mark);
    }
}
