package io.lockstep.node;

import io.lockstep.aeronpatch.UncommittedLogTruncator;
import io.lockstep.metrics.Scrape;
import io.lockstep.net.StatusServer;
import org.slf4j.event.Level;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import static io.lockstep.net.StatusServer.TEXT;

/**
 * Delays a starting node until a peer is leader. A crashed leader may hold uncommitted log entries, and {@link
 * UncommittedLogTruncator} can truncate them only once the next leadership term has begun.
 * <p>
 * The node does not wait for a leader if too few peers are running to elect one, as after a power loss or on the first
 * start.
 * <p>
 * Whatever its peers do, the node waits as long as its {@link DataGate} is closed. Meanwhile it serves them its intact
 * frames.
 * <p>
 * The wait times out if this node and the peers that answer form a majority. The peers may never elect a leader on
 * their own, because a machine is lost or two peers are partitioned. The timeout is long enough for any election among
 * the peers to finish.
 */
final class ElectionJoinGate
{
    /** The HTTP path at which each node reports one of the following states. */
    static final String PAGE = "/standing";
    /** The node is the leader. */
    static final String LEADS = "leads";
    /** The node has been a follower or the leader since it started, so it may be voting now. */
    static final String RUNS = "runs";
    /** The node has a log, and has not joined the cluster since it started. */
    static final String STARTS = "starts";
    /** The node has no log, and has not joined the cluster since it started. */
    static final String EMPTY = "empty";
    /** The node has had a log, but cannot verify that it is complete. It does not vote. */
    static final String DAMAGED = "damaged";
    /** Stands for a node of an older release, which does not serve the page. */
    private static final String UNKNOWN = "unknown";

    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(20);

    private ElectionJoinGate()
    {
    }

    /** Blocks until the node may start. Returns false if shutdown was requested first. */
    static boolean pass(
        final NodeConfiguration configuration, final NodeStorage storage, final BooleanSupplier isStopping)
    {
        final long timeoutNs = TIMEOUT_NS + 2 * configuration.peers().leaderTimeout().toNanos();
        return pass(configuration, storage, timeoutNs, isStopping);
    }

    static boolean pass(
        final NodeConfiguration configuration, final NodeStorage storage, final long timeoutNs,
        final BooleanSupplier isStopping)
    {
        final int required = configuration.peers().required();
        final DataGate data = new DataGate(configuration, storage);
        if (0 == required && null == tryPass(configuration, data, true))
        {
            return true;
        }

        data.verifyIfEmpty();
        final String waiting =
            "waits until " + required + " other nodes run and one of them leads (start.requires.peers)";
        final AtomicReference<String> reason = new AtomicReference<>(waiting);
        try (StatusServer server =
            new StatusServer(configuration.httpHost(), configuration.httpPort(), TEXT, reason::get))
        {
            storage.addPages(server, (segment) -> {});
            server.page(PAGE, TEXT, () -> data.standing() + "\n")
                .page("/metrics", Scrape.CONTENT_TYPE, () -> NodeMetrics.textAtGate(configuration, storage.status()))
                .start();
            NodeLog.LOG.info("node {} {}", configuration.nodeId(), waiting);
            data.repair();
            final long beginNs = System.nanoTime();
            long reportNs = beginNs;
            while (!isStopping.getAsBoolean())
            {
                final List<String> others = standings(configuration);
                final String obstacle = data.poll(others, true);
                final boolean isOverdue = System.nanoTime() - beginNs >= timeoutNs && !EMPTY.equals(data.standing());
                if (null == obstacle && (isOpen(required, others) || isOverdue && joinsLate(configuration, others)))
                {
                    data.onStart(others);
                    return true;
                }

                final String current = Objects.requireNonNullElse(obstacle, waiting);
                if (!current.equals(reason.getAndSet(current)) || System.nanoTime() - reportNs >= REPORT_INTERVAL_NS)
                {
                    reportNs = System.nanoTime();
                    NodeLog.LOG.atLevel(null == obstacle ? Level.INFO : Level.WARN).log(
                        "node {} {}; {} of its peers answer", configuration.nodeId(), current,
                        others.size() - Collections.frequency(others, ""));
                }
                LockSupport.parkNanos(POLL_INTERVAL_NS);
            }
            return false;
        }
    }

    /**
     * Lets a node start without waiting for its peers.
     *
     * @throws IllegalStateException if its data is damaged, and no peer can help at once.
     */
    static void passNow(final NodeConfiguration configuration, final NodeStorage storage)
    {
        final String obstacle = tryPass(configuration, new DataGate(configuration, storage), false);
        if (null != obstacle)
        {
            throw new IllegalStateException("node " + configuration.nodeId() + " " + obstacle);
        }
    }

    private static String tryPass(final NodeConfiguration configuration, final DataGate data, final boolean mayWait)
    {
        final List<String> others = standings(configuration);
        final String obstacle = data.poll(others, mayWait);
        if (null == obstacle)
        {
            data.onStart(others);
        }
        return obstacle;
    }

    private static boolean joinsLate(final NodeConfiguration configuration, final List<String> others)
    {
        if (isMajority(others))
        {
            NodeLog.LOG.warn(
                "node {} timed out waiting for its peers; joining those that are running", configuration.nodeId());
        }
        return isMajority(others);
    }

    /**
     * Whether the peers let the node start.
     *
     * @param required the number of peers that must be running.
     * @param others the state of each peer; empty for one that does not answer.
     */
    static boolean isOpen(final int required, final List<String> others)
    {
        final int quorum = (others.size() + 1) / 2 + 1;
        return 0 == required || others.size() - Collections.frequency(others, "") >= required &&
            (others.contains(LEADS) || Collections.frequency(others, RUNS) < quorum);
    }

    /** Whether the peers that answer form a majority with this node. */
    static boolean isMajority(final List<String> others)
    {
        return others.size() - Collections.frequency(others, "") >= (others.size() + 1) / 2;
    }

    /** Whether a peer's state shows that the cluster has a log. */
    static boolean hasLog(final String standing)
    {
        return List.of(LEADS, RUNS, STARTS, DAMAGED).contains(standing);
    }

    private static List<String> standings(final NodeConfiguration configuration)
    {
        return configuration.members().stream().filter((member) -> member != configuration.self())
            .map(ElectionJoinGate::standing).toList();
    }

    private static String standing(final NodeConfiguration.Member member)
    {
        final String standing = PeerHttpClient.get(member, PAGE).trim();
        return standing.isEmpty() && !PeerHttpClient.get(member, "/livez").isEmpty() ? UNKNOWN : standing;
    }
}
