package io.lockstep.deploy.chaos.topology;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.StoreUser;
import io.lockstep.deploy.parts.CqlSessions;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** Monitors a local instance's CQL nodes through a session with the gateway's role. */
public final class LocalCqlNodeSet implements ReplicaSet, AutoCloseable
{
    private static final SimpleStatement READ_ALL = SimpleStatement
        .newInstance("SELECT version FROM " + CqlPermissions.KEYSPACE + ".schema_version WHERE id = 'main'")
        .setConsistencyLevel(ConsistencyLevel.ALL)
        .setTimeout(Duration.ofSeconds(2));

    private final List<String> processes;
    private final CqlSession session;

    public LocalCqlNodeSet(final Instance instance)
    {
        processes = instance.settings().stores().processes(Instance.CASSANDRA);
        session = StoreRetrier.retried("log on to Cassandra", () -> CqlSessions.open(
            instance.settings().ports().cql(), StoreUser.GATEWAY.login(), StoreUser.GATEWAY.password(instance)));
    }

    @Override
    public List<String> processes()
    {
        return processes;
    }

    /** Each node must coordinate a read at consistency ALL, which succeeds only if it sees all replicas as up. */
    @Override
    public boolean isInSync()
    {
        final Collection<Node> nodes = session.getMetadata().getNodes().values();
        if (nodes.stream().filter((node) -> node.getOpenConnections() > 0).count() < processes.size())
        {
            return false;
        }
        try
        {
            nodes.forEach((node) -> session.execute(READ_ALL.setNode(node)));
            return true;
        }
        catch (final DriverException ex)
        {
            return false;
        }
    }

    @Override
    public void close()
    {
        session.forceCloseAsync();
    }
}
