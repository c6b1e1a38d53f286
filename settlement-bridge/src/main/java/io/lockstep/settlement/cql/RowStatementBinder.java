package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.type.codec.TypeCodecs;
import io.lockstep.settlement.sink.RecordKind;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Binds rows to prepared statements, and groups the rows of a partition into one unlogged batch. A request costs the
 * store more than a row, so several partitions may share a batch where one node owns them all. No atomicity is needed,
 * because every statement is idempotent. Single-threaded.
 */
final class RowStatementBinder
{
    /** Below Cassandra's default batch size limit of 50 KiB, as estimated by {@link Row#sizeBytes()}. */
    private static final int MAX_REQUEST_BYTES = 40_000;

    private final int maxPartitions;
    private final Map<Table, InsertCache> inserts = new EnumMap<>(Table.class);
    private final Map<RecordKind, Long> retentionSeconds = new EnumMap<>(RecordKind.class);
    private final Map<RecordKind, Integer> secondsLeft = new EnumMap<>(RecordKind.class);
    private final List<BatchableStatement<?>> request = new ArrayList<>();
    private int requestBytes;
    private int requestPartitions;

    interface Target
    {
        void send(Statement<?> statement) throws InterruptedException;
    }

    /** Prepares the INSERT of every table. The tables must exist. */
    RowStatementBinder(final CqlSession session, final SettlementConfiguration configuration)
    {
        this(session, configuration, configuration.cqlKeyspace(), EnumSet.allOf(Table.class));
    }

    RowStatementBinder(
        final CqlSession session,
        final SettlementConfiguration configuration,
        final String keyspace,
        final Set<Table> tables)
    {
        maxPartitions = configuration.cqlBatchPartitions();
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
        maxPartitions = other.maxPartitions;
        inserts.putAll(other.inserts);
        retentionSeconds.putAll(other.retentionSeconds);
    }

    /** Returns an instance for another thread that shares the prepared statements. */
    RowStatementBinder copy()
    {
        return new RowStatementBinder(this);
    }

    /**
     * Sends the rows of a batch. Each request goes out as soon as it is full, so that the store works while the next is
     * built. TTLs count from the time of the batch's last event, not from the write; rows that have already expired are
     * dropped.
     */
    void send(final Collection<Row> rows, final Instant lastEvent, final Instant now, final Target target)
        throws InterruptedException
    {
        final long ageSeconds = Math.max(0, Duration.between(lastEvent, now).toSeconds());
        retentionSeconds.forEach((kind, seconds) -> secondsLeft.put(kind, (int)Math.max(0, seconds - ageSeconds)));
        final Map<List<Object>, List<Row>> rowsByPartition = new LinkedHashMap<>();
        for (final Row row : rows)
        {
            if (!Integer.valueOf(0).equals(secondsLeft.get(row.table().kind())))
            {
                rowsByPartition.computeIfAbsent(row.partition(), (key) -> new ArrayList<>()).add(row);
            }
        }
        request.clear();
        requestBytes = 0;
        requestPartitions = 0;
        for (final List<Row> partition : rowsByPartition.values())
        {
            addPartition(partition, target);
        }
        endRequest(target);
    }

    private void addPartition(final List<Row> rows, final Target target) throws InterruptedException
    {
        for (final Row row : rows)
        {
            final int rowBytes = row.sizeBytes();
            if (requestBytes + rowBytes > MAX_REQUEST_BYTES)
            {
                endRequest(target);
            }
            request.add(bind(row));
            requestBytes += rowBytes;
        }
        requestPartitions++;
        if (requestPartitions >= maxPartitions)
        {
            endRequest(target);
        }
    }

    private void endRequest(final Target target) throws InterruptedException
    {
        if (request.size() == 1)
        {
            target.send(request.get(0));
        }
        else if (!request.isEmpty())
        {
            target.send(BatchStatement.newInstance(DefaultBatchType.UNLOGGED, request).setIdempotent(true));
        }
        request.clear();
        requestBytes = 0;
        requestPartitions = 0;
    }

    /** Binds a single row. Thread-safe for tables without a TTL. */
    BoundStatement bind(final Row row)
    {
        final Object[] values = row.values();
        final InsertCache.Insert insert = inserts.get(row.table()).of(values);
        final BoundStatementBuilder builder = insert.statement().boundStatementBuilder();
        final List<String> types = row.table().types();
        int marker = 0;
        for (int i = 0; i < values.length; i++)
        {
            // A null is left unset, because writing it would create a tombstone.
            if (null != values[i])
            {
                builder.setBytesUnsafe(marker, encode(types.get(i), values[i]));
            }
            marker += (int)(insert.columns() >>> i & 1);
        }
        builder.setLong(marker, row.timestampMicros());
        if (retentionSeconds.containsKey(row.table().kind()))
        {
            builder.setInt(marker + 1, secondsLeft.get(row.table().kind()));
        }
        return builder.build();
    }

    /** Encodes directly: the builder's typed setters would look up the codec for every value. */
    private static ByteBuffer encode(final String type, final Object value)
    {
        return switch (type)
        {
            case "bigint" -> TypeCodecs.BIGINT.encodePrimitive((Long)value, ProtocolVersion.DEFAULT);
            case "int" -> TypeCodecs.INT.encodePrimitive((Integer)value, ProtocolVersion.DEFAULT);
            case "varint" -> TypeCodecs.VARINT.encode(RowAggregator.big(value), ProtocolVersion.DEFAULT);
            case "text" -> TypeCodecs.TEXT.encode((String)value, ProtocolVersion.DEFAULT);
            case "timestamp" -> TypeCodecs.TIMESTAMP.encode((Instant)value, ProtocolVersion.DEFAULT);
            case "blob" -> TypeCodecs.BLOB.encode((ByteBuffer)value, ProtocolVersion.DEFAULT);
            case "boolean" -> TypeCodecs.BOOLEAN.encodePrimitive((Boolean)value, ProtocolVersion.DEFAULT);
            default -> throw new IllegalArgumentException("no codec for " + type);
        };
    }
}
