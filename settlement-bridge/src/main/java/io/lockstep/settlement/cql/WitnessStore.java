package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The queries that find, store and check one shard's {@link Witness}es. Each blocks. Thread-safe. */
final class WitnessStore
{
    static final String SKIPPED_EVENTS = "skipped_events";
    /** The remaining lifetime that is returned for a row that does not exist. */
    static final long MISSING = -1;
    /** The remaining lifetime of a row that never expires. It is also the TTL of such a row. */
    static final long FOR_EVER = 0;

    private final CqlSession session;
    private final SettlementConfiguration configuration;
    private final KeyRange range;
    private final String keyspace;
    private final String versionTable;
    private final Map<String, Layout> layouts = new LinkedHashMap<>();

    private record Layout(List<String> keys, List<String> values, long retentionSeconds)
    {
    }

    WitnessStore(final CqlSession session, final SettlementConfiguration configuration, final KeyRange range)
    {
        this.session = session;
        this.configuration = configuration;
        this.range = range;
        keyspace = configuration.cqlKeyspace();
        versionTable = keyspace + '.' + CqlSchema.VERSION_TABLE;
        for (final Table table : Table.values())
        {
            // settlement_progress needs no witness: without it the sink refills all tables anyway. An omitted table may
            // be dropped.
            if (Table.SETTLEMENT_PROGRESS != table && !configuration.cqlOmittedGroups().contains(table.group()))
            {
                final List<String> columns = table.columns();
                layouts.put(table.cqlName(), new Layout(columns.subList(0, table.primaryKeyColumns()),
                    columns.subList(table.primaryKeyColumns(), columns.size()),
                    configuration.cqlRetentionSeconds(table.kind())));
            }
        }
        layouts.put(SKIPPED_EVENTS, new Layout(List.of("id", "event_seq"), List.of(), 0));
    }

    Set<String> tables()
    {
        return layouts.keySet();
    }

    long retentionSeconds(final String table)
    {
        return layouts.get(table).retentionSeconds;
    }

    long retentionSeconds(final Table table)
    {
        return configuration.cqlRetentionSeconds(table.kind());
    }

    /** Returns each stored witness with the seconds for which it stays valid. */
    Map<Witness, Long> load()
    {
        final Map<Witness, Long> witnesses = new HashMap<>();
        PagedRowReader.all(session, query("SELECT id, TTL(version) FROM " + versionTable)).stream()
            .filter((row) -> row.getString(0).startsWith(Witness.idPrefix(range)))
            .forEach((row) -> witnesses.put(Witness.parse(range, row.getString(0)), (long)row.getInt(1)));
        return witnesses;
    }

    void save(final Witness witness, final long ttlSeconds)
    {
        CqlSchema.putVersion(session, keyspace, witness.id(range), ttlSeconds);
    }

    void delete(final Witness witness)
    {
        session.execute(query("DELETE FROM " + versionTable + " WHERE id = ?", witness.id(range)));
    }

    /** Returns a witness for any row of the table, or null if it has none. */
    Witness choose(final String table, final long eventSeq)
    {
        final Layout layout = layouts.get(table);
        final Row row = PagedRowReader.one(session,
            query("SELECT " + String.join(", ", layout.keys) + " FROM " + keyspace + '.' + table + " LIMIT 1"));
        return null == row ? null : new Witness(table,
            IntStream.range(0, layout.keys.size()).mapToObj(row::getBytesUnsafe).toList(), eventSeq,
            layout.retentionSeconds);
    }

    /** Returns how many seconds the row has left: {@link #MISSING}, {@link #FOR_EVER} or more. */
    long lifeSeconds(final Witness witness)
    {
        final Layout layout = layouts.get(witness.table());
        final String columns = Stream.concat(Stream.of(layout.keys.get(0)),
            layout.values.stream().map((column) -> "TTL(" + column + ")")).collect(Collectors.joining(", "));
        final Row row;
        try
        {
            row = PagedRowReader.one(session, query("SELECT " + columns + " FROM " + keyspace + '.' + witness.table() +
                " WHERE " + String.join(" = ? AND ", layout.keys) + " = ?",
                witness.key().stream().map(ByteBuffer::duplicate).toArray()));
        }
        catch (final InvalidQueryException ex)
        {
            // The table does not exist.
            return MISSING;
        }
        if (null == row)
        {
            return MISSING;
        }
        final long ttlSeconds = IntStream.range(1, row.size()).map(row::getInt).max().orElse(0);
        // A later write may apply the currently configured retention to the row, so use the shorter of the two.
        return FOR_EVER == ttlSeconds || FOR_EVER == layout.retentionSeconds ?
            Math.max(ttlSeconds, layout.retentionSeconds) : Math.min(ttlSeconds, layout.retentionSeconds);
    }

    /** Whether all tables exist, and the bridge's own have their rows. */
    boolean hasSchema(final boolean hasProgress)
    {
        return CqlSchema.exists(session, configuration) && (!hasProgress ||
            null != PagedRowReader.one(session, query("SELECT id FROM " + keyspace + ".settlement_progress LIMIT 1")));
    }

    private static SimpleStatement query(final String text, final Object... values)
    {
        return SimpleStatement.newInstance(text, values).setIdempotent(true);
    }
}
