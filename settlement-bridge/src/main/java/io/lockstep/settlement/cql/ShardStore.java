package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.sink.EventFeed;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.TableGroup;

import java.util.concurrent.TimeUnit;

/**
 * What the writers of one open shard share.
 *
 * @param name the sink's.
 * @param statements each thread takes a copy.
 * @param feed null if the sink's caller hands over every event itself.
 */
record ShardStore(
    String name,
    CqlSession session,
    SettlementConfiguration configuration,
    KeyRange range,
    RowStatementBinder statements,
    NodeWatcher nodes,
    EventFeed feed)
{
    /**
     * An acknowledged write is on disk after this many commit log sync periods, because a store blocks writes when its
     * fsync is late. ScyllaDB blocks them after two periods.
     */
    private static final long SYNC_PERIODS = 3;

    long syncDelayNs()
    {
        return SYNC_PERIODS * TimeUnit.MILLISECONDS.toNanos(configuration.cqlSyncPeriodMs());
    }

    StoreProgress progress()
    {
        return StoreProgress.read(session, configuration.cqlKeyspace(), range);
    }

    /**
     * Returns the id of the progress row from which settled_trades resumes. The row "trades" also covers the balances,
     * so it is used only if they are written with the trades.
     */
    String tradesId()
    {
        return hasBalancesWithTrades() ? CqlSink.TRADES : Table.SETTLED_TRADES.cqlName();
    }

    boolean hasBalancesWithTrades()
    {
        return 0 == configuration.cqlBalancesIntervalMs();
    }

    boolean isSkipped(final long eventSeq)
    {
        return null != PagedRowReader.one(session, SimpleStatement.newInstance(
            "SELECT event_seq FROM " + configuration.cqlKeyspace() + ".skipped_events WHERE id = ? AND event_seq = ?",
            CqlSink.MAIN, eventSeq).setIdempotent(true));
    }

    Projection newProjection(final TableGroup group, final RowReader reader, final boolean isRewrite)
    {
        return Projection.of(group, configuration, range, reader, this::isSkipped, isRewrite);
    }

    RowReader newReader()
    {
        return new CqlRowReader(session, configuration.cqlKeyspace());
    }
}
