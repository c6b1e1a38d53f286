package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;

import java.util.Iterator;
import java.util.stream.LongStream;

/**
 * A table that is partitioned by market or account, and into buckets of 100,000 ids. The table {@code filled_buckets}
 * lists the non-empty buckets, with a partition for each era of 100,000 buckets.
 *
 * @param ownerColumn the first column of the primary key.
 * @param idColumn the last column of the primary key.
 * @param columns the columns to select.
 */
record BucketedTable(String name, String ownerColumn, String idColumn, String columns)
{
    private static final long IDS_PER_BUCKET = 100_000;
    private static final long IDS_PER_ERA = 100_000 * IDS_PER_BUCKET;

    /** Iterates over the rows of one market or account in an inclusive range of ids. It queries on demand. */
    Iterator<Row> rows(
        final StoreSession store, final Number owner, final long fromId, final long lastId, final boolean isAscending)
    {
        return rows(store, owner, fromId, lastId, isAscending, TradeIdGaps.NONE);
    }

    /**
     * @param gaps ranges of unused ids. Eras that lie within a gap are skipped, because each would cost a query, and a
     *     gap spans thousands.
     */
    Iterator<Row> rows(
        final StoreSession store,
        final Number owner,
        final long fromId,
        final long lastId,
        final boolean isAscending,
        final TradeIdGaps gaps)
    {
        final long firstId = Math.max(0, fromId);
        final String order = isAscending ? " ASC" : " DESC";
        final Iterator<Long> eras = LongStream.iterate(
            (isAscending ? firstId : lastId) / IDS_PER_ERA,
            (era) -> firstId <= lastId && era >= firstId / IDS_PER_ERA && era <= lastId / IDS_PER_ERA,
            (era) -> isAscending ? gaps.ceiling((era + 1) * IDS_PER_ERA) / IDS_PER_ERA :
            0 == era ? -1 : gaps.floor(era * IDS_PER_ERA - 1) / IDS_PER_ERA).iterator();
        final Iterator<Row> buckets = Iterators.flatMap(eras, (era) -> store.select(
            "bucket FROM KS.filled_buckets WHERE of_table = ? AND owner_id = ? AND era = ? AND bucket >= ? AND " +
            "bucket <= ? ORDER BY bucket" + order,
            name, owner.longValue(), era, firstId / IDS_PER_BUCKET, lastId / IDS_PER_BUCKET));
        return Iterators.flatMap(buckets, (bucket) -> store.select(
            columns + " FROM KS." + name + " WHERE " + ownerColumn + " = ? AND bucket = ? AND " +
            idColumn + " >= ? AND " + idColumn + " <= ? ORDER BY " + idColumn + order,
            owner, bucket.getLong(0), firstId, lastId));
    }
}
