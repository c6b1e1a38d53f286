package io.lockstep.node.storage;

import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.aeronpatch.RecordingLogFile;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Invalidates corrupt snapshots at start-up, so that the node recovers from the previous one. The log after that
 * snapshot still exists, because {@link DiskPurger} keeps the log for the two newest snapshots.
 */
public final class CorruptSnapshotInvalidator
{
    private static final Logger LOG = LoggerFactory.getLogger(CorruptSnapshotInvalidator.class);
    private static final int REPLAY_STREAM_ID = 511;
    private static final int FRAGMENT_LIMIT = 1_000;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int[] SERVICE_IDS = {
        ClusteredServiceContainer.Configuration.SERVICE_ID_DEFAULT, ConsensusModule.Configuration.SERVICE_ID};

    private CorruptSnapshotInvalidator()
    {
    }

    /** Call this while the archive runs and before the consensus module starts. */
    public static void invalidate(final StorageContext storage)
    {
        if (!RecordingLogFile.exists(storage.clusterDir()))
        {
            return;
        }
        try (RecordingLog recordingLog = RecordingLogFile.open(storage.clusterDir());
            AeronArchive archive = storage.connectArchive())
        {
            RecordingLog.Entry newest = recordingLog.getLatestSnapshot(SERVICE_IDS[0]);
            while (null != newest && !isReadable(archive, recordingLog))
            {
                LOG.error("the snapshot at log position {} is corrupt; invalidating it", newest.logPosition);
                recordingLog.invalidateLatestSnapshot();
                newest = recordingLog.getLatestSnapshot(SERVICE_IDS[0]);
                if (null == newest)
                {
                    requireWholeLog(archive.getStartPosition(recordingLog.findLastTermRecordingId()));
                }
            }
        }
    }

    private static void requireWholeLog(final long beginPosition)
    {
        if (beginPosition > 0)
        {
            throw new IllegalStateException("no readable snapshot, and the log is purged up to " + beginPosition +
                ": restart this node with an empty data.dir while the other nodes are running");
        }
    }

    private static boolean isReadable(final AeronArchive archive, final RecordingLog recordingLog)
    {
        return Arrays.stream(SERVICE_IDS).mapToObj(recordingLog::getLatestSnapshot)
            .allMatch((entry) -> isReadable(archive, entry.recordingId));
    }

    /**
     * Replays the whole recording, so that the archive verifies its checksums. A timeout is not corruption, and throws.
     */
    private static boolean isReadable(final AeronArchive archive, final long recordingId)
    {
        final IdleStrategy idleStrategy = new BackoffIdleStrategy();
        try
        {
            final long stopPosition = archive.getStopPosition(recordingId);
            try (Subscription replay = archive.replay(
                recordingId, 0, AeronArchive.NULL_LENGTH, "aeron:ipc", REPLAY_STREAM_ID))
            {
                final long[] position = {0};
                long deadlineNs = System.nanoTime() + TIMEOUT_NS;
                while (position[0] < stopPosition && System.nanoTime() - deadlineNs < 0)
                {
                    final int fragments = replay.poll(
                        (buffer, offset, length, header) -> position[0] = header.position(), FRAGMENT_LIMIT);
                    deadlineNs = fragments > 0 ? System.nanoTime() + TIMEOUT_NS : deadlineNs;
                    archive.checkForErrorResponse();
                    idleStrategy.idle(fragments);
                }
                if (position[0] < stopPosition)
                {
                    throw new IllegalStateException("replay of snapshot recording " + recordingId + " stalled at " +
                        position[0] + " of " + stopPosition + " bytes for " +
                        TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NS) + " s");
                }
                return true;
            }
        }
        catch (final ArchiveException ex)
        {
            LOG.warn("recording {} cannot be read: {}", recordingId, ex.getMessage());
            return false;
        }
    }
}
