package io.lockstep.node;

import io.lockstep.aeronpatch.UncommittedLogTruncator;
import io.lockstep.net.StatusServer;
import io.lockstep.node.storage.NodeRebuilder;
import io.lockstep.node.storage.StorageContext;

import java.nio.file.Path;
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
 * A node without a log also waits for peers that are still starting, if they have logs and form a quorum. It has lost
 * the entries that it acknowledged, so its vote could elect a peer that lacks them, before the other peer is up.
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
    /** Stands for a node of an older release, which does not serve the page. */
    private static final String UNKNOWN = "unknown";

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
        final boolean hasLog = hasLog(configuration.dataDir());
        final String waiting =
            "waits until " + required + " other nodes run and one of them leads (start.requires.peers)";
        try (StatusServer server =
            new StatusServer(configuration.httpHost(), configuration.httpPort(), TEXT, () -> waiting))
        {
            server.page(PAGE, TEXT, () -> (hasLog ? STARTS : EMPTY) + "\n").start();
            NodeLog.LOG.info("node {} {}", configuration.nodeId(), waiting);
            final long beginNs = System.nanoTime();
            long reportNs = beginNs;
            while (!isStopping.getAsBoolean())
            {
                final List<String> others = standings(configuration);
                if (isOpen(required, hasLog, others))
                {
                    return true;
                }
                if (System.nanoTime() - beginNs >= timeoutNs && isMajority(others) && hasLog)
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
                        hasLog ? "" : " has no data and", waiting,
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
    static boolean isOpen(final int required, final boolean hasLog, final List<String> others)
    {
        final int quorum = (others.size() + 1) / 2 + 1;
        final int voters = Collections.frequency(others, RUNS) + (hasLog ? 0 : Collections.frequency(others, STARTS));
        return others.size() - Collections.frequency(others, "") >= required &&
            (others.contains(LEADS) || voters < quorum);
    }

    /** Whether the peers that answer form a majority with this node. */
    static boolean isMajority(final List<String> others)
    {
        return others.size() - Collections.frequency(others, "") >= (others.size() + 1) / 2;
    }

    /** An interrupted rebuild is discarded at the next start, so it does not count as a log. */
    static boolean hasLog(final Path dataDir)
    {
        return !NodeRebuilder.isIncomplete(dataDir) &&
            !UncommittedLogTruncator.terms(dataDir.resolve(StorageContext.CLUSTER_FOLDER).toFile()).isEmpty();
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
