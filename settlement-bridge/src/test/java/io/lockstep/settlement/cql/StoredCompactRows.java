package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.projection.compact.CompactBuilder;
import io.lockstep.projection.compact.CompactKey;
import io.lockstep.projection.compact.CompactRow;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.source.SettlementEvent;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;

/** Reads and changes the rows of the compact layout behind the bridge's back. */
record StoredCompactRows(SecuredStore store, String keyspace)
{
    static List<CompactRow> compactRows(final List<SettlementEvent> events)
    {
        final CompactBuilder builder = new CompactBuilder((prefixes) -> List.of());
        events.forEach((event) -> builder.add(event.bytes()));
        return builder.take();
    }

    boolean has(final CompactRow row)
    {
        final com.datastax.oss.driver.api.core.cql.Row stored = PagedRowReader.one(
            store.admin(), SimpleStatement.newInstance("SELECT data FROM " + table(row.key()) + where(row.key())));
        return null != stored && ByteBuffer.wrap(row.data()).equals(stored.getByteBuffer(0));
    }

    /** Writes what a bridge would, but only to some tables. */
    void write(final List<SettlementEvent> batch, final Predicate<Table> tables) throws InterruptedException
    {
        final SettlementConfiguration configuration =
            store.direct(SecuredStore.BRIDGE, keyspace, "cql.layout", "compact");
        try (CqlSession session = CqlSessions.open(configuration))
        {
            final List<Row> rows = Projection.of(TableGroup.COMPACT, configuration, KeyRange.ALL,
                new CqlRowReader(session, keyspace), (eventSeq) -> false, false).map(batch, Instant.MIN);
            rows.removeIf((row) -> !tables.test(row.table()));
            new RowStatementBinder(session, configuration).send(rows, Instant.now(), Instant.now(), session::execute);
        }
    }

    void lose(final CompactRow row)
    {
        store.run("DELETE FROM " + table(row.key()) + where(row.key()));
    }

    void put(final CompactKey key, final byte[] data)
    {
        store.run("UPDATE " + table(key) + " SET data = 0x" + HexFormat.of().formatHex(data) + where(key));
    }

    private String table(final CompactKey key)
    {
        return keyspace + '.' + key.table().cqlName();
    }

    private static String where(final CompactKey key)
    {
        return " WHERE " + key.toString().replaceFirst(".* row ", "").replace(" ", " AND ");
    }
}
