package io.lockstep.node;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ReplicationParams;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import io.lockstep.sbe.EventStream;
import org.agrona.IoUtil;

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
 * use it, and so does an empty node, which cannot replay a log whose start its peers have purged.
 */
final class NodeRebuilder implements ClusterBackupEventsListener
{
    /** This marker file exists during a copy. If it exists at start-up, the directory's data is incomplete. */
    private static final String MARK = "copying";
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Pattern LOG_POSITION = Pattern.compile("\"logPosition\":(\\d+)");

    private final AtomicReference<ClusterMember> source = new AtomicReference<>();
    private final NodeConfiguration configuration;
    private final NodeContexts contexts;
    private volatile long snapshotPosition = Long.MAX_VALUE;
    private volatile long logPosition;

    private NodeRebuilder(final NodeConfiguration configuration, final NodeContexts contexts)
    {
        this.configuration = configuration;
        this.contexts = contexts;
    }

    /** Deletes the remains of an interrupted copy. Call this before the archive starts. */
    static void discardIncomplete(final Path dataDir)
    {
        if (Files.exists(dataDir.resolve(MARK)))
        {
            IoUtil.delete(dataDir.resolve(NodeContexts.ARCHIVE_FOLDER).toFile(), false);
            IoUtil.delete(dataDir.resolve("cluster").toFile(), false);
            IoUtil.delete(dataDir.resolve(MARK).toFile(), false);
        }
    }

    /**
     * Rebuilds the node if it has no data and a peer has a snapshot, and blocks until done. The archive must be
     * running.
     */
    static void ifEmpty(final NodeConfiguration configuration, final NodeContexts contexts)
    {
        if (!new File(contexts.clusterDir(), RecordingLog.RECORDING_LOG_FILE_NAME).exists() &&
            configuration.members().stream().anyMatch((member) ->
                member != configuration.self() && hasSnapshot(member)))
        {
            NodeLog.LOG.info("node {} has no data; copying it from another node", configuration.nodeId());
            copy(configuration, contexts);
        }
    }

    private static boolean hasSnapshot(final NodeConfiguration.Member member)
    {
        final String status = PeerHttpClient.get(member, "/status");
        return status.contains("\"ready\":true") && !status.contains("\"snapshotLogPosition\":-1,");
    }

    /** Fills an empty data directory from a peer. The local archive must be running. */
    static void copy(final NodeConfiguration configuration, final NodeContexts contexts)
    {
        final File mark = configuration.dataDir().resolve(MARK).toFile();
        IoUtil.createEmptyFile(mark, 1);
        new NodeRebuilder(configuration, contexts).run();
        IoUtil.delete(mark, false);
    }

    private void run()
    {
        final ClusterBackup backup = ClusterBackup.launch(contexts.clusterBackup(this));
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
        NodeLog.LOG.info("copied the data of node {} up to log position {}", source.get().id(), logPosition);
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
        return configuration.members().stream().filter((member) -> member != configuration.self())
            .map((member) -> LOG_POSITION.matcher(PeerHttpClient.get(member, "/status")))
            .filter(Matcher::find).mapToLong((found) -> Long.parseLong(found.group(1))).max().orElse(0);
    }

    /** Copies the events recorded so far. Log replay regenerates later ones. */
    private void copyEvents(final String archiveEndpoint)
    {
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(configuration.aeronDirectoryName()));
            AeronArchive from = AeronArchive.connect(contexts.remoteArchive(archiveEndpoint).aeron(aeron));
            AeronArchive to = AeronArchive.connect(contexts.localArchive().aeron(aeron)))
        {
            final long recordingId = newestEvents(from);
            final long position = from.getMaxRecordedPosition(recordingId);
            to.replicate(
                recordingId,
                from.context().controlRequestStreamId(),
                from.context().controlRequestChannel(),
                new ReplicationParams().stopPosition(position).replicationChannel(contexts.replicationChannel()));
            await(() ->
            {
                to.checkForErrorResponse();
                final long copied = newestEvents(to);
                return Aeron.NULL_VALUE != copied && to.getStopPosition(copied) >= position;
            });
        }
    }

    /** Returns the id of the newest recording of the event stream, or -1. */
    static long newestEvents(final AeronArchive archive)
    {
        final long[] newest = {Aeron.NULL_VALUE};
        archive.listRecordingsForUri(0, Integer.MAX_VALUE, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition, stopPosition,
                initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId, strippedChannel,
                originalChannel, sourceIdentity) -> newest[0] = recordingId);
        return newest[0];
    }

    @Override
    public void onBackupQuery()
    {
    }

    @Override
    public void onPossibleFailure(final Exception ex)
    {
        NodeLog.LOG.warn("retrying the copy from another node: {}", ex.getMessage());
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
