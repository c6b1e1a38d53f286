package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.type.codec.TypeCodecs;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/**
 * A row to be written.
 *
 * @param timestampMicros the write timestamp of all its cells.
 * @param values in column order; null leaves a column unset. Mutable until the row is written.
 */
public record Row(Table table, long timestampMicros, Object[] values)
{
    /** Stands for a row of another shard, and ignores its values. */
    static final Row FOREIGN = new Row(null, 0, null);

    /** Estimated overhead per cell: its timestamp and column position. */
    private static final int CELL_BYTES = 20;
    private static final int MAX_BYTES_PER_CHAR = 3;

    static Row of(final Table table, final long timestampMicros)
    {
        return new Row(table, timestampMicros, new Object[table.columns().size()]);
    }

    Row set(final String column, final Object value)
    {
        if (FOREIGN != this)
        {
            values[table.indexOf(column)] = value;
        }
        return this;
    }

    public Object get(final String column)
    {
        return values[table.indexOf(column)];
    }

    /** Encodes a value directly: the driver's typed setters would look up the codec each time. */
    ByteBuffer encode(final int column)
    {
        final Object value = values[column];
        final String type = table.types().get(column);
        return switch (type)
        {
            case "bigint" -> TypeCodecs.BIGINT.encodePrimitive((Long)value, ProtocolVersion.DEFAULT);
            case "int" -> TypeCodecs.INT.encodePrimitive((Integer)value, ProtocolVersion.DEFAULT);
            case "varint" -> TypeCodecs.VARINT.encode(RowAggregator.big(value), ProtocolVersion.DEFAULT);
            // The driver's codec runs a CharsetEncoder, which takes several times as long.
            case "text" -> ByteBuffer.wrap(((String)value).getBytes(StandardCharsets.UTF_8));
            case "timestamp" -> TypeCodecs.TIMESTAMP.encode((Instant)value, ProtocolVersion.DEFAULT);
            case "blob" -> TypeCodecs.BLOB.encode((ByteBuffer)value, ProtocolVersion.DEFAULT);
            case "boolean" -> TypeCodecs.BOOLEAN.encodePrimitive((Boolean)value, ProtocolVersion.DEFAULT);
            default -> throw new IllegalArgumentException("no codec for " + type);
        };
    }

    /** Returns the primary key. */
    RowKey key()
    {
        return RowKey.of(table, Arrays.copyOf(values, table.primaryKeyColumns()));
    }

    /** Returns an upper estimate of the row's contribution to the store's batch size limit. */
    int sizeBytes()
    {
        int size = 0;
        for (final Object value : values)
        {
            if (null != value)
            {
                size += CELL_BYTES + (value instanceof String text ? MAX_BYTES_PER_CHAR * text.length() :
                    value instanceof ByteBuffer blob ? blob.remaining() : Long.BYTES);
            }
        }
        return size;
    }

    /** Returns the partition's identity. Tables with equal partition keys share one mutation in the store. */
    List<Object> partition()
    {
        return switch (table.partitionKeyColumns())
        {
            case 1 -> List.of(table, values[0]);
            case 2 -> List.of(values[0], values[1]);
            default -> List.of(table, values[0], values[1], values[2]);
        };
    }
}
