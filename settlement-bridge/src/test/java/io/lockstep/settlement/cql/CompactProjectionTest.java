package io.lockstep.settlement.cql;

import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CompactProjectionTest
{
    private static final long SEED = Long.getLong("lockstep.seed", 1);
    private static final List<SettlementEvent> EVENTS = HistoryAnswers.spread(
        EventStreamFixture.random(SEED, 2_000).events().stream().map(SettlementEvent::bytes).toList(), SEED);

    private static Projection projection(final RowReader store, final LongPredicate isSkipped)
    {
        return new CompactProjection(System::currentTimeMillis, store, isSkipped, false);
    }

    private static List<String> content(final RowsInMemory store)
    {
        return Stream.of(Table.values()).flatMap((table) -> store.read(List.of(RowKey.of(table))).stream())
            .map((row) -> row.key() + (Table.TRANSFERS == row.table() ?
            Arrays.toString(row.values()) : HexFormat.of().formatHex(CompactProjection.read(row).data())))
            .sorted().toList();
    }

    @Test
    void shouldStoreTheSameRowsWhateverTheBatchesRestartsAndRewrites()
    {
        final RowsInMemory once = new RowsInMemory();
        projection(once, (eventSeq) -> false).map(EVENTS, Instant.MIN).forEach(once::write);

        final Random random = new Random(SEED);
        final RowsInMemory store = new RowsInMemory();
        Projection projection = projection(store, (eventSeq) -> false);
        int from = 0;
        while (from < EVENTS.size())
        {
            if (0 == random.nextInt(3))
            {
                projection = projection(store, (eventSeq) -> false);
                from = Math.max(0, from - random.nextInt(2) * random.nextInt(150));
            }
            final int until = Math.min(EVENTS.size(), from + 1 + random.nextInt(100));
            projection.map(EVENTS.subList(from, until), Instant.MIN).forEach(store::write);
            from = until;
        }
        // A rewrite that ends within a block must not shorten it.
        projection(store, (eventSeq) -> false).map(EVENTS.subList(0, 200), Instant.MIN).forEach(store::write);

        assertEquals(content(once), content(store), "seed " + SEED);
    }

    @Test
    void shouldResumeAfterSkippedEventsButNotAfterLostOnes()
    {
        final RowsInMemory store = new RowsInMemory();
        projection(store, (eventSeq) -> false).map(EVENTS.subList(0, 255), Instant.MIN).forEach(store::write);
        final List<SettlementEvent> rest = EVENTS.subList(257, 400);

        assertTrue(assertThrows(SinkHaltedException.class, () -> projection(store, (eventSeq) -> false)
            .map(rest, Instant.MIN)).getMessage().startsWith("event_blocks lacks events"));
        assertFalse(projection(store, (eventSeq) -> eventSeq > 255).map(rest, Instant.MIN).isEmpty());
    }

    @Test
    void shouldNotBeCompleteWhileItHoldsBalances()
    {
        final Projection held = new HeldBalances((batch, wholeAfter) -> List.of(), KeyRange.ALL, 3_600_000);
        final SettlementEvent last = EVENTS.getLast();
        final RowsInMemory store = new RowsInMemory();
        for (final List<SettlementEvent> batch : List.of(EVENTS.subList(0, 500), EVENTS.subList(500, EVENTS.size())))
        {
            held.map(batch, Instant.MIN);
            held.release(false).forEach(store::write);
        }
        assertNull(held.complete(last));
        held.release(true).forEach(store::write);
        assertEquals(last, held.complete(last));

        final RowsInMemory atOnce = new RowsInMemory();
        new TradeRowBuilder(System::currentTimeMillis, KeyRange.ALL).map(EVENTS).forEach(atOnce::write);
        atOnce.drop(Table.SETTLED_TRADES);
        assertEquals(atOnce.lines(), store.lines());
    }

    @ParameterizedTest
    @CsvSource({"cql.ranges,2", "cql.retention.money.days,30"})
    void shouldRejectASettingThatTheLayoutCannotKeep(final String key, final String value)
    {
        assertTrue(assertThrows(ConfigurationException.class, () -> TestConfiguration.with(
            "cql.layout", "compact", key, value)).getMessage().startsWith(key + ": "));
    }
}
