package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A keyspace with the tables of a released schema file, and orders in the columns that those have. */
final class ReleasedStore
{
    private static final Set<Table> FILLED =
        Set.of(Table.ORDERS, Table.TRAILING_STOPS, Table.ORDER_LISTS, Table.SETTLEMENT_PROGRESS);

    private ReleasedStore()
    {
    }

    static void fill(
        final SecuredStore store, final String release, final String keyspace, final List<SettlementEvent> events)
        throws IOException
    {
        final Path schema = Path.of("src", "test", "resources", "released", release, "trading.cql");
        final Map<String, TableDefinition> tables = new HashMap<>();
        for (final String text : Files.readString(schema).replaceAll("(?m)^--.*$", "").split(";"))
        {
            if (text.strip().startsWith("CREATE TABLE"))
            {
                final TableDefinition table = TableDefinition.parse(text.strip().replace("${keyspace}", keyspace));
                store.run(table.statement());
                tables.put(table.name(), table);
            }
        }
        store.run("INSERT INTO " + keyspace + ".schema_version (id, version) VALUES ('main', 4)");
        final List<Row> rows = new ArrayList<>(new RowMapper().map(events));
        rows.add(
            RowMapper.progress(CqlSink.MAIN, SinkPosition.after(events.getLast()), "", Instant.now()));
        rows.removeIf((row) -> !FILLED.contains(row.table()) || !tables.containsKey(row.table().cqlName()));
        for (final Row row : rows)
        {
            final List<String> columns = tables.get(row.table().cqlName()).types().keySet().stream()
                .filter((column) -> null != row.get(column)).toList();
            store.admin().execute(SimpleStatement.newInstance(
                "INSERT INTO " + keyspace + '.' + row.table().cqlName() + " (" + String.join(", ", columns) +
                ") VALUES (" + "?, ".repeat(columns.size() - 1) + "?) USING TIMESTAMP " + row.timestampMicros(),
                columns.stream().map(row::get).toArray()));
        }
    }

    /** Makes a store of this bridge look like one of a release that noted no witnesses. */
    static void forgetWitnesses(final CqlSession session, final String keyspace)
    {
        final String table = keyspace + ".schema_version";
        PagedRowReader.all(session, SimpleStatement.newInstance("SELECT id FROM " + table)).stream()
            .map((row) -> row.getString(0)).filter((id) -> id.startsWith("witness"))
            .forEach((id) -> session.execute("DELETE FROM " + table + " WHERE id = ?", id));
    }
}
