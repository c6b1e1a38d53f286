package io.lockstep.settlement.cql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An in-memory store with CQL's last-write-wins rule: each cell keeps the value with the highest timestamp. */
final class RowsInMemory implements RowReader
{
    private final Map<RowKey, Row> rows = new HashMap<>();
    private final Map<RowKey, long[]> timestamps = new HashMap<>();
    private final Map<RowKey, Long> tombstones = new HashMap<>();

    /** A tombstone also wins a tie. */
    void delete(final RowKey key, final long timestampMicros)
    {
        tombstones.merge(key, timestampMicros, Math::max);
        if (rows.containsKey(key) && Arrays.stream(timestamps.get(key)).allMatch((it) -> it <= timestampMicros))
        {
            rows.remove(key);
            timestamps.remove(key);
        }
    }

    Map<RowKey, Row> rows()
    {
        return rows;
    }

    void write(final Row row)
    {
        if (row.timestampMicros() <= tombstones.getOrDefault(row.key(), Long.MIN_VALUE))
        {
            return;
        }
        final Object[] cells = rows.computeIfAbsent(row.key(), (key) -> Row.of(row.table(), 0)).values();
        final long[] itsTimestamps = timestamps.computeIfAbsent(row.key(), (key) -> new long[cells.length]);
        for (int i = 0; i < cells.length; i++)
        {
            if (null != row.values()[i] && row.timestampMicros() >= itsTimestamps[i])
            {
                cells[i] = row.values()[i];
                itsTimestamps[i] = row.timestampMicros();
            }
        }
    }

    void drop(final Table table)
    {
        rows.keySet().removeIf((key) -> table == key.table());
        timestamps.keySet().removeIf((key) -> table == key.table());
    }

    @Override
    public List<Row> read(final Collection<RowKey> keys)
    {
        final List<Row> found = new ArrayList<>();
        for (final RowKey wanted : keys)
        {
            final Stream<RowKey> candidates = wanted.values().size() == wanted.table().primaryKeyColumns() ?
                Stream.of(wanted).filter(rows::containsKey) : rows.keySet().stream().filter((key) ->
                key.table() == wanted.table() &&
                key.values().subList(0, wanted.values().size()).equals(wanted.values()));
            candidates.map(rows::get).forEach((row) -> found.add(new Row(row.table(), 0, row.values().clone())));
        }
        return found;
    }

    /** One line a row, in the order of their keys. */
    List<String> lines()
    {
        final Map<String, String> lines = new TreeMap<>();
        rows.forEach((key, row) -> lines.put(key.toString(), Arrays.toString(row.values())));
        return lines.entrySet().stream().map(Object::toString).toList();
    }
}
