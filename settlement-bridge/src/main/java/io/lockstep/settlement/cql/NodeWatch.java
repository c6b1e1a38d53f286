package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Notices that a node of the store was down, for however short a time and whether or not anybody wrote. A node that
 * syncs its commit log now and then forgets the last of what it acknowledged when it crashes, and nothing but its next
 * start tells. Every start has a new generation, so what is compared is which nodes are up, and their generations.
 * Single-threaded.
 */
final class NodeWatch
{
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final CqlSession session;
    private final Map<UUID, Integer> atOpen;

    /**
     * @param session just opened; nothing must have been read from it that a later crash would make untrue.
     * @throws DriverException when a node does not answer.
     */
    NodeWatch(final CqlSession session)
    {
        this.session = session;
        this.atOpen = generations();
    }

    /**
     * @return name of the nodes that were up, and of their generations: another one when any was down since.
     */
    String name()
    {
        return UUID.nameUUIDFromBytes(atOpen.toString().getBytes(StandardCharsets.US_ASCII)).toString();
    }

    /**
     * @return false when it cannot be told now, because a node does not answer.
     * @throws IllegalStateException when a node went away, or came, or both since the session was opened.
     */
    boolean isUnchanged()
    {
        final Map<UUID, Integer> now;
        try
        {
            now = generations();
        }
        catch (final DriverException ex)
        {
            return false;
        }
        if (!now.equals(atOpen))
        {
            throw new IllegalStateException("a node of the store went away or came back; " +
                now.size() + " are up, " + atOpen.size() + " were");
        }
        return true;
    }

    private Map<UUID, Integer> generations()
    {
        final Map<UUID, Integer> generations = new TreeMap<>();
        for (final Node node : session.getMetadata().getNodes().values())
        {
            if (NodeDistance.LOCAL == node.getDistance() && NodeState.UP == node.getState())
            {
                generations.put(node.getHostId(), PagedRows.one(session, SimpleStatement.newInstance(
                    "SELECT gossip_generation FROM system.local WHERE key = 'local'")
                    .setNode(node).setTimeout(TIMEOUT).setIdempotent(true)
                    .setConsistencyLevel(ConsistencyLevel.ONE)).getInt(0));
            }
        }
        return generations;
    }
}
