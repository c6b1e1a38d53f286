package io.lockstep.node.standby;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.lockstep.aeronpatch.RecordingLogRebuilder;
import io.lockstep.aeronpatch.TornEventTruncator;
import io.lockstep.aeronpatch.TornRecordingRepairer;
import io.lockstep.node.DetachedArchive;
import io.lockstep.node.NodeConfiguration.Member;
import io.lockstep.node.PeerHttpClient;
import io.lockstep.node.storage.EventRecordings;
import io.lockstep.node.storage.HistoryProbe;
import io.lockstep.node.storage.LogPurger;
import io.lockstep.node.storage.OrphanedSnapshotPurger;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.DurableFiles;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps one copy of the cluster's data up to date. The log is copied all the time, and the rest in this order:
 * <ol>
 * <li>Events, once the local log holds their commands. Events beyond the log would contradict its replay.
 * <li>A snapshot, once the local log and events have reached it. A replay regenerates only the events after it.
 * </ol>
 * So a node can start from the copy wherever it breaks off. Single-threaded.
 */
final class ReplicaFollower implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFollower.class);
    /** Holds the restore id of the cluster that the copy comes from. */
    private static final String HISTORY_FILE = "history";
    private static final String ENDED_HISTORY = "ended";
    private static final long EVENT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long QUERY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long STOP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final List<Member> nodes;
    private final Path folder;
    private final long openedNs = System.nanoTime();
    private final LagTracker lag = new LagTracker(openedNs);
    private DetachedArchive host;
    private AeronArchive local;
    private LogCopier log;
    private EventCopier events;
    private LogPurger purger;
    private String restoreId;
    private LogLossDetector lossDetector;
    /** The report up to which events are to be copied; null between copies. */
    private NodeReport eventTarget;
    private long nextEventsNs = System.nanoTime();
    private long nextQueryNs = System.nanoTime();
    /** The local log and events reach any snapshot up to this position. */
    private long coveredSnapshotPosition = Aeron.NULL_VALUE;
    private long purgedSnapshotPosition = Aeron.NULL_VALUE;
    private boolean isComplete;
    private boolean isOutrun;
    /** Whether the cluster has been compared with the copy since the log last stopped arriving. */
    private boolean isCompared;

    /** Opens the copy in this folder, or starts one, and repairs what a crash has torn. */
    ReplicaFollower(final StandbyConfiguration configuration, final Path folder) throws IOException
    {
        nodes = configuration.nodes();
        this.folder = Files.createDirectories(folder);
        restoreId = StandbyFolder.read(folder.resolve(HISTORY_FILE));
        final Path archiveDir = folder.resolve(StorageContext.ARCHIVE_FOLDER);
        try
        {
            TornRecordingRepairer.repair(archiveDir, true);
            host = new DetachedArchive(configuration.asMember(folder), (ex) -> LOG.warn("{}", ex.toString()));
            local = host.storage().connectArchive();
            TornEventTruncator.truncate(local, archiveDir, EventRecordings.newestId(local));
            log = new LogCopier(nodes, host, local);
            events = new EventCopier(host, local);
            purger = new LogPurger(host.storage().clusterDir(), host.storage()::connectArchive);
            lossDetector = new LogLossDetector(nodes.size(), log.position(), openedNs);
        }
        catch (final RuntimeException ex)
        {
            close();
            throw ex;
        }
    }

    /** Whether the node continues the history of this copy, which a restored or a new cluster does not. */
    boolean isSameHistory(final NodeReport node)
    {
        return null == restoreId || restoreId.equals(node.restoreId());
    }

    /** A cluster that has lost committed entries soon writes others at their positions, so the finding is kept. */
    private void checkHistory(final NodeReport leader, final List<NodeReport> reports) throws IOException
    {
        if (null == restoreId)
        {
            setHistory(leader.restoreId());
        }
        final String loss = isSameHistory(leader) ? lossDetector.check(leader, reports) : null;
        if (null != loss)
        {
            LOG.error("{}", loss);
            setHistory(ENDED_HISTORY);
        }
    }

    /** A cluster that was wiped while the standby was away may have overtaken the copy since. */
    private void compareHistory(final NodeReport leader) throws IOException
    {
        isCompared = false;
        if (!isSameHistory(leader) || lossDetector.isDeposed(leader) || leader.commitPosition() < log.position())
        {
            return;
        }
        final HistoryProbe.Verdict verdict;
        try
        {
            verdict = HistoryProbe.compare(folder, log.position(), events.position(),
                (path) -> PeerHttpClient.require(nodes.get(leader.nodeId()), path));
        }
        catch (final IOException ex)
        {
            LOG.warn("cannot compare the copy with node {}: {}", leader.nodeId(), ex.toString());
            return;
        }
        isCompared = true;
        StandbyFolder.markContinued(folder, HistoryProbe.Verdict.SAME == verdict);
        if (HistoryProbe.Verdict.OTHER == verdict)
        {
            LOG.error("the cluster has another history than the copy, which ends at log position {}", log.position());
            setHistory(ENDED_HISTORY);
        }
    }

    /** Whether this leader tells how far the copy's log has been committed, which a deposed one does not. */
    boolean isFollowed(final NodeReport leader)
    {
        return null != leader && isCompared && isSameHistory(leader) && !lossDetector.isDeposed(leader);
    }

    /** Whether this leader lacks committed entries, although no majority has confirmed their loss. */
    boolean isBehind(final NodeReport leader)
    {
        return isSameHistory(leader) && lossDetector.isBehind(leader);
    }

    private void setHistory(final String id) throws IOException
    {
        DurableFiles.write(folder.resolve(HISTORY_FILE), id);
        restoreId = id;
    }

    /** Does the work that is due. */
    void poll(final List<NodeReport> reports) throws IOException
    {
        if (host.hasFailed())
        {
            throw new IllegalStateException("the archive or its media driver has terminated");
        }
        final NodeReport leader = NodeReport.leader(reports);
        if (null != leader)
        {
            checkHistory(leader, reports);
            if (Aeron.NULL_VALUE == log.sourceId())
            {
                compareHistory(leader);
            }
        }
        final boolean isFollowed = isFollowed(leader);
        final List<NodeReport> ready =
            reports.stream().filter((node) -> isFollowed && node.isReady() && isSameHistory(node)).toList();
        if (null != leader && !isSameHistory(leader))
        {
            log.close();
        }
        isOutrun |= !log.poll(ready);
        if (isFollowed)
        {
            lag.onLeaderReport(leader);
        }
        lag.onCopied(log.position());
        ready.stream().filter((node) -> log.sourceId() == node.nodeId() && Aeron.NULL_VALUE != log.position())
            .findAny().ifPresent((source) -> copyEventsAndSnapshot(source, ready));
    }

    private void copyEventsAndSnapshot(final NodeReport source, final List<NodeReport> ready)
    {
        final long nowNs = System.nanoTime();
        final List<Member> members = ready.stream().map((node) -> nodes.get(node.nodeId())).toList();
        final NodeReport latest = Collections.max(ready, Comparator.comparingLong(NodeReport::snapshotPosition));
        if (null == eventTarget && (latest.snapshotPosition() > coveredSnapshotPosition || nowNs - nextEventsNs >= 0))
        {
            eventTarget = latest;
        }
        if (null != eventTarget && lag.holds(eventTarget.receivedNs()))
        {
            final EventCopier.Result result = events.copyTo(eventTarget.eventPosition(), members);
            isOutrun |= EventCopier.Result.GONE == result;
            if (EventCopier.Result.DONE == result)
            {
                coveredSnapshotPosition = Math.max(coveredSnapshotPosition, eventTarget.snapshotPosition());
                isComplete = coveredSnapshotPosition >= log.snapshotPosition();
                nextEventsNs = nowNs + EVENT_INTERVAL_NS;
                eventTarget = null;
            }
        }
        if (source.snapshotPosition() > log.snapshotPosition() && nowNs - nextQueryNs >= 0 &&
            source.snapshotPosition() <= coveredSnapshotPosition)
        {
            log.requestSnapshot(coveredSnapshotPosition);
            nextQueryNs = nowNs + QUERY_INTERVAL_NS;
        }
        // The nodes keep the events after their snapshots, so a copy with the latest snapshot needs no more than they.
        if (null == eventTarget && purgedSnapshotPosition != log.snapshotPosition() &&
            log.snapshotPosition() >= source.snapshotPosition())
        {
            purgedSnapshotPosition = log.snapshotPosition();
            purge(members);
        }
    }

    private void purge(final List<Member> members)
    {
        try
        {
            purger.purge(Long.MAX_VALUE);
            events.purge(members);
        }
        catch (final AeronException ex)
        {
            LOG.warn("purge failed and will be retried after the next snapshot: {}", ex.getMessage());
        }
    }

    /** Whether a new copy has come far enough for a node to start from it. */
    boolean isComplete()
    {
        return isComplete;
    }

    /** Whether the nodes have deleted what the copy needs next, so that only a new copy can follow them. */
    boolean isOutrun()
    {
        return isOutrun;
    }

    /** The end of the copied log; -1 if there is none. */
    long logPosition()
    {
        return log.position();
    }

    long snapshotPosition()
    {
        return log.snapshotPosition();
    }

    int sourceId()
    {
        return log.sourceId();
    }

    /** Stops copying, and makes the folder a node's data directory. Returns the end of its log. */
    long seal() throws IOException
    {
        log.close();
        events.stop();
        final long deadlineNs = System.nanoTime() + STOP_TIMEOUT_NS;
        while (log.isRecording() || events.isRecording())
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new IllegalStateException("the recordings do not stop");
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        OrphanedSnapshotPurger.purge(host.storage());
        return RecordingLogRebuilder.rebuild(host.storage().clusterDir(), local);
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(log, local, host);
    }
}
