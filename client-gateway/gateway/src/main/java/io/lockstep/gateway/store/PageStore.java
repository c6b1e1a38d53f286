package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.projection.compact.CompactKey;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.projection.compact.CompactRow;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.projection.compact.DamagedRowException;
import io.lockstep.projection.compact.RowSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;

/** Reads the rows of the compact layout, and checks each. An instance serves one query. */
final class PageStore implements RowSource
{
    private static final Logger LOGGER = LoggerFactory.getLogger(PageStore.class);
    private static final int KEYS_PER_REQUEST = 1_000;

    private final StoreSession store;
    private final QueryTimeout timeout;

    PageStore(final StoreSession store, final QueryTimeout timeout)
    {
        this.store = store;
        this.timeout = timeout;
    }

    @Override
    public List<CompactRow> read(final List<CompactKey> prefixes)
    {
        final List<CompactRow> rows = new ArrayList<>();
        for (final CompactKey prefix : prefixes)
        {
            store.select(where(prefix), Arrays.stream(prefix.values()).boxed().toArray())
                .forEachRemaining((row) -> rows.add(rowOf(prefix.table(), row)));
        }
        return rows;
    }

    /** Reads whole partitions of a table whose partition key is its bucket. */
    List<CompactRow> buckets(final CompactTable table, final Collection<Long> buckets)
    {
        return store.selectAll("* FROM KS." + table.cqlName() + " WHERE bucket IN ?", buckets).stream()
            .map((row) -> rowOf(table, row)).toList();
    }

    /** Iterates over the rows whose next key column lies in an inclusive range. */
    Iterator<CompactRow> range(
        final CompactKey prefix, final long from, final long to, final boolean isAscending, final int rowsPerRequest)
    {
        if (from > to)
        {
            return Collections.emptyIterator();
        }
        final List<String> columns = prefix.table().keyColumns();
        final String column = columns.get(prefix.values().length);
        final String order = columns.subList(prefix.table().partitionKeyColumns(), prefix.values().length + 1).stream()
            .map((name) -> name + (isAscending ? " ASC" : " DESC")).collect(Collectors.joining(", "));
        final Iterator<Row> rows = store.selectPaged(
            rowsPerRequest, where(prefix) + " AND " + column + " >= ? AND " + column + " <= ? ORDER BY " + order,
            Arrays.stream(prefix.with(from, to).values()).boxed().toArray());
        return Iterators.map(rows, (row) -> rowOf(prefix.table(), row));
    }

    /** Lists the values of the next key column, with one request for each. */
    List<Long> distinct(final CompactKey prefix)
    {
        final List<Long> values = new ArrayList<>();
        Iterator<CompactRow> rest = range(prefix, Long.MIN_VALUE, Long.MAX_VALUE, true, 1);
        while (rest.hasNext())
        {
            final long value = rest.next().key().values()[prefix.values().length];
            values.add(value);
            rest = range(prefix, value + 1, Long.MAX_VALUE, true, 1);
        }
        return values;
    }

    /** Iterates over a lane's buckets, except bucket 0, that may have events in an inclusive range of time. */
    Iterator<Long> bucketsWithin(
        final long ownerId, final long lane, final long startNs, final long endNs, final boolean isAscending)
    {
        return Iterators.flatMap(
            listed(ownerId, CompactLayout.ALL_ERAS, lane, startNs, endNs, isAscending),
            (era) -> listed(ownerId, era, lane, startNs, endNs, isAscending));
    }

    private Iterator<Long> listed(
        final long ownerId,
        final long era,
        final long lane,
        final long startNs,
        final long endNs,
        final boolean isAscending)
    {
        final Iterator<CompactRow> rows = range(
            CompactKey.of(CompactTable.PAGE_BUCKETS, ownerId, era, lane), 0, Long.MAX_VALUE, true, KEYS_PER_REQUEST);
        final List<Long> found = new ArrayList<>();
        long lastNs = Long.MIN_VALUE;
        while (lastNs <= endNs && rows.hasNext())
        {
            final CompactRow row = rows.next();
            lastNs = row.timeNs();
            if (lastNs >= startNs)
            {
                found.add(row.key().last());
            }
        }
        return Iterators.inOrder(found, isAscending);
    }

    private static String where(final CompactKey prefix)
    {
        return "* FROM KS." + prefix.table().cqlName() + " WHERE " +
            String.join(" = ? AND ", prefix.table().keyColumns().subList(0, prefix.values().length)) + " = ?";
    }

    private CompactRow rowOf(final CompactTable table, final Row row)
    {
        timeout.check();
        try
        {
            return CompactRow.read(
                new CompactKey(table, table.keyColumns().stream().mapToLong(row::getLong).toArray()),
                row.getByteBuffer(CompactTable.DATA));
        }
        catch (final DamagedRowException ex)
        {
            throw damaged(ex.getMessage());
        }
    }

    static RuntimeException damaged(final String finding)
    {
        LOGGER.warn("the CQL store is damaged: {}; run verify", finding);
        return ApiErrors.busy("the store of older orders and trades is damaged");
    }
}
