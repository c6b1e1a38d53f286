package io.lockstep.settlement.cql;

import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

class UnsyncedRowCacheTest
{
    private static final int BATCH_EVENTS = 20;

    private final List<SettlementEvent> events = EventStreamFixture.random(5, 2_000).events();

    /** The store loses every row at once, and each batch has a mapper that remembers nothing. */
    private List<String> writtenRows(final boolean isSynced)
    {
        final RowsInMemory written = new RowsInMemory();
        final UnsyncedRowCache cache = new UnsyncedRowCache(RowReader.NONE);
        for (int i = 0; i < events.size(); i += BATCH_EVENTS)
        {
            final List<SettlementEvent> batch = events.subList(i, Math.min(i + BATCH_EVENTS, events.size()));
            final List<Row> rows = new RowMapper(System::currentTimeMillis, cache, KeyRange.ALL).map(batch);
            cache.onWrite(rows);
            rows.forEach(written::write);
            cache.onSynced(isSynced ? batch.getLast().eventSeq() : 0);
        }
        return written.lines();
    }

    private List<String> expectedRows()
    {
        final RowsInMemory expected = new RowsInMemory();
        new RowMapper().map(events).forEach(expected::write);
        return expected.lines();
    }

    @Test
    void shouldSupplyEveryRowThatIsReadBack()
    {
        assertEquals(expectedRows(), writtenRows(false));
    }

    @Test
    void shouldForgetWhatTheStoreHasSynced()
    {
        assertNotEquals(expectedRows(), writtenRows(true));
    }
}
