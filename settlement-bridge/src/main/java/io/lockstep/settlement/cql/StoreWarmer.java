package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import io.lockstep.settlement.sink.ConfigurationLoader;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkStatus;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Warms up the JIT of a Cassandra node that has just started. It writes and reads synthetic rows in a scratch keyspace,
 * and then drops that keyspace. A cold node writes slowly, and under load its compiler gets little CPU time.
 * Single-threaded.
 */
public final class StoreWarmer
{
    /** The name is fixed, so that no configuration can direct the DROP at real data. */
    static final String KEYSPACE = "lockstep_warm_up";

    /** One table of each shape that trading writes. Each further table would lengthen the start. */
    private static final Set<Table> TABLES = EnumSet.of(Table.SETTLED_TRADES, Table.BALANCES, Table.ORDER_HISTORY,
        Table.BALANCE_LEDGER, Table.ORDERS_BY_CLIENT_ID, Table.ACCOUNT_STATISTICS);
    private static final int ROWS_PER_TABLE_AND_ROUND = 200;
    private static final int READS_PER_ROUND = 20;
    private static final int ACCOUNTS = 1_000;
    private static final int MAX_IN_FLIGHT = 16;
    private static final long MAX_ROWS = 300_000;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);

    private final SplittableRandom random = new SplittableRandom(1);
    private final CqlSession session;
    private final SettlementConfiguration configuration;
    private long rowCount;

    StoreWarmer(final CqlSession session, final SettlementConfiguration configuration)
    {
        this.session = session;
        this.configuration = configuration;
    }

    /** @param args the bridge's configuration file. */
    public static void main(final String[] args) throws InterruptedException
    {
        System.setProperty("logback.configurationFile", "logback-verify.xml");
        final SettlementConfiguration configuration =
            ConfigurationLoader.load("StoreWarmer", "Warms up Cassandra in the keyspace " + KEYSPACE + ".", args);
        try (CqlSession session = CqlSessions.open(configuration))
        {
            System.out.println(new StoreWarmer(session, configuration).run(MAX_ROWS) + " rows written");
        }
    }

    /** Stops after {@code maxRows} or at the timeout, and returns the number of rows written. */
    long run(final long maxRows) throws InterruptedException
    {
        if (KEYSPACE.equalsIgnoreCase(configuration.cqlKeyspace()))
        {
            throw new IllegalArgumentException("cql.keyspace: " + KEYSPACE + " is reserved for the warm-up");
        }
        try (DdlRunner changes = new DdlRunner(session))
        {
            try
            {
                createTables(changes);
                writeAndRead(maxRows);
            }
            finally
            {
                changes.run("DROP KEYSPACE IF EXISTS " + KEYSPACE);
            }
        }
        return rowCount;
    }

    private void createTables(final DdlRunner changes)
    {
        new KeyspaceProvisioner(session, changes, configuration).create(KEYSPACE);
        for (final TableDefinition definition : CqlSchema.tables(configuration))
        {
            if (TABLES.stream().map(Table::cqlName).anyMatch(definition.name()::equals))
            {
                changes.run(definition.statementAs(KEYSPACE + '.' + definition.name()));
            }
        }
    }

    private void writeAndRead(final long maxRows) throws InterruptedException
    {
        final RowStatementBinder statements = new RowStatementBinder(session, configuration, KEYSPACE, TABLES);
        final RowReader reader = new CqlRowReader(session, KEYSPACE);
        final StatementRunner runner = new StatementRunner(session, new SinkStatus(), MAX_IN_FLIGHT, () ->
        {
            throw new IllegalStateException("the store failed a write of the warm-up");
        });
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (rowCount < maxRows && System.nanoTime() - deadlineNs < 0)
        {
            final Instant now = Instant.now();
            final List<Row> rows = new ArrayList<>();
            for (int i = 0; i < ROWS_PER_TABLE_AND_ROUND; i++)
            {
                TABLES.forEach((table) -> rows.add(nextRow(table, now)));
            }
            statements.send(rows, now, now, runner::send);
            runner.await();
            if (reader.read(rows.stream().filter((row) -> Table.ACCOUNT_STATISTICS == row.table())
                .limit(READS_PER_ROUND).map(Row::key).toList()).isEmpty())
            {
                throw new IllegalStateException("the store returned none of the warm-up's rows");
            }
        }
    }

    /** As in trading, most partitions belong to an account, and its balances and statistics are overwritten. */
    private Row nextRow(final Table table, final Instant now)
    {
        final long sequence = ++rowCount;
        final boolean isOverwritten = Table.BALANCES == table || Table.ACCOUNT_STATISTICS == table;
        final Object[] values = new Object[table.columns().size()];
        Arrays.setAll(values, (column) ->
        {
            final String type = table.types().get(column);
            if (0 == column)
            {
                return Table.SETTLED_TRADES == table ? sequence : random.nextLong(ACCOUNTS);
            }
            if (column >= table.primaryKeyColumns())
            {
                return 0 == random.nextInt(8) ? null : value(type, random.nextInt(Integer.MAX_VALUE), now);
            }
            final boolean isUnique = "text".equals(type) || column >= table.partitionKeyColumns() && !isOverwritten;
            return value(type, isUnique ? sequence : random.nextInt(2), now);
        });
        return new Row(table, RowMapper.MUTABLE_BASE_MICROS + sequence, values);
    }

    private static Object value(final String type, final long number, final Instant now)
    {
        return switch (type)
        {
            case "int" -> Integer.valueOf((int)number);
            case "text" -> Long.toString(number);
            case "timestamp" -> now;
            case "boolean" -> Boolean.valueOf(0 == number % 2);
            default -> Long.valueOf(number);
        };
    }
}
