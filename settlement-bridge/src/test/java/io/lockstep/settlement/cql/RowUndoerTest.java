package io.lockstep.settlement.cql;

import io.lockstep.settlement.ForkedHistory;
import io.lockstep.settlement.RandomTraffic;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("system")
class RowUndoerTest
{
    private static final Set<TableGroup> PLAIN =
        EnumSet.complementOf(EnumSet.of(TableGroup.COMPACT));
    private static final Set<Table> STAMPED =
        Set.of(Table.BALANCES, Table.ACCOUNTS, Table.INSTRUMENTS, Table.FEES, Table.ACCOUNT_STATISTICS, Table.ORDERS,
        Table.ORDERS_BY_CLIENT_ID, Table.TRAILING_STOPS);

    private final Set<Table> restoredTables = EnumSet.noneOf(Table.class);

    private final class Store implements RowUndoer.Target
    {
        private final RowsInMemory rows = new RowsInMemory();
        private WriteTimestamps timestamps = WriteTimestamps.NONE;
        private long writesLeft = Long.MAX_VALUE;
        private long touched;
        private final Set<RowKey> deleted = new HashSet<>();
        private final Set<RowKey> restored = new HashSet<>();

        private Store write(final List<SettlementEvent> events, final int afterSeq, final int lastSeq)
        {
            final RowMapper mapper = new RowMapper(() -> Long.MAX_VALUE / 4_000, rows, KeyRange.ALL, PLAIN, 0);
            final Projection pages = new CompactProjection(() -> Long.MAX_VALUE / 4_000, rows, (seq) -> false, false);
            for (int from = afterSeq; from < lastSeq; from += 70)
            {
                final List<SettlementEvent> batch = events.subList(from, Math.min(lastSeq, from + 70));
                Stream.concat(mapper.map(batch).stream(), pages.map(batch, Instant.MIN).stream())
                    .forEach((row) -> rows.write(new Row(row.table(), timestamps.of(row), row.values())));
            }

            return this;
        }

        private void undo(final Fork fork, final long furthestSeq, final SettlementEvent next)
        {
            final RowUndoer undoer = new RowUndoer(fork, (keys) ->
            {
                final List<Row> found = rows.read(keys);
                touched += found.size();

                return found;
            }, EnumSet.allOf(TableGroup.class));
            final WriteTimestamps.Stamp stamp = undoer.plan(furthestSeq, next, timestamps);
            timestamps = WriteTimestamps.of(Stream.concat(timestamps.stamps().stream(), Stream.of(stamp))
                .map(WriteTimestamps.Stamp::id).collect(Collectors.toSet()));
            undoer.apply(stamp, this);
        }

        @Override
        public void restore(final Row row, final long timestampMicros)
        {
            restoredTables.add(row.table());
            restored.add(row.key());
            delete(row.key(), timestampMicros - 1);
            rows.write(new Row(row.table(), timestampMicros, row.values()));
        }

        @Override
        public void delete(final RowKey key, final long timestampMicros)
        {
            if (writesLeft-- <= 0)
            {
                throw new CancellationException();
            }
            touched++;
            deleted.add(key);
            rows.delete(key, timestampMicros);
        }

        @Override
        public void await()
        {
        }
    }

    private static void assertSameRows(final Store expected, final Store actual, final long forkSeq)
    {
        final Set<RowKey> keys = new HashSet<>(expected.rows.rows().keySet());
        keys.addAll(actual.rows.rows().keySet());
        for (final RowKey key : keys)
        {
            final Row wanted = expected.rows.rows().get(key);
            final Row found = actual.rows.rows().get(key);
            assertNotNull(wanted, () -> "surplus " + key);
            if (null == found && Table.ORDERS_BY_CLIENT_ID == key.table() && UndoPlan.lastSeqOf(wanted) <= forkSeq &&
                actual.deleted.contains(key))
            {
                // The core remembers each closed order of these histories, but only by its last client id.
                final Row order = expected.rows.rows().get(RowKey.of(Table.ORDERS, wanted.get("order_id")));
                assertNotEquals(order.get("client_order_id"), wanted.get("client_order_id"), key::toString);
                continue;
            }
            assertNotNull(found, () -> "missing " + key);
            final boolean isStamped = STAMPED.contains(key.table()) && forkSeq == UndoPlan.lastSeqOf(found) &&
                UndoPlan.lastSeqOf(wanted) < forkSeq;
            key.table().columns().stream()
                .filter((column) -> !isStamped || !List.of("event_seq", "updated_at", "updated_at_ns").contains(column))
                .filter((column) -> null != found.get(column) || !actual.restored.contains(key) ||
                    !List.of("created_at_ns", "prevented_match_id").contains(column))
                .forEach((column) -> assertEquals(wanted.get(column), found.get(column), () -> key + " " + column));
        }
    }

