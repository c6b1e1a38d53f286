package io.lockstep.settlement.check;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.cql.CqlSessions;
import io.lockstep.settlement.cql.DdlRunner;
import io.lockstep.settlement.cql.KeyspaceProvisioner;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import static io.lockstep.settlement.check.CheckReport.require;

/** Runs the CQL checks of check-stores. An instance serves one run. */
final class CqlChecks
{
    private static final String COMMIT_LOG = "cql commit log";
    /** The settings tables of Cassandra and of ScyllaDB. */
    private static final List<String> SETTINGS_TABLES = List.of("system_views.settings", "system.config");

    private final SettlementConfiguration configuration;
    private final String runId;
    private final CheckReport report;
    private CqlSession session;
    private DdlRunner changes;

    CqlChecks(final SettlementConfiguration configuration, final String runId, final CheckReport report)
    {
        this.configuration = configuration;
        this.runId = runId;
        this.report = report;
    }

    void run()
    {
        try
        {
            if (report.connect("cql connection", this::connect) && report.check("cql data centre", this::datacenter))
            {
                report.check("cql nodes", this::nodes);
                report.check("cql restart detection", this::generations);
                commitLog();
                runOnScratchTables();
            }
        }
        catch (final RuntimeException ex)
        {
            // The store became unavailable between two checks.
            report.connect("cql remaining checks", () ->
            {
                throw ex;
            });
        }
        finally
        {
            if (null != session)
            {
                session.close();
            }
        }
    }

    private String connect()
    {
        session = CqlSessions.open(configuration);
        changes = new DdlRunner(session);
        return "protocol " + session.getContext().getProtocolVersion();
    }

    private String datacenter()
    {
        final Set<String> names = new TreeSet<>();
        session.getMetadata().getNodes().values().forEach((node) -> names.add(String.valueOf(node.getDatacenter())));
        require(names.contains(configuration.cqlDatacenter()),
            "cql.datacenter: must be one of " + names + ", not " + configuration.cqlDatacenter());
        return configuration.cqlDatacenter();
    }

    private String nodes()
    {
        final List<String> down = session.getMetadata().getNodes().values().stream()
            .filter((node) -> configuration.cqlDatacenter().equals(node.getDatacenter()))
            .filter((node) -> NodeState.UP != node.getState()).map((node) -> node.getEndPoint().toString()).toList();
        require(down.isEmpty(), "down, or not reachable from here: " + down);
        return changes.liveNodes().size() + " up, " + changes.inspect().product();
    }

    private static SimpleStatement on(final Node node, final String query)
    {
        return SimpleStatement.newInstance(query).setNode(node).setConsistencyLevel(ConsistencyLevel.ONE);
    }

    private String generations()
    {
        for (final Node node : changes.liveNodes())
        {
            final Row row =
                PagedRowReader.one(session, on(node, "SELECT gossip_generation FROM system.local WHERE key = 'local'"));
            require(null != row && row.getInt(0) > 0,
                node.getEndPoint() + " has no gossip_generation, so rows lost in its crash would go unnoticed");
        }
        return "every node reports its gossip generation";
    }

    private void commitLog()
    {
        final Map<Node, Map<String, String>> settings = new HashMap<>();
        changes.liveNodes().forEach((node) -> settings.put(node, commitLogSettings(node)));
        if (settings.values().stream().anyMatch((values) -> !values.containsKey("commitlog_sync")))
        {
            report.skip(COMMIT_LOG, "this user cannot read the store's settings; with commitlog_sync: periodic its " +
                "period must be at most cql.sync.ms, " + configuration.cqlSyncPeriodMs() + " ms");
            return;
        }
        report.check(COMMIT_LOG, () ->
        {
            settings.forEach((node, values) ->
            {
                final long periodMs = syncPeriodMs(values);
                require(periodMs <= configuration.cqlSyncPeriodMs(), "cql.sync.ms: must be at least " + periodMs +
                    ", the sync period of " + node.getEndPoint() + ", not " + configuration.cqlSyncPeriodMs());
            });
            return "cql.sync.ms covers every node's sync period";
        });
    }

