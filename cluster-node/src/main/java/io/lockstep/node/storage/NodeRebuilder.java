package io.lockstep.node.storage;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ReplicationParams;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import io.lockstep.aeronpatch.RecordingLogFile;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Copies the latest snapshot, the log and the recorded events from another node into an empty data directory. Backups
 * use this class. So does a node that starts without data: it cannot replay the log from the beginning, because its
 * peers may have purged that part.
 */
public final class NodeRebuilder implements ClusterBackupEventsListener
{
    private static final Logger LOG = LoggerFactory.getLogger(NodeRebuilder.class);
    /** This marker file exists during a copy. If it exists at start-up, the directory's data is incomplete. */
    private static final String MARK = "copying";
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Pattern LOG_POSITION = Pattern.compile("\"logPosition\":(\\d+)");

    private final AtomicReference<ClusterMember> source = new AtomicReference<>();
    private final StorageContext storage;
    private volatile long snapshotPosition = Long.MAX_VALUE;
    private volatile long logPosition;

    private NodeRebuilder(final StorageContext storage)
    {
        this.storage = storage;
    }

    /** Whether a copy into the directory has begun and not finished. */
    public static boolean isIncomplete(final Path dataDir)
    {
        return Files.exists(dataDir.resolve(MARK));
    }

    /** Deletes the remains of an interrupted copy. Call this before the archive starts. */
    public static void discardIncomplete(final Path dataDir)
    {
        if (isIncomplete(dataDir))
        {
            IoUtil.delete(dataDir.resolve(StorageContext.ARCHIVE_FOLDER).toFile(), false);
            IoUtil.delete(dataDir.resolve(StorageContext.CLUSTER_FOLDER).toFile(), false);
            IoUtil.delete(dataDir.resolve(MARK).toFile(), false);
        }
    }

    /**
     * Rebuilds the node if it has no data and a peer has a snapshot, and blocks until done. The archive must be
     * running.
     */
    public static void ifEmpty(final int nodeId, final StorageContext storage)
    {
        if (!RecordingLogFile.exists(storage.clusterDir()) &&
            storage.askPeers("/status").stream().anyMatch(NodeRebuilder::hasSnapshot))
        {
            LOG.info("node {} has no data; copying it from another node", nodeId);
            copy(storage);
        }
    }

    private static boolean hasSnapshot(final String status)
    {
        return status.contains("\"ready\":true") && !status.contains("\"snapshotLogPosition\":-1,");
    }

    /** Fills an empty data directory from a peer. The local archive must be running. */
    public static void copy(final StorageContext storage)
    {
        final File mark = storage.dataDir().resolve(MARK).toFile();
        IoUtil.createEmptyFile(mark, 1);
        new NodeRebuilder(storage).run();
        RestoreGuard.adopt(storage);
        IoUtil.delete(mark, false);
    }

    private void run()
    {
        final ClusterBackup backup = ClusterBackup.launch(storage.clusterBackup(this));
        try
        {
            await(() -> logPosition >= snapshotPosition);
            copyEvents(source.get().archiveEndpoint());
            // The log must reach at least as far as the events, or it would appear to have lost commands.
            final long end = otherLogPosition();
            await(() -> logPosition >= end);
        }
        finally
        {
            backup.close();
        }
        LOG.info("copied the data of node {} up to log position {}", source.get().id(), logPosition);
    }

    private static void await(final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    private long otherLogPosition()
    {
        return storage.askPeers("/status").stream().map(LOG_POSITION::matcher)
            .filter(Matcher::find).mapToLong((found) -> Long.parseLong(found.group(1))).max().orElse(0);
    }

    /** Copies the events recorded so far. Log replay regenerates later ones. */
    private void copyEvents(final String archiveEndpoint)
    {
        try (AeronArchive from = storage.connectArchive(archiveEndpoint);
            AeronArchive to = storage.connectArchive())
        {
            final long recordingId = EventRecordings.newestId(from);
            final long position = from.getMaxRecordedPosition(recordingId);
            to.replicate(
                recordingId,
                from.context().controlRequestStreamId(),
                from.context().controlRequestChannel(),
                new ReplicationParams().stopPosition(position).replicationChannel(storage.replicationChannel()));
            await(() ->
            {
                to.checkForErrorResponse();
                final long copied = EventRecordings.newestId(to);
                return Aeron.NULL_VALUE != copied && to.getStopPosition(copied) >= position;
            });
        }
    }

    @Override
    public void onBackupQuery()
    {
    }

    @Override
    public void onPossibleFailure(final Exception ex)
    {
        LOG.warn("retrying the copy from another node: {}", ex.getMessage());
    }

    @Override
    public void onBackupResponse(
        final ClusterMember[] clusterMembers,
        final ClusterMember logSourceMember,
        final List<RecordingLog.Snapshot> snapshotsToRetrieve)
    {
        source.set(logSourceMember);
    }

    @Override
    public void onUpdatedRecordingLog(
        final RecordingLog recordingLog, final List<RecordingLog.Snapshot> snapshotsRetrieved)
    {
        final RecordingLog.Entry snapshot = recordingLog.getLatestSnapshot(0);
        snapshotPosition = null == snapshot ? 0 : snapshot.logPosition;
    }

    @Override
    public void onLiveLogProgress(final long recordingId, final long recordingPosCounterId, final long position)
    {
        logPosition = position;
    }
}
