package io.lockstep.settlement.cql;

import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.settlement.SinkHaltedException;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The rows of one batch of events: those of immutable tables one by one, of mutable tables the last state each.
 * Single-threaded, used again.
 */
final class RowBatch
{
    /** ScyllaDB refuses timestamps more than three days ahead of its clock. */
    private static final long MAX_AHEAD_MS = TimeUnit.DAYS.toMillis(2);

    private final LongSupplier wallClockMs;
    private final List<Row> rows = new ArrayList<>();
    private final Map<Key, Row> mutableRows = new HashMap<>();
    private final Map<Key, Row> filledBuckets = new HashMap<>();
    private long eventSeq;
    private long immutableMicros;
    private long latestMicros;
    private Instant time;
    private long timeNs;

    RowBatch(final LongSupplier wallClockMs)
    {
        this.wallClockMs = wallClockMs;
    }

    private record Key(Table table, long first, long second)
    {
    }

    void clear()
    {
        rows.clear();
        mutableRows.clear();
        filledBuckets.clear();
        latestMicros = TimeUnit.MILLISECONDS.toMicros(wallClockMs.getAsLong() + MAX_AHEAD_MS);
    }

    /** All that follows belongs to this event. */
    void begin(final EventHeaderDecoder header)
    {
        eventSeq = header.eventSeq();
        immutableMicros = Math.min(latestMicros, TimeUnit.NANOSECONDS.toMicros(header.clusterTimeNs()));
        timeNs = header.clusterTimeNs();
        time = timeOf(timeNs);
    }

    long eventSeq()
    {
        return eventSeq;
    }

    Instant time()
    {
        return time;
    }

    long timeNs()
    {
        return timeNs;
    }

    static Instant timeOf(final long timeNs)
    {
        return Instant.ofEpochSecond(0, timeNs);
    }

    /** A row that no other event writes. */
    Row add(final Table table)
    {
        final Row row = Row.of(table, immutableMicros);
        rows.add(row);
        return row;
    }

    /**
     * A row that later events write again, with this event's timestamp; what an earlier event of the batch set stays,
     * as it would if both had been written.
     */
    Row mutable(final Table table, final long firstKey, final long secondKey)
    {
        final Row fresh = Row.of(table, RowMapper.MUTABLE_BASE_MICROS + eventSeq);
        final Row before = mutableRows.put(new Key(table, firstKey, secondKey), fresh);
        if (null != before)
        {
            System.arraycopy(before.values(), 0, fresh.values(), 0, fresh.values().length);
        }
        return fresh.set("event_seq", eventSeq).set("updated_at", time);
    }

    /** A row that later events write again as a whole. */
    Row latest(final Table table)
    {
        final Row row = Row.of(table, RowMapper.MUTABLE_BASE_MICROS + eventSeq);
        rows.add(row);
        return row;
    }

    /** Note that a partition has rows: once in a batch is enough, for this row is always the same. */
    void fill(final Table table, final long ownerId, final long bucket)
    {
        filledBuckets.computeIfAbsent(new Key(table, ownerId, bucket), (key) ->
            Row.of(Table.FILLED_BUCKETS, RowMapper.MUTABLE_BASE_MICROS)
                .set("of_table", table.cqlName())
                .set("owner_id", ownerId)
                .set("era", bucket / RowMapper.ROWS_PER_BUCKET)
                .set("bucket", bucket));
    }

    /**
     * Note that an account's reports have come to a new partition. Readers need to know the last one when the first
     * have expired.
     */
    void fillTimeline(final long accountId, final long accountSeq)
    {
        if (0 == accountSeq % RowMapper.ROWS_PER_BUCKET)
        {
            fill(Table.ORDER_HISTORY, accountId, accountSeq / RowMapper.ROWS_PER_BUCKET);
        }
    }

    /** After the last event. */
    List<Row> finish()
    {
        rows.addAll(filledBuckets.values());
        rows.addAll(mutableRows.values());
        return rows;
    }

    /** A value that this version has no name for must not be stored as if it had. */
    String word(final Enum<?> value)
    {
        final String name = value.name();
        return switch (name)
        {
            case "SBE_UNKNOWN", "NON_REPRESENTABLE", "NULL_VAL" -> throw new SinkHaltedException("event " + eventSeq +
                " has a " + value.getDeclaringClass().getSimpleName() +
                " which this version does not know: it must be upgraded to go on");
            default -> name;
        };
    }

    static Object optional(final long value, final long nullValue)
    {
        return nullValue == value ? null : value;
    }
}
