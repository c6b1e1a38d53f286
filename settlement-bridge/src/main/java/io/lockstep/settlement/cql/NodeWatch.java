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
 * Notices that a node of the store was down, for however short a time and whether or not anybody wrote. A node that
 * syncs its commit log now and then forgets the last of what it acknowledged when it crashes, and nothing but its next
 * start tells. Every start has a new generation, so what is compared is which nodes are up, and their generations.
 * Thread-safe.
 */
final class NodeWatch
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
     * @param session just opened; nothing must have been read from it that a later crash would make untrue.
     * @throws DriverException when a node does not answer.
     */
    NodeWatch(final CqlSession session)
    {
        this.session = session;
        this.atOpen = generations(ask());
        this.name = UUID.nameUUIDFromBytes(atOpen.toString().getBytes(StandardCharsets.US_ASCII)).toString();
    }

    /**
     * @return name of the nodes that were up, and of their generations: another one when any was down since.
     */
    String name()
    {
        return name;
    }

    /**
     * @return false when it cannot be told now, because a node does not answer.
     * @throws IllegalStateException when a node went away, or came, or both since the session was opened.
     */
    synchronized boolean isUnchanged()
    {
        if (null == probe)
        {
            probeNs = System.nanoTime();
            probe = ask();
        }
        // The other replicas take writes meanwhile, so the writer waits for a slow node only once.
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
            throw new IllegalStateException("a node of the store went away or came back; " +
                now.size() + " are up, " + atOpen.size() + " were");
        }
        unchangedUntilNs = probeNs;
        return true;
    }

    /** When the nodes were asked for the last time that all answered, as {@link System#nanoTime()}. */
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
        answers.forEach((host, answer) -> PagedRows.forEach(answer, (row) -> generations.put(host, row.getInt(0))));
        return generations;
    }
}
