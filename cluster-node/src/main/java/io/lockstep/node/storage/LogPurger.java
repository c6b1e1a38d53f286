package io.lockstep.node.storage;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.aeronpatch.RecordingLogImage;
import io.lockstep.util.Recording;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Deletes the snapshots before the two newest, and the log segments before the older of these. Single-threaded. */
public final class LogPurger
{
    private static final Logger LOG = LoggerFactory.getLogger(LogPurger.class);
    private static final int KEPT_SNAPSHOTS = 2;

    private final File clusterDir;
    private final Supplier<AeronArchive> archiveConnector;
    private List<Long> readVersion = List.of();
    private long logRecordingId = Aeron.NULL_VALUE;
    private long oldestKept;
    private Set<Long> oldSnapshotIds = Set.of();
    private long purgedPosition = Aeron.NULL_VALUE;
    private volatile long logStart;

    /** @param archiveConnector connects to the archive that holds the recordings. */
    public LogPurger(final File clusterDir, final Supplier<AeronArchive> archiveConnector)
    {
        this.clusterDir = clusterDir;
        this.archiveConnector = archiveConnector;
    }

    /** The position at which the log begins; 0 before the first purge. Any thread may call it. */
    public long logStart()
    {
        return logStart;
    }

    /** @param neededPosition the log is also kept from this position on. */
    public void purge(final long neededPosition)
    {
        purge(neededPosition, Long.MAX_VALUE);
    }

    /** @param maxExtraBytes at most this much of the needed log is kept before the older snapshot. */
    public void purge(final long neededPosition, final long maxExtraBytes)
    {
        readRecordingLog();
        final long position = Math.min(oldestKept, Math.max(neededPosition, oldestKept - maxExtraBytes));
        if (Aeron.NULL_VALUE == logRecordingId || position <= purgedPosition && oldSnapshotIds.isEmpty())
        {
            return;
        }

        try (AeronArchive archive = archiveConnector.get())
        {
            final List<Recording> recordings = Recording.list(archive);
            final Optional<Recording> log = recordings.stream().filter((it) -> logRecordingId == it.id()).findAny();
            log.ifPresent((it) -> logStart = it.startPosition());
            // No peer needs an old snapshot, so these go even while the log stays.
            recordings.stream().map(Recording::id).filter(oldSnapshotIds::contains).forEach(archive::purgeRecording);
            oldSnapshotIds = Set.of();
            log.ifPresent((it) -> purgeLog(archive, it, position, neededPosition));
        }
        purgedPosition = position;
    }

    private void readRecordingLog()
    {
        final File file = new File(clusterDir, RecordingLogImage.FILE);
        final List<Long> version = List.of(file.length(), file.lastModified());
        if (0 == version.get(0) || version.equals(readVersion))
        {
            return;
        }

        try (RecordingLog recordingLog = RecordingLogFile.open(clusterDir))
        {
            logRecordingId = recordingLog.findLastTermRecordingId();
            oldestKept = oldestKept(recordingLog.entries());
            oldSnapshotIds = recordingLog.entries().stream()
                .filter((entry) -> isSnapshot(entry) && entry.logPosition < oldestKept)
                .map((entry) -> entry.recordingId).collect(Collectors.toSet());
        }
        readVersion = version;
    }

    private void purgeLog(final AeronArchive archive, final Recording log, final long position, final long needed)
    {
        final long start = AeronArchive.segmentFileBasePosition(
            log.startPosition(), Math.max(position, log.startPosition()), log.termLength(), log.segmentLength());
        if (start > log.startPosition())
        {
            final long files = archive.purgeSegments(log.id(), start);
            logStart = start;
            LOG.info("purged {} log segments; the log now starts at position {}", files, start);
            if (start > needed)
            {
                LOG.warn("a peer may need more log than log.keep.for.peers.mb; if so, it will rebuild itself");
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
