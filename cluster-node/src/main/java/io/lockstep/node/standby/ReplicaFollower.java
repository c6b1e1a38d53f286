package io.lockstep.node.standby;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.lockstep.aeronpatch.RecordingLogRebuilder;
import io.lockstep.node.DetachedArchive;
import io.lockstep.node.NodeConfiguration;
import io.lockstep.node.NodeConfiguration.Member;
import io.lockstep.node.NodeStorage;
import io.lockstep.node.PeerHttpClient;
import io.lockstep.node.integrity.HistoryFetcher;
import io.lockstep.node.integrity.IntegrityStatus;
import io.lockstep.node.integrity.MetadataPruner;
import io.lockstep.node.storage.HistoryProbe;
import io.lockstep.node.storage.LogPurger;
import io.lockstep.node.storage.OrphanedSnapshotPurger;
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
    private static final long EVENT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long QUERY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long STOP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final List<Member> nodes;
    private final long openedNs = System.nanoTime();
    private final LagTracker lag = new LagTracker(openedNs);
    private ReplicaVerifier verifier;
    private DetachedArchive host;
    private AeronArchive local;
    private LogCopier log;
    private EventCopier events;
    private LogPurger purger;
    private HistoryFetcher fetcher;
    private HistoryGuard history;
    /** The report up to which events are to be copied; null between copies. */
    private NodeReport eventTarget;
    private long nextEventsNs = System.nanoTime();
    private long nextQueryNs = System.nanoTime();
    /** The local log and events reach any snapshot up to this position. */
    private long coveredSnapshotPosition = Aeron.NULL_VALUE;
    private long purgedSnapshotPosition = Aeron.NULL_VALUE;
    private boolean isComplete;
    private boolean isOutrun;

    /**
     * Opens the copy in this folder, or starts one.
     *
     * @param isSeed whether the copy has yet to become complete.
     * @throws DamagedFileException if the copy is damaged, and the nodes cannot repair it.
     */
    ReplicaFollower(
        final StandbyConfiguration configuration, final Path folder, final boolean isSeed, final IntegrityStatus status)
        throws IOException
    {
        nodes = configuration.nodes();
        Files.createDirectories(folder);
        try
        {
            final NodeConfiguration member = configuration.asMember(folder);
            verifier = new ReplicaVerifier(member, !isSeed, status);
            MetadataPruner.prune(folder);
            host = new DetachedArchive(member, (ex) -> LOG.warn("{}", ex.toString()));
            local = host.storage().connectArchive();
            log = new LogCopier(nodes, host, local);
            events = new EventCopier(host, local,
                // Defer the older events only for the first copy: a replica with all events must not be replaced by one
                // that lacks some.
                configuration.defersHistory() && !new StandbyFolder(configuration.dataDir()).hasReplica());
            purger = new LogPurger(host.storage().clusterDir(), host.storage()::connectArchive);
            history = new HistoryGuard(folder, new LogLossDetector(log.position(), openedNs), (nodeId) ->
                HistoryProbe.compare(folder, log.position(), events.position(),
                (path) -> PeerHttpClient.require(nodes.get(nodeId), path)));
            verifier.onEventsCopied(events.position());
            if (!isSeed)
            {
                verifier.start();
                fetcher = new HistoryFetcher(
                    host.storage(), NodeStorage.peersOf(member), status, (from, to, timeMs) -> false);
                fetcher.start();
            }
        }
        catch (final IOException | RuntimeException ex)
        {
            close();
            throw ex;
        }
    }

    /** Does the work that is due, and returns how the poll's leader relates to the copy. */
    HistoryGuard.Verdict poll(final SitePoll poll) throws IOException
    {
        if (host.hasFailed())
        {
            throw new IllegalStateException("the archive or its media driver has terminated");
        }
        final NodeReport leader = poll.leader();
        if (Aeron.NULL_VALUE == log.sourceId())
        {
            history.compareAgain();
        }
        final HistoryGuard.Verdict verdict = history.judge(poll, log.position());
        final boolean isFollowed = HistoryGuard.Verdict.CONTINUES == verdict;
        final List<NodeReport> ready = isFollowed ? poll.nodesOf(leader) : List.of();
        // A stale leader must not interrupt the copy. A new one may need it to stand still for the comparison.
        if (HistoryGuard.Verdict.DIVERGED == verdict || null != leader && !isFollowed && poll.hasQuorum(leader))
        {
            log.close();
        }
        isOutrun |= !log.poll(ready);
        if (isFollowed)
        {
            lag.onPoll(poll);
        }
        lag.onCopied(log.position());
        verifier.onLogCopied(log.position());
        ready.stream().filter((node) -> log.sourceId() == node.nodeId() && Aeron.NULL_VALUE != log.position())
            .findAny().ifPresent((source) -> copyEventsAndSnapshot(source, ready));
        return verdict;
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
                verifier.onEventsCopied(events.position());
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
        // Purge once the copy has the latest snapshot. The nodes keep the events after their snapshots, so the copy
        // then needs no events that they have deleted.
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
        CloseHelper.quietClose(fetcher);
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
        CloseHelper.quietCloseAll(fetcher, verifier, log, local, host);
    }
}
