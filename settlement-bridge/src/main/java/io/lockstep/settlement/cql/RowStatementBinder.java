package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.lockstep.settlement.sink.RecordKind;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Binds rows to prepared statements, and sends each request of a {@link RowPacker} as an unlogged batch. No atomicity
 * is needed, because every statement is idempotent. Single-threaded.
 */
final class RowStatementBinder
{
    private final RowPacker packer;
    private final Map<Table, InsertCache> inserts = new EnumMap<>(Table.class);
    private final Map<RecordKind, Long> retentionSeconds = new EnumMap<>(RecordKind.class);
    private final Map<RecordKind, Integer> secondsLeft = new EnumMap<>(RecordKind.class);
    private TableWatcher watcher;
    private WriteTimestamps timestamps = WriteTimestamps.NONE;

    interface Target
    {
        void send(Statement<?> statement) throws InterruptedException;
    }

    /** Prepares the INSERT of every table. The tables must exist. */
    RowStatementBinder(final CqlSession session, final SettlementConfiguration configuration)
    {
        this(session, configuration, configuration.cqlKeyspace(), Table.inSchemaOf(configuration));
    }

    RowStatementBinder(
        final CqlSession session,
        final SettlementConfiguration configuration,
        final String keyspace,
        final Set<Table> tables)
    {
        packer = new RowPacker(
            configuration.cqlBatchPartitions(), configuration.cqlBatchBytes(), ReplicaLocator.of(session, keyspace));
        for (final RecordKind kind : RecordKind.values())
        {
            if (0 != configuration.cqlRetentionSeconds(kind))
            {
                retentionSeconds.put(kind, configuration.cqlRetentionSeconds(kind));
            }
        }
        for (final Table table : tables)
        {
            inserts.put(table, new InsertCache(session, table, keyspace, retentionSeconds.containsKey(table.kind())));
        }
    }

    private RowStatementBinder(final RowStatementBinder other)
    {
        packer = other.packer;
        timestamps = other.timestamps;
        inserts.putAll(other.inserts);
        retentionSeconds.putAll(other.retentionSeconds);
    }

    /** Returns an instance for another thread that shares the prepared statements, but not the watcher. */
    RowStatementBinder copy()
    {
        return new RowStatementBinder(this);
    }

    /** Applies to this instance and to later copies. */
    RowStatementBinder stampedBy(final WriteTimestamps ofStore)
    {
        timestamps = ofStore;

        return this;
    }

    /** Shows the watcher the rows that this binder sends. Null for none. */
    RowStatementBinder watchedBy(final TableWatcher tableWatcher)
    {
        watcher = tableWatcher;
        return this;
    }

    /**
     * Sends the rows of a batch. TTLs count from the time of the batch's last event, not from the write; rows that have
     * already expired are dropped.
     */
    void send(final Collection<Row> rows, final Instant lastEvent, final Instant now, final Target target)
        throws InterruptedException
    {
        final long ageSeconds = Math.max(0, Duration.between(lastEvent, now).toSeconds());
        retentionSeconds.forEach((kind, seconds) -> secondsLeft.put(kind, (int)Math.max(0, seconds - ageSeconds)));
        if (null != watcher)
        {
            watcher.onRows(rows, ageSeconds);
        }
        packer.pack(
            secondsLeft.containsValue(0) ? rows.stream().filter(this::isAlive).toList() : rows,
            (request) -> target.send(statement(request)));
    }

    private boolean isAlive(final Row row)
    {
        return !Integer.valueOf(0).equals(secondsLeft.get(row.table().kind()));
    }

    private Statement<?> statement(final List<Row> request)
    {
        if (1 == request.size())
        {
            return bind(request.get(0));
        }
        final List<BatchableStatement<?>> statements = new ArrayList<>(request.size());
        request.forEach((row) -> statements.add(bind(row)));
        return BatchStatement.newInstance(DefaultBatchType.UNLOGGED, statements).setIdempotent(true);
    }

    /** Binds a single row. Thread-safe for tables without a TTL. */
    BoundStatement bind(final Row row)
    {
        final Object[] values = row.values();
        final InsertCache.Insert insert = inserts.get(row.table()).of(values);
        final BoundStatementBuilder builder = insert.statement().boundStatementBuilder();
        int marker = 0;
        for (final int column : insert.columns())
        {
            // A null is left unset, because writing it would create a tombstone.
            if (null != values[column])
            {
                builder.setBytesUnsafe(marker, row.encode(column));
            }
            marker++;
        }
        builder.setLong(marker, timestamps.of(row));
        if (retentionSeconds.containsKey(row.table().kind()))
        {
            builder.setInt(marker + 1, secondsLeft.get(row.table().kind()));
        }
        return builder.build();
    }
}
