package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.InvalidConfigurationInQueryException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.datastax.oss.driver.api.core.servererrors.SyntaxError;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.StoreUnfitException;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.util.UncheckedIo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Applies the files in {@code schema/}: creates missing tables and adds missing columns. No DDL runs if the schema is
 * complete. Permissions on the keyspace suffice, unless the keyspace itself must be created. Stateless.
 */
public final class CqlSchema
{
    /** The schema version that this code writes. Adding tables or columns does not change it. */
    public static final int VERSION = 4;

    /**
     * The schema version after a lost history has been undone. It locks out earlier releases, whose write timestamps
     * would be lower than those of the stored rows.
     */
    public static final int UNDONE_VERSION = 5;
    static final String VERSION_TABLE = "schema_version";

    private static final String COMPACT_FILE = "compact.cql";
    private static final Logger LOG = LoggerFactory.getLogger(CqlSchema.class);
    /** Key of the schema_version row that locks other bridges out while a rebuild drops the tables. */
    private static final String DROPPING = "dropping";
    /**
     * The TTL of the {@link #DROPPING} lock: longer than one DROP and its schema agreement. If the bridge that drops
     * the tables dies, the lock expires after this time.
     */
    private static final long DROPPING_TTL_SECONDS = 4 * CqlSessions.DDL_TIMEOUT.toSeconds();

    /** The tables of events that the first release had. */
    private static final List<Table> FIRST_TABLES = List.of(Table.ASSETS, Table.INSTRUMENTS, Table.ACCOUNTS, Table.FEES,
        Table.SETTLED_TRADES, Table.USER_TRADES, Table.BALANCE_LEDGER, Table.BALANCES, Table.ORDER_HISTORY,
        Table.ORDERS);

    private CqlSchema()
    {
    }

    static String createKeyspace(final String keyspace, final String replication, final String options)
    {
        return ("CREATE KEYSPACE IF NOT EXISTS " + keyspace + " WITH replication = " + replication + " " +
            options.strip()).strip();
    }

    /** Returns the statements that create the keyspace and then each table. */
    public static List<String> statements(final SettlementConfiguration configuration)
    {
        final List<String> statements = new ArrayList<>(statements("trading.cql", configuration));
        if (!configuration.cqlOmittedGroups().contains(TableGroup.COMPACT))
        {
            statements.addAll(statements(COMPACT_FILE, configuration));
        }
        return statements;
    }

    private static List<String> statements(final String file, final SettlementConfiguration configuration)
    {
        final String text = UncheckedIo.resource(CqlSchema.class, "/schema/" + file).lines()
            .filter((line) -> !line.startsWith("--"))
            .collect(Collectors.joining("\n"))
            .replace("${keyspace}", configuration.cqlKeyspace())
            .replace("${replication}", configuration.cqlKeyspaceReplication())
            .replace("${options}", configuration.cqlKeyspaceOptions());
        return Arrays.stream(text.split(";")).map(String::strip).filter((part) -> !part.isEmpty()).toList();
    }

    /** Returns all tables, with schema_version first. */
    public static List<TableDefinition> tables(final SettlementConfiguration configuration)
    {
        return statements(configuration).stream().skip(1).map(TableDefinition::parse).toList();
    }

    /**
     * Brings the schema up to date on every live node.
     *
     * @throws SinkHaltedException when the keyspace has another version or too few replicas, or the store does not
     *     support a configured retention.
     */
    static void apply(final CqlSession session, final SettlementConfiguration configuration)
    {
        final String keyspace = configuration.cqlKeyspace();
        try (DdlRunner changes = new DdlRunner(session))
        {
            final String versionTable = createVersionTable(session, changes, configuration);
            final Map<String, Integer> versions = versions(session, keyspace);
            if (versions.containsKey(DROPPING))
            {
                throw new IllegalStateException("a rebuild is dropping the tables of keyspace " + keyspace);
            }
            requireOwn(versions.getOrDefault(CqlSink.MAIN, VERSION), keyspace);
            RetentionValidator.require(session, versionTable, configuration);
            requireFirstTables(session, configuration);
            complete(session, changes, keyspace, tables(configuration));
            purgeWithoutRepair(changes, configuration);
            if (!versions.containsKey(CqlSink.MAIN))
            {
                requireNoLostFork(session, keyspace);
                putVersion(session, keyspace, CqlSink.MAIN, 0);
            }
        }
        catch (final ConfigurationException ex)
        {
            throw new SinkHaltedException(ex.getMessage());
        }
    }

    /**
     * Halts if write timestamps were raised by an undo, but schema_version has lost the fork rows that record this.
     * Every new write of a mutable row would otherwise have a lower timestamp than the stored row.
     */
    private static void requireNoLostFork(final CqlSession session, final String keyspace)
    {
        final var main = PagedRowReader.one(session, SimpleStatement.newInstance("SELECT event_seq, " +
            "WRITETIME(event_seq) FROM " + keyspace + ".settlement_progress WHERE id = ?", CqlSink.MAIN)
            .setIdempotent(true));
        if (null != main && WriteTimestamps.isShifted(main.getLong(0), main.getLong(1)))
        {
            throw TableWatcher.lossOf(VERSION_TABLE);
        }
    }

