package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Detects that a store node has restarted, however briefly and whether or not anything was being written. A node with
 * periodic commit log sync loses its last acknowledged writes in a crash, and only the restart reveals this. Each start
 * has a new gossip generation, so this compares the live nodes and their generations. Thread-safe.
 */
final class NodeRestartDetector
{
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final CqlSession session;
    private final Map<UUID, Integer> atOpen;
    private final String name;
    private Map<UUID, CompletableFuture<AsyncResultSet>> probe;
    private long probeNs;
    private boolean isSlow;
    private long unchangedUntilNs;

    /**
     * Records the current generations. Call this before reading any position that a node crash could invalidate.
     *
     * @throws DriverException when a node does not respond.
     */
    NodeRestartDetector(final CqlSession session)
    {
        this.session = session;
        this.atOpen = generations(ask());
        this.name = UUID.nameUUIDFromBytes(atOpen.toString().getBytes(StandardCharsets.US_ASCII)).toString();
    }

    /** Returns a fingerprint of the live nodes and their generations at construction. Any restart changes it. */
    String name()
    {
        return name;
    }

    /**
     * Returns true if no node has changed, or false if that is unknown because a node does not respond.
     *
     * @throws IllegalStateException when a node has gone down, come up or restarted since construction.
     */
    synchronized boolean isUnchanged()
    {
        if (null == probe)
        {
            probeNs = System.nanoTime();
            probe = ask();
        }
        // The other replicas still accept writes, so the writer waits for a slow node only once. Later calls return at
        // once while the probe is unanswered.
        if (isSlow && !probe.values().stream().allMatch(CompletableFuture::isDone))
        {
            return false;
        }
        final Map<UUID, Integer> now;
        try
        {
            now = generations(probe);
            isSlow = false;
        }
        catch (final DriverException ex)
        {
            isSlow = true;
            return false;
        }
        finally
        {
            probe = null;
        }
        if (!now.equals(atOpen))
        {
            throw new IllegalStateException("a node of the CQL store went down, came up or restarted; " +
                now.size() + " are up, " + atOpen.size() + " were");
        }
        unchangedUntilNs = probeNs;
        return true;
    }

    /** Returns the {@link System#nanoTime()} at which the last probe that all nodes answered was sent. */
    synchronized long unchangedUntilNs()
    {
        return unchangedUntilNs;
    }

    private Map<UUID, CompletableFuture<AsyncResultSet>> ask()
    {
        final Map<UUID, CompletableFuture<AsyncResultSet>> answers = new HashMap<>();
        for (final Node node : session.getMetadata().getNodes().values())
        {
            if (NodeDistance.LOCAL == node.getDistance() && NodeState.UP == node.getState())
            {
                answers.put(node.getHostId(), session.executeAsync(SimpleStatement.newInstance(
                    "SELECT gossip_generation FROM system.local WHERE key = 'local'")
                    .setNode(node).setTimeout(TIMEOUT).setIdempotent(true)
                    .setConsistencyLevel(ConsistencyLevel.ONE)).toCompletableFuture());
            }
        }
        return answers;
    }

    private static Map<UUID, Integer> generations(final Map<UUID, CompletableFuture<AsyncResultSet>> answers)
    {
        final Map<UUID, Integer> generations = new TreeMap<>();
        answers.forEach(
            (host, answer) -> PagedRowReader.forEach(answer, (row) -> generations.put(host, row.getInt(0))));
        return generations;
    }
}
