package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.sink.StoreUnfitException;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Runs DDL statements one at a time and waits for schema agreement after each. All bridges send their DDL to the same
 * node: Cassandra gives a table two ids when two nodes create it concurrently. Single-threaded.
 */
public final class DdlRunner implements AutoCloseable
{
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final CqlSession session;
    private boolean hasChanged;

    public DdlRunner(final CqlSession session)
    {
        this.session = session;
    }

    /** Returns the live nodes of the local data centre, sorted by host id. */
    public List<Node> liveNodes()
    {
        final List<Node> nodes = session.getMetadata().getNodes().values().stream()
            .filter((node) -> NodeDistance.LOCAL == node.getDistance() && NodeState.UP == node.getState())
            .sorted(Comparator.comparing(Node::getHostId)).toList();
        if (0 == localNodeCount())
        {
            throw new StoreUnfitException("cql.datacenter: must be one of " + session.getMetadata().getNodes().values()
                .stream().map(Node::getDatacenter).distinct().toList() + "; correct it, and restart the bridge");
        }
        if (nodes.isEmpty())
        {
            throw new IllegalStateException("no node of the data centre named by cql.datacenter is up");
        }
        return nodes;
    }

    /** Counts the nodes of the local data centre, up or down. */
    long localNodeCount()
    {
        return session.getMetadata().getNodes().values().stream()
            .filter((node) -> NodeDistance.LOCAL == node.getDistance()).count();
    }

    /** Inspects the node that coordinates DDL. */
    public StoreInspector inspect()
    {
        return new StoreInspector(session, liveNodes().get(0));
    }

    /**
     * Executes one DDL statement.
     *
     * @throws IllegalStateException when schema agreement times out.
     */
    public void run(final String ddl)
    {
        if (!hasChanged)
        {
            // With schema metadata enabled, the driver reloads the schema after each statement. Disabling the metadata
            // also stops the driver from waiting for schema agreement, so this method waits itself.
            session.setSchemaMetadataEnabled(false);
            hasChanged = true;
        }
        session.execute(
            SimpleStatement.newInstance(ddl).setNode(liveNodes().get(0)).setTimeout(CqlSessions.DDL_TIMEOUT));
        awaitAgreement();
    }

    void awaitAgreement()
    {
        if (!session.checkSchemaAgreement())
        {
            throw disagreement();
        }
    }

    /**
     * Polls each node until it has applied a change. The driver learns schema versions by gossip, so its agreement
     * check can pass while all nodes still appear to have the old version.
     */
    public void awaitOnEveryNode(final Predicate<Node> hasChange)
    {
        final long deadlineNs = System.nanoTime() + CqlSessions.DDL_TIMEOUT.toNanos();
        while (!liveNodes().stream().allMatch(hasChange))
        {
            if (System.nanoTime() - deadlineNs > 0 || Thread.currentThread().isInterrupted())
            {
                throw disagreement();
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private static IllegalStateException disagreement()
    {
        return new IllegalStateException("no schema agreement among the store's nodes within " +
            CqlSessions.DDL_TIMEOUT.toSeconds() + " s; see nodetool describecluster");
    }

    /**
     * Returns one node's column names by table. The keyspace need not exist, and every user may read system_schema. On
     * tablets, ScyllaDB keeps a table's Paxos state in a table beside it, which is left out.
     */
    public Map<String, Set<String>> columns(final Node node, final String keyspace)
    {
        final Map<String, Set<String>> columns = new HashMap<>();
        PagedRowReader.all(session, SimpleStatement.newInstance(
            "SELECT table_name, column_name FROM system_schema.columns WHERE keyspace_name = ?", keyspace)
            .setNode(node).setIdempotent(true).setConsistencyLevel(ConsistencyLevel.ONE))
            .forEach((row) -> columns.computeIfAbsent(row.getString(0), (table) -> new HashSet<>())
                .add(row.getString(1)));
        columns.keySet().removeIf((table) -> table.endsWith("$paxos"));
        return columns;
    }

    @Override
    public void close()
    {
        if (hasChanged)
        {
            session.setSchemaMetadataEnabled(null);
        }
    }
}
