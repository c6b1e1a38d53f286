package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;

import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Iterates over the rows of one market or account in a table that is partitioned into buckets of 100,000 ids. The table
 * {@code filled_buckets} lists the non-empty buckets. Single use.
 */
final class BucketedRowIterator implements Iterator<Row>
{
    private static final long IDS_PER_BUCKET = 100_000;
    private static final long BUCKETS_PER_ERA = 100_000;

    private final StoreSession store;
    private final Table table;
    private final Number owner;
    private final long firstId;
    private final long lastId;
    private final boolean isAscending;
    private TradeIdGaps gaps = TradeIdGaps.NONE;
    private long era;
    private Iterator<Row> buckets = Collections.emptyIterator();
    private Iterator<Row> rows = Collections.emptyIterator();

    /**
     * The table to scan.
     *
     * @param ownerColumn the first column of the primary key.
     * @param idColumn the last column of the primary key.
     * @param columns the columns to select.
     */
    record Table(String name, String ownerColumn, String idColumn, String columns)
    {
    }

    BucketedRowIterator(
        final StoreSession store,
        final Table table,
        final Number owner,
        final long firstId,
        final long lastId,
        final boolean isAscending)
    {
        this.store = store;
        this.table = table;
        this.owner = owner;
        this.firstId = Math.max(0, firstId);
        this.lastId = lastId;
        this.isAscending = isAscending;
        this.era = eraOf(isAscending ? this.firstId : lastId);
    }

    /** Skips the eras that lie in a gap. Each would cost a query, and a gap spans thousands. */
    BucketedRowIterator skipping(final TradeIdGaps skipped)
    {
        gaps = skipped;
        return this;
    }

    private static long eraOf(final long id)
    {
        return id / IDS_PER_BUCKET / BUCKETS_PER_ERA;
    }

    @Override
    public boolean hasNext()
    {
        while (!rows.hasNext() && nextBucket())
        {
            rows = store.select(
                table.columns + " FROM KS." + table.name + " WHERE " + table.ownerColumn + " = ? AND bucket = ? AND " +
                table.idColumn + " >= ? AND " + table.idColumn + " <= ? ORDER BY " + table.idColumn + order(),
                owner, buckets.next().getLong(0), firstId, lastId);
        }
        return rows.hasNext();
    }

    private boolean nextBucket()
    {
        while (!buckets.hasNext() && firstId <= lastId && era >= eraOf(firstId) && era <= eraOf(lastId))
        {
            buckets = store.select(
                "bucket FROM KS.filled_buckets WHERE of_table = ? AND owner_id = ? AND era = ? AND bucket >= ? AND " +
                "bucket <= ? ORDER BY bucket" + order(),
                table.name, owner.longValue(), era, firstId / IDS_PER_BUCKET, lastId / IDS_PER_BUCKET);
            final long eraBegin = era * BUCKETS_PER_ERA * IDS_PER_BUCKET;
            era = isAscending ? eraOf(gaps.ceiling(eraBegin + BUCKETS_PER_ERA * IDS_PER_BUCKET)) :
                0 == era ? -1 : eraOf(gaps.floor(eraBegin - 1));
        }
        return buckets.hasNext();
    }

    private String order()
    {
        return isAscending ? " ASC" : " DESC";
    }

    @Override
    public Row next()
    {
        if (!hasNext())
        {
            throw new NoSuchElementException();
        }
        return rows.next();
    }
}
