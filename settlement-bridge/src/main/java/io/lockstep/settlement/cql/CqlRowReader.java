package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.sink.SinkHaltedException;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A {@link RowReader} that reads through a CQL session, with concurrent queries. Single-threaded. */
final class CqlRowReader implements RowReader
{
    private static final int MAX_IN_FLIGHT = 256;
    /** A read can time out on a replica that has just failed; the retry then goes to another replica. */
    private static final int MAX_ATTEMPTS = 3;

    private final CqlSession session;
    private final String keyspace;
    private final Map<String, CompletableFuture<PreparedStatement>> queries = new HashMap<>();

    CqlRowReader(final CqlSession session, final String keyspace)
    {
        this.session = session;
        this.keyspace = keyspace;
    }

    @Override
    public List<Row> read(final Collection<RowKey> keys)
    {
        final List<RowKey> all = List.copyOf(keys);
        final List<Row> rows = new ArrayList<>();
        for (int from = 0; from < all.size(); from += MAX_IN_FLIGHT)
        {
            readTogether(all.subList(from, Math.min(from + MAX_IN_FLIGHT, all.size())), rows);
        }
        return rows;
    }

    private void readTogether(final List<RowKey> keys, final List<Row> rows)
    {
        for (int attempt = 1; true; attempt++)
        {
            try
            {
                rows.addAll(readOnce(keys));
                return;
            }
            catch (final DriverException ex)
            {
                if (CqlSessions.isPermanent(ex))
                {
                    throw new SinkHaltedException("the CQL store rejected a query: " + ex.getMessage() +
                        "; run check-stores");
                }
                if (MAX_ATTEMPTS == attempt)
                {
                    throw ex;
                }
            }
        }
    }

    private List<Row> readOnce(final List<RowKey> keys)
    {
        final List<CompletableFuture<AsyncResultSet>> answers =
            keys.stream().map((key) -> session.executeAsync(query(key)).toCompletableFuture()).toList();
        final List<Row> rows = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++)
        {
            final Table table = keys.get(i).table();
            PagedRowReader.forEach(answers.get(i), (stored) -> rows.add(row(table, stored)));
        }
        return rows;
    }

    /**
     * Never waits for the statement to be prepared, because preparing has no speculative execution. Until it is
     * prepared, the query is sent as text.
     */
    private Statement<?> query(final RowKey key)
    {
        final Table table = key.table();
        final String text = "SELECT " + String.join(", ", table.columns()) + " FROM " + keyspace + "." +
            table.cqlName() + " WHERE " + String.join(" = ? AND ", table.columns().subList(0, key.values().size())) +
            " = ?";
        final CompletableFuture<PreparedStatement> prepared = queries.computeIfAbsent(text, (query) ->
            session.prepareAsync(SimpleStatement.newInstance(query).setIdempotent(true)).toCompletableFuture());
        if (prepared.isDone() && !prepared.isCompletedExceptionally())
        {
            return prepared.join().bind(key.values().toArray());
        }
        if (prepared.isCompletedExceptionally())
        {
            queries.remove(text);
        }
        return SimpleStatement.newInstance(text, key.values().toArray()).setIdempotent(true);
    }

    private static Row row(final Table table, final com.datastax.oss.driver.api.core.cql.Row stored)
    {
        final Object[] values = new Object[table.columns().size()];
        for (int i = 0; i < values.length; i++)
        {
            final Object value = stored.getObject(i);
            values[i] = value instanceof BigInteger big && big.bitLength() < Long.SIZE ?
                (Object)big.longValue() : value;
        }
        return new Row(table, 0, values);
    }
}
