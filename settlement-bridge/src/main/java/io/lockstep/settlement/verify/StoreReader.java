package io.lockstep.settlement.verify;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import io.lockstep.projection.compact.CompactKey;
import io.lockstep.settlement.cql.CqlSessions;
import io.lockstep.settlement.cql.CqlSink;
import io.lockstep.settlement.cql.PagedRowReader;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Scans whole CQL tables. A page that fails is retried with a smaller page size. Single-threaded. */
public final class StoreReader implements AutoCloseable
{
    private static final int PAGE_SIZE = 1_000;
    private static final int MIN_PAGE_SIZE = 50;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final String keyspace;
    private final ReadRetrier retrier;
    private final CqlSession session;
    private int pageSize = PAGE_SIZE;

    public StoreReader(final SettlementConfiguration configuration)
    {
        this(configuration,
            new ReadRetrier(configuration.verifyWaitMs()).call("connect", () -> CqlSessions.open(configuration)));
    }

    /** Takes over an open session. */
    public StoreReader(final SettlementConfiguration configuration, final CqlSession session)
    {
        keyspace = configuration.cqlKeyspace();
        // The position that verify awaits trails by the time for which the bridge holds rows back.
        retrier = new ReadRetrier(configuration.verifyWaitMs() +
            Math.max(configuration.cqlBalancesIntervalMs(), configuration.cqlStatisticsIntervalMs()));
        this.session = session;
    }

    /** Waits until the bridge has written the event. A timeout is silent: the comparison then reports the gap. */
    public void awaitEvent(final long eventSeq)
    {
        retrier.await(() ->
        {
            final Map<String, Long> progress = new HashMap<>();
            scan(ControlTablesCheck.PROGRESS, (row) -> progress.put(row.text("id"), row.number("event_seq")));
            return progress.getOrDefault(CqlSink.MAIN, 0L) >= eventSeq;
        });
    }

    public void read(final StoreCheck check)
    {
        check.read(new StoreCheck.RowSource()
        {
            @Override
            public boolean scan(final String table, final Consumer<Fields> target)
            {
                return StoreReader.this.scan(table, target);
            }

            @Override
            public void read(final CompactKey prefix, final Consumer<Fields> target)
            {
                select(prefix.table().cqlName(), IntStream.range(0, prefix.values().length)
                    .mapToObj((i) -> prefix.table().keyColumns().get(i) + " = " + prefix.values()[i])
                    .collect(Collectors.joining(" AND ", " WHERE ", "")), target);
            }
        });
    }

    /** Returns false if the table does not exist. */
    public boolean scan(final String table, final Consumer<Fields> target)
    {
        return select(table, "", target);
    }

    /** Only a null paging state marks the end: ScyllaDB may send empty pages before it. */
    private boolean select(final String table, final String where, final Consumer<Fields> target)
    {
        ByteBuffer pagingState = null;
        do
        {
            final ByteBuffer from = pagingState;
            final AsyncResultSet page = retrier.call("read table " + table, () -> page(table + where, from));
            if (null == page)
            {
                return false;
            }
            for (final Row row : page.currentPage())
            {
                target.accept((column) -> row.getColumnDefinitions().contains(column) ? row.getObject(column) : null);
            }
            pagingState = page.getExecutionInfo().getPagingState();
        }
        while (null != pagingState);
        return true;
    }

    /** Returns null if the table or its keyspace does not exist. */
    private AsyncResultSet page(final String selection, final ByteBuffer pagingState)
    {
        try
        {
            final AsyncResultSet page = PagedRowReader.await(session.executeAsync(
                SimpleStatement.newInstance("SELECT * FROM " + keyspace + "." + selection).setPagingState(pagingState)
                .setPageSize(pageSize).setTimeout(TIMEOUT).setIdempotent(true)));
            pageSize = Math.min(PAGE_SIZE, pageSize + MIN_PAGE_SIZE);
            return page;
        }
        catch (final DriverException ex)
        {
            if (ex instanceof InvalidQueryException && null == pagingState)
            {
                return null;
            }
            pageSize = Math.max(MIN_PAGE_SIZE, pageSize / 2);
            throw ex;
        }
    }

    @Override
    public void close()
    {
        session.close();
    }
}
