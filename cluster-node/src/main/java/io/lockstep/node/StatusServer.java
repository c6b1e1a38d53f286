package io.lockstep.node;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.aeron.cluster.service.Cluster;
import io.lockstep.aeronpatch.UncommittedLogTruncator;
import io.lockstep.metrics.Scrape;
import io.lockstep.node.storage.EventArchiveStatus;
import io.lockstep.node.storage.LatestSnapshotTracker;
import io.lockstep.node.storage.RestoreGuard;
import io.lockstep.service.status.ServiceStatus;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;

/**
 * Serves {@code /livez}, {@code /readyz}, {@code /status}, {@code /metrics} and the pages for peers, on its own thread.
 */
public final class StatusServer implements AutoCloseable
{
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int UNAVAILABLE = 503;

    private final ExecutorService executor = Executors.newSingleThreadExecutor((task) ->
    {
        final Thread thread = new Thread(task, "status-server");
        thread.setDaemon(true);
        return thread;
    });
    private final int nodeId;
    private final Path dataDir;
    private final ServiceStatus status;
    private final NodeCounters counters;
    private final LatestSnapshotTracker snapshots;
    private final LongSupplier agreedEventSeq;
    private final NodeMetrics metrics;
    private final FailureDetectorServer lifelines = new FailureDetectorServer();
    private final HttpServer server;
    private boolean isClosed;

    StatusServer(
        final NodeConfiguration configuration,
        final ServiceStatus status,
        final NodeCounters counters,
        final LatestSnapshotTracker snapshots,
        final File clusterDir,
        final LongSupplier agreedEventSeq,
        final EventArchiveStatus archiveStatus)
    {
        this.nodeId = configuration.nodeId();
        this.dataDir = configuration.dataDir();
        this.status = status;
        this.counters = counters;
        this.snapshots = snapshots;
        this.agreedEventSeq = agreedEventSeq;
        this.metrics = new NodeMetrics(configuration, status, counters, snapshots, archiveStatus);
        try
        {
            server = HttpServer.create(
                new InetSocketAddress(configuration.httpHost(), configuration.httpPort()), 0);
        }
        catch (final IOException ex)
        {
            executor.shutdown();
            throw new UncheckedIOException(
                "http.port: cannot listen on " + configuration.httpHost() + ":" + configuration.httpPort(), ex);
        }
        server.setExecutor(executor);
        server.createContext("/livez", (exchange) -> respond(exchange, OK, "text/plain", "alive\n"));
        server.createContext("/readyz", this::onReady);
        server.createContext("/status", this::onStatus);
        server.createContext("/chain", this::onChain);
        server.createContext("/terms", (exchange) ->
            respond(exchange, OK, "text/plain", PeerHttpClient.text(UncommittedLogTruncator.terms(clusterDir))));
        server.createContext(ElectionJoinGate.PAGE, (exchange) ->
            respond(exchange, OK, "text/plain", standing() + "\n"));
        server.createContext(RestoreGuard.PAGE, (exchange) ->
            respond(exchange, OK, "text/plain", RestoreGuard.page(dataDir)));
        server.createContext("/lifeline", lifelines::add);
        server.createContext("/metrics", this::onMetrics);
        server.start();
    }

    /** Adds a page of a component that starts after this server. */
    void addPage(final String path, final HttpHandler handler)
    {
        server.createContext(path, handler);
    }

    int port()
    {
        return server.getAddress().getPort();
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
        return counters.isElectionClosed() ? null : "election is running";
    }

    private synchronized String standing()
    {
        if (isClosed || !counters.hasTakenPart())
        {
            return ElectionJoinGate.STARTS;
        }
        return Cluster.Role.LEADER == counters.role() ? ElectionJoinGate.LEADS : ElectionJoinGate.RUNS;
    }

    private void onReady(final HttpExchange exchange) throws IOException
    {
        final String reason = notReadyReason();
        respond(exchange, null == reason ? OK : UNAVAILABLE, "text/plain", (null == reason ? "ready" : reason) + "\n");
    }

    private void onStatus(final HttpExchange exchange) throws IOException
    {
        respond(exchange, OK, "application/json", statusJson());
    }

    /** Serves peers this node's log position, followed by its event chain hashes, one per line. */
    private void onChain(final HttpExchange exchange) throws IOException
    {
        final String query = exchange.getRequestURI().getQuery();
        if (null == query || !query.matches("after=\\d{1,18}"))
        {
            respond(exchange, BAD_REQUEST, "text/plain", "after: must be an event sequence number\n");
            return;
        }
        final long after = Long.parseLong(query.substring(query.indexOf('=') + 1));
        respond(exchange, OK, "text/plain",
            status.logPosition() + "\n" + PeerHttpClient.text(status.chainMarks().after(after)));
    }

    private void onMetrics(final HttpExchange exchange) throws IOException
    {
        final String text = metricsText();
        respond(exchange, null == text ? UNAVAILABLE : OK, Scrape.CONTENT_TYPE, null == text ? "" : text);
    }

    /** Returns null during shutdown, when the counters may be unmapped. */
    private synchronized String metricsText()
    {
        return isClosed ? null : metrics.text(null == notReadyReason());
    }

    private synchronized String statusJson()
    {
        return "{\"nodeId\":" + nodeId +
            ",\"role\":\"" + (isClosed ? "FOLLOWER" : counters.role().name()) + '"' +
            ",\"ready\":" + (null == notReadyReason()) +
            ",\"leadershipTermId\":" + status.leadershipTermId() +
            ",\"logPosition\":" + status.logPosition() +
            ",\"commitPosition\":" + (isClosed ? status.logPosition() : counters.commitPosition()) +
            ",\"eventSeq\":" + status.eventSeq() +
            ",\"eventPosition\":" + status.eventPosition() +
            ",\"chainHash\":\"" + Long.toUnsignedString(status.chainHash()) + '"' +
            ",\"agreedEventSeq\":" + agreedEventSeq.getAsLong() +
            ",\"featureLevel\":" + status.featureLevel() +
            ",\"closure\":\"" + status.closure() + "\"" +
            ",\"stateHash\":\"" + Long.toUnsignedString(status.stateHash()) + '"' +
            ",\"stateHashLogPosition\":" + status.stateHashLogPosition() +
            ",\"stateHashCount\":" + status.stateHashCount() +
            ",\"snapshotCount\":" + (isClosed ? 0 : counters.snapshotCount()) +
            ",\"snapshotLogPosition\":" + (isClosed ? LatestSnapshotTracker.NONE : snapshots.logPosition()) +
            ",\"snapshotAgeSeconds\":" + (isClosed ? LatestSnapshotTracker.NONE : snapshots.ageSeconds()) +
            ",\"restoreId\":" + RestoreGuard.statusValue(dataDir) +
            ",\"droppedReplies\":" + status.droppedReplyCount() +
            ",\"errors\":" + status.errorCount() + "}\n";
    }

    /** Sends a whole response, and closes the exchange. */
    public static void respond(
        final HttpExchange exchange, final int code, final String type, final String text) throws IOException
    {
        try (exchange)
        {
            final byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(code, body.length);
            try (OutputStream stream = exchange.getResponseBody())
            {
                stream.write(body);
            }
        }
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
        server.stop(0);
        executor.shutdownNow();
    }
}
