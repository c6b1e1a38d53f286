package io.lockstep.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Reads every page of a query. ScyllaDB may send an empty page that has a successor, and the driver's synchronous
 * {@code ResultSet} takes that for the end, so no SELECT may use {@code session.execute}. All methods block, and throw
 * the driver's own exceptions.
 */
public final class PagedRowReader
{
    private PagedRowReader()
    {
    }

    /** Returns the first row, or null if every page is empty. */
    public static Row one(final CqlSession session, final Statement<?> query)
    {
        return one(session.executeAsync(query));
    }

    public static Row one(final CompletionStage<AsyncResultSet> firstPage)
    {
        return withRows(await(firstPage)).one();
    }

    /** Returns this page or the first later one that has unread rows, or else the last page. */
    public static AsyncResultSet withRows(final AsyncResultSet current)
    {
        AsyncResultSet page = current;
        while (0 == page.remaining() && page.hasMorePages())
        {
            page = await(page.fetchNextPage());
        }
        return page;
    }

    /** Returns at most this many rows, and fetches no page beyond them. */
    public static List<Row> rows(final AsyncResultSet first, final long maxRows)
    {
        final List<Row> rows = new ArrayList<>();
        AsyncResultSet page = first;
        while (rows.size() < maxRows)
        {
            page = withRows(page);
            if (0 == page.remaining())
            {
                break;
            }
            rows.add(page.one());
        }
        return rows;
    }

    /** Returns the rows of all pages. Use this only for small results. */
    public static List<Row> all(final CqlSession session, final Statement<?> query)
    {
        final List<Row> rows = new ArrayList<>();
        forEach(session.executeAsync(query), rows::add);
        return rows;
    }

    /** Passes each row of each page to the consumer, on the calling thread. */
    public static void forEach(final CompletionStage<AsyncResultSet> firstPage, final Consumer<Row> consumer)
    {
        AsyncResultSet page = await(firstPage);
        page.currentPage().forEach(consumer);
        while (page.hasMorePages())
        {
            page = await(page.fetchNextPage());
            page.currentPage().forEach(consumer);
        }
    }

    /** Awaits a single page, for callers that retry by paging state. An empty page may still have a successor. */
    public static AsyncResultSet await(final CompletionStage<AsyncResultSet> page)
    {
        try
        {
            return page.toCompletableFuture().join();
        }
        catch (final CompletionException ex)
        {
            // The copy has this thread's stack trace.
            throw ex.getCause() instanceof DriverException cause ? cause.copy() : ex;
        }
    }
}
