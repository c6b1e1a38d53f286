package io.lockstep.node.standby;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusterMarkFile;
import io.aeron.exceptions.AeronException;
import io.lockstep.aeronpatch.BackupSession;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.node.DetachedArchive;
import io.lockstep.node.NodeConfiguration.Member;
import io.lockstep.node.storage.OrphanedSnapshotPurger;
import io.lockstep.util.Recording;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.CountersReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Keeps one {@link BackupSession} running against a node that can continue the local log, the leader if possible. The
 * node replays only committed entries. Aeron would notice a lost node only after ten seconds, so a session is replaced
 * as soon as it fails or stalls. Single-threaded.
 */
final class LogCopier implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(LogCopier.class);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long SILENT_NODE_STALL_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final int MAX_DOUBLINGS = 3;
    /** A session needs this many round trips before the first byte of the log arrives. */
    private static final int TIMEOUTS_TO_CONNECT = 4;

    private final List<Member> nodes;
    private final DetachedArchive host;
    private final AeronArchive local;
    /** The nodes that have purged the log at the local position. */
    private final Set<Integer> purged = new HashSet<>();
    private BackupSession session;
    private int sourceId = Aeron.NULL_VALUE;
    private long recordingId = Aeron.NULL_VALUE;
    private long position = Aeron.NULL_VALUE;
    private long snapshotPosition = Aeron.NULL_VALUE;
    private long progressNs;
    /** The attempts since the log last grew. */
    private int attempts;

    LogCopier(final List<Member> nodes, final DetachedArchive host, final AeronArchive local)
    {
        this.nodes = nodes;
        this.host = host;
        this.local = local;
        readRecordingLog();
        position = recordedPosition();
    }

    private void readRecordingLog()
    {
        if (RecordingLogFile.exists(host.storage().clusterDir()))
        {
            try (RecordingLog recordingLog = RecordingLogFile.open(host.storage().clusterDir()))
            {
                recordingId = recordingLog.findLastTermRecordingId();
                final RecordingLog.Entry snapshot = recordingLog.getLatestSnapshot(0);
                snapshotPosition = null == snapshot ? Aeron.NULL_VALUE : snapshot.logPosition;
            }
        }
    }

    private long recordedPosition()
    {
        if (Aeron.NULL_VALUE == recordingId)
        {
            return Aeron.NULL_VALUE;
        }
        // The counter is cheaper than a request, which would keep the archive's and the driver's threads awake.
        final CountersReader counters = local.context().aeron().countersReader();
        final int counterId = RecordingPos.findCounterIdByRecording(counters, recordingId, local.archiveId());
        return CountersReader.NULL_COUNTER_ID == counterId ?
            local.getMaxRecordedPosition(recordingId) : Math.max(position, counters.getCounterValue(counterId));
    }

    /** The end of the local log; -1 if there is none. */
    long position()
    {
        return position;
    }

    /** The log position of the latest local snapshot; -1 for none. */
    long snapshotPosition()
    {
        return snapshotPosition;
    }

    /** The node that the log comes from; -1 for none. */
    int sourceId()
    {
        return null == session ? Aeron.NULL_VALUE : sourceId;
    }

    void requestSnapshot(final long limit)
    {
        if (null != session)
        {
            session.requestSnapshot(limit);
        }
    }

    /**
     * Supervises the session.
     *
     * @param ready the reports of the nodes that are ready.
     * @return false if all of these have purged the log that follows the local one.
     */
    boolean poll(final List<NodeReport> ready)
    {
        if (null != session)
        {
            readProgress();
            final String failure = null != session.failure() ? session.failure() : stall(ready);
            if (null != failure)
            {
                LOG.warn("lost the log of node {} at position {}: {}", sourceId, position, failure);
                close();
            }
            return true;
        }
        final List<NodeReport> candidates = ready.stream().filter((node) -> !purged.contains(node.nodeId())).toList();
        if (!candidates.isEmpty() && !isRecording())
        {
            connect(choose(candidates));
        }
        return ready.isEmpty() || !candidates.isEmpty();
    }

    private void readProgress()
    {
        if (session.hasLog() && Aeron.NULL_VALUE == recordingId)
        {
            readRecordingLog();
        }
        snapshotPosition = session.snapshotPosition();
        final long recorded = recordedPosition();
        if (recorded != position)
        {
            position = recorded;
            progressNs = System.nanoTime();
            attempts = 0;
        }
    }

    /** Returns null unless the cluster has committed more, and none of it arrives. */
    private String stall(final List<NodeReport> ready)
    {
        final long nowNs = System.nanoTime();
        // The first snapshot comes before the log. Aeron watches that transfer itself.
        if (!session.hasLog() || ready.stream().allMatch((node) -> node.commitPosition() <= position))
        {
            progressNs = nowNs;
        }
        final boolean isSilent = ready.stream().noneMatch((node) -> sourceId == node.nodeId());
        final long limitNs = isSilent ? SILENT_NODE_STALL_NS : 0 == attempts ? TIMEOUT_NS :
            TIMEOUTS_TO_CONNECT * timeoutNs();
        return nowNs - progressNs > limitNs ? "nothing arrives" : null;
    }

    /** A short timeout gets away from a dead node fast. It grows, so that a slow network or machine connects too. */
    private long timeoutNs()
    {
        return TIMEOUT_NS << Math.min(MAX_DOUBLINGS, Math.max(0, attempts - 1));
    }

    private int choose(final List<NodeReport> candidates)
    {
        final NodeReport leader = candidates.stream().filter((node) -> node.raft().isLeader()).findAny().orElse(null);
        return (0 == attempts && null != leader ? leader : candidates.get(attempts % candidates.size())).nodeId();
    }

    private void connect(final int nodeId)
    {
        attempts++;
        position = recordedPosition();
        try (AeronArchive remote = host.connect(nodes.get(nodeId), timeoutNs()))
        {
            if (Aeron.NULL_VALUE != position &&
                Recording.list(remote, "aeron:", ConsensusModule.Configuration.logStreamId()).stream()
                .allMatch((log) -> log.startPosition() > position))
            {
                LOG.warn("node {} has purged the log at position {}", nodeId, position);
                purged.add(nodeId);
                return;
            }
        }
        catch (final AeronException ex)
        {
            LOG.warn("cannot reach the archive of node {}: {}", nodeId, ex.getMessage());
            return;
        }
        OrphanedSnapshotPurger.purge(host.storage());
        session = new BackupSession(
            (listener) -> context(listener, nodes.get(nodeId)), Aeron.NULL_VALUE != recordingId, snapshotPosition);
        sourceId = nodeId;
        progressNs = System.nanoTime();
        LOG.info("following the log of node {} from position {}", nodeId, position);
    }

    private ClusterBackup.Context context(final ClusterBackupEventsListener listener, final Member node)
    {
        final ClusterBackup.Context context = host.storage().clusterBackup(listener);
        context.clusterArchiveContext().messageTimeoutNs(timeoutNs());
        // Aeron would save the errors in the last session's mark file to a new file each time. They are in our log.
        IoUtil.delete(new File(context.aeronDirectoryName(), ClusterMarkFile.FILENAME), false);
        return context
            .clusterConsensusEndpoints(node.consensusEndpoint())
            .markFileDir(new File(context.aeronDirectoryName()));
    }

    /** A recording ends a moment after its session. */
    boolean isRecording()
    {
        return Aeron.NULL_VALUE != recordingId && AeronArchive.NULL_POSITION == local.getStopPosition(recordingId);
    }

    /** Ends the session. The next poll starts another. */
    @Override
    public void close()
    {
        if (null != session)
        {
            session.close();
            session = null;
            readRecordingLog();
        }
    }
}
