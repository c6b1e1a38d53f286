package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.StoreClaim;

import java.util.List;
import java.util.Set;

/** An exchange's keyspace, or only its tables if an administrator has created the keyspace. Single-threaded. */
public final class KeyspaceClaim implements StoreClaim
{
    private final SettlementConfiguration configuration;
    private final long chainId;
    private final String keyspace;
    private final String keyspaceEntry;
    private final String tablesEntry;
    private final CqlSession session;
    private final DdlRunner changes;
    private final KeyspaceProvisioner keyspaces;

    public KeyspaceClaim(final SettlementConfiguration configuration, final long chainId)
    {
        this.configuration = configuration;
        this.chainId = chainId;
        keyspace = configuration.cqlKeyspace();
        keyspaceEntry = "keyspace " + keyspace + " at " + configuration.cqlContact();
        tablesEntry = "the tables of " + keyspaceEntry;
        session = CqlSessions.open(configuration);
        changes = new DdlRunner(session);
        keyspaces = new KeyspaceProvisioner(session, changes, configuration);
    }

    private Set<String> tables()
    {
        return changes.columns(changes.liveNodes().get(0), keyspace).keySet();
    }

    private boolean holdsAnotherChain()
    {
        final long stored = StoreProgress.furthest(session, keyspace).chainId();
        return 0 != stored && chainId != stored;
    }

    @Override
    public void requireUnclaimed(final Set<String> made)
    {
        keyspaces.requireNoForeignTables(keyspace);
        if (holdsAnotherChain())
        {
            throw new SinkHaltedException(
                "keyspace " + keyspace + " holds another exchange's rows: set another cql.keyspace");
        }
    }

    @Override
    public void create(final Set<String> made)
    {
        final boolean hadKeyspace = keyspaces.exists(keyspace);
        final boolean hadTables = tables().contains(CqlSchema.VERSION_TABLE);
        try
        {
            CqlSchema.createVersionTable(session, changes, configuration);
        }
        finally
        {
            if (!hadKeyspace && keyspaces.exists(keyspace))
            {
                made.add(keyspaceEntry);
            }
            else if (!hadTables && tables().contains(CqlSchema.VERSION_TABLE))
            {
                made.add(tablesEntry);
            }
        }
    }

    @Override
    public List<String> remove(final Set<String> made)
    {
        if (!keyspaces.exists(keyspace))
        {
            return List.of();
        }
        // If schema_version is missing, someone else has recreated the keyspace since this instance created it.
        if (!made.contains(keyspaceEntry) && !made.contains(tablesEntry) ||
            !tables().contains(CqlSchema.VERSION_TABLE) || holdsAnotherChain())
        {
            return List.of("kept " + keyspaceEntry + ", which is not this instance's");
        }
        keyspaces.requireNoForeignTables(keyspace);
        final Set<String> tables = tables();
        if (made.contains(keyspaceEntry) && keyspaces.bridgeTables(tables).size() == tables.size())
        {
            changes.run("DROP KEYSPACE IF EXISTS " + keyspace);
            return List.of("deleted " + keyspaceEntry);
        }
        CqlSchema.dropTables(session, configuration);
        return List.of("deleted the bridge's tables in " + keyspaceEntry);
    }

    @Override
    public void close()
    {
        session.close();
    }
}
