package io.lockstep.settlement.verify;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.cql.CqlSchema;
import io.lockstep.settlement.cql.CqlSessions;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.source.SettlementEvent;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Corrupts every column that the live schema has, and requires the verifier to name each. One run of the verifier sees
 * many corruptions.
 */
public final class LiveCorruptions
{
    private static final int MAX_KEY_COLUMNS = 4;

    private final CqlSession session;
    private final String keyspace;
    private final List<Column> columns = new ArrayList<>();

    private record Column(String table, String name, String type, boolean isKey, int round)
    {
    }

    private LiveCorruptions(final CqlSession session, final String keyspace)
    {
        this.session = session;
        this.keyspace = keyspace;
        final Map<String, Integer> keyColumns = new HashMap<>();
        for (final Row row : select("SELECT * FROM system_schema.columns WHERE keyspace_name = '" + keyspace + "'"))
        {
            final String table = row.getString("table_name");
            final String name = row.getString("column_name");
            final boolean isKey = !"regular".equals(row.getString("kind"));
            // A wrong key or sequence hides the row's other columns, and history_progress decides about other tables.
            final int round = ControlTablesCheck.COVERAGE.equals(table) ? -keyColumns.merge(table, 1, Integer::sum) :
                isKey ? keyColumns.merge(table, 1, Integer::sum) :
                name.matches("event_seq|output_sequence|ended_seq") ? MAX_KEY_COLUMNS + 1 : 0;
            columns.add(new Column(table, name, row.getString("type"), isKey, round));
        }
    }

    /**
     * @param configuration of a store that holds exactly these events.
     * @param events        from the first on.
     */
    public static void assertEveryColumnIsFound(
        final SettlementConfiguration configuration, final List<SettlementEvent> events)
    {
        final VerifiedStream verified = VerifiedStream.of(events);
        try (CqlSession session = CqlSessions.open(configuration); StoreReader reader = new StoreReader(configuration))
        {
            final LiveCorruptions store = new LiveCorruptions(session, configuration.cqlKeyspace());
            store.insert("skipped_events",
                Map.of("id", "main", "event_seq", 1L, "reason", "test", "skipped_at", Instant.now()));
            final List<Column> notFound = new ArrayList<>(store.columns);
            store.columns.stream().collect(Collectors.groupingBy(Column::round)).values().forEach((round) ->
            {
                final List<Runnable> repairs = round.stream().collect(Collectors.groupingBy(Column::table))
                    .values().stream().map(store::corrupt).toList();
                final Map<String, Check> failed = verified.failed(reader::scan);
                round.stream().filter((column) -> failed.getOrDefault("cql " + column.table, new Check(""))
                    .wrongFields().contains(column.name)).forEach(notFound::remove);
                repairs.forEach(Runnable::run);
            });

            System.out.println("tables " + store.columns.stream().map(Column::table).distinct().count() +
                ", columns corrupted " + store.columns.size() + ", columns found " +
                (store.columns.size() - notFound.size()));
            assertEquals(List.of(), notFound);
            assertEquals(CqlSchema.tables(configuration).stream().mapToInt((table) -> table.types().size()).sum(),
                store.columns.size());
            assertEquals(List.of(), VerifiedStream.lines(verified.failed(reader::scan)), "after the repairs");
        }
    }

    private List<Row> select(final String query)
    {
        return PagedRowReader.all(session, SimpleStatement.newInstance(query));
    }

    /** Changes these columns in one row of their table, and returns the repair. */
    private Runnable corrupt(final List<Column> targets)
    {
        final String table = targets.get(0).table;
        final boolean hasId = columns.stream()
            .anyMatch((each) -> each.table.equals(table) && "id".equals(each.name) && "text".equals(each.type));
        final Row row =
            select("SELECT * FROM " + keyspace + "." + table + (hasId ? " WHERE id = 'main'" : "") + " LIMIT 1").get(0);
        final Map<String, Object> good = new HashMap<>();
        row.getColumnDefinitions().forEach(
            (column) -> good.put(column.getName().asInternal(), row.getObject(column.getName())));
        final Map<String, Object> bad = new HashMap<>(good);
        targets.forEach((column) ->
            bad.put(column.name, WrongValues.of(table, column.name, column.type, column.isKey, good.get(column.name))));

        replace(table, good, bad);
        return () -> replace(table, bad, good);
    }

    private void replace(final String table, final Map<String, Object> before, final Map<String, Object> after)
    {
        final List<String> key =
            columns.stream().filter((column) -> column.isKey && column.table.equals(table)).map(Column::name).toList();
        session.execute("DELETE FROM " + keyspace + "." + table + " WHERE " + String.join(" = ? AND ", key) + " = ?",
            key.stream().map(before::get).toArray());
        insert(table, after);
    }

    private void insert(final String table, final Map<String, Object> row)
    {
        session.execute("INSERT INTO " + keyspace + "." + table + " (" + String.join(", ", row.keySet()) +
            ") VALUES (?" + ", ?".repeat(row.size() - 1) + ")", row.values().toArray());
    }
}
