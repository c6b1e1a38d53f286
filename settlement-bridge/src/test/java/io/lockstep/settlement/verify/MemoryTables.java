package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.settlement.cql.CqlSchema;
import io.lockstep.settlement.cql.Row;
import io.lockstep.settlement.cql.RowMapper;
import io.lockstep.settlement.cql.Table;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables as the bridge's mapper fills them, for a test to damage. */
public final class MemoryTables implements StoreCheck.RowSource
{
    private final Map<String, List<Map<String, Object>>> tables = new TreeMap<>();
    long rowsRead;

    public MemoryTables(final List<SettlementEvent> events)
    {
        new RowMapper().map(events).forEach(this::put);
        // The mapper's order of mutable rows differs between JVMs, and tests damage the first row.
        TableCheck.MUTABLE.forEach((table) -> rows(table.cqlName()).sort(Comparator
            .comparingLong((Map<String, Object> row) -> row.get("event_seq") instanceof Long seq ? seq : 0)
            .thenComparing((row) -> new TreeMap<>(row).toString())));
        final SinkPosition end = SinkPosition.after(events.getLast());
        add("settlement_progress", Map.of("id", "main", "chain_id", Long.toUnsignedString(end.chainId()),
            "event_seq", end.eventSeq(), "position", end.checkpoint().position(), "nodes", "n",
            "chain_hash", Long.toUnsignedString(end.checkpoint().chainHash()), "updated_at", Instant.now()));
        for (final String id : List.of("main", "sums", "audit"))
        {
            add("history_progress",
                Map.of("id", id, "since_seq", 1L, "since_at", time(events.get(0)), "event_seq", end.eventSeq()));
        }
        add("schema_version", Map.of("id", "main", "version", CqlSchema.VERSION));
        add("settlement_writer", Map.of("id", "main", "epoch", 1L, "owner", "test"));
        add("skipped_events", Map.of("id", "main", "event_seq", 1L, "reason", "test", "skipped_at", Instant.now()));
    }

    /** Makes the order tables look as if their fill had just begun. */
    public MemoryTables fillingOrders()
    {
        final Map<String, Object> phase = new HashMap<>(row("settlement_progress", "id", "main"));
        phase.putAll(Map.of("id", "orders phase", "nodes", "FILLING 1"));
        add("settlement_progress", phase);
        add("history_progress", Map.of("id", "orders", "since_seq", 1L, "event_seq", 0L));
        row("history_progress", "id", "main").put("event_seq", 0L);
        List.of("orders", "order_history", "market_trades").forEach((table) -> rows(table).clear());
        return this;
    }

    static Instant time(final SettlementEvent event)
    {
        return Instant.ofEpochSecond(0, new EventView().wrap(event.buffer(), 0).header().clusterTimeNs());
    }

    private void put(final Row row)
    {
        final Map<String, Object> cells = new HashMap<>();
        row.table().columns().forEach((column) -> cells.put(column, row.get(column)));
        final List<Map<String, Object>> rows = rows(row.table().cqlName());
        if (Table.ORDERS_BY_CLIENT_ID == row.table())
        {
            // The mapper leaves it to the store to keep the newest.
            rows.removeIf((older) -> Stream.of("client_order_id", "user_id", "instrument_id")
                .allMatch((column) -> older.get(column).equals(cells.get(column))));
        }
        rows.add(cells);
    }

    public void add(final String table, final Map<String, Object> row)
    {
        rows(table).add(new HashMap<>(row));
    }

    public List<Map<String, Object>> rows(final String table)
    {
        return tables.computeIfAbsent(table, (any) -> new ArrayList<>());
    }

    /** The first row with a value in this column, or else the first row. */
    Map<String, Object> rowWith(final String table, final String column)
    {
        return rows(table).stream().filter((row) -> null != row.get(column)).findFirst().orElse(rows(table).get(0));
    }

    Map<String, Object> row(final String table, final String column, final Object value)
    {
        return rows(table).stream().filter((row) -> value.equals(row.get(column))).findFirst().orElseThrow();
    }

    @Override
    public boolean scan(final String table, final Consumer<Fields> target)
    {
        rowsRead += rows(table).size();
        rows(table).forEach((row) -> target.accept(row::get));
        return true;
    }

    private static List<Object> key(final Table table, final Map<String, Object> row, final int length)
    {
        return table.columns().subList(0, length).stream().map((name) -> CellCodec.normalise(row.get(name))).toList();
    }

    @Override
    public boolean read(final Table table, final List<KeySlice> slices, final Consumer<Fields> target)
    {
        final Map<Integer, Map<List<Object>, List<Map<String, Object>>>> indexes = new HashMap<>();
        for (final KeySlice slice : slices)
        {
            final Map<List<Object>, List<Map<String, Object>>> index = indexes.computeIfAbsent(slice.prefix().size(),
                (length) -> rows(table.cqlName()).stream()
                .collect(Collectors.groupingBy((it) -> key(table, it, length))));
            for (final Map<String, Object> row : index.getOrDefault(slice.prefix(), List.of()))
            {
                final Object next = CellCodec.normalise(row.get(table.columns().get(slice.prefix().size())));
                if ((null == slice.anyOf() || slice.anyOf().contains(next)) &&
                    (null == slice.first() || slice.first() <= (Long)next && (Long)next <= slice.last()))
                {
                    rowsRead++;
                    target.accept(row::get);
                }
            }
        }
        return true;
    }

    @Override
    public void readBackwards(final Table table, final List<Object> partitionKey, final Predicate<Fields> target)
    {
        final String column = table.columns().get(partitionKey.size());
        final List<Map<String, Object>> rows = new ArrayList<>(rows(table.cqlName()));
        rows.removeIf((row) -> !partitionKey.equals(key(table, row, partitionKey.size())));
        rows.sort(Comparator.comparingLong((row) -> (Long)row.get(column)));
        for (int i = rows.size() - 1; i >= 0; i--)
        {
            rowsRead++;
            if (!target.test(rows.get(i)::get))
            {
                return;
            }
        }
    }

    @Override
    public String scanAfter(final Table table, final String token, final long minRows, final Consumer<Fields> target)
    {
        final TreeMap<String, List<Map<String, Object>>> partitions = rows(table.cqlName()).stream().collect(
            Collectors.groupingBy((row) -> key(table, row, table.partitionKeyColumns()).toString(), TreeMap::new,
            Collectors.toList()));
        final long limit = rowsRead + Math.min(minRows, Integer.MAX_VALUE);
        for (final String next : partitions.tailMap(null == token ? "" : token, false).keySet())
        {
            if (rowsRead >= limit)
            {
                return partitions.lowerKey(next);
            }
            rowsRead += partitions.get(next).size();
            partitions.get(next).forEach((row) -> target.accept(row::get));
        }
        return null;
    }
}
