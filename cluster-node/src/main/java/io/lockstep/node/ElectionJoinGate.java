package io.lockstep.node;

import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.net.StatusServer;
import io.lockstep.node.storage.StorageContext;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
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
    /** The node has not joined the cluster since it started. */
    static final String STARTS = "starts";

    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(20);

    private ElectionJoinGate()
    {
    }

    /** Blocks until the node may start. Returns false if shutdown was requested first. */
    static boolean pass(final NodeConfiguration configuration, final BooleanSupplier isStopping)
    {
        return pass(configuration, TIMEOUT_NS + 2 * configuration.peers().leaderTimeout().toNanos(), isStopping);
    }

    static boolean pass(
        final NodeConfiguration configuration, final long timeoutNs, final BooleanSupplier isStopping)
    {
        final int required = configuration.peers().required();
        if (0 == required)
        {
            return true;
        }
        final String waiting =
            "waits until " + required + " other nodes run and one of them leads (start.requires.peers)";
        try (StatusServer server =
            new StatusServer(configuration.httpHost(), configuration.httpPort(), TEXT, () -> waiting))
        {
            server.page(PAGE, TEXT, () -> STARTS + "\n").start();
            NodeLog.LOG.info("node {} {}", configuration.nodeId(), waiting);
            final long beginNs = System.nanoTime();
            long reportNs = beginNs;
            while (!isStopping.getAsBoolean())
            {
                final List<String> others = standings(configuration);
                if (isOpen(required, others))
                {
                    return true;
                }
                if (System.nanoTime() - beginNs >= timeoutNs && isMajority(others) && hasLog(configuration))
                {
                    NodeLog.LOG.warn(
                        "node {} timed out waiting for its peers; joining those that are running",
                        configuration.nodeId());
                    return true;
                }
                if (System.nanoTime() - reportNs >= REPORT_INTERVAL_NS)
                {
                    reportNs = System.nanoTime();
                    NodeLog.LOG.info("node {}{} still {}; {} of them answer", configuration.nodeId(),
                        hasLog(configuration) ? "" : " has no data and", waiting,
                        others.size() - Collections.frequency(others, ""));
                }
                LockSupport.parkNanos(POLL_INTERVAL_NS);
            }
            return false;
        }
    }

    /**
     * Whether the node may start.
     *
     * @param required the number of peers that must be running.
     * @param others the state of each peer; empty for one that does not answer.
     */
    static boolean isOpen(final int required, final List<String> others)
    {
        final int quorum = (others.size() + 1) / 2 + 1;
        return others.size() - Collections.frequency(others, "") >= required &&
            (others.contains(LEADS) || Collections.frequency(others, RUNS) < quorum);
    }

    /** Whether the peers that answer form a majority with this node. */
    static boolean isMajority(final List<String> others)
    {
        return others.size() - Collections.frequency(others, "") >= (others.size() + 1) / 2;
    }

    /**
     * Whether this node has a log. A node without one must not join after the timeout: it has lost the entries that it
     * acknowledged, so its vote could elect a leader that lacks them.
     */
    private static boolean hasLog(final NodeConfiguration configuration)
    {
        return RecordingLogFile.exists(configuration.dataDir().resolve(StorageContext.CLUSTER_FOLDER).toFile());
    }

    private static List<String> standings(final NodeConfiguration configuration)
    {
        return configuration.members().stream().filter((member) -> member != configuration.self())
            .map(ElectionJoinGate::standing).toList();
    }

    private static String standing(final NodeConfiguration.Member member)
    {
        final String standing = PeerHttpClient.get(member, PAGE).trim();
        // Older releases do not serve this page.
        return standing.isEmpty() && !PeerHttpClient.get(member, "/livez").isEmpty() ? STARTS : standing;
    }
}