    /**
     * Halts if a store with events lacks one of the first release's tables. No upgrade adds those, so the table was
     * dropped. This check is for stores of an earlier release, which have no {@link Witness}.
     */
    private static void requireFirstTables(final CqlSession session, final SettlementConfiguration configuration)
    {
        final Set<String> present = presentTables(session, configuration.cqlKeyspace());
        for (final Table table : FIRST_TABLES)
        {
            if (!present.contains(table.cqlName()) && !configuration.cqlOmittedGroups().contains(table.group()) &&
                0 != StoreProgress.furthest(session, configuration.cqlKeyspace()).eventSeq())
            {
                throw TableWatcher.lossOf(table.cqlName());
            }
        }
    }

    private static Set<String> presentTables(final CqlSession session, final String keyspace)
    {
        return PagedRowReader.all(session, SimpleStatement.newInstance(
            "SELECT table_name FROM system_schema.tables WHERE keyspace_name = ?", keyspace)
            .setIdempotent(true).setConsistencyLevel(ConsistencyLevel.ONE))
            .stream().map((row) -> row.getString(0)).collect(Collectors.toSet());
    }

    /** ScyllaDB may keep expired rows until a repair. The bridge deletes rows only in an undo. */
    private static void purgeWithoutRepair(final DdlRunner changes, final SettlementConfiguration configuration)
    {
        final StoreInspector store = changes.inspect();
        for (final Table table : Table.inSchemaOf(configuration))
        {
            if (store.isScylla() && 0 != configuration.cqlRetentionSeconds(table.kind()) &&
                store.purgesAfterRepair(configuration.cqlKeyspace(), table.cqlName()))
            {
                final String statement = "ALTER TABLE " + configuration.cqlKeyspace() + '.' + table.cqlName() +
                    " WITH tombstone_gc = {'mode':'timeout'}";
                LOG.info("running {}", statement);
                changes.run(statement);
            }
        }
    }

    /** Creates schema_version, and the keyspace if it is missing. Returns the table's qualified name. */
    static String createVersionTable(
        final CqlSession session, final DdlRunner changes, final SettlementConfiguration configuration)
    {
        final String keyspace = configuration.cqlKeyspace();
        final KeyspaceProvisioner keyspaces = new KeyspaceProvisioner(session, changes, configuration);
        if (!keyspaces.exists(keyspace))
        {
            changes.awaitAgreement();
            try
            {
                LOG.info("ran {}", keyspaces.create(keyspace));
            }
            catch (final UnauthorizedException ex)
            {
                if (!CqlSessions.isPermanent(ex))
                {
                    throw ex;
                }
                throw new StoreUnfitException("keyspace " + keyspace + " does not exist, and this user may not " +
                    "create it: create it, and GRANT ALL PERMISSIONS ON KEYSPACE " + keyspace + " to the user");
            }
            catch (final SyntaxError | InvalidConfigurationInQueryException ex)
            {
                throw new SinkHaltedException("keyspace " + keyspace + " cannot be created: correct " +
                    "cql.keyspace.replication or cql.keyspace.options, and restart the bridge: " + ex.getMessage());
            }
        }
        keyspaces.requireNoForeignTables(keyspace);
        keyspaces.requireQuorum(keyspace, keyspaces.requireConfiguredDurability(keyspace));
        keyspaces.requireLightweightTransactions(keyspace).ifPresent(LOG::warn);
        complete(session, changes, keyspace, tables(configuration).subList(0, 1));
        return keyspace + '.' + VERSION_TABLE;
    }

    private static void complete(
        final CqlSession session,
        final DdlRunner changes,
        final String keyspace,
        final List<TableDefinition> tables)
    {
        final Predicate<Node> isComplete = (node) ->
        {
            final Map<String, Set<String>> columns = changes.columns(node, keyspace);
            return tables.stream().allMatch(
                (table) -> columns.getOrDefault(table.name(), Set.of()).containsAll(table.types().keySet()));
        };
        if (changes.liveNodes().stream().allMatch(isComplete))
        {
            return;
        }
        // A node that is still fetching the schema must not create a table a second time.
        changes.awaitAgreement();
        final Map<String, Set<String>> columns = changes.columns(changes.liveNodes().get(0), keyspace);
        for (final TableDefinition table : tables)
        {
            if (columns.containsKey(table.name()))
            {
                addColumns(session, changes, keyspace, table, columns.get(table.name()));
            }
            else
            {
                LOG.info("creating table {}.{}", keyspace, table.name());
                changes.run(table.statement());
            }
        }
        changes.awaitOnEveryNode(isComplete);
    }

