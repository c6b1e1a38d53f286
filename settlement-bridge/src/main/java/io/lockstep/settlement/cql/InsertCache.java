package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The prepared INSERTs of one table. An unset column costs the driver and the store nearly as much as a value, so each
 * frequent set of columns gets a statement of its own. Thread-safe.
 */
final class InsertCache
{
    private static final long ALL_COLUMNS = -1;
    private static final int MAX_STATEMENTS = 32;

    private final Map<Long, Insert> byColumns = new ConcurrentHashMap<>();
    private final CqlSession session;
    private final Table table;
    private final Function<int[], SimpleStatement> queries;
    private final Insert whole;

    /** @param columns the table's column for each of the statement's markers. */
    record Insert(PreparedStatement statement, int[] columns)
    {
    }

    InsertCache(final CqlSession session, final Table table, final String keyspace, final boolean expires)
    {
        this.session = session;
        this.table = table;
        queries = (columns) ->
            SimpleStatement.newInstance(table.insert(keyspace, expires, columns)).setIdempotent(true);
        final int[] all = byName(ALL_COLUMNS);
        whole = new Insert(session.prepare(queries.apply(all)), all);
    }

    /** Cassandra sorts each row's cells by name, which is quickest if they are in that order already. */
    private int[] byName(final long columns)
    {
        return table.columns().stream().sorted().mapToInt(table::indexOf)
            .filter((column) -> 0 != (columns & 1L << column)).toArray();
    }

    /** Never waits for the store: the statement with all columns serves until a shorter one is prepared. */
    Insert of(final Object[] values)
    {
        final long columns = setColumns(values);
        final Insert known = byColumns.get(columns);
        if (null == known && byColumns.size() < MAX_STATEMENTS && null == byColumns.putIfAbsent(columns, whole))
        {
            final int[] ordered = byName(columns);
            session.prepareAsync(queries.apply(ordered))
                .thenAccept((statement) -> byColumns.put(columns, new Insert(statement, ordered)));
        }
        return null == known ? whole : known;
    }

    /**
     * Returns a bit mask of the non-null columns. Beyond 64 columns, two would share a bit. A null one is then bound as
     * unset, which is still correct.
     */
    private static long setColumns(final Object[] values)
    {
        long columns = 0;
        for (int i = 0; i < values.length; i++)
        {
            columns |= null == values[i] ? 0 : 1L << i;
        }
        return columns;
    }
}
