package io.lockstep.service.events;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.aeronpatch.SyncLevelOverride;
import io.lockstep.core.types.Invariants;
import io.lockstep.util.Threads;
import org.agrona.ErrorHandler;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/**
 * Fsyncs recorded events in batches on a background thread. The archive would fsync every block and delay the log.
 * <p>
 * Events are derived from the log, which is fsynced before commit. After a power loss, log replay regenerates the
 * missing events, provided that two rules hold:
 * <ul>
 * <li>No snapshot is ahead of the fsynced events, because replay starts at the snapshot.</li>
 * <li>No event starts a segment file until the earlier segments are fsynced, because the archive looks for the end of a
 * recording only in its last segment.</li>
 * </ul>
 */
public final class EventFsyncWorker implements AutoCloseable
{
    /** Does nothing: for a service whose archive fsyncs events like any other recording. */
    public static final EventFsyncWorker NONE = new EventFsyncWorker(null, (level) -> {}, 0, null, null);

    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The log's fsync queues behind the events that the disk is writing, so a busy node writes them in small steps. */
    private static final int STEP_BYTES = 512 * 1024;

    private final Path archiveDir;
    private final IntConsumer archiveSyncLevel;
    private final int syncLevel;
    private final ThreadFactory threads;
    private final ErrorHandler errorHandler;
    private SegmentFiles files;
    private Thread thread;
    private long steppedPosition;
    private volatile long recordedPosition;
    private volatile long syncedPosition = Long.MAX_VALUE;
    private volatile boolean isClosed;

    /**
     * @param archiveSyncLevel sets the archive's sync level for recordings that start afterwards.
     * @param syncLevel the sync level of all other recordings. At 0, events are not fsynced either.
     * @param threads creates the fsync thread. The node fails if that thread ends before {@link #close}.
     * @param errorHandler receives I/O errors.
     */
    public EventFsyncWorker(
        final Path archiveDir,
        final IntConsumer archiveSyncLevel,
        final int syncLevel,
        final ThreadFactory threads,
        final ErrorHandler errorHandler)
    {
        this.archiveDir = archiveDir;
        this.archiveSyncLevel = archiveSyncLevel;
        this.syncLevel = syncLevel;
        this.threads = threads;
        this.errorHandler = errorHandler;
    }

    /**
     * Starts a recording that the archive does not fsync. No other recording may start meanwhile. None does during
     * service start-up, because the consensus module waits for the service.
     *
     * @param begin starts the recording and returns once the archive has created it.
     */
    void beginUnsynced(final Runnable begin)
    {
        SyncLevelOverride.beginUnsynced(archiveSyncLevel, syncLevel, begin);
    }

    /** Starts fsyncing the recording from its current position. */
    public void start(final AeronArchive archive, final long recordingId, final long position)
    {
        if (syncLevel > 0)
        {
            start(SegmentFiles.of(archive, recordingId, archiveDir), position);
        }
    }

    public void start(final SegmentFiles recording, final long position)
    {
        files = recording;
        files.syncFrom(Math.max(files.startPosition(), position - 1));
        recordedPosition = position;
        thread = threads.newThread(this::run);
        thread.setDaemon(true);
        thread.start();
        syncedPosition = position;
    }

    /**
     * Returns the end of the segment that contains this position. It must be fsynced before the next segment starts.
     */
    long endOfFile(final long position)
    {
        return null == files ? Long.MAX_VALUE : files.endOfFile(position);
    }

    /** Reports the position up to which the archive has written events. */
    void onRecorded(final long position)
    {
        if (position > recordedPosition)
        {
            recordedPosition = position;
            if (position - steppedPosition >= STEP_BYTES)
            {
                steppedPosition = position;
                LockSupport.unpark(thread);
            }
        }
    }

    /** The end of the events that are recorded, and fsynced if the profile asks for that. Thread-safe. */
    public long durablePosition()
    {
        return Math.min(recordedPosition, syncedPosition);
    }

    /** Whether the events before this position are fsynced. If not, triggers an fsync. Thread-safe. */
    public boolean isSynced(final long position)
    {
        if (syncedPosition >= position)
        {
            return true;
        }
        Invariants.require(thread.isAlive(), "the event fsync thread is running");
        LockSupport.unpark(thread);
        return false;
    }

    private void run()
    {
        try
        {
            while (!isClosed)
            {
                final long recorded = recordedPosition;
                if (recorded > syncedPosition)
                {
                    files.syncFrom(syncedPosition);
                    syncedPosition = recorded;
                }
                LockSupport.parkNanos(INTERVAL_NS);
            }
            files.syncFrom(syncedPosition);
        }
        catch (final UncheckedIOException ex)
        {
            errorHandler.onError(ex);
        }
    }

    /** Fsyncs the remaining events and stops the thread. */
    @Override
    public void close()
    {
        isClosed = true;
        if (null != thread)
        {
            LockSupport.unpark(thread);
            Threads.join(thread);
        }
    }
}
