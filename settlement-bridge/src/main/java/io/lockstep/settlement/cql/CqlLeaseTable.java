package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.lockstep.cql.PagedRowReader;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Stores the writer leases in settlement_writer. Lightweight transactions let only one of two racing updates win. They
 * have no speculative execution, so each goes to the node that has just answered a read.
 */
final class CqlLeaseTable implements LeaseTable
{
    private static final Duration FREE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(2);

    private final CqlSession session;
    private final String table;
    private volatile Node responsive;

    CqlLeaseTable(final CqlSession session, final String keyspace)
    {
        this.session = session;
        this.table = keyspace + ".settlement_writer";
    }

    @Override
    public Writer read(final String id)
    {
        return read(id, ConsistencyLevel.LOCAL_SERIAL);
    }

    @Override
    public Writer peek(final String id)
    {
        return read(id, ConsistencyLevel.LOCAL_ONE);
    }

    /** As {@link #peek}, for all leases in one query. */
    Map<String, Writer> peekAll()
    {
        final Map<String, Writer> writers = new HashMap<>();
        PagedRowReader.all(session, SimpleStatement.newInstance("SELECT id, epoch, owner FROM " + table)
            .setIdempotent(true).setConsistencyLevel(ConsistencyLevel.LOCAL_ONE))
            .forEach((row) -> writers.put(row.getString(0), new Writer(row.getLong(1), row.getString(2))));
        return writers;
    }

    private Writer read(final String id, final ConsistencyLevel level)
    {
        final Row row = PagedRowReader.one(session.executeAsync(SimpleStatement.newInstance(
            "SELECT epoch, owner FROM " + table + " WHERE id = ?", id).setIdempotent(true).setConsistencyLevel(level))
            .thenApply((page) ->
            {
                responsive = page.getExecutionInfo().getCoordinator();
                return page;
            }));
        return null == row ? NONE : new Writer(row.getLong("epoch"), row.getString("owner"));
    }

    @Override
    public boolean renew(final String id, final Writer before, final Writer after)
    {
        return session.execute(renewal(id, before, after)).one().getBoolean("[applied]");
    }

    @Override
    public CompletableFuture<Boolean> renewAsync(final String id, final Writer before, final Writer after)
    {
        return session.executeAsync(renewal(id, before, after).setTimeout(RENEWAL_TIMEOUT))
            .thenApply((result) -> result.one().getBoolean("[applied]")).toCompletableFuture();
    }

    private SimpleStatement renewal(final String id, final Writer before, final Writer after)
    {
        final String update = "UPDATE " + table + " SET epoch = ?, owner = ? WHERE id = ? IF epoch = ";
        // IF NOT EXISTS would never apply to a row without an epoch. Paxos leaves such a row when it replays free() on
        // a new replica.
        final SimpleStatement statement = NONE.epoch() == before.epoch() ?
            SimpleStatement.newInstance(update + "null", after.epoch(), after.owner(), id) :
            SimpleStatement.newInstance(update + "?", after.epoch(), after.owner(), id, before.epoch());
        return statement.setNode(responsive);
    }

    @Override
    public void free(final String id, final long epoch)
    {
        session.execute(SimpleStatement.newInstance(
            "UPDATE " + table + " SET owner = ? WHERE id = ? IF epoch = ?", NONE.owner(), id, epoch)
            .setTimeout(FREE_TIMEOUT));
    }
}
