package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.StoreUnfitException;
import io.lockstep.settlement.sink.TableGroup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Creates a keyspace in a form that this store accepts, and compares an existing one with the configuration. */
public final class KeyspaceProvisioner
{
    private static final Logger LOG = LoggerFactory.getLogger(KeyspaceProvisioner.class);
    private static final String NO_TABLETS = " AND tablets={'enabled':false}";
    private static final Pattern TABLETS_OPTION = Pattern.compile("(?i)AND\\s+tablets\\s*=\\s*\\{[^}]*}");
    private static final Pattern TABLETS_REJECTION =
        Pattern.compile("Cannot disable tablets|Unknown property 'tablets'");

    private final CqlSession session;
    private final DdlRunner changes;
    private final SettlementConfiguration configuration;

    public KeyspaceProvisioner(
        final CqlSession session, final DdlRunner changes, final SettlementConfiguration configuration)
    {
        this.session = session;
        this.changes = changes;
        this.configuration = configuration;
    }

    /** Returns whether the keyspace exists on the node that coordinates DDL. */
    public boolean exists(final String keyspace)
    {
        return null != read(keyspace);
    }

    private Row read(final String keyspace)
    {
        return PagedRowReader.one(session, local(
            "SELECT replication, durable_writes FROM system_schema.keyspaces WHERE keyspace_name = ?", keyspace));
    }

    private SimpleStatement local(final String query, final Object... values)
    {
        return SimpleStatement.newInstance(query, values)
            .setNode(changes.liveNodes().get(0)).setIdempotent(true).setConsistencyLevel(ConsistencyLevel.ONE);
    }

    /**
     * Creates a keyspace, which needs CREATE on all keyspaces. If the store rejects SimpleStrategy or the tablets
     * option, this retries with the nearest form that has the same number of replicas.
     *
     * @return the statement that the store accepted.
     */
    public String create(final String keyspace)
    {
        String replication = configuration.cqlKeyspaceReplication();
        String options = configuration.cqlKeyspaceOptions();
        if (!TABLETS_OPTION.matcher(options).find() && changes.inspect().hasTabletsWithoutLwt())
        {
            options += NO_TABLETS;
        }
        while (true)
        {
            final String statement = CqlSchema.createKeyspace(keyspace, replication, options);
            try
            {
                changes.run(statement);
                return statement;
            }
            catch (final QueryValidationException ex)
            {
                final Replication rejected = Replication.parse(replication);
                if (rejected.isSimple() && ex.getMessage().contains("SimpleStrategy"))
                {
                    replication = "{'class':'NetworkTopologyStrategy','" + configuration.cqlDatacenter() + "':" +
                        rejected.replicasIn(configuration.cqlDatacenter()) + "}";
                }
                else if (TABLETS_OPTION.matcher(options).find() && TABLETS_REJECTION.matcher(ex.getMessage()).find())
                {
                    options = TABLETS_OPTION.matcher(options).replaceAll("");
                }
                else
                {
                    throw ex;
                }
                LOG.info("retrying in another form, as the store rejected {}: {}", statement, ex.getMessage());
            }
        }
    }

    /** Returns the keyspace's tables that have the name of one of the bridge's. */
    List<String> bridgeTables(final Set<String> tables)
    {
        return CqlSchema.tables(configuration).stream().map(TableDefinition::name).filter(tables::contains).toList();
    }