    private Map<String, String> commitLogSettings(final Node node)
    {
        final Map<String, String> values = new HashMap<>();
        for (final String table : SETTINGS_TABLES)
        {
            try
            {
                PagedRowReader.all(session, on(node, "SELECT name, value FROM " + table)).stream()
                    .filter((row) -> row.getString(0).startsWith("commitlog_sync") && !row.isNull(1))
                    .forEach((row) -> values.put(row.getString(0), row.getString(1).replace("\"", "")));
            }
            catch (final DriverException ignore)
            {
                // The table exists only in the other database product, or this user may not read it.
            }
        }
        return values;
    }

    /**
     * Returns the commit log's sync period, or 0 unless syncing is periodic. Cassandra 4.1 and later report the period
     * with a unit suffix.
     */
    static long syncPeriodMs(final Map<String, String> settings)
    {
        if (!"periodic".equalsIgnoreCase(settings.get("commitlog_sync")))
        {
            return 0;
        }
        final String period = settings.getOrDefault(
            "commitlog_sync_period_in_ms", settings.getOrDefault("commitlog_sync_period", ""));
        require(period.matches("\\d{1,9}(ms|s|m)?"), "cannot read the commit log's sync period: " + settings);
        final long unitMs = period.endsWith("m") ? 60_000 : period.matches("\\d+s") ? 1_000 : 1;
        return Long.parseLong(period.replaceAll("\\D", "")) * unitMs;
    }

    private void runOnScratchTables()
    {
        final ScratchTables scratch = new ScratchTables(session, changes, configuration, runId);
        final Thread onInterrupt = new Thread(scratch::remove, "cql-cleanup");
        Runtime.getRuntime().addShutdownHook(onInterrupt);
        try
        {
            if (report.check("cql scratch keyspace", scratch::createKeyspace))
            {
                bridgeKeyspace(scratch);
                if (report.check("cql tables", scratch::createTables))
                {
                    probe(scratch);
                }
            }
        }
        finally
        {
            report.check("cql cleanup", scratch::remove);
            Runtime.getRuntime().removeShutdownHook(onInterrupt);
        }
    }

    private void bridgeKeyspace(final ScratchTables scratch)
    {
        final String keyspace = configuration.cqlKeyspace();
        final KeyspaceProvisioner keyspaces = new KeyspaceProvisioner(session, changes, configuration);
        final boolean exists = keyspaces.exists(keyspace);
        report.check("cql replication", () ->
        {
            final int replicas = keyspaces.requireConfiguredDurability(exists ? keyspace : scratch.keyspace());
            final int nodes = changes.liveNodes().size();
            require(replicas <= nodes, "replication factor " + replicas + " needs as many nodes; " + nodes + " are up");
            return "factor " + replicas + (exists ? " in keyspace " : " when the bridge creates keyspace ") + keyspace;
        });
        if (exists)
        {
            report.check("cql tablets", () -> keyspaces.requireLightweightTransactions(keyspace)
                .orElse("keyspace " + keyspace + " can hold the writer lease"));
            report.check("cql table names", () ->
            {
                keyspaces.requireNoForeignTables(keyspace);
                return "no other program uses them in keyspace " + keyspace;
            });
        }
        if (exists && changes.columns(changes.liveNodes().get(0), keyspace).containsKey("schema_version"))
        {
            report.check("cql permissions", () ->
            {
                // Neither statement changes a row. The serial read tests that this keyspace supports what the writer
                // lease needs.
                final String row = keyspace + ".schema_version WHERE id = 'check'";
                PagedRowReader.one(session, SimpleStatement.newInstance("SELECT version FROM " + row)
                    .setConsistencyLevel(ConsistencyLevel.LOCAL_SERIAL));
                session.execute("DELETE FROM " + row);
                return "this user may read and write keyspace " + keyspace;
            });
        }
    }

    private void probe(final ScratchTables scratch)
    {
        final CqlProbes probes = new CqlProbes(session, scratch, configuration);
        report.check("cql columns", probes::columns);
        report.check("cql timestamps", probes::timestamps);
        report.check("cql batches", probes::batches);
        report.check("cql lightweight transactions", probes::lightweightTransactions);
        report.check("cql retention", probes::retention);
        report.check("cql IN lists", probes::inLists);
        report.check("cql paging", probes::paging);
        report.check("cql migration", scratch::addColumn);
    }
}
