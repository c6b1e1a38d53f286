package io.lockstep.settlement.cql;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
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
 * Single-threaded.
 */
final class RowAggregator
{
    /** Capacity of the LRU cache that saves reading aggregates back from the store. */
    private static final int MAX_REMEMBERED = 20_000;
    private static final float LOAD_FACTOR = 0.75f;

    private final RowReader store;
    private final KeyRange range;
    private final Map<RowKey, Row> remembered = new LinkedHashMap<>(16, LOAD_FACTOR, true)
    {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(final Map.Entry<RowKey, Row> eldest)
        {
            return size() > MAX_REMEMBERED;
        }
    };
    private final List<Row> parts = new ArrayList<>();
    private Instant wholeAfter = Instant.MIN;

    RowAggregator(final RowReader store, final KeyRange range)
    {
        this.store = store;
        this.range = range;
    }

    /** Starts a batch. Periods that began at or before the given time are skipped. */
    void begin(final Instant newWholeAfter)
    {
        wholeAfter = newWholeAfter;
        parts.clear();
    }

    /** Adds one event's delta to an aggregate. The caller must set all columns of the returned row. */
    Row add(final Table table, final Instant periodBegin, final long eventSeq)
    {
        final Row part = Row.of(table, RowMapper.MUTABLE_BASE_MICROS + eventSeq).set("event_seq", eventSeq);
        if (periodBegin.isAfter(wholeAfter))
        {
            parts.add(part);
        }
        return part;
    }

    /** Returns the aggregates that the batch has changed. */
    Collection<Row> finish()
    {
        final Map<RowKey, List<Row>> partsByKey = new LinkedHashMap<>();
        parts.stream().filter(range::contains)
            .forEach((part) -> partsByKey.computeIfAbsent(part.key(), (key) -> new ArrayList<>()).add(part));
        final Map<RowKey, Row> before = new HashMap<>();
        final List<RowKey> unknown = new ArrayList<>();
        for (final RowKey key : partsByKey.keySet())
        {
            final Row sum = remembered.get(key);
            if (null == sum)
            {
                unknown.add(key);
            }
            else
            {
                before.put(key, sum);
            }
        }
        store.read(unknown).forEach((row) -> before.put(row.key(), row));
        final List<Row> changed = new ArrayList<>();
        partsByKey.forEach((key, itsParts) ->
        {
            final Row sum = sum(before.get(key), itsParts);
            remembered.put(key, sum);
            if (sum != before.get(key))
            {
                changed.add(sum);
            }
        });
        return changed;
    }

    private static Row sum(final Row before, final List<Row> parts)
    {
        final long countedSeq = null == before ? 0 : eventSeq(before);
        Object[] values = null;
        long timestampMicros = 0;
        for (final Row part : parts)
        {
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
        return null == values ? before : new Row(parts.get(0).table(), timestampMicros, values);
    }

    private static long eventSeq(final Row row)
    {
        return (Long)row.get("event_seq");
    }

    private static Object[] addUp(final Table table, final Object[] sum, final Object[] next)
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
