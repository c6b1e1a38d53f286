package io.lockstep.node;

import com.sun.net.httpserver.HttpExchange;
import io.aeron.cluster.service.Cluster;
import io.lockstep.aeronpatch.ConsensusInternals;
import io.lockstep.aeronpatch.OrderedNominationDelay;
import io.lockstep.net.StatusServer;
import io.lockstep.util.Threads;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

import static io.lockstep.net.StatusServer.TEXT;

/**
 * Moves the leadership to node N when an operator creates the file {@code move-leader-to-N} in any node's data
 * directory. That node asks the followers, and then the leader, to let N stand first in the next election. The leader
 * also resigns. The election is an ordinary one, so N wins only if its log is complete.
 * <p>
 * File permissions control access. A call of {@link #NOTIFY_PAGE} carries no authority: the node that is called
 * fetches the request from the configured address of a member, which has one only while it acts on a file.
 */
final class LeaderMover implements AutoCloseable
{
    /** Shows the term to end and the next leader, while this node acts on a file. Otherwise it is empty. */
    static final String REQUEST_PAGE = "/leader-request";
    /** Makes this node fetch the request of the member in the query. */
    static final String NOTIFY_PAGE = "/leader-notify";

    private static final String FILE_PREFIX = "move-leader-to-";
    private static final String ACCEPTED = "accepted\n";
    private static final long POLL_INTERVAL_MS = 250;
    private static final long MOVE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    private final Thread thread = Threads.daemon("leader-mover", this::run);
    private final BlockingQueue<HttpExchange> notifications = new ArrayBlockingQueue<>(4);
    private final NodeConfiguration configuration;
    private final NodeCounters counters;
    private final ConsensusInternals consensus;
    private final OrderedNominationDelay nomination;
    private volatile Map<Long, Long> request = Map.of();
    private volatile boolean isClosed;

    LeaderMover(
        final NodeConfiguration configuration,
        final NodeCounters counters,
        final ConsensusInternals consensus,
        final OrderedNominationDelay nomination)
    {
        this.configuration = configuration;
        this.counters = counters;
        this.consensus = consensus;
        this.nomination = nomination;
    }

    void start(final StatusServer server)
    {
        // A file from before the start is outdated.
        for (int target = 0; target < configuration.members().size(); target++)
        {
            takeFile(target);
        }
        server.handle(NOTIFY_PAGE, this::enqueue).page(REQUEST_PAGE, TEXT, () -> PeerHttpClient.text(request));
        thread.start();
    }

    /** The status server has one thread, which must not wait for a peer. */
    private void enqueue(final HttpExchange exchange) throws IOException
    {
        if (!notifications.offer(exchange))
        {
            StatusServer.respond(exchange, HttpURLConnection.HTTP_UNAVAILABLE, TEXT, "busy\n");
        }
    }

    private void run()
    {
        while (!isClosed)
        {
            try
            {
                serveNotification();
                for (int target = 0; target < configuration.members().size(); target++)
                {
                    if (takeFile(target))
                    {
                        move(target);
                    }
                }
            }
            catch (final InterruptedException ex)
            {
                return;
            }
            catch (final IOException | RuntimeException ex)
            {
                NodeLog.LOG.warn("cannot move the leader: {}", ex.toString());
            }
        }
    }

    private void serveNotification() throws IOException, InterruptedException
    {
        final HttpExchange exchange = notifications.poll(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
        if (null != exchange)
        {
            onNotification(exchange);
        }
    }

    private boolean takeFile(final int target)
    {
        return configuration.dataDir().resolve(FILE_PREFIX + target).toFile().delete();
    }

    private void move(final int target) throws IOException, InterruptedException
    {
        final long termId = termId();
        final ConsensusInternals.Leader followed = consensus.followedLeader();
        final int leader = null == followed ? configuration.nodeId() : followed.memberId();
        if (termId < 0 || leader == target)
        {
            NodeLog.LOG.warn("not moving the leader to node {}: {}",
                target, termId < 0 ? "an election is running" : "it leads already");
            return;
        }
        request = Map.of(termId, (long)target);
        try
        {
            // A busy peer or a lost packet must not end the move. Each round renews the nodes' preferences.
            final long deadlineNs = System.nanoTime() + MOVE_TIMEOUT_NS;
            while (!askAll(termId, leader, target) && termId == termId() && System.nanoTime() - deadlineNs < 0)
            {
                serveNotification();
            }
        }
        finally
        {
            request = Map.of();
        }
    }

    /** Asks the leader last. */
    private boolean askAll(final long termId, final int leader, final int target) throws InterruptedException
    {
        final int count = configuration.members().size();
        for (int i = 1; i <= count; i++)
        {
            final int node = (leader + i) % count;
            if (!(node == configuration.nodeId() ? accept(termId, target) : notifyPeer(node)))
            {
                NodeLog.LOG.warn("node {} did not confirm the move of the leader to node {}; it is down, busy, " +
                    "in an election, taking a snapshot, or of an older release", node, target);
                return false;
            }
        }
        return true;
    }

    private boolean notifyPeer(final int node)
    {
        return ACCEPTED.equals(
            PeerHttpClient.get(configuration.members().get(node), NOTIFY_PAGE + "?from=" + configuration.nodeId()));
    }

    private void onNotification(final HttpExchange exchange) throws IOException, InterruptedException
    {
        try (exchange)
        {
            final String query = String.valueOf(exchange.getRequestURI().getQuery());
            final int from = query.matches("from=\\d{1,2}") ? Integer.parseInt(query.substring("from=".length())) : -1;
            boolean isAccepted = false;
            if (from >= 0 && from < configuration.members().size())
            {
                final String page = PeerHttpClient.get(configuration.members().get(from), REQUEST_PAGE);
                for (final Map.Entry<Long, Long> entry : PeerHttpClient.numbers(page).entrySet())
                {
                    isAccepted = accept(entry.getKey(), entry.getValue().intValue());
                }
            }
            StatusServer.respond(exchange, isAccepted ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_CONFLICT,
                TEXT, isAccepted ? ACCEPTED : "no node has a request for this term\n");
        }
    }

    private boolean accept(final long termId, final int target) throws InterruptedException
    {
        synchronized (this)
        {
            if (termId < 0 || termId != termId())
            {
                return false;
            }
            // This reads a counter too, so it must not overlap with close().
            nomination.prefer(target);
        }
        NodeLog.LOG.info("an operator moves the leader to node {}", target);
        return null != consensus.followedLeader() || consensus.resign(termId, "resigning in favour of node " + target);
    }

    /** Returns -1 during an election, and during shutdown, when the counters may be unmapped. */
    private synchronized long termId()
    {
        return isClosed || Cluster.Role.CANDIDATE == counters.role() ? -1 : counters.leadershipTermId();
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        thread.interrupt();
    }
}
