package io.lockstep.node;

import com.sun.net.httpserver.HttpExchange;
import io.aeron.Aeron;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.lockstep.aeronpatch.ConsensusInternals;
import io.lockstep.aeronpatch.LogBufferAllocator;
import io.lockstep.aeronpatch.UncommittedLogTruncator;
import io.lockstep.metrics.Scrape;
import io.lockstep.net.StatusServer;
import io.lockstep.node.storage.EventArchiveStatus;
import io.lockstep.node.storage.HistoryMarker;
import io.lockstep.node.storage.HistoryProbe;
import io.lockstep.node.storage.LatestSnapshotTracker;
import io.lockstep.node.storage.RestoreGuard;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.service.status.ServiceStatus;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.lockstep.net.StatusServer.TEXT;
import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_OK;

/** A node's status server: {@code /status}, {@code /metrics} and the pages for peers. */
final class NodeStatusPages implements AutoCloseable
{
    private static final Pattern CHECKPOINTS_QUERY = Pattern.compile("upto=(\\d{1,18})(?:&after=(\\d{1,18}))?");

    private final int nodeId;
    private final Path dataDir;
    private final ServiceStatus status;
    private final NodeCounters counters;
    private final LatestSnapshotTracker snapshots;
    private final DivergenceMonitor divergence;
    private final IntegrityGuard integrity;
    private final Supplier<String> unprovenReason;
    private final NodeMetrics metrics;
    private final DiskMonitor disk;
    private final FailureDetectorServer lifelines = new FailureDetectorServer();
    private final StatusServer server;
    private volatile ConsensusInternals consensus;
    private boolean isClosed;

    NodeStatusPages(
        final NodeConfiguration configuration,
        final ServiceStatus status,
        final NodeCounters counters,
        final LatestSnapshotTracker snapshots,
        final File clusterDir,
        final DivergenceMonitor divergence,
        final IntegrityGuard integrity,
        final Supplier<String> unprovenReason,
        final EventArchiveStatus archiveStatus,
        final LogBufferAllocator buffers,
        final DiskMonitor disk)
    {
        this.nodeId = configuration.nodeId();
        this.dataDir = configuration.dataDir();
        this.status = status;
        this.counters = counters;
        this.snapshots = snapshots;
        this.divergence = divergence;
        this.integrity = integrity;
        this.unprovenReason = unprovenReason;
        this.metrics = new NodeMetrics(configuration, status, counters, snapshots, archiveStatus, buffers, disk);
        this.disk = disk;
        server = new StatusServer(configuration.httpHost(), configuration.httpPort(), TEXT, this::notReadyReason)
            .page("/status", StatusServer.JSON, this::statusJson)
            .page("/metrics", Scrape.CONTENT_TYPE, this::metricsText)
            .page("/terms", TEXT, () -> PeerHttpClient.text(UncommittedLogTruncator.terms(clusterDir)))
            .page(ElectionJoinGate.PAGE, TEXT, () -> standing() + "\n")
            .page(RestoreGuard.PAGE, TEXT, () -> RestoreGuard.page(dataDir))
            .page(HistoryMarker.PAGE, TEXT, new HistoryMarker(dataDir)::page)
            .handle("/chain", this::onChain)
            .handle(HistoryProbe.PAGE, this::onProbe)
            .handle(ChainQuorum.PAGE, this::onCheckpoints)
            .handle("/lifeline", lifelines::add);
        integrity.addPages(server);
        server.start();
    }

    StatusServer server()
    {
        return server;
    }

    void onConsensusStarted(final ConsensusInternals consensus)
    {
        this.consensus = consensus;
    }

    private synchronized String notReadyReason()
    {
        if (isClosed)
        {
            return "stopping";
        }
        if (!status.isStarted())
        {
            return "service is starting";
        }
        return counters.isElectionClosed() ? unprovenReason.get() : "election is running";
    }

    private synchronized String standing()
    {
        if (isClosed || !counters.hasTakenPart())
        {
            return integrity.standing();
        }
        return Cluster.Role.LEADER == counters.role() ? ElectionJoinGate.LEADS : ElectionJoinGate.RUNS;
    }

    /** Serves peers this node's log position, followed by its event chain hashes, one per line. */
    private void onChain(final HttpExchange exchange) throws IOException
    {
        final String query = exchange.getRequestURI().getQuery();
        if (null == query || !query.matches("after=\\d{1,18}"))
        {
            StatusServer.respond(exchange, HTTP_BAD_REQUEST, TEXT, "after: must be an event sequence number\n");
            return;
        }
        final long after = Long.parseLong(query.substring(query.indexOf('=') + 1));
        StatusServer.respond(exchange, HTTP_OK, TEXT, chainText(after));
    }

    private String chainText(final long afterEventSeq)
    {
        return status.logPosition() + "\n" + PeerHttpClient.text(status.chainMarks().after(afterEventSeq));
    }

