package io.lockstep.projection.compact;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A primary key, or a prefix of one. The array must not be changed. */
public record CompactKey(CompactTable table, long[] values) implements Comparable<CompactKey>
{
    public static CompactKey of(final CompactTable table, final long... values)
    {
        return new CompactKey(table, values);
    }

    public static CompactKey ofBlock(final long block)
    {
        return of(CompactTable.EVENT_BLOCKS, CompactLayout.bucketOfBlock(block), block);
    }

    public CompactKey with(final long... more)
    {
        final long[] longer = Arrays.copyOf(values, values.length + more.length);
        System.arraycopy(more, 0, longer, values.length, more.length);
        return new CompactKey(table, longer);
    }

    public long last()
    {
        return values[values.length - 1];
    }

    public boolean startsWith(final CompactKey prefix)
    {
        return table == prefix.table &&
            Arrays.equals(values, 0, prefix.values.length, prefix.values, 0, prefix.values.length);
    }

    @Override
    public int compareTo(final CompactKey other)
    {
        return table == other.table ? Arrays.compare(values, other.values) : table.compareTo(other.table);
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof CompactKey key && table == key.table && Arrays.equals(values, key.values);
    }

    @Override
    public int hashCode()
    {
        long hash = table.ordinal();
        for (final long value : values)
        {
            hash = (hash + value) * 0x9E3779B97F4A7C15L;
        }
        return Long.hashCode(hash);
    }

    @Override
    public String toString()
    {
        return IntStream.range(0, values.length).mapToObj((i) -> table.keyColumns().get(i) + '=' + values[i])
            .collect(Collectors.joining(" ", table.cqlName() + " row ", ""));
    }
}
