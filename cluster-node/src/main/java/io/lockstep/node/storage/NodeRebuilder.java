package io.lockstep.node.storage;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ReplicationParams;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import io.lockstep.aeronpatch.BackupSession;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.restore.DurableFiles;
import io.lockstep.status.NodeStatus;
import io.lockstep.util.UncheckedIo;
import org.agrona.IoUtil;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.status.CountersReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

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
    /** Long enough for an election and for several of the backup's retries, which are 30 s apart. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(3);

    private final AtomicReference<ClusterMember> source = new AtomicReference<>();
    private final StorageContext storage;
    private final Duration stallTimeout;
    private final Runnable check;
    private volatile Throwable lastFailure;
    private volatile long snapshotPosition = Long.MAX_VALUE;
    private volatile long logPosition;
    private long eventStart;

    private NodeRebuilder(final StorageContext storage, final Duration stallTimeout, final Runnable check)
    {
        this.check = check;
        this.stallTimeout = stallTimeout;
        this.storage = storage;
    }

    /** Whether a copy into the directory has begun and not finished. */
    public static boolean isIncomplete(final Path dataDir)
    {
        return Files.exists(dataDir.resolve(MARK));
    }

    /**
     * The disk space that a copy needs. The directory's own size is only a lower bound, because the node may have been
     * down for long.
     *
     * @param firstEventPage the leader's {@link HistoryMarker#PAGE}; blank if it has none.
     */
    public static long sizeOfCopy(final Path dataDir, final NodeStatus leader, final String firstEventPage)
    {
        final Path archiveDir = dataDir.resolve(StorageContext.ARCHIVE_FOLDER);
        final long eventBytes = HistoryMarker.positions(List.of(firstEventPage)).stream()
            .mapToLong((first) -> leader.eventPosition() - first).findAny().orElse(0);
        return Math.max(eventBytes, Files.isDirectory(archiveDir) ? UncheckedIo.sizeBytes(archiveDir) : 0);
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
     * If the node has no data and a peer has a snapshot, copies the data and blocks until done. Without a snapshot no
     * log is purged, so the node gets all of it when it joins. The archive must be running.
     *
     * @param firstEventPosition as for {@link #copyFrom}. A {@link HistoryMarker} asks for the events before it.
     * @return the reporter of the log replay that follows.
     */
    public static RebuildReporter ifEmpty(
        final int nodeId, final StorageContext storage, final LongSupplier firstEventPosition)
    {
        if (RecordingLogFile.exists(storage.clusterDir()))
        {
            return new RebuildReporter(nodeId, 0);
        }
        final List<NodeStatus> statuses = storage.peerStatuses();
        final long endPosition = logPosition(statuses);
        if (canCopy(statuses))
        {
            LOG.info("node {} has no data; copying it from another node", nodeId);
            copy(storage, STALL_TIMEOUT, firstEventPosition, true);
        }
        else if (endPosition > 0)
        {
            LOG.info("node {} has no data; replaying the leader's log up to position {}", nodeId, endPosition);
        }
        return new RebuildReporter(nodeId, endPosition);
    }

    /** A node serves a copy only outside an election. Peers that form a quorum will end theirs without this node. */
    static boolean canCopy(final List<NodeStatus> statuses)
    {
        final List<NodeStatus> sources = statuses.stream().filter(NodeStatus::mayHaveSnapshot).toList();
        return sources.size() > (statuses.size() + 1) / 2 ||
            sources.stream().anyMatch((node) -> node.raft().isJoined());
    }

    /**
     * Fills an empty data directory from a peer. The local archive must be running.
     *
     * @throws IllegalStateException if the copy makes no progress for some minutes.
     */
    public static void copy(final StorageContext storage)
    {
        copy(storage, STALL_TIMEOUT);
    }

    /** As {@link #copy(StorageContext)}, with the longest time without progress. */
    public static void copy(final StorageContext storage, final Duration stallTimeout)
    {
        copy(storage, stallTimeout, () -> 0, false);
    }

    /**
     * As {@link #copy(StorageContext)}, without the older events.
     *
     * @param firstEventPosition is asked once the snapshot is copied. The events begin with the source's segment that
     * has this position, or with its first or last one. A node can start from the copy only if they reach back to the
     * snapshot's position.
     */
    public static void copyFrom(final StorageContext storage, final LongSupplier firstEventPosition)
    {
        copy(storage, STALL_TIMEOUT, firstEventPosition, false);
    }

    /**
     * As {@link #copyFrom}, but the copy stays incomplete until {@link #markComplete}.
     *
     * @param check runs every few milliseconds, and may throw to end the copy.
     */
    public static void beginCopy(
        final StorageContext storage, final LongSupplier firstEventPosition, final Runnable check)
    {
        beginCopy(storage, STALL_TIMEOUT, firstEventPosition, false, check);
    }

    /** @param isNode whether the copy can fetch older events later. */
    private static void copy(
        final StorageContext storage, final Duration stallTimeout, final LongSupplier firstEventPosition,
        final boolean isNode)
    {
        beginCopy(storage, stallTimeout, firstEventPosition, isNode, () -> {});
        markComplete(storage.dataDir());
    }

    private static void beginCopy(
        final StorageContext storage, final Duration stallTimeout, final LongSupplier firstEventPosition,
        final boolean isNode, final Runnable check)
    {
        final List<NodeStatus> statuses = storage.peerStatuses();
        final boolean isHistoryServed = statuses.stream().noneMatch(NodeStatus::lacksHistory) ||
            statuses.stream().anyMatch(NodeRebuilder::servesHistory);
        if (!isNode && !isHistoryServed)
        {
            throw new IllegalStateException(
                "the running nodes are still fetching older events; wait until one has missingHistoryBytes 0");
        }
        // Peers of release 0.7.0 report no position, and serve no frames.
        final Optional<Long> wanted =
            HistoryMarker.positions(storage.askPeers(HistoryMarker.PAGE)).stream().min(Long::compare);
        final File mark = storage.dataDir().resolve(MARK).toFile();
        IoUtil.createEmptyFile(mark, 1);
        DurableFiles.sync(storage.dataDir());
        final NodeRebuilder rebuilder = new NodeRebuilder(storage, stallTimeout, check);
        rebuilder.run(isNode && wanted.isEmpty() ? () -> 0 : firstEventPosition, statuses);
        if (isNode && wanted.isPresent() && rebuilder.eventStart > wanted.get())
        {
            new HistoryMarker(storage.dataDir()).write(wanted.get());
        }
        RestoreGuard.adopt(storage);
    }

    /** Fsyncs a copy, and then declares it complete. */
    public static void markComplete(final Path dataDir)
    {
        // After a power cut, the mark must exist if and only if the copy is incomplete. The lock file is left out,
        // because closing any descriptor of it would release the lock.
        DurableFiles.syncTree(dataDir.resolve(StorageContext.ARCHIVE_FOLDER));
        DurableFiles.syncTree(dataDir.resolve(StorageContext.CLUSTER_FOLDER));
        IoUtil.delete(dataDir.resolve(MARK).toFile(), false);
        DurableFiles.sync(dataDir);
    }

    private static boolean servesHistory(final NodeStatus node)
    {
        return node.raft().isJoined() && !node.lacksHistory();
    }

    /** Leaves out the peers that lack older events, if another one serves them. */
    static String chooseSources(final String endpoints, final List<NodeStatus> statuses)
    {
        final String[] all = endpoints.split(",");
        final boolean hasChoice = statuses.stream().anyMatch(NodeRebuilder::servesHistory);
        final List<String> chosen = IntStream.range(0, all.length)
            .filter((i) -> !hasChoice || !statuses.get(i).lacksHistory()).mapToObj((i) -> all[i]).toList();
        // After a redirect Aeron looks for another entry of the list, forever if there is only one.
        return String.join(",", chosen) + (1 == chosen.size() ? "," + chosen.get(0) : "");
    }

    private void run(final LongSupplier firstEventPosition, final List<NodeStatus> statuses)
    {
        // The backup retries after an error, so the error is not the node's.
        final ClusterBackup.Context context = storage.clusterBackup(this).errorHandler(this::onFailure);
        context.clusterConsensusEndpoints(chooseSources(context.clusterConsensusEndpoints(), statuses));
        final ClusterBackup backup = ClusterBackup.launch(context);
        try
        {
            await("copying the snapshot", () -> recordedPosition(context.aeron().countersReader()),
                Long.MAX_VALUE, () -> Long.MAX_VALUE != snapshotPosition);
            awaitLog(snapshotPosition);
            copyEvents(source.get().archiveEndpoint(), firstEventPosition.getAsLong());
            // The log must reach at least as far as the events, or it would appear to have lost commands.
            awaitLog(logPosition(storage.peerStatuses()));
        }
        finally
        {
            backup.close();
        }
        LOG.info("copied the data of node {} up to log position {}", source.get().id(), logPosition);
    }

    private void awaitLog(final long endPosition)
    {
        await("copying the log", () -> logPosition, endPosition, () -> logPosition >= endPosition);
    }

    private void await(
        final String step, final LongSupplier position, final long endPosition, final BooleanSupplier isDone)
    {
        final ProgressMonitor progress = new ProgressMonitor(step, System::nanoTime);
        while (!isDone.getAsBoolean())
        {
            check.run();
            if (progress.update(position.getAsLong(), endPosition).compareTo(stallTimeout) > 0)
            {
                throw new IllegalStateException(step + " made no progress for " + stallTimeout.toSeconds() + " s" +
                    (null == lastFailure ? "" : " (" + lastFailure.getMessage() + ")") +
                    "; check that the nodes run and have a leader, and that the firewall opens all their ports");
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    /** The furthest position of the local archive's active recordings. The backup does not report on snapshots. */
    private static long recordedPosition(final CountersReader counters)
    {
        final MutableLong position = new MutableLong();
        counters.forEach((counterId, typeId, key, label) ->
        {
            if (RecordingPos.RECORDING_POSITION_TYPE_ID == typeId)
            {
                position.set(Math.max(position.get(), counters.getCounterValue(counterId)));
            }
        });
        return position.get();
    }

    private static long logPosition(final List<NodeStatus> statuses)
    {
        return statuses.stream().mapToLong(NodeStatus::logPosition).reduce(0, Math::max);
    }

    /** Copies the events recorded so far. Log replay regenerates later ones. */
    private void copyEvents(final String archiveEndpoint, final long firstPosition)
    {
        try (AeronArchive from = storage.connectArchive(archiveEndpoint);
            AeronArchive to = storage.connectArchive())
        {
            final RecordedRange range = RecordedRange.list(from).stream().reduce((older, newer) -> newer)
                .orElseThrow(() -> new IllegalStateException("the node at " + archiveEndpoint + " has no events"));
            final long position = range.endPosition();
            final long start =
                range.segmentBase(Math.max(range.startPosition(), Math.min(firstPosition, position - 1)));
            final long copyId = start <= range.startPosition() ? Aeron.NULL_VALUE :
                EventRecordings.beginCopy(from, range.recordingId(), start, to, storage.replicationChannel());
            eventStart = Aeron.NULL_VALUE == copyId ? range.startPosition() : start;
            if (Aeron.NULL_VALUE != copyId && to.getStopPosition(copyId) >= position)
            {
                return;
            }
            to.replicate(
                range.recordingId(),
                from.context().controlRequestStreamId(),
                from.context().controlRequestChannel(),
                new ReplicationParams().dstRecordingId(copyId).stopPosition(position)
                    .replicationChannel(storage.replicationChannel()));
            final LongSupplier copiedPosition = () ->
            {
                final long copied = EventRecordings.newestId(to);
                return Aeron.NULL_VALUE == copied ? 0 : to.getMaxRecordedPosition(copied);
            };
            await("copying the events", copiedPosition, position, () ->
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
        onFailure(ex);
    }

    /** Most failures arrive twice, through the listener and through the error handler. */
    private void onFailure(final Throwable failure)
    {
        if (failure != lastFailure)
        {
            lastFailure = failure;
            LOG.warn("retrying the copy from another node: {}", failure.getMessage());
        }
    }

    @Override
    public void onBackupResponse(
        final ClusterMember[] clusterMembers,
        final ClusterMember logSourceMember,
        final List<RecordingLog.Snapshot> snapshotsToRetrieve)
    {
        source.set(logSourceMember);
        if (Long.MAX_VALUE != snapshotPosition)
        {
            // The agent repeats its query each hour. A later snapshot would lie beyond the copied events.
            BackupSession.limitSnapshots(snapshotsToRetrieve, snapshotPosition, snapshotPosition);
        }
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
