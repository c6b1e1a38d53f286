package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;

import java.time.Duration;

/** Stores the writer leases in settlement_writer. Lightweight transactions let only one of two racing updates win. */
final class CqlLeaseTable implements LeaseTable
{
    private static final Duration FREE_TIMEOUT = Duration.ofSeconds(1);

    private final CqlSession session;
    private final String table;

    CqlLeaseTable(final CqlSession session, final String keyspace)
    {
        this.session = session;
        this.table = keyspace + ".settlement_writer";
    }

    @Override
    public Writer read(final String id)
    {
        final Row row = PagedRowReader.one(session, SimpleStatement.newInstance(
            "SELECT epoch, owner FROM " + table + " WHERE id = ?", id)
            .setIdempotent(true)
            .setConsistencyLevel(ConsistencyLevel.LOCAL_SERIAL));
        return null == row ? NONE : new Writer(row.getLong("epoch"), row.getString("owner"));
    }

    @Override
    public boolean renew(final String id, final Writer before, final Writer after)
    {
        final SimpleStatement statement = NONE.equals(before) ?
            SimpleStatement.newInstance(
            "INSERT INTO " + table + " (id, epoch, owner) VALUES (?, ?, ?) IF NOT EXISTS",
            id, after.epoch(), after.owner()) :
            SimpleStatement.newInstance(
            "UPDATE " + table + " SET epoch = ?, owner = ? WHERE id = ? IF epoch = ?",
            after.epoch(), after.owner(), id, before.epoch());
        return session.execute(statement).one().getBoolean("[applied]");
    }

    @Override
    public void free(final String id, final long epoch)
    {
        session.execute(SimpleStatement.newInstance(
            "UPDATE " + table + " SET owner = ? WHERE id = ? IF epoch = ?", NONE.owner(), id, epoch)
            .setTimeout(FREE_TIMEOUT));
    }
}
