package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.cql.PagedRowReader;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletionStage;

/** Iterates over the rows of a query, fetching pages on demand. Not thread-safe. */
final class PagedRowIterator implements Iterator<Row>
{
    private AsyncResultSet page;

    /**
     * Throws the driver's exception if the first page fails, so that the caller can reconnect. Later failures become
     * API errors.
     */
    PagedRowIterator(final CompletionStage<AsyncResultSet> firstPage)
    {
        page = PagedRowReader.await(firstPage);
    }

    @Override
    public boolean hasNext()
    {
        try
        {
            page = PagedRowReader.withRows(page);
            return page.remaining() > 0;
        }
        catch (final DriverException ex)
        {
            throw StoreSession.failure(ex);
        }
    }

    @Override
    public Row next()
    {
        if (!hasNext())
        {
            throw new NoSuchElementException();
        }
        return page.one();
    }

    /** Whether the result has this column, even if it has no rows. */
    boolean hasColumn(final String name)
    {
        return page.getColumnDefinitions().contains(name);
    }

    /** The next row, or null. */
    Row one()
    {
        return hasNext() ? page.one() : null;
    }
}
