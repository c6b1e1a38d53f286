package io.lockstep.settlement.cql;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The mutable rows that a lost history has changed, as they must be after the undo. Single-threaded. */
final class UndoPlan
{
    final Map<RowKey, Row> restored = new HashMap<>();
    final Set<RowKey> deleted = new HashSet<>();

    private final RowReader store;
    private final long sharedSeq;
    private long newestSeq;

    UndoPlan(final RowReader store, final long sharedSeq)
    {
        this.store = store;
        this.sharedSeq = sharedSeq;
    }

    /**
     * Returns the stored rows that a lost event has written. A repeated undo thus skips the rows that it has already
     * undone.
     */
    List<Row> readLost(final Collection<RowKey> keys)
    {
        final List<Row> rows = store.read(keys).stream().filter((row) -> lastSeqOf(row) > sharedSeq).toList();
        rows.forEach((row) -> newestSeq = Math.max(newestSeq, lastSeqOf(row)));

        return rows;
    }

    /** Returns the highest event of any row that was read. */
    long newestSeq()
    {
        return newestSeq;
    }

    /** Returns the last event that has written a row. */
    static long lastSeqOf(final Row row)
    {
        return switch (row.table())
        {
            case EVENT_BLOCKS, ORDER_UPDATES, PAGE_BUCKETS -> CompactProjection.read(row).eventSeq();
            case SETTLED_TRADES -> number(row, "output_sequence");
            case DEPOSITS_AND_WITHDRAWALS -> Math.max(number(row, "event_seq"), number(row, "ended_seq"));
            default -> number(row, "event_seq");
        };
    }

    /** A null is 0. */
    static long number(final Row row, final String column)
    {
        return row.get(column) instanceof Number number ? number.longValue() : 0;
    }

    void restore(final Row row)
    {
        restored.put(row.key(), row);
    }
}