    @Test
    @Tag("slow")
    void shouldLeaveTheRowsOfTheSurvivingHistoryAlsoAfterCrashes()
    {
        final int first = Integer.getInteger("undo.first", 1);
        for (int seed = first; seed < first + Integer.getInteger("undo.seeds", 8); seed++)
        {
            final Random random = new Random(seed);
            final ForkedHistory history =
                ForkedHistory.random(seed, 300 + random.nextInt(900), 30 + random.nextInt(600));
            final int sharedSeq = history.sharedSeq();
            final int storedSeq = history.lost().size() - random.nextInt(10);
            final Store store = new Store().write(history.lost(), 0, storedSeq);
            for (long writes = 1 + random.nextInt(20); true; writes *= 3)
            {
                try
                {
                    store.writesLeft = writes;
                    store.undo(history.fork(), storedSeq, history.next());
                    break;
                }
                catch (final CancellationException ex)
                {
                    assertEquals(1, store.timestamps.stamps().size());
                }
            }
            assertSameRows(new Store().write(history.kept(), 0, sharedSeq), store, sharedSeq);

            // A store node's crash has the sink write shared events again.
            store.write(history.kept(), sharedSeq - random.nextInt(100), history.kept().size());
            assertSameRows(new Store().write(history.kept(), 0, history.kept().size()), store, sharedSeq);
        }
        assertTrue(restoredTables.containsAll(Set.of(Table.BALANCES, Table.ACCOUNTS, Table.INSTRUMENTS, Table.CANDLES,
            Table.TRADE_DAYS, Table.ACCOUNT_STATISTICS, Table.DEPOSITS_AND_WITHDRAWALS, Table.ORDER_UPDATES,
            Table.ORDERS, Table.ORDERS_BY_CLIENT_ID)),
            restoredTables::toString);
    }

    /** The fixture's trade ids jump, as after a restore, so its pages have later buckets. */
    @Test
    void shouldRestoreTheIndexOfBuckets()
    {
        final List<SettlementEvent> events = RandomTraffic.withWindows(5, 3_000).events();
        final int sharedSeq = 2_300;
        final Store shared = new Store().write(events, 0, sharedSeq);
        final Store store = new Store().write(events, 0, events.size());
        final UndoPlan plan = new UndoPlan(store.rows, sharedSeq);
        final PageRestorer pages = new PageRestorer(new Fork(
            SinkPosition.after(events.get(sharedSeq - 1)), 0, Long.MAX_VALUE, null, null, null), store.rows, plan);
        pages.onLost(events.subList(sharedSeq, events.size()));
        pages.finish();

        assertEquals(2, plan.restored.keySet().stream().filter((key) -> Table.PAGE_BUCKETS == key.table()).count());
        plan.restored.forEach((key, row) -> assertArrayEquals(shared.rows.rows().get(key).values(), row.values()));
        plan.deleted.forEach((key) -> assertNull(shared.rows.rows().get(key)));
    }

    @Test
    void shouldChangeNothingIfTheStoreHasEventsThatNoRecordHas()
    {
        final ForkedHistory history = ForkedHistory.random(1, 400, 300);
        final int knownSeq = history.sharedSeq() + 20;
        final Fork fork = history.fork();
        final Store store = new Store().write(history.lost(), 0, history.lost().size());
        store.writesLeft = 0;

        assertThrows(UndoRejectedException.class, () -> store.undo(new Fork(fork.shared(), fork.sharedTimeNs(),
            fork.highestOrderId(), fork.isLost(), history.lost().subList(history.sharedSeq(), knownSeq)::forEach,
            fork.state()), knownSeq, history.next()));
        assertTrue(assertThrows(UndoRejectedException.class, () -> store.undo(fork, history.lost().size(),
            history.lost().get(history.sharedSeq()))).getMessage().contains("is not later than the last lost event"));
    }

    @Test
    void shouldUndoASecondRestoreUnlessItsBackupIsOlderThanTheFirstFork()
    {
        final ForkedHistory first = ForkedHistory.random(2, 600, 200);
        final Store store = new Store().write(first.lost(), 0, first.lost().size());
        store.undo(first.fork(), first.lost().size(), first.next());
        store.write(first.kept(), first.sharedSeq(), first.kept().size());
        final SettlementEvent later = ForkedHistory.random(2, 600, 2_000).next();
        final Fork same = first.fork();
        final Function<Integer, Fork> forkAt = (sharedSeq) -> new Fork(
            SinkPosition.after(first.kept().get(sharedSeq - 1)), same.sharedTimeNs(), same.highestOrderId(), null,
            first.kept().subList(sharedSeq, first.kept().size())::forEach, same.state());

        assertTrue(assertThrows(UndoRejectedException.class,
            () -> store.undo(forkAt.apply(first.sharedSeq() - 100), first.kept().size(), later))
            .getMessage().contains("an earlier undo"));
        store.undo(forkAt.apply(first.sharedSeq()), first.kept().size(), later);

        assertSameRows(new Store().write(first.kept(), 0, first.sharedSeq()), store, first.sharedSeq());
    }

    @Test
    void shouldTouchAFewRowsForEachLostEventAtAnyAge()
    {
        for (final int units : new int[]{1, 10})
        {
            final ForkedHistory history = ForkedHistory.random(3, 500 * units, 400);
            final Store store = new Store().write(history.lost(), 0, history.lost().size());
            final int storedRows = store.rows.rows().size();
            store.undo(history.fork(), history.lost().size(), history.next());
            final int lostCount = history.lost().size() - history.sharedSeq();
            System.out.println(units + " units: " + storedRows + " rows stored, " + lostCount + " lost events, " +
                store.touched + " rows read or written, " + (Long.MAX_VALUE - store.writesLeft) + " written");
            assertTrue(Long.MAX_VALUE - store.writesLeft < 10L * lostCount);
        }
    }
}
