package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.lockstep.aeronpatch.ErrorClassifier;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.util.UncheckedIo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Deletes segment files of recorded events after the retention period. It keeps events that the bridge has not stored
 * yet and events that a restart may need. Single-threaded.
 */
public final class EventPurger
{
    /** Sentinel retention: events are never deleted. */
    public static final Duration FOR_EVER = Duration.ofDays(Long.MAX_VALUE / Duration.ofDays(1).toSeconds());

    private static final Logger LOG = LoggerFactory.getLogger(EventPurger.class);
    private static final long LONGEST_PAUSE_NS = TimeUnit.HOURS.toNanos(1);
    private static final long MAX_AHEAD_MS = TimeUnit.HOURS.toMillis(1);
    private static final int CHECKS_PER_RETENTION = 24;

    private final File archiveDir;
    private final Supplier<AeronArchive> archiveConnector;
    private final LongSupplier unneededPosition;
    private final Duration retention;
    private final Supplier<Optional<Instant>> clock;
    private long nextCheckNs = System.nanoTime();
    /** Since when a replay has prevented a deletion; null if none has. */
    private Long blockedSinceNs;

    /** Has the last word on each deletion. */
    @FunctionalInterface
    interface Guard
    {
        /** Returns whether the recording's events between two positions may be deleted. */
        boolean release(RecordedRange range, long from, long to) throws IOException;
    }

    /**
     * @param archiveConnector connects to the node's own archive.
     * @param unneededPosition supplies the stream position below which events may be deleted.
     * @param clock supplies the time, unless it is in doubt. Nothing expires then.
     */
    public EventPurger(
        final File archiveDir,
        final Supplier<AeronArchive> archiveConnector,
        final LongSupplier unneededPosition,
        final Duration retention,
        final Supplier<Optional<Instant>> clock)
    {
        this.archiveDir = archiveDir;
        this.archiveConnector = archiveConnector;
        this.unneededPosition = unneededPosition;
        this.retention = retention;
        this.clock = clock;
    }

    /** Deletes expired segments. Returns at once unless the next check is due. */
    public void purge()
    {
        UncheckedIo.run(() -> purge((range, from, to) -> true, false));
    }

    /**
     * As {@link #purge()}. No Aeron client is open while the guard runs, so it may block.
     *
     * @param hasArchive whether a reader that is evicted from the node finds the deleted events elsewhere.
     */
    void purge(final Guard guard, final boolean hasArchive) throws IOException
    {
        final long position = unneededPosition.getAsLong();
        final Optional<Instant> now = clock.get();
        if (FOR_EVER.equals(retention) || 0 == position || now.isEmpty() || System.nanoTime() - nextCheckNs < 0)
        {
            return;
        }
        for (final RecordedRange range : ranges())
        {
            redate(range, now.get().toEpochMilli());
            try
            {
                purge(range, position, now.get().toEpochMilli() - retention.toMillis(), guard);
            }
            catch (final ArchiveException ex)
            {
                if (hasArchive && ErrorClassifier.isBlockedByReplay(ex))
                {
                    onBlockedByReplay(range);
                }
                throw ex;
            }
        }
        blockedSinceNs = null;
        nextCheckNs = System.nanoTime() + Math.min(LONGEST_PAUSE_NS, retention.toNanos() / CHECKS_PER_RETENTION);
    }

    /**
     * Stops the replays after a while, because a hung reader would block the deletion for ever. Aeron can only stop all
     * replays of a recording, so the other readers fail over too.
     */
    private void onBlockedByReplay(final RecordedRange range)
    {
        if (null == blockedSinceNs)
        {
            blockedSinceNs = System.nanoTime();
        }
        else if (System.nanoTime() - blockedSinceNs >= Math.min(LONGEST_PAUSE_NS, retention.toNanos()))
        {
            LOG.warn("a reader holds up the deletion of archived events; stopping the replays of this node's events");
            try (AeronArchive archive = archiveConnector.get())
            {
                archive.stopAllReplays(range.recordingId());
            }
            blockedSinceNs = null;
        }
    }

    List<RecordedRange> ranges()
    {
        try (AeronArchive archive = archiveConnector.get())
        {
            return RecordedRange.list(archive);
        }
    }

    Path recordingsDir()
    {
        return archiveDir.toPath();
    }

    /** A file that a wrong clock has dated a year ahead would keep itself and all later ones for that year. */
    private void redate(final RecordedRange range, final long nowMs) throws IOException
    {
        for (long at = range.segmentBase(range.startPosition()); at <= range.endPosition(); at += range.segmentLength())
        {
            final File file = file(range.recordingId(), at);
            if (file.lastModified() > nowMs + MAX_AHEAD_MS)
            {
                Files.setLastModifiedTime(file.toPath(), FileTime.fromMillis(nowMs));
            }
        }
    }

    private void purge(final RecordedRange range, final long position, final long expiredMs, final Guard guard)
        throws IOException
    {
        final long id = range.recordingId();
        final long first = range.segmentBase(range.startPosition());
        long kept = first;
        while (kept + range.segmentLength() <= position && file(id, kept).lastModified() <= expiredMs &&
            guard.release(range, kept, kept + range.segmentLength()))
        {
            kept += range.segmentLength();
        }
        // A stopped recording that has fully expired is deleted whole, because a later recording continues the stream.
        final boolean isWhole = !range.isActive() && range.endPosition() <= position &&
            file(id, kept).lastModified() <= expiredMs && guard.release(range, kept, range.endPosition());
        if (isWhole || kept > first)
        {
            try (AeronArchive archive = archiveConnector.get())
            {
                if (isWhole)
                {
                    archive.purgeRecording(id);
                }
                else
                {
                    final long files = archive.purgeSegments(id, kept);
                    LOG.info("purged {} event segments; the recording now starts at position {}", files, kept);
                }
            }
        }
    }

    /** A missing file has the time 0, and so has expired. */
    private File file(final long recordingId, final long position)
    {
        return new File(archiveDir, SegmentFiles.name(recordingId, position));
    }
}
