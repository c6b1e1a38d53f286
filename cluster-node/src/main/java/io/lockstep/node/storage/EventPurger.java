package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.sbe.EventStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
    private static final int CHECKS_PER_RETENTION = 24;

    private final File archiveDir;
    private final Supplier<AeronArchive> archiveConnector;
    private final LongSupplier unneededPosition;
    private final Duration retention;
    private long nextCheckNs = System.nanoTime();

    /** The archive's descriptor of one recording of the event stream. */
    private record Recording(long id, long startPosition, long stopPosition, int segmentLength)
    {
    }

    /**
     * @param archiveConnector connects to the node's own archive.
     * @param unneededPosition supplies the stream position below which events may be deleted.
     */
    public EventPurger(
        final File archiveDir,
        final Supplier<AeronArchive> archiveConnector,
        final LongSupplier unneededPosition,
        final Duration retention)
    {
        this.archiveDir = archiveDir;
        this.archiveConnector = archiveConnector;
        this.unneededPosition = unneededPosition;
        this.retention = retention;
    }

    /** Deletes expired segments. Returns at once unless the next check is due. */
    public void purge()
    {
        final long position = unneededPosition.getAsLong();
        if (FOR_EVER.equals(retention) || 0 == position || System.nanoTime() - nextCheckNs < 0)
        {
            return;
        }
        try (AeronArchive archive = archiveConnector.get())
        {
            for (final Recording recording : recordings(archive))
            {
                purge(archive, recording, position);
            }
        }
        nextCheckNs = System.nanoTime() + Math.min(LONGEST_PAUSE_NS, retention.toNanos() / CHECKS_PER_RETENTION);
    }

    private static List<Recording> recordings(final AeronArchive archive)
    {
        final List<Recording> found = new ArrayList<>();
        archive.listRecordingsForUri(0, Integer.MAX_VALUE, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition, stopPosition,
                initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId, strippedChannel,
                originalChannel, sourceIdentity) ->
                found.add(new Recording(recordingId, startPosition, stopPosition, segmentFileLength)));
        return found;
    }

    private void purge(final AeronArchive archive, final Recording recording, final long position)
    {
        final long first = AeronArchive.segmentFileBasePosition(
            recording.startPosition, recording.startPosition, EventStream.TERM_LENGTH, recording.segmentLength);
        long kept = first;
        while (kept + recording.segmentLength <= position && isOld(recording.id, kept))
        {
            kept += recording.segmentLength;
        }
        if (AeronArchive.NULL_POSITION != recording.stopPosition && recording.stopPosition <= position &&
            isOld(recording.id, kept))
        {
            // This recording has stopped and a later one continues the stream.
            archive.purgeRecording(recording.id);
        }
        else if (kept > first)
        {
            final long files = archive.purgeSegments(recording.id, kept);
            LOG.info("purged {} event segments; the recording now starts at position {}", files, kept);
        }
    }

    /** Whether the segment file was last modified before the retention period began. Also true for a missing file. */
    private boolean isOld(final long recordingId, final long position)
    {
        final File file = new File(archiveDir, SegmentFiles.name(recordingId, position));
        return file.lastModified() <= System.currentTimeMillis() - retention.toMillis();
    }
}
