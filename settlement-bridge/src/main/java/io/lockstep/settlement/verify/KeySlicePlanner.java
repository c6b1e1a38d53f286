package io.lockstep.settlement.verify;

import io.lockstep.settlement.cql.Table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Covers primary keys of one table with few queries, which return few other rows. Single-threaded. */
final class KeySlicePlanner
{
    /** ScyllaDB rejects more than 100 partitions in one query. */
    private static final int MAX_PARTITIONS = 50;

    private final Map<List<Object>, KeySlice> open = new LinkedHashMap<>();
    private final boolean readsWholePartitions;
    private final int prefixLength;

    KeySlicePlanner(final Table table)
    {
        final int partitionColumns = table.partitionKeyColumns();
        readsWholePartitions = partitionColumns == table.primaryKeyColumns() || Table.ORDERS_BY_CLIENT_ID == table;
        if (readsWholePartitions)
        {
            prefixLength = partitionColumns - 1;
        }
        else
        {
            // Include the lane in the prefix, because a range over lanes would return each lane's whole history.
            prefixLength = partitionColumns + (Table.ACCOUNT_PAGES == table || Table.PAGE_BUCKETS == table ? 1 : 0);
        }
    }

    /** @param key starts with the normalised primary key. */
    void add(final Object[] key)
    {
        final List<Object> prefix = Arrays.asList(Arrays.copyOf(key, prefixLength));
        if (readsWholePartitions)
        {
            open.computeIfAbsent(prefix, (any) -> new KeySlice(prefix, new ArrayList<>(), null, null))
                .anyOf().add(key[prefixLength]);
        }
        else
        {
            final Long value = (Long)key[prefixLength];
            open.merge(prefix, new KeySlice(prefix, null, value, value), (slice, any) ->
                new KeySlice(slice.prefix(), null, Math.min(slice.first(), value), Math.max(slice.last(), value)));
        }
    }

    /** Returns slices that do not overlap. */
    List<KeySlice> slices()
    {
        final List<KeySlice> slices = new ArrayList<>();
        for (final KeySlice slice : open.values())
        {
            if (!readsWholePartitions)
            {
                slices.add(slice);
                continue;
            }
            final List<Object> values = slice.anyOf().stream().distinct().toList();
            for (int from = 0; from < values.size(); from += MAX_PARTITIONS)
            {
                slices.add(new KeySlice(
                    slice.prefix(), values.subList(from, Math.min(values.size(), from + MAX_PARTITIONS)), null, null));
            }
        }
        return slices;
    }
}
