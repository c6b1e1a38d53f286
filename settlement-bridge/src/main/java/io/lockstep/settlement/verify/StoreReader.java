package io.lockstep.settlement.verify;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.ColumnDefinitions;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.cql.CqlSessions;
import io.lockstep.settlement.cql.CqlSink;
import io.lockstep.settlement.cql.Table;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads CQL tables, whole or by key. A page that fails is retried with a smaller page size. Single-threaded. */
public final class StoreReader implements StoreCheck.RowSource, AutoCloseable
{
    private static final int PAGE_SIZE = 1_000;
    private static final int MIN_PAGE_SIZE = 50;
    private static final int MAX_IN_FLIGHT = 32;
    private static final String TOKEN = "row_token";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final String keyspace;
    private final ReadRetrier retrier;
    private final CqlSession session;
    private final ReadCounter counter = new ReadCounter();
    private final Map<String, PreparedStatement> prepared = new HashMap<>();
    private int pageSize = PAGE_SIZE;

    private record Request(Statement<?> query, CompletionStage<AsyncResultSet> firstPage)
    {
    }

    public StoreReader(final SettlementConfiguration configuration)
    {
        this(configuration,
            new ReadRetrier(configuration.verifyWaitMs()).call("connect", () -> CqlSessions.open(configuration)));
    }

    /** Takes over an open session. */
    public StoreReader(final SettlementConfiguration configuration, final CqlSession session)
    {
        keyspace = configuration.cqlKeyspace();
        // Wait longer by the time for which the bridge holds rows back, because its position trails by that much.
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
        check.read(this);
    }

    ReadCounter counter()
    {
        return counter;
    }

    @Override
    public boolean scan(final String table, final Consumer<Fields> target)
    {
        return select(table, SimpleStatement.newInstance("SELECT * FROM " + keyspace + "." + table), null, all(target));
    }

    private static Predicate<Fields> all(final Consumer<Fields> target)
    {
        return (row) ->
        {
            target.accept(row);
            return true;
        };
    }

    @Override
    public boolean read(final Table table, final List<KeySlice> slices, final Consumer<Fields> target)
    {
        final Deque<Request> inFlight = new ArrayDeque<>();
        final Iterator<KeySlice> unsent = slices.iterator();
        while (unsent.hasNext() || !inFlight.isEmpty())
        {
            if (unsent.hasNext() && inFlight.size() < MAX_IN_FLIGHT)
            {
                final KeySlice slice = unsent.next();
                final PreparedStatement statement = prepared(table, slice.where(table));
                if (null == statement)
                {
                    return false;
                }
                final Statement<?> query = statement.bind(slice.values(table));
                inFlight.add(new Request(query, send(query, null)));
            }
            else
            {
                final Request oldest = inFlight.remove();
                if (!select(table.cqlName(), oldest.query, oldest.firstPage, all(target)))
                {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public void readBackwards(final Table table, final List<Object> partitionKey, final Predicate<Fields> target)
    {
        final KeySlice slice = new KeySlice(partitionKey, null, null, null);
        final PreparedStatement statement = prepared(
            table, slice.where(table) + " ORDER BY " + table.columns().get(partitionKey.size()) + " DESC");
        if (null != statement)
        {
            select(table.cqlName(), statement.bind(slice.values(table)), null, target);
        }
    }

    /** Returns null if the table or its keyspace does not exist. */
    private PreparedStatement prepared(final Table table, final String clauses)
    {
        return prepared.computeIfAbsent(table.cqlName() + clauses,
            (selection) -> retrier.call("read table " + table.cqlName(), () -> prepare(selection)));
    }

    private PreparedStatement prepare(final String selection)
    {
        try
        {
            return session.prepare("SELECT * FROM " + keyspace + "." + selection);
        }
        catch (final InvalidQueryException ex)
        {
            return null;
        }
    }

    @Override
    public String scanAfter(final Table table, final String token, final long minRows, final Consumer<Fields> target)
    {
        final String tokenOfRow =
            "token(" + String.join(", ", table.columns().subList(0, table.partitionKeyColumns())) + ")";
        final String columns = table.columns().stream().filter((column) ->
            table.indexOf(column) < table.primaryKeyColumns() ||
            column.matches("event_seq|output_sequence|ended_seq|data")).collect(Collectors.joining(", "));
        final String query = "SELECT " + tokenOfRow + " AS " + TOKEN + ", " + columns + " FROM " + keyspace + "." +
            table.cqlName() + (null == token ? "" : " WHERE " + tokenOfRow + " > " + token);
        final long[] rows = {0};
        final String[] lastToken = {token};
        final boolean[] hasMore = {false};
        final boolean exists = select(table.cqlName(), SimpleStatement.newInstance(query), null, (row) ->
        {
            final String rowToken = CellCodec.normalise(row.get(TOKEN)).toString();
            hasMore[0] = rows[0]++ >= minRows && !rowToken.equals(lastToken[0]);
            if (!hasMore[0])
            {
                lastToken[0] = rowToken;
                target.accept(row);
            }
            return !hasMore[0];
        });
        if (!exists)
        {
            throw new UnreadableStoreException("table " + table.cqlName() + " does not exist", null);
        }
        return hasMore[0] ? lastToken[0] : null;
    }

    /**
     * Only a null paging state marks the end: ScyllaDB may send empty pages before it.
     *
     * @param firstPage null unless the query has been sent.
     * @param target returns false to stop.
     * @return false if the table does not exist.
     */
    private boolean select(
        final String table, final Statement<?> query, final CompletionStage<AsyncResultSet> firstPage,
        final Predicate<Fields> target)
    {
        final Iterator<CompletionStage<AsyncResultSet>> sent = Stream.ofNullable(firstPage).iterator();
        ByteBuffer pagingState = null;
        do
        {
            final ByteBuffer from = pagingState;
            final AsyncResultSet page = retrier.call(
                "read table " + table, () -> await(sent.hasNext() ? sent.next() : send(query, from), null == from));
            if (null == page)
            {
                return false;
            }
            counter.add(page.remaining(), Math.max(0, page.getExecutionInfo().getResponseSizeInBytes()));
            final ColumnDefinitions columns = page.getColumnDefinitions();
            final Map<String, Integer> indexes = new HashMap<>();
            for (final Row row : page.currentPage())
            {
                if (!target.test((column) -> cell(row, indexes.computeIfAbsent(column, columns::firstIndexOf))))
                {
                    return true;
                }
            }
            pagingState = page.getExecutionInfo().getPagingState();
        }
        while (null != pagingState);
        return true;
    }

    private static Object cell(final Row row, final int index)
    {
        return index < 0 ? null : row.getObject(index);
    }

    private CompletionStage<AsyncResultSet> send(final Statement<?> query, final ByteBuffer pagingState)
    {
        return session.executeAsync(
            query.setPagingState(pagingState).setPageSize(pageSize).setTimeout(TIMEOUT).setIdempotent(true));
    }

    /** Returns null if the table or its keyspace does not exist. */
    private AsyncResultSet await(final CompletionStage<AsyncResultSet> response, final boolean isFirstPage)
    {
        try
        {
            final AsyncResultSet page = PagedRowReader.await(response);
            pageSize = Math.min(PAGE_SIZE, pageSize + MIN_PAGE_SIZE);
            return page;
        }
        catch (final DriverException ex)
        {
            if (ex instanceof InvalidQueryException && isFirstPage)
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
