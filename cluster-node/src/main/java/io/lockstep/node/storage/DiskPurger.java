package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.RecordingDescriptorConsumer;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.aeronpatch.RecordingLogFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Frees disk space in the background. It deletes snapshots older than the two newest, {@linkplain EventPurger expired
 * events}, and old log segments. The log is kept from the older of the two retained snapshots, or from the slowest
 * member's last known position if that is earlier. A member that was offline can therefore still catch up.
 */
public final class DiskPurger implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(DiskPurger.class);
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CLOSE_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);
    private static final int KEPT_SNAPSHOTS = 2;

    private final Thread thread = new Thread(this::run, "disk-purge");
    private final File clusterDir;
    private final Supplier<AeronArchive> archiveConnector;
    private final LongSupplier slowestMember;
    private final EventPurger events;
    private final AbortedSnapshotPurger failedSnapshots;
    private long purgedPosition;
    private volatile boolean isClosed;

    /**
     * @param archiveConnector connects to the node's own archive.
     * @param slowestMember supplies the lowest log position of the other members.
     * @param events null if the {@link EventArchiver} deletes the expired events.
     */
    public DiskPurger(
        final File clusterDir,
        final Supplier<AeronArchive> archiveConnector,
        final LongSupplier slowestMember,
        final EventPurger events,
        final AbortedSnapshotPurger failedSnapshots)
    {
        this.clusterDir = clusterDir;
        this.archiveConnector = archiveConnector;
        this.slowestMember = slowestMember;
        this.events = events;
        this.failedSnapshots = failedSnapshots;
        thread.setDaemon(true);
    }

    public void start()
    {
        thread.start();
    }

    private void run()
    {
        while (!isClosed)
        {
            try
            {
                failedSnapshots.purge();
                purge();
                if (null != events)
                {
                    events.purge();
                }
            }
            catch (final RuntimeException ex)
            {
                if (!isClosed)
                {
                    LOG.warn("purge failed and will be retried: {}", ex.getMessage());
                }
            }
            LockSupport.parkNanos(INTERVAL_NS);
        }
    }

    private void purge()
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
        final long position = Math.min(oldestKept, slowestMember.getAsLong());
        if (position > purgedPosition)
        {
            try (AeronArchive archive = archiveConnector.get())
            {
                purgeLog(archive, logRecordingId, position);
                entries.stream()
                    .filter((entry) -> isSnapshot(entry) && entry.logPosition < oldestKept)
                    .filter((entry) -> archive.listRecording(entry.recordingId, IGNORED) > 0)
                    .forEach((entry) -> archive.purgeRecording(entry.recordingId));
            }
            purgedPosition = position;
        }
    }

    private static final RecordingDescriptorConsumer IGNORED = (controlSessionId, correlationId, recordingId,
        startTimestamp, stopTimestamp, startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength,
        mtuLength, sessionId, streamId, strippedChannel, originalChannel, sourceIdentity) ->
    {
    };

    private static void purgeLog(final AeronArchive archive, final long logRecordingId, final long position)
    {
        final long[] segment = new long[2];
        archive.listRecording(logRecordingId, (controlSessionId, correlationId, recordingId, startTimestamp,
            stopTimestamp, startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength,
            sessionId, streamId, strippedChannel, originalChannel, sourceIdentity) ->
        {
            segment[0] = startPosition;
            segment[1] = AeronArchive.segmentFileBasePosition(
                startPosition, Math.max(startPosition, position), termBufferLength, segmentFileLength);
        });
        if (segment[1] > segment[0])
        {
            final long files = archive.purgeSegments(logRecordingId, segment[1]);
            LOG.info("purged {} log segments; the log now starts at position {}", files, segment[1]);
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

    /** Waits for a running purge, because an archive client that outlives the media driver terminates the process. */
    @Override
    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
        try
        {
            thread.join(CLOSE_TIMEOUT_MS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
