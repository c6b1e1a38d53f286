package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;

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
    private final LongFunction<SimpleStatement> queries;
    private final Insert whole;

    /** @param columns a bit for each column of the table that the statement has. */
    record Insert(PreparedStatement statement, long columns)
    {
    }

    InsertCache(final CqlSession session, final Table table, final String keyspace, final boolean expires)
    {
        this.session = session;
        queries = (columns) ->
            SimpleStatement.newInstance(table.insert(keyspace, expires, columns)).setIdempotent(true);
        whole = new Insert(session.prepare(queries.apply(ALL_COLUMNS)), ALL_COLUMNS);
    }

    /** Never waits for the store: the statement with all columns serves until a shorter one is prepared. */
    Insert of(final Object[] values)
    {
        final long columns = setColumns(values);
        final Insert known = byColumns.get(columns);
        if (null == known && byColumns.size() < MAX_STATEMENTS && null == byColumns.putIfAbsent(columns, whole))
        {
            session.prepareAsync(queries.apply(columns))
                .thenAccept((statement) -> byColumns.put(columns, new Insert(statement, columns)));
        }
        return null == known ? whole : known;
    }

    /** Beyond 64 columns, two would share a bit. One of them is then left unset, which is still right. */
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
