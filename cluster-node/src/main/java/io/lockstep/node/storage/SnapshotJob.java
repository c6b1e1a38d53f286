package io.lockstep.node.storage;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.service.status.LogCheckpoint;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The input of the snapshot process. It is sent as one value per line, followed by an empty line.
 *
 * @param principalsFile holds the secret for the node's archive.
 * @param clusterDir a directory on the snapshot's disk, for free-space checks.
 * @param fromPosition the log position of the previous snapshot; 0 if there is none.
 * @param consensusSnapshotId the recording id of the consensus module's previous snapshot; -1 for none.
 * @param serviceSnapshotId the recording id of the service's previous snapshot; -1 for none.
 * @param mark the point in the log at which to take the snapshot.
 */
public record SnapshotJob(
    String aeronDirectoryName,
    Path principalsFile,
    Path clusterDir,
    long logRecordingId,
    long fromPosition,
    long consensusSnapshotId,
    long serviceSnapshotId,
    LogCheckpoint mark)
{
    /**
     * The process prints each recording id on a line with this prefix: first that of the consensus module's snapshot,
     * then that of the service's.
     */
    public static final String RECORDING = "recording ";

    /** The process's exit code when the snapshot cannot be written to disk. */
    public static final int NOT_WRITTEN = 3;

    /** The nice value of the process. */
    public static final int NICENESS = 10;

    /** Creates the job that loads the node's latest snapshot and replays the log up to the checkpoint {@code mark}. */
    public static SnapshotJob of(
        final String aeronDirectoryName, final Path principalsFile, final File clusterDir, final LogCheckpoint mark)
    {
        try (RecordingLog recordingLog = RecordingLogFile.open(clusterDir))
        {
            final RecordingLog.Entry consensus =
                recordingLog.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
            final RecordingLog.Entry service =
                recordingLog.getLatestSnapshot(ClusteredServiceContainer.Configuration.SERVICE_ID_DEFAULT);
            final boolean isFirst = null == consensus || null == service;
            return new SnapshotJob(
                aeronDirectoryName,
                principalsFile,
                clusterDir.toPath(),
                recordingLog.findLastTermRecordingId(),
                isFirst ? 0 : service.logPosition,
                isFirst ? Aeron.NULL_VALUE : consensus.recordingId,
                isFirst ? Aeron.NULL_VALUE : service.recordingId,
                mark);
        }
    }

    public boolean hasOlderSnapshot()
    {
        return Aeron.NULL_VALUE != serviceSnapshotId;
    }

    String text()
    {
        return String.join("\n", aeronDirectoryName, principalsFile.toString(), clusterDir.toString(),
            "" + logRecordingId, "" + fromPosition, "" + consensusSnapshotId, "" + serviceSnapshotId,
            "" + mark.logPosition(), "" + mark.timeNs(), "" + mark.leadershipTermId(), "" + mark.eventSeq(),
            "" + mark.eventPosition(), "" + mark.chainHash()) + "\n\n";
    }

    public static SnapshotJob read(final BufferedReader reader) throws IOException
    {
        final List<String> lines = new ArrayList<>();
        for (String line = reader.readLine(); null != line && !line.isEmpty(); line = reader.readLine())
        {
            lines.add(line);
        }
        final long[] numbers = lines.stream().skip(3).mapToLong(Long::parseLong).toArray();
        return new SnapshotJob(
            lines.get(0), Path.of(lines.get(1)), Path.of(lines.get(2)), numbers[0], numbers[1], numbers[2], numbers[3],
            new LogCheckpoint(numbers[4], numbers[5], numbers[6], numbers[7], numbers[8], numbers[9]));
    }
}
