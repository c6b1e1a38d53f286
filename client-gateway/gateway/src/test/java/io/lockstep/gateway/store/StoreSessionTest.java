package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import org.junit.jupiter.api.Test;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class StoreSessionTest
{
    /** A ScyllaDB that was not configured otherwise refuses more. */
    private static final int MAX_KEYS = 100;

    static <T> T proxy(final Class<T> type, final InvocationHandler handler)
    {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, handler));
    }

    private static Row row(final Object key)
    {
        return proxy(Row.class, (any, method, args) -> key);
    }

    static CompletableFuture<AsyncResultSet> page(final List<Row> rows)
    {
        final Deque<Row> left = new ArrayDeque<>(rows);
        return CompletableFuture.completedFuture(proxy(AsyncResultSet.class, (page, called, none) ->
            switch (called.getName())
            {
                case "remaining" -> left.size();
                case "one" -> left.remove();
                default -> false;
            }));
    }

    @Test
    void shouldNameNoMorePartitionsAtOnceThanTheStoreAllows()
    {
        final List<Integer> asked = new ArrayList<>();
        final CqlSession scylla = proxy(CqlSession.class, (session, method, args) ->
        {
            final SimpleStatement query = (SimpleStatement)args[0];
            assertEquals("SELECT id FROM store.things WHERE id IN ?", query.getQuery());
            final List<?> keys = (List<?>)query.getPositionalValues().get(0);
            asked.add(keys.size());
            return page(keys.stream().map(StoreSessionTest::row).toList());
        });
        final List<Long> keys = LongStream.rangeClosed(1, 2 * MAX_KEYS + 1).boxed().toList();
        final StoreSession store = new StoreSession(scylla, "store");
        assertEquals(keys, store.selectAll("id FROM KS.things WHERE id IN ?", keys).stream()
            .map((row) -> row.getLong(0)).toList());
        assertEquals(List.of(MAX_KEYS, MAX_KEYS, 1), asked);
        assertEquals(List.of(), store.selectAll("id FROM KS.things WHERE id IN ?", List.of()));
        assertEquals(3, asked.size());
    }
}
