package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.aeronpatch.RecordingLogFile;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Purges snapshot recordings that are missing from the recording log because the node stopped before appending them.
 */
public final class OrphanedSnapshotPurger
{
    private static final Set<Integer> STREAM_IDS = Set.of(
        ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT,
        ConsensusModule.Configuration.SNAPSHOT_STREAM_ID_DEFAULT);

    private OrphanedSnapshotPurger()
    {
    }

    /** Call this while the archive runs and before the consensus module starts. */
    public static void purge(final StorageContext storage)
    {
        if (!RecordingLogFile.exists(storage.clusterDir()))
        {
            return;
        }
        final Set<Long> known;
        try (RecordingLog recordingLog = RecordingLogFile.open(storage.clusterDir()))
        {
            known = recordingLog.entries().stream().map((entry) -> entry.recordingId).collect(Collectors.toSet());
        }
        try (AeronArchive archive = storage.connectArchive())
        {
            final List<Long> orphans = new ArrayList<>();
            archive.listRecordings(0, Integer.MAX_VALUE, (controlSessionId, correlationId, recordingId, startTimestamp,
                stopTimestamp, startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength,
                mtuLength, sessionId, streamId, strippedChannel, originalChannel, sourceIdentity) ->
            {
                if (STREAM_IDS.contains(streamId) && strippedChannel.contains("alias=snapshot") &&
                    !known.contains(recordingId))
                {
                    orphans.add(recordingId);
                }
            });
            orphans.forEach(archive::purgeRecording);
        }
    }
}
