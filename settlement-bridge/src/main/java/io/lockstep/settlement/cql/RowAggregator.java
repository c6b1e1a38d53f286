package io.lockstep.settlement.cql;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Aggregates rows over many events. Each event contributes a delta row, and deltas with the same key are merged.
 * <p>
 * An aggregate stores the last eventSeq that it includes. So a replayed event changes nothing, and aggregation
 * continues from the stored row. The stored row must include all earlier events of its period, such as a candle's
 * minute. So a period that began before the first aggregated event gets no aggregate, unless that is event 1.
 * <p>
 * The sums of a period whose events have all passed through this instance are never read from the store, unless
 * memory has run short. Single-threaded.
 */
final class RowAggregator
{
    private static final int MIN_CAPACITY = 20_000;
    /** An upper estimate for a row of account_statistics with its key. */
    private static final int BYTES_PER_SUM = 600;
    private static final int HEAP_SHARE = 8;
    private static final float LOAD_FACTOR = 0.75f;

    private final RowReader store;
    private final int accountCapacity;
    private final long intervalNs;
    private final Map<Table, Memory> memories = new EnumMap<>(Table.class);
    /** The changed rows that have not been returned yet. */
    private final Map<RowKey, Row> held = new HashMap<>();
    private final List<Sum> parts = new ArrayList<>();
    private Instant wholeAfter = Instant.MIN;
    /** This instance has seen every event of the periods that began after this time. */
    private Instant seenAfter = Instant.MAX;
    private long releasedNs;

    private record Sum(Row row, Instant periodBegin)
    {
    }

    /** One table's sums, least recently used first. */
    private static final class Memory
    {
        private final Map<RowKey, Sum> sums = new LinkedHashMap<>(16, LOAD_FACTOR, true);
        /** No sum of a period that began after this time has been evicted. */
        private Instant keptAfter = Instant.MIN;

        private void evictOldest()
        {
            final Sum oldest = sums.remove(sums.keySet().iterator().next());
            keptAfter = oldest.periodBegin.isAfter(keptAfter) ? oldest.periodBegin : keptAfter;
        }
    }

    /**
     * @param accountCapacity the most rows of account_statistics to remember.
     * @param intervalNs minimum time between two releases of changed rows; with 0, none is held back.
     */
    RowAggregator(final RowReader store, final int accountCapacity, final long intervalNs)
    {
        this.store = store;
        this.accountCapacity = accountCapacity;
        this.intervalNs = intervalNs;
        releasedNs = System.nanoTime() - intervalNs;
    }

    /** Returns how many pairs of account and market one shard may remember. */
    static int capacity(final KeyRange range)
    {
        return (int)Math.min(Integer.MAX_VALUE,
            Math.max(MIN_CAPACITY, Runtime.getRuntime().maxMemory() / HEAP_SHARE / BYTES_PER_SUM / range.count()));
    }

    /** Starts a batch. Periods that began at or before the given time are skipped. */
    void begin(final Instant newWholeAfter)
    {
        wholeAfter = newWholeAfter;
        parts.clear();
    }

    /** Takes every event. Their times never decrease. */
    void onEvent(final long eventSeq, final Instant time)
    {
        if (Instant.MAX == seenAfter)
        {
            seenAfter = 1 == eventSeq ? Instant.MIN : time;
        }
    }

    /** Adds one event's delta to an aggregate. The caller must set all columns of the returned row. */
    Row add(final Table table, final Instant periodBegin, final long eventSeq)
    {
        final Row part = Row.of(table, RowMapper.MUTABLE_BASE_MICROS + eventSeq).set("event_seq", eventSeq);
        if (periodBegin.isAfter(wholeAfter))
        {
            parts.add(new Sum(part, periodBegin));
        }
        return part;
    }

    /** Returns the deltas of the batch's events, in order. */
    List<Row> deltas()
    {
        return parts.stream().map(Sum::row).toList();
    }

