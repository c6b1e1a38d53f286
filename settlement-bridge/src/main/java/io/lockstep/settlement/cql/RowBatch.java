package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.source.SettlementEvent;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Collects the rows of one batch of events. Updates of the same mutable row are merged into one write. Single-threaded
 * and reused.
 */
final class RowBatch
{
    /**
     * Write timestamps are capped this far ahead of the wall clock, because ScyllaDB rejects those more than three days
     * ahead of its own clock.
     */
    private static final long MAX_AHEAD_MS = TimeUnit.DAYS.toMillis(2);

    private final LongSupplier wallClockMs;
    private final KeyRange range;
    private final List<Row> rows = new ArrayList<>();
    private final Map<Key, Row> mutableRows = new HashMap<>();
    private final Map<Key, Row> filledBuckets = new HashMap<>();
    private long eventSeq;
    private long immutableMicros;
    private long latestMicros;
    private Instant time;
    private long timeNs;

    /** @param range a row of another shard is never built: its methods return {@link Row#FOREIGN}. */
    RowBatch(final LongSupplier wallClockMs, final KeyRange range)
    {
        this.range = range;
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

    /** Starts an event: rows added from now on carry its sequence number and time. */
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

    static Instant timeOfLast(final List<SettlementEvent> batch)
    {
        return timeOf(new EventView().wrap(batch.getLast().buffer(), 0).header().clusterTimeNs());
    }

    /** Returns whether the rows of this account, market, order or trade belong to the shard. */
    boolean owns(final long ownerId)
    {
        return range.contains(ownerId);
    }

    /**
     * Adds an immutable row, which no other event writes.
     *
     * @param ownerId the value of its first column.
     */
    Row add(final Table table, final long ownerId)
    {
        if (!owns(ownerId))
        {
            return Row.FOREIGN;
        }
        final Row row = Row.of(table, immutableMicros);
        rows.add(row);
        return row;
    }

    /**
     * Updates a mutable row with this event's timestamp. Columns set by earlier events of the batch are kept, as if
     * both writes had reached the store.
     */
    Row mutable(final Table table, final long firstKey, final long secondKey)
    {
        if (!owns(firstKey))
        {
            return Row.FOREIGN;
        }
        final Row fresh = Row.of(table, RowMapper.MUTABLE_BASE_MICROS + eventSeq);
        final Row before = mutableRows.put(new Key(table, firstKey, secondKey), fresh);
        if (null != before)
        {
            System.arraycopy(before.values(), 0, fresh.values(), 0, fresh.values().length);
        }
        return fresh.set("event_seq", eventSeq).set("updated_at", time);
    }

    /** Adds a row that later events overwrite completely. */
    Row latest(final Table table, final long ownerId)
    {
        if (!owns(ownerId))
        {
            return Row.FOREIGN;
        }
        final Row row = Row.of(table, RowMapper.MUTABLE_BASE_MICROS + eventSeq);
        rows.add(row);
        return row;
    }

    /** Records in filled_buckets that a partition has rows. That row never varies, so once per batch is enough. */
    void fill(final Table table, final long ownerId, final long bucket)
    {
        if (!owns(ownerId))
        {
            return;
        }
        filledBuckets.computeIfAbsent(new Key(table, ownerId, bucket), (key) ->
            Row.of(Table.FILLED_BUCKETS, RowMapper.MUTABLE_BASE_MICROS)
                .set("of_table", table.cqlName())
                .set("owner_id", ownerId)
                .set("era", bucket / RowMapper.ROWS_PER_BUCKET)
                .set("bucket", bucket));
    }

    /**
     * Records in filled_buckets that an account's history has reached a new bucket. Readers need that row to find the
     * account's last bucket once the first buckets have expired.
     */
    void fillTimeline(final long accountId, final long accountSeq)
    {
        if (0 == accountSeq % RowMapper.ROWS_PER_BUCKET)
        {
            fill(Table.ORDER_HISTORY, accountId, accountSeq / RowMapper.ROWS_PER_BUCKET);
        }
    }

    /** Returns all rows. Call this after the batch's last event. */
    List<Row> finish()
    {
        rows.addAll(filledBuckets.values());
        rows.addAll(mutableRows.values());
        return rows;
    }

    /** Returns an enum's name for a text column. An unknown value halts the sink, so that no placeholder is stored. */
    String word(final Enum<?> value)
    {
        final String name = value.name();
        return switch (name)
        {
            case "SBE_UNKNOWN", "NON_REPRESENTABLE", "NULL_VAL" -> throw new SinkHaltedException(eventSeq,
                "event " + eventSeq + " has a " + value.getDeclaringClass().getSimpleName() +
                " which this version does not know: it must be upgraded to go on");
            default -> name;
        };
    }

    static Object optional(final long value, final long nullValue)
    {
        return nullValue == value ? null : value;
    }
}
