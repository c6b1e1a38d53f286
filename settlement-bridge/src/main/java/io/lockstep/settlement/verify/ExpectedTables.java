package io.lockstep.settlement.verify;

import io.lockstep.settlement.cql.Table;
import io.lockstep.settlement.sink.RecordKind;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The expected rows of every table for one range of events, indexed by a hash of the primary key. Only column names are
 * shared with the bridge, so that a bug in the bridge's mapping cannot hide itself. Single-threaded.
 */
final class ExpectedTables
{
    /** Ids per partition, and buckets per era. */
    static final long BUCKET_SIZE = 100_000;

    private static final int MAX_ROW_BYTES = 4_096;

    private final Map<Table, Long2ObjectHashMap<byte[]>> tables = new EnumMap<>(Table.class);
    private final List<ExpectedRow> edited = new ArrayList<>();
    private final ExpectedLegs legs = new ExpectedLegs();
    private final ByteBuffer scratch = ByteBuffer.allocate(MAX_ROW_BYTES);
    private long eventSeq;
    private long timeMs;
    private long timeNs;

    /** Starts an event. Rows edited until {@link #endEvent()} are attributed to it. */
    void beginEvent(final long nextEventSeq, final long nextTimeNs)
    {
        timeNs = nextTimeNs;
        eventSeq = nextEventSeq;
        timeMs = TimeUnit.NANOSECONDS.toMillis(timeNs);
    }

    long eventSeq()
    {
        return eventSeq;
    }

    long timeMs()
    {
        return timeMs;
    }

    long timeNs()
    {
        return timeNs;
    }

    /** The event's day in UTC, as yyyymmdd. */
    int day()
    {
        final LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(timeMs), ZoneOffset.UTC);
        return day.getYear() * 10_000 + day.getMonthValue() * 100 + day.getDayOfMonth();
    }

    /** The event's month in UTC, as yyyymm. */
    int month()
    {
        return day() / 100;
    }

    /** Returns the row with this primary key for editing, creating it if necessary. */
    ExpectedRow row(final Table table, final Object... key)
    {
        Arrays.setAll(key, (i) -> CellCodec.normalise(key[i]));
        for (final ExpectedRow row : edited)
        {
            if (table == row.table() && Arrays.equals(key, 0, key.length, row.cells(), 0, key.length))
            {
                return row;
            }
        }
        final ExpectedRow before = find(table, CellCodec.hash(key, key.length));
        final ExpectedRow row = null == before ? new ExpectedRow(table, key) : before;
        row.writtenBy(eventSeq, timeMs);
        edited.add(row);
        return row;
    }

    /** Like {@link #row}, and also sets event_seq and updated_at. */
    ExpectedRow updated(final Table table, final Object... key)
    {
        return row(table, key).set("event_seq", eventSeq).set("updated_at", timeMs);
    }

    /** Returns an id's bucket, and expects that bucket in filled_buckets. */
    long fillBucket(final Table table, final long ownerId, final long id)
    {
        final long bucket = id / BUCKET_SIZE;
        row(Table.FILLED_BUCKETS, table.cqlName(), ownerId, bucket / BUCKET_SIZE, bucket);
        return bucket;
    }

    /**
     * Returns the bucket of an account sequence number. Every bucket but the first is expected in filled_buckets under
     * order_history; that entry also serves user_trades.
     */
    long reportBucket(final long accountId, final long accountSeq)
    {
        return 0 == accountSeq % BUCKET_SIZE ?
            fillBucket(Table.ORDER_HISTORY, accountId, accountSeq) : accountSeq / BUCKET_SIZE;
    }

    void endEvent()
    {
        for (final ExpectedRow row : edited)
        {
            final byte[] packed = row.pack(scratch);
            rows(row.table()).put(row.keyHash(), packed);
            if (Table.BALANCE_LEDGER == row.table())
            {
                legs.add(row, packed);
            }
        }
        edited.clear();
    }

    private Long2ObjectHashMap<byte[]> rows(final Table table)
    {
        return tables.computeIfAbsent(table, (any) -> new Long2ObjectHashMap<>());
    }

    /** Returns null unless the row was written in this range, or kept from an earlier one. */
    ExpectedRow find(final Table table, final long keyHash)
    {
        final byte[] packed = rows(table).get(keyHash);
        return null == packed ? null : new ExpectedRow(table, packed);
    }

    void forEachExcept(final Table table, final LongHashSet keyHashes, final Consumer<ExpectedRow> action)
    {
        rows(table).forEachLong((keyHash, packed) ->
        {
            if (!keyHashes.contains(keyHash))
            {
                action.accept(new ExpectedRow(table, packed));
            }
        });
    }

    ExpectedLegs legs()
    {
        return legs;
    }

    /** Returns whether a table grows with the history, and not only with the state. */
    static boolean isHistory(final Table table)
    {
        return RecordKind.STATE != table.kind() || Table.FILLED_BUCKETS == table;
    }

    /** Drops all rows except those of the state tables, and those that later events may still update. */
    void beginRange(final Map<Table, Predicate<ExpectedRow>> stillOpen)
    {
        legs.clear();
        tables.keySet().removeIf((table) -> isHistory(table) && !stillOpen.containsKey(table));
        stillOpen.forEach((table, isOpen) ->
        {
            rows(table).values().removeIf((packed) -> !isOpen.test(new ExpectedRow(table, packed)));
            rows(table).compact();
        });
    }
}
