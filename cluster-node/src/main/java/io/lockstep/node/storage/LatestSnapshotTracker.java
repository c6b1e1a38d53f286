package io.lockstep.node.storage;

import io.aeron.cluster.RecordingLog;
import io.lockstep.aeronpatch.RecordingLogFile;

import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks the position and age of the latest snapshot in the node's recording log, which omits failed snapshots. The
 * file is reread only when the snapshot count changes, and until it lists a term. Thread-safe.
 */
public final class LatestSnapshotTracker
{
    /** Sentinel position or age: there is no snapshot. */
    public static final long NONE = -1;

    private static final long UNREAD = -1;

    private final File clusterDir;
    private final LongSupplier snapshotCount;
    private long countWhenRead = UNREAD;
    private long logPosition = NONE;
    private long recordingId = NONE;
    /** When the latest snapshot was taken. Without one, when the log began. */
    private long replayStartNs = System.nanoTime();

    public LatestSnapshotTracker(final File clusterDir, final LongSupplier snapshotCount)
    {
        this.clusterDir = clusterDir;
        this.snapshotCount = snapshotCount;
    }

    /** The log position of the snapshot. */
    public synchronized long logPosition()
    {
        refresh();
        return logPosition;
    }

    /** The length of the snapshot's segment files; 0 if there is no snapshot. */
    public synchronized long segmentBytes(final File archiveDir)
    {
        refresh();
        long position = 0;
        long length;
        do
        {
            length = new File(archiveDir, recordingId + "-" + position + ".rec").length();
            position += length;
        }
        while (length > 0);
        return position;
    }

    /** The age of the oldest log entry that a restart would replay. It does not begin anew with the process. */
    public synchronized long replayAgeNs()
    {
        refresh();
        return System.nanoTime() - replayStartNs;
    }

    /** The age of the snapshot. */
    public synchronized long ageSeconds()
    {
        return NONE == logPosition() ? NONE : TimeUnit.NANOSECONDS.toSeconds(replayAgeNs());
    }

    private void refresh()
    {
        final long count = snapshotCount.getAsLong();
        if (count == countWhenRead || !RecordingLogFile.exists(clusterDir))
        {
            return;
        }
        try (RecordingLog recordingLog = RecordingLogFile.open(clusterDir))
        {
            final RecordingLog.Entry snapshot = recordingLog.getLatestSnapshot(0);
            if (null != snapshot)
            {
                logPosition = snapshot.logPosition;
                recordingId = snapshot.recordingId;
            }
            final RecordingLog.Entry start = null != snapshot ? snapshot : recordingLog.entries().stream()
                .filter((entry) -> RecordingLog.ENTRY_TYPE_TERM == entry.type).findFirst().orElse(null);
            if (null != start)
            {
                // Read the wall clock once, so that a later clock step does not change the age.
                final long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
                replayStartNs = System.nanoTime() - Math.max(0, nowNs - start.timestamp);
                countWhenRead = count;
            }
        }
    }
}
