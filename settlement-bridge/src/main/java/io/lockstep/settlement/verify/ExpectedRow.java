package io.lockstep.settlement.verify;

import io.lockstep.settlement.cql.Table;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The expected content of one row. A column that was never set must be null in the store. Mutable. */
final class ExpectedRow implements Fields
{
    private static final int FIRST_SEQ = 1;
    private static final int LAST_SEQ = 2;
    private static final int BEGIN_MS = 3;
    private static final int LAST_MS = 4;
    private static final int STAMPS = 4;

    private final Table table;
    /**
     * The column values, followed by four metadata cells: the row's first and last eventSeq, and its first and last
     * time. The constants above are their positions, counted from the end.
     */
    private final Object[] cells;

    ExpectedRow(final Table table, final Object[] key)
    {
        this.table = table;
        cells = Arrays.copyOf(key, table.columns().size() + STAMPS);
    }

    ExpectedRow(final Table table, final byte[] packed)
    {
        this.table = table;
        cells = CellCodec.unpack(packed, table.columns().size() + STAMPS);
    }

    Table table()
    {
        return table;
    }

    long keyHash()
    {
        return CellCodec.hash(cells, table.primaryKeyColumns());
    }

    byte[] pack(final ByteBuffer scratch)
    {
        return CellCodec.pack(cells, scratch);
    }

    /** Returns the values by column index, followed by internal metadata. */
    Object[] cells()
    {
        return cells;
    }

    @Override
    public Object get(final String column)
    {
        return cells[table.indexOf(column)];
    }

    /** Null and {@link Fields#MISSING} leave the column unchanged. */
    ExpectedRow set(final String column, final Object value)
    {
        if (null != value && !(value instanceof Long number && MISSING == number))
        {
            cells[table.indexOf(column)] = CellCodec.normalise(value);
        }
        return this;
    }

    ExpectedRow copy(final ExpectedRow source, final String... columns)
    {
        for (final String column : columns)
        {
            set(column, source.get(column));
        }
        return this;
    }

    ExpectedRow first(final String column, final long value)
    {
        return null == get(column) ? set(column, value) : this;
    }

    ExpectedRow highest(final String column, final long value)
    {
        return value > number(column) ? set(column, value) : this;
    }

    ExpectedRow lowest(final String column, final long value)
    {
        return null == get(column) || value < number(column) ? set(column, value) : this;
    }

    ExpectedRow add(final String column, final long value)
    {
        final Object sum = first(column, 0).get(column);
        return set(column,
            (sum instanceof BigInteger big ? big : BigInteger.valueOf((Long)sum)).add(BigInteger.valueOf(value)));
    }

    void writtenBy(final long eventSeq, final long timeMs)
    {
        if (null == cells[cells.length - FIRST_SEQ])
        {
            cells[cells.length - FIRST_SEQ] = eventSeq;
            since(timeMs);
        }
        cells[cells.length - LAST_SEQ] = eventSeq - firstSeq();
        cells[cells.length - LAST_MS] = timeMs - beginMs();
    }

    /** Sets the row's start time. An aggregate starts with its period, not with its first event. */
    ExpectedRow since(final long beginMs)
    {
        final long lastMs = null == cells[cells.length - LAST_MS] ? beginMs : lastMs();
        cells[cells.length - BEGIN_MS] = beginMs;
        cells[cells.length - LAST_MS] = lastMs - beginMs;
        return this;
    }

    long firstSeq()
    {
        return (Long)cells[cells.length - FIRST_SEQ];
    }

    long lastSeq()
    {
        return firstSeq() + (Long)cells[cells.length - LAST_SEQ];
    }

    long beginMs()
    {
        return (Long)cells[cells.length - BEGIN_MS];
    }

    long lastMs()
    {
        return beginMs() + (Long)cells[cells.length - LAST_MS];
    }
}
