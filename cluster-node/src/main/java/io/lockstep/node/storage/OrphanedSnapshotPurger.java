package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.util.Recording;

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
            Recording.list(archive).stream()
                .filter((it) -> STREAM_IDS.contains(it.streamId()) && it.channel().contains("alias=snapshot"))
                .map(Recording::id).filter((id) -> !known.contains(id)).forEach(archive::purgeRecording);
        }
    }
}