    /** Returns the aggregates that the batch has changed, except those that are held back. */
    Collection<Row> finish()
    {
        final Map<RowKey, List<Sum>> partsByKey = new LinkedHashMap<>();
        parts.forEach((part) -> partsByKey.computeIfAbsent(part.row.key(), (key) -> new ArrayList<>()).add(part));
        final Map<RowKey, Row> before = new HashMap<>();
        final List<RowKey> unknown = new ArrayList<>();
        partsByKey.forEach((key, itsParts) ->
        {
            final Memory memory = memories.computeIfAbsent(key.table(), (table) -> new Memory());
            final Sum remembered = memory.sums.get(key);
            final Row sum = null == remembered ? held.get(key) : remembered.row;
            final Instant begin = itsParts.get(0).periodBegin;
            if (null != sum)
            {
                before.put(key, sum);
            }
            else if (!begin.isAfter(seenAfter) || !begin.isAfter(memory.keptAfter))
            {
                unknown.add(key);
            }
        });
        store.read(unknown).forEach((row) -> before.put(row.key(), row));
        final List<Row> changed = new ArrayList<>();
        partsByKey.forEach((key, itsParts) ->
        {
            final Row sum = sum(before.get(key), itsParts);
            remember(key, new Sum(sum, itsParts.get(0).periodBegin));
            if (sum != before.get(key) && 0 != intervalNs)
            {
                held.put(key, sum);
            }
            else if (sum != before.get(key))
            {
                changed.add(sum);
            }
        });
        return changed;
    }

    private void remember(final RowKey key, final Sum sum)
    {
        final Memory memory = memories.get(key.table());
        memory.sums.put(key, sum);
        if (memory.sums.size() > (Table.ACCOUNT_STATISTICS == key.table() ? accountCapacity : MIN_CAPACITY))
        {
            memory.evictOldest();
        }
    }

    boolean isHolding()
    {
        return !held.isEmpty();
    }

    /** Returns the rows that were held back, if the interval has passed or they take too much memory. */
    List<Row> release(final boolean isUrgent, final long nowNs)
    {
        if (held.isEmpty() || !isUrgent && nowNs - releasedNs < intervalNs && held.size() < accountCapacity)
        {
            return List.of();
        }
        releasedNs = nowNs;
        final List<Row> rows = new ArrayList<>(held.values());
        held.clear();
        return rows;
    }

    private static Row sum(final Row before, final List<Sum> parts)
    {
        final long countedSeq = null == before ? 0 : eventSeq(before);
        Object[] values = null;
        long timestampMicros = 0;
        for (final Sum each : parts)
        {
            final Row part = each.row;
            if (eventSeq(part) > countedSeq)
            {
                if (null == values)
                {
                    values = null == before ? part.values().clone() :
                        addUp(part.table(), before.values().clone(), part.values());
                }
                else
                {
                    addUp(part.table(), values, part.values());
                }
                timestampMicros = part.timestampMicros();
            }
        }
        return null == values ? before : new Row(parts.get(0).row.table(), timestampMicros, values);
    }

    private static long eventSeq(final Row row)
    {
        return (Long)row.get("event_seq");
    }

    static Object[] addUp(final Table table, final Object[] sum, final Object[] next)
    {
        for (int i = table.primaryKeyColumns(); i < sum.length; i++)
        {
            sum[i] = switch (table.columns().get(i))
            {
                case "open", "first_trade_id" -> sum[i];
                case "close", "last_trade_id", "event_seq" -> next[i];
                case "high" -> Math.max((Long)sum[i], (Long)next[i]);
                case "low" -> Math.min((Long)sum[i], (Long)next[i]);
                default -> add(sum[i], next[i]);
            };
        }
        return sum;
    }

    /** Adds as longs, and switches to BigInteger on overflow: a day's volume can exceed 64 bits. */
    private static Object add(final Object left, final Object right)
    {
        if (left instanceof Long a && right instanceof Long b)
        {
            final long sum = a + b;
            if (((a ^ sum) & (b ^ sum)) >= 0)
            {
                return sum;
            }
        }
        return big(left).add(big(right));
    }

    /** Converts a Long or a BigInteger. */
    static BigInteger big(final Object number)
    {
        return number instanceof BigInteger big ? big : BigInteger.valueOf((Long)number);
    }
}
