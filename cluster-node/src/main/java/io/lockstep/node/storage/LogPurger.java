package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.util.Recording;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.util.List;
import java.util.function.Supplier;

/** Deletes the snapshots before the two newest, and the log segments before the older of these. Single-threaded. */
public final class LogPurger
{
    private static final Logger LOG = LoggerFactory.getLogger(LogPurger.class);
    private static final int KEPT_SNAPSHOTS = 2;

    private final File clusterDir;
    private final Supplier<AeronArchive> archiveConnector;
    private long purgedPosition;

    /** @param archiveConnector connects to the archive that holds the recordings. */
    public LogPurger(final File clusterDir, final Supplier<AeronArchive> archiveConnector)
    {
        this.clusterDir = clusterDir;
        this.archiveConnector = archiveConnector;
    }

    /** @param neededPosition the log is also kept from this position on. */
    public void purge(final long neededPosition)
    {
        if (!RecordingLogFile.exists(clusterDir))
        {
            return;
        }
        final List<RecordingLog.Entry> entries;
        final long logRecordingId;
        try (RecordingLog recordingLog = RecordingLogFile.open(clusterDir))
        {
            entries = List.copyOf(recordingLog.entries());
            logRecordingId = recordingLog.findLastTermRecordingId();
        }
        final long oldestKept = oldestKept(entries);
        final long position = Math.min(oldestKept, neededPosition);
        if (position > purgedPosition)
        {
            try (AeronArchive archive = archiveConnector.get())
            {
                purgeLog(archive, logRecordingId, position);
                entries.stream()
                    .filter((entry) -> isSnapshot(entry) && entry.logPosition < oldestKept)
                    .filter((entry) -> null != Recording.find(archive, entry.recordingId))
                    .forEach((entry) -> archive.purgeRecording(entry.recordingId));
            }
            purgedPosition = position;
        }
    }

    private static void purgeLog(final AeronArchive archive, final long logRecordingId, final long position)
    {
        final Recording log = Recording.find(archive, logRecordingId);
        if (null != log && position > log.startPosition())
        {
            final long start = AeronArchive.segmentFileBasePosition(
                log.startPosition(), position, log.termLength(), log.segmentLength());
            if (start > log.startPosition())
            {
                final long files = archive.purgeSegments(logRecordingId, start);
                LOG.info("purged {} log segments; the log now starts at position {}", files, start);
            }
        }
    }

    /** The log position of the oldest retained snapshot; 0 while there are too few snapshots. */
    private static long oldestKept(final List<RecordingLog.Entry> entries)
    {
        final long[] positions = entries.stream()
            .filter((entry) -> isSnapshot(entry) && entry.isValid &&
                ClusteredServiceContainer.Configuration.SERVICE_ID_DEFAULT == entry.serviceId)
            .mapToLong((entry) -> entry.logPosition).sorted().distinct().toArray();
        return positions.length < KEPT_SNAPSHOTS ? 0 : positions[positions.length - KEPT_SNAPSHOTS];
    }

    private static boolean isSnapshot(final RecordingLog.Entry entry)
    {
        return RecordingLog.ENTRY_TYPE_SNAPSHOT == entry.type;
    }
}
