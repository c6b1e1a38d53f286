package io.lockstep.settlement.cql;

import io.lockstep.projection.compact.CompactRow;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the rows that a {@link RowMapper} reads back, until the store has fsynced them. After a replica's crash a
 * quorum read can miss such a row. An aggregate that continued from an older version would stay wrong for ever, and a
 * withdrawal would never end. Rows in flight are kept too, so a read need not wait for them. Thread-safe.
 */
final class UnsyncedRowCache implements RowReader
{
    private static final Set<Table> READ_BACK =
        EnumSet.of(Table.CANDLES, Table.TRADE_DAYS, Table.ACCOUNT_STATISTICS, Table.WITHDRAWAL_HOLDS);

    private final Map<RowKey, Row> unsynced = new ConcurrentHashMap<>();
    /**
     * Rows of client_ids have a map of their own, because they are read by partition and keep their eventSeq in a blob.
     */
    private final Map<RowKey, Row> unsyncedIds = new ConcurrentHashMap<>();
    private final RowReader store;

    UnsyncedRowCache(final RowReader store)
    {
        this.store = store;
    }

    void onWrite(final List<Row> rows)
    {
        for (final Row row : rows)
        {
            if (READ_BACK.contains(row.table()))
            {
                // Holds are looked up by transfer, and only the latest matters.
                unsynced.put(Table.WITHDRAWAL_HOLDS == row.table() ?
                    RowKey.of(row.table(), row.get("user_id"), row.get("transfer_id")) : row.key(), row);
            }
            else if (Table.CLIENT_IDS == row.table())
            {
                unsyncedIds.put(row.key(), row);
            }
        }
    }

    void onSynced(final long eventSeq)
    {
        unsynced.values().removeIf((row) -> (Long)row.get("event_seq") <= eventSeq);
        unsyncedIds.values().removeIf((row) -> CompactRow.eventSeqOf((ByteBuffer)row.get("data")) <= eventSeq);
    }

    @Override
    public List<Row> read(final Collection<RowKey> keys)
    {
        final List<Row> rows = new ArrayList<>();
        final List<RowKey> others = new ArrayList<>();
        for (final RowKey key : keys)
        {
            final Row kept = unsynced.get(key);
            if (null != kept)
            {
                rows.add(kept);
            }
            if (null == kept || Table.WITHDRAWAL_HOLDS == key.table())
            {
                others.add(key);
            }
        }
        if (keys.stream().anyMatch((key) -> Table.CLIENT_IDS == key.table()))
        {
            final Set<RowKey> partitions = Set.copyOf(keys);
            unsyncedIds.values().stream().filter((row) -> partitions.contains(
                RowKey.of(row.table(), Arrays.copyOf(row.values(), row.table().partitionKeyColumns()))))
                .forEach(rows::add);
        }
        rows.addAll(store.read(others));
        return rows;
    }
}
