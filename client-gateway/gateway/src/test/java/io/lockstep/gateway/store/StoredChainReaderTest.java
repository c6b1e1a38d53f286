package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.ColumnDefinitions;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.sbe.order.OrderField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import static io.lockstep.gateway.store.StoreSessionTest.page;
import static io.lockstep.gateway.store.StoreSessionTest.proxy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Order n is accepted by event n in millisecond n, which also closes the order before it. */
class StoredChainReaderTest
{
    private static final long LAST_ID = 1_000;
    private static final long BUSY = -1;

    private final StoredChainReader reader = new StoredChainReader(new StoreSession(
        proxy(CqlSession.class, (session, method, args) -> page(select((SimpleStatement)args[0]))), "store"));
    private boolean isIceberg;
    private long chainLength = LAST_ID;
    private int reads;

    @ParameterizedTest
    @CsvSource({"false, 1000, 11", "true, 1000, 250", "false, 300, 4", "true, 300, 75"})
    void shouldBoundTheReadsOfAQueryAndContinueWithTheNext(
        final boolean isIceberg, final long chainLength, final int maxQueries)
    {
        this.isIceberg = isIceberg;
        this.chainLength = chainLength;
        long lastId = BUSY;
        for (int i = 0; i < maxQueries && BUSY == lastId; i++)
        {
            lastId = query(1);
            assertTrue(reads <= StoredChainReader.MAX_READS, reads + " reads");
        }
        assertEquals(chainLength, lastId);

        assertEquals(chainLength, query(1));
        assertEquals(1, reads);
        assertEquals(2, query(2));
    }

    @Test
    void shouldForgetTheChainThatWasQueriedLongestAgo()
    {
        chainLength = 3;
        query(1);
        LongStream.rangeClosed(LAST_ID + 1, LAST_ID + StoredChainReader.MAX_CHAINS).forEach(this::query);

        assertEquals(3, query(1));
        assertEquals(4, reads);
    }

    @Test
    void shouldBeginAgainIfTheRememberedOrderIsNoLongerOfTheChain()
    {
        chainLength = 5;
        assertEquals(5, query(1));
        chainLength = 3;
        assertEquals(3, query(1));
    }

    private long query(final long orderId)
    {
        reads = 0;
        try
        {
            return reader.lastOrderId(orderId, new QueryTimeout(() -> 0));
        }
        catch (final ApiException ex)
        {
            assertEquals(-1001, ex.code());
            return BUSY;
        }
    }

    private List<Row> select(final SimpleStatement statement)
    {
        reads++;
        final List<Object> values = statement.getPositionalValues();
        if (statement.getQuery().contains("store.orders "))
        {
            return List.of(order((Long)values.get(0)));
        }
        if (values.get(2) instanceof List<?> numbers)
        {
            return numbers.stream().map(Long.class::cast).filter((number) -> number <= LAST_ID)
                .map((number) -> row(Map.of(0, number, 1, Instant.ofEpochMilli(number)))).toList();
        }
        return List.of(
            row(Map.of("order_id", values.get(2), "event_seq", Long.MAX_VALUE, "event_type", "ACCEPTED")));
    }

    private Row order(final long id)
    {
        final Map<Object, Object> columns = new HashMap<>(Map.of(
            "order_id", id, "user_id", 1L, "event_seq", id + 1, "order_type", "LIMIT",
            "updated_at", Instant.ofEpochMilli(id + 1), "close_reason", LAST_ID == id ? "FILLED" : "REPLACED"));
        columns.put("replaced_by_order_id", isIceberg ? null : id + 1);
        columns.put(OrderField.CHAIN_ORDER_ID.column, id > 1 && id <= chainLength ? 1L : null);
        return row(columns);
    }

    private static Row row(final Map<?, ?> columns)
    {
        return proxy(Row.class, (row, method, args) ->
            switch (method.getName())
            {
                case "getColumnDefinitions" -> proxy(ColumnDefinitions.class, (all, contains, name) -> true);
                case "isNull" -> null == columns.get(args[0]);
                default -> columns.get(args[0]);
            });
    }
}