    /** With {@code after}, the text of {@code /chain} follows, which saves the peer a request in each poll. */
    private void onCheckpoints(final HttpExchange exchange) throws IOException
    {
        final Matcher query =
            CHECKPOINTS_QUERY.matcher(Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), ""));
        if (!query.matches())
        {
            StatusServer.respond(exchange, HTTP_BAD_REQUEST, TEXT,
                "upto: must be a log position, and after an event sequence number\n");
            return;
        }

        final String checkpoints =
            PeerHttpClient.text(status.tickMarks().upTo(Long.parseLong(query.group(1)), ChainQuorum.PAGE_SIZE));
        StatusServer.respond(exchange, HTTP_OK, TEXT, null == query.group(2) ?
            checkpoints : checkpoints + PeerChainReader.CHAIN_HEADING + chainText(Long.parseLong(query.group(2))));
    }

    private void onProbe(final HttpExchange exchange) throws IOException
    {
        final String time = HistoryProbe.page(dataDir, exchange.getRequestURI().getQuery());
        StatusServer.respond(exchange, null == time ? HTTP_BAD_REQUEST : HTTP_OK, TEXT,
            null == time ? "the query must be stream=N&position=N\n" : time);
    }

    /** Returns null during shutdown, when the counters may be unmapped. */
    private synchronized String metricsText()
    {
        return isClosed ? null : metrics.text(null == notReadyReason(), integrity.status());
    }

    /** A standby draws conclusions from the role and the positions, so they must be of one term. */
    private synchronized String statusJson()
    {
        return readInOneTerm(this::raftTermId, this::statusJson);
    }

    static String readInOneTerm(final LongSupplier term, final LongFunction<String> page)
    {
        while (true)
        {
            final long termId = term.getAsLong();
            final String text = page.apply(termId);
            if (termId == term.getAsLong())
            {
                return text;
            }
        }
    }

    private long raftTermId()
    {
        return isClosed ? status.leadershipTermId() : counters.leadershipTermId();
    }

    private int followedLeaderId()
    {
        final ConsensusInternals.Leader leader = isClosed || null == consensus ? null : consensus.followedLeader();
        return null == leader ? Aeron.NULL_VALUE : leader.memberId();
    }

    private long tickAgeMs()
    {
        final long tickNs = status.counters().tickTimeNs();
        return 0 == tickNs || null == consensus ?
            Aeron.NULL_VALUE : TimeUnit.NANOSECONDS.toMillis(Math.max(0, consensus.timeNs() - tickNs));
    }

    private String statusJson(final long raftTermId)
    {
        // Read the positions before the role, so that a leader that is deposed meanwhile does not report a later
        // position as its own.
        final long tickAgeMs = tickAgeMs();
        final long logPosition = status.logPosition();
        final long commitPosition = isClosed ? logPosition : counters.commitPosition();
        final Cluster.Role role = isClosed ? Cluster.Role.FOLLOWER : counters.role();
        return "{\"nodeId\":" + nodeId +
            ",\"role\":\"" + role.name() + '"' +
            ",\"ready\":" + (null == notReadyReason()) +
            ",\"electionState\":\"" + (isClosed ? ElectionState.CLOSED : counters.electionState()) + '"' +
            ",\"leaderId\":" + (Cluster.Role.LEADER == role ? nodeId : followedLeaderId()) +
            ",\"raftTermId\":" + raftTermId +
            ",\"leadershipTermId\":" + status.leadershipTermId() +
            ",\"logPosition\":" + logPosition +
            ",\"commitPosition\":" + commitPosition +
            ",\"tickAgeMs\":" + tickAgeMs +
            ",\"eventSeq\":" + status.eventSeq() +
            ",\"eventPosition\":" + status.eventPosition() +
            ",\"chainHash\":\"" + Long.toUnsignedString(status.chainHash()) + '"' +
            ",\"agreedEventSeq\":" + divergence.agreedEventSeq() +
            ",\"featureLevel\":" + status.featureLevel() +
            ",\"latestFeatureLevel\":" + FeatureLevel.LATEST +
            ",\"closure\":\"" + status.closure() + "\"" +
            ",\"siteEpoch\":" + status.siteEpoch() +
            ",\"keysLocked\":" + status.areKeysLocked() +
            ",\"payoutFloorMs\":" + status.payoutFloorMs() +
            ",\"payoutFence\":" + status.isFenced() +
            ",\"unconfirmedHolds\":" + status.unconfirmedHoldCount() +
            ",\"stateHash\":\"" + Long.toUnsignedString(status.stateHash()) + '"' +
            ",\"stateHashLogPosition\":" + status.stateHashLogPosition() +
            ",\"stateHashCount\":" + status.stateHashCount() +
            ",\"snapshotCount\":" + (isClosed ? 0 : counters.snapshotCount()) +
            ",\"snapshotLogPosition\":" + (isClosed ? LatestSnapshotTracker.NONE : snapshots.logPosition()) +
            ",\"snapshotAgeSeconds\":" + (isClosed ? LatestSnapshotTracker.NONE : snapshots.ageSeconds()) +
            ",\"restoreId\":" + RestoreGuard.statusValue(dataDir) +
            ",\"catchingUp\":" + integrity.isCatchingUp() +
            ",\"missingHistoryBytes\":" + integrity.status().missingHistoryBytes() +
            ",\"repairs\":" + integrity.status().repairCount() +
            ",\"damagedRanges\":" + integrity.status().damageCount() +
            ",\"diskFull\":" + status.isDiskFull() + disk.statusFields() +
            ",\"droppedReplies\":" + status.droppedReplyCount() +
            ",\"errors\":" + status.errorCount() + "}\n";
    }

    /** Reports the node as not ready, and stops reading counters. */
    synchronized void onStopping()
    {
        isClosed = true;
    }

    /** Notifies the peers that this node has left the cluster. */
    void onRetired()
    {
        lifelines.retire();
    }

    @Override
    public void close()
    {
        onStopping();
        server.close();
    }
}
