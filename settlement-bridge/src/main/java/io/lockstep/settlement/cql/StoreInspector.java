package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.lockstep.cql.PagedRowReader;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Asks one node what it is, and how it holds a keyspace. The bridge's documented permissions suffice. */
public final class StoreInspector
{
    private static final String FEATURES = "supported_features";

    private final CqlSession session;
    private final Node node;
    private final Row local;

    public StoreInspector(final CqlSession session, final Node node)
    {
        this.session = session;
        this.node = node;
        local = read("SELECT * FROM system.local WHERE key = 'local'");
    }

    /** The product and its own version string. */
    public String product()
    {
        if (!isScylla())
        {
            return "Cassandra " + local.getString("release_version");
        }
        try
        {
            // ScyllaDB's release_version is that of the Cassandra which it imitates.
            return "ScyllaDB " + read("SELECT version FROM system.versions").getString(0);
        }
        catch (final QueryValidationException ex)
        {
            return "ScyllaDB (its version needs SELECT on system.versions)";
        }
    }

    boolean isScylla()
    {
        return local.getColumnDefinitions().contains(FEATURES);
    }

    /** ScyllaDB before 2025.4 has no lightweight transactions on tablets, and {@link CqlWriterLease} needs them. */
    boolean hasTabletsWithoutLwt()
    {
        return hasFeature("TABLETS") && !hasFeature("LWT_WITH_TABLETS");
    }

    boolean usesTablets(final String keyspace)
    {
        final Row row = !hasFeature("TABLETS") ? null :
            read("SELECT * FROM system_schema.scylla_keyspaces WHERE keyspace_name = '" + keyspace + "'");
        return null != row && !row.isNull("initial_tablets");
    }

    /** Whether the table purges expired rows only after a repair. */
    boolean purgesAfterRepair(final String keyspace, final String table)
    {
        final Row row = read("SELECT extensions FROM system_schema.tables WHERE keyspace_name = '" + keyspace +
            "' AND table_name = '" + table + "'");
        final ByteBuffer options =
            null == row ? null : row.getMap(0, String.class, ByteBuffer.class).get("tombstone_gc");
        return null != options && StandardCharsets.ISO_8859_1.decode(options).toString().contains("repair");
    }

    private boolean hasFeature(final String name)
    {
        return isScylla() && !local.isNull(FEATURES) && List.of(local.getString(FEATURES).split(",")).contains(name);
    }

    private Row read(final String query)
    {
        return PagedRowReader.one(session, SimpleStatement.newInstance(query)
            .setNode(node).setIdempotent(true).setConsistencyLevel(ConsistencyLevel.ONE));
    }
}