    /** ScyllaDB has no ADD IF NOT EXISTS. If two bridges race, the loser fails and reopens its sink. */
    private static void addColumns(
        final CqlSession session,
        final DdlRunner changes,
        final String keyspace,
        final TableDefinition table,
        final Set<String> present)
    {
        final List<String> added = new ArrayList<>();
        table.types().forEach((column, type) ->
        {
            if (!present.contains(column))
            {
                putVersion(session, keyspace, table.name() + '.' + column, 0);
                added.add(column + ' ' + type);
            }
        });
        if (!added.isEmpty())
        {
            LOG.info("adding to table {}.{}: {}", keyspace, table.name(), added);
            changes.run("ALTER TABLE " + keyspace + '.' + table.name() + " ADD (" + String.join(", ", added) + ")");
        }
    }

    /** Returns each {@code table.column} that an upgrade has added. Such a column is null in older rows. */
    public static Set<String> addedColumns(final CqlSession session, final String keyspace)
    {
        return versions(session, keyspace).keySet().stream()
            .filter((id) -> id.contains(".")).collect(Collectors.toSet());
    }

    static WriteTimestamps timestamps(final CqlSession session, final String keyspace)
    {
        return WriteTimestamps.of(versions(session, keyspace).keySet());
    }

    static void addFork(final CqlSession session, final String keyspace, final WriteTimestamps.Stamp stamp)
    {
        session.execute(SimpleStatement.newInstance("INSERT INTO " + keyspace + '.' + VERSION_TABLE +
            " (id, version) VALUES (?, ?)", CqlSink.MAIN, UNDONE_VERSION).setIdempotent(true));
        putVersion(session, keyspace, stamp.id(), 0);
    }

    private static Map<String, Integer> versions(final CqlSession session, final String keyspace)
    {
        final Map<String, Integer> versions = new HashMap<>();
        PagedRowReader.all(session, SimpleStatement.newInstance(
            "SELECT id, version FROM " + keyspace + '.' + VERSION_TABLE).setIdempotent(true))
            .forEach((row) -> versions.put(row.getString(0), row.getInt(1)));
        return versions;
    }

    static void putVersion(
        final CqlSession session, final String keyspace, final String id, final long ttlSeconds)
    {
        session.execute(SimpleStatement.newInstance("INSERT INTO " + keyspace + '.' + VERSION_TABLE +
            " (id, version) VALUES (?, ?) USING TTL " + ttlSeconds, id, VERSION).setIdempotent(true));
    }

    /**
     * Drops the bridge's tables. The keyspace stays, because dropping it would revoke the bridge's and the gateway's
     * permissions. Progress is dropped before data, so an interrupted run never claims rows that are gone.
     */
    static void dropTables(final CqlSession session, final SettlementConfiguration configuration)
    {
        final String keyspace = configuration.cqlKeyspace();
        try (DdlRunner changes = new DdlRunner(session))
        {
            final KeyspaceProvisioner keyspaces = new KeyspaceProvisioner(session, changes, configuration);
            if (!keyspaces.exists(keyspace))
            {
                return;
            }
            keyspaces.requireNoForeignTables(keyspace);
            final List<TableDefinition> tables = tables(configuration);
            complete(session, changes, keyspace, tables.subList(0, 1));
            // trading.cql lists the writer lease and the progress tables first.
            final List<String> names = new ArrayList<>(tables.stream().skip(1).map(TableDefinition::name).toList());
            // An earlier layout's tables would keep events that the rebuild may be about to replace.
            final Map<String, Set<String>> columns = changes.columns(changes.liveNodes().get(0), keyspace);
            statements(COMPACT_FILE, configuration).stream().map(TableDefinition::parse)
                .filter((table) -> !names.contains(table.name()) &&
                table.types().keySet().equals(columns.get(table.name())))
                .forEach((table) -> names.add(table.name()));
            names.add(VERSION_TABLE);
            for (final String name : names)
            {
                putVersion(session, keyspace, DROPPING, DROPPING_TTL_SECONDS);
                LOG.info("dropping table {}.{}", keyspace, name);
                changes.run("DROP TABLE IF EXISTS " + keyspace + '.' + name);
            }
        }
    }

    /** Returns false if a table is missing, or the tables are being dropped or created. */
    static boolean exists(final CqlSession session, final SettlementConfiguration configuration)
    {
        try
        {
            final Map<String, Integer> versions = versions(session, configuration.cqlKeyspace());
            return versions.containsKey(CqlSink.MAIN) && !versions.containsKey(DROPPING) &&
                presentTables(session, configuration.cqlKeyspace())
                .containsAll(tables(configuration).stream().map(TableDefinition::name).toList());
        }
        catch (final QueryValidationException ex)
        {
            if (!CqlSessions.isPermanent(ex))
            {
                throw ex;
            }
            return false;
        }
    }

    /** Halts the sink unless this code can write a store of that schema version. */
    static void requireOwn(final int version, final String keyspace)
    {
        if (VERSION != version && UNDONE_VERSION != version)
        {
            throw new SinkHaltedException("the store's schema is version " + version + ", this bridge writes " +
                VERSION + (version > VERSION ? ": it must be upgraded" :
                ": drop the keyspace " + keyspace + " or name another; it is rebuilt from event 1"));
        }
    }
}
