package io.lockstep.cql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PagedRowReaderTest
{
    private static final List<Integer> PAGE_SIZES = List.of(0, 0, 2, 0, 3, 0);

    private static AsyncResultSet page(final int index)
    {
        final AtomicInteger remaining = new AtomicInteger(PAGE_SIZES.get(index));
        return (AsyncResultSet)Proxy.newProxyInstance(
            AsyncResultSet.class.getClassLoader(), new Class<?>[]{AsyncResultSet.class}, (proxy, method, args) ->
            switch (method.getName())
            {
                case "remaining" -> remaining.get();
                case "hasMorePages" -> index + 1 < PAGE_SIZES.size();
                case "fetchNextPage" -> CompletableFuture.completedFuture(page(index + 1));
                default ->
                {
                    remaining.decrementAndGet();
                    yield null;
                }
            });
    }

    @Test
    void shouldReadPastEmptyPagesUpToTheLimit()
    {
        assertEquals(5, PagedRowReader.rows(page(0), 100).size());
        assertEquals(3, PagedRowReader.rows(page(0), 3).size());
    }
}