    /**
     * The bridge creates schema_version first and drops it last. Without it, a table of the same name as one of the
     * bridge's is another program's, and must be neither altered nor dropped. If only schema_version was dropped,
     * settlement_progress still tells whose the tables are.
     *
     * @throws SinkHaltedException when there is such a table.
     */
    public void requireNoForeignTables(final String keyspace)
    {
        final Map<String, Set<String>> columns = changes.columns(changes.liveNodes().get(0), keyspace);
        final List<String> namesakes = bridgeTables(columns.keySet());
        final boolean isOwn = columns.containsKey(CqlSchema.VERSION_TABLE) ?
            Set.of("id", "version").equals(columns.get(CqlSchema.VERSION_TABLE)) :
            columns.getOrDefault(Table.SETTLEMENT_PROGRESS.cqlName(), Set.of())
            .containsAll(Table.SETTLEMENT_PROGRESS.columns());
        if (!namesakes.isEmpty() && !isOwn)
        {
            throw new SinkHaltedException("keyspace " + keyspace + " has the tables " + namesakes + ", which no " +
                "bridge has created: set another cql.keyspace");
        }
        for (final Table table : Table.inSchemaOf(configuration))
        {
            final Set<String> present = columns.get(table.cqlName());
            if (TableGroup.COMPACT == table.group() && null != present && !present.containsAll(table.columns()))
            {
                throw new SinkHaltedException("keyspace " + keyspace + " has a table " + table.cqlName() +
                    ", which no bridge has created: move it, or keep cql.layout=wide");
            }
        }
    }

    /** @throws StoreUnfitException when the data centre could not form a quorum even with all its nodes up. */
    void requireQuorum(final String keyspace, final int replicas)
    {
        final long nodes = changes.localNodeCount();
        if (nodes <= replicas / 2)
        {
            throw new StoreUnfitException("keyspace " + keyspace + " has replication factor " + replicas + ", but " +
                configuration.cqlDatacenter() + " has " + nodes + (1 == nodes ? " node" : " nodes") +
                ": add nodes, or lower the factor with ALTER KEYSPACE and in cql.keyspace.replication");
        }
    }

    /**
     * Checks that an existing keyspace can hold the writer lease.
     *
     * @return how it differs from cql.keyspace.options, if it does.
     * @throws SinkHaltedException when it has no lightweight transactions.
     */
    public Optional<String> requireLightweightTransactions(final String keyspace)
    {
        final StoreInspector store = changes.inspect();
        if (!store.usesTablets(keyspace))
        {
            return Optional.empty();
        }
        if (store.hasTabletsWithoutLwt())
        {
            throw new SinkHaltedException("keyspace " + keyspace + " has tablets, on which this ScyllaDB has no " +
                "lightweight transactions: drop it, create it with" + NO_TABLETS + ", grant again, then resume");
        }
        final Matcher option = TABLETS_OPTION.matcher(configuration.cqlKeyspaceOptions());
        return option.find() && option.group().toLowerCase(Locale.ROOT).contains("false") ?
            Optional.of("keyspace " + keyspace + " has tablets, although cql.keyspace.options disables them") :
            Optional.empty();
    }

    /**
     * Checks an existing keyspace. More replicas than configured are accepted: an administrator may have created it.
     *
     * @return the replication factor in the local data centre.
     * @throws SinkHaltedException when the keyspace is less durable than configured.
     */
    public int requireConfiguredDurability(final String keyspace)
    {
        final Row row = read(keyspace);
        if (null == row)
        {
            throw new IllegalStateException("keyspace " + keyspace + " was dropped");
        }
        final Replication actual = new Replication(row.getMap("replication", String.class, String.class));
        Replication.parse(configuration.cqlKeyspaceReplication()).replicasByDatacenter(configuration.cqlDatacenter())
            .forEach((datacenter, replicas) ->
            {
                if (actual.replicasIn(datacenter) < replicas)
                {
                    throw new SinkHaltedException("keyspace " + keyspace + " has replication factor " +
                        actual.replicasIn(datacenter) + " in " + datacenter + ", but cql.keyspace.replication needs " +
                        replicas + ": run ALTER KEYSPACE and a full repair, then resume; or correct the setting");
                }
            });
        if (!row.getBoolean("durable_writes") &&
            !configuration.cqlKeyspaceOptions().toLowerCase(Locale.ROOT).contains("durable_writes"))
        {
            throw new SinkHaltedException("keyspace " + keyspace + " bypasses the commit log, so a crash would lose " +
                "rows unnoticed: run ALTER KEYSPACE " + keyspace + " WITH durable_writes = true, then resume");
        }
        return actual.replicasIn(configuration.cqlDatacenter());
    }
}
