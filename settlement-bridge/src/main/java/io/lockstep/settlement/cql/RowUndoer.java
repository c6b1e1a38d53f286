package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.compact.CompactKey;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.sbe.event.ClosureChangedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.SettlementEvent;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Removes a lost history from the rows. The store must have all events up to the fork. The amount of work depends on
 * the lost events and on the rows that they have changed.
 * <p>
 * {@link #plan} only reads. {@link #apply} may be interrupted anywhere, and a new instance then finishes the undo. That
 * works because a plan uses only rows from before the fork and rows that are not undone yet. Single-threaded.
 */
final class RowUndoer
{
    private static final int BATCH_EVENTS = 1_000;

    /** Takes the undo's writes, in any order between two calls of {@link #await}. */
    interface Target
    {
        /** Replaces the whole row, so a null clears its cell. */
        void restore(Row row, long timestampMicros);

        void delete(RowKey key, long timestampMicros);

        void await();
    }

    private final Fork fork;
    private final RowReader store;
    private final Set<TableGroup> groups;
    private final UndoPlan plan;
    private final EventView view = new EventView();
    private Mark lastLost;
    private long lastTradeId;
    private long firstTradeId;

    /** @param groups those that the store has. */
    RowUndoer(final Fork fork, final RowReader store, final Set<TableGroup> groups)
    {
        this.fork = fork;
        this.store = store;
        this.groups = groups;
        plan = new UndoPlan(store, fork.sharedSeq());
    }

    /**
     * @param furthestSeq the highest event of the store's progress.
     * @param next the cluster's first event after the fork.
     * @throws UndoRejectedException if the store has rows of events beyond the known lost ones.
     */
    WriteTimestamps.Stamp plan(final long furthestSeq, final SettlementEvent next, final WriteTimestamps timestamps)
    {
        if (timestamps.stamps().stream().anyMatch((earlier) -> earlier.sharedSeq() > fork.sharedSeq()))
        {
            // That undo stamped rows with its own fork's eventSeq, and the lost events do not identify those rows.
            throw new UndoRejectedException("an earlier undo has restored rows as of a later event than this fork");
        }
        final StateRestorer state = new StateRestorer(fork, plan);
        final StatisticsRestorer statistics = new StatisticsRestorer(store, plan, fork.sharedSeq());
        final Optional<PageRestorer> pages =
            groups.contains(TableGroup.COMPACT) ? Optional.of(new PageRestorer(fork, store, plan)) : Optional.empty();
        final OrderRestorer orders = new OrderRestorer(fork, store, plan);
        final RowMapper history = mapper(EnumSet.of(TableGroup.RECORDS, TableGroup.ORDERS));
        final Set<RowKey> buckets = new HashSet<>();
        final boolean isClosure = ClosureChangedDecoder.TEMPLATE_ID == view.wrap(next.buffer(), 0).templateId();
        lastTradeId = isClosure ? view.closure().lastTradeId() : 0;
        forEachLost((batch) ->
        {
            batch.forEach(this::noteLost);
            state.onLost(batch);
            statistics.onLost(batch);
            pages.ifPresent((it) -> it.onLost(batch));
            final List<Row> rows = history.map(batch);
            orders.onLost(groups.contains(TableGroup.ORDERS) ? batch : List.of(), rows);
            rows.stream().filter(this::isBucketOfFork).forEach((row) -> buckets.add(row.key()));
        });
        requireKnown(furthestSeq);

        final Instant forkTime = RowBatch.timeOf(fork.sharedTimeNs());
        state.finish(forkTime);
        statistics.finish(forkTime, firstTradeId);
        pages.ifPresent(PageRestorer::finish);
        orders.finish();
        buckets.stream().filter(this::hasNoSharedRow).forEach(plan.deleted::add);

        // Rows are written before their progress row, so look for rows just beyond the last known lost event.
        plan.readLost(List.of(RowKey.of(Table.SETTLED_TRADES, lastTradeId + 1)));
        pages.ifPresent((it) -> plan.readLost(
            List.of(CompactProjection.keyOf(CompactKey.ofBlock(CompactLayout.blockOf(lastLost.eventSeq() + 1))))));
        requireKnown(plan.newestSeq());

        final WriteTimestamps.Stamp stamp = timestamps.next(fork.sharedSeq(), lastLost);
        if (TimeUnit.NANOSECONDS.toMicros(Mark.after(next).timeNs()) <= stamp.floorMicros())
        {
            throw new UndoRejectedException("the cluster's event " + next.eventSeq() +
                " is not later than the last lost event, so tombstones would shadow its rows");
        }

        return stamp;
    }

    private void noteLost(final SettlementEvent event)
    {
        lastLost = Mark.after(event);
        if (TradeDecoder.TEMPLATE_ID == view.wrap(event.buffer(), 0).templateId())
        {
            lastTradeId = view.trade().tradeId();
            firstTradeId = 0 == firstTradeId ? lastTradeId : firstTradeId;
        }
    }

    private void requireKnown(final long eventSeq)
    {
        if (null == lastLost || eventSeq > lastLost.eventSeq())
        {
            throw new UndoRejectedException("the store has rows up to event " + eventSeq + ", but no record has " +
                "the bytes of event " + (null == lastLost ? fork.sharedSeq() + 1 : lastLost.eventSeq() + 1));
        }
    }

    private RowMapper mapper(final Set<TableGroup> wanted)
    {
        wanted.retainAll(groups);

        return new RowMapper(System::currentTimeMillis, store, KeyRange.ALL, wanted, 0);
    }

    private void forEachLost(final Consumer<List<SettlementEvent>> handler)
    {
        final List<SettlementEvent> batch = new ArrayList<>();
        fork.lostEvents().accept((event) ->
        {
            batch.add(event);
            if (BATCH_EVENTS == batch.size())
            {
                handler.accept(batch);
                batch.clear();
            }
        });
        if (!batch.isEmpty())
        {
            handler.accept(batch);
        }
    }

    /**
     * Whether a filled_buckets row names the bucket that contains the fork. market_trades is bucketed by trade id, and
     * the tables of the group RECORDS by eventSeq.
     */
    private boolean isBucketOfFork(final Row row)
    {
        if (Table.FILLED_BUCKETS != row.table() || Table.ORDER_HISTORY.cqlName().equals(row.get("of_table")))
        {
            return false;
        }
        final long id = Table.MARKET_TRADES.cqlName().equals(row.get("of_table")) ? firstTradeId : fork.sharedSeq();
        return UndoPlan.number(row, "bucket") == id / RowMapper.ROWS_PER_BUCKET;
    }

    private boolean hasNoSharedRow(final RowKey bucket)
    {
        final List<Object> values = bucket.values();
        final Table table = Table.valueOf(((String)values.get(0)).toUpperCase(Locale.ROOT));
        final Object owner = Table.MARKET_TRADES == table ? (Object)((Long)values.get(1)).intValue() : values.get(1);
        return store.read(List.of(RowKey.of(table, owner, values.get(3)))).stream()
            .allMatch((row) -> UndoPlan.lastSeqOf(row) > fork.sharedSeq());
    }

    void apply(final WriteTimestamps.Stamp stamp, final Target target)
    {
        final Consumer<RowKey> delete = (key) -> target.delete(key, stamp.undoMicros(key.table()));
        plan.restored.values().forEach((row) -> target.restore(row, stamp.undoMicros(row.table())));
        plan.deleted.forEach(delete);
        target.await();

        // Delete client_ids rows last: the keys of a copy are derived from the rows that were copied.
        final NavigableMap<Long, List<RowKey>> clientIds = new TreeMap<>();
        final RowMapper rows = mapper(EnumSet.complementOf(EnumSet.of(TableGroup.COMPACT)));
        final Projection pages = new CompactProjection(System::currentTimeMillis, store, (eventSeq) -> false, false);
        forEachLost((batch) ->
        {
            final List<Row> all = new ArrayList<>(rows.map(batch));
            all.addAll(groups.contains(TableGroup.COMPACT) ? pages.map(batch, Instant.MIN) : List.of());
            // Delete only rows that a lost event wrote. If the store lacks the lost order, the row still names an
            // earlier one.
            plan.readLost(all.stream().filter((row) -> Table.ORDERS_BY_CLIENT_ID == row.table()).map(Row::key).toList())
                .forEach((row) -> delete.accept(row.key()));
            for (final Row row : all.stream().filter(this::isWhollyLost).toList())
            {
                if (Table.CLIENT_IDS == row.table())
                {
                    clientIds.computeIfAbsent((Long)row.get("level"), (level) -> new ArrayList<>()).add(row.key());
                }
                else
                {
                    delete.accept(row.key());
                }
            }
            target.await();
        });
        for (final List<RowKey> level : clientIds.descendingMap().values())
        {
            level.forEach(delete);
            target.await();
        }
    }

    /** Whether the row can simply be deleted. All other rows are handled by the plan. */
    private boolean isWhollyLost(final Row row)
    {
        return switch (row.table())
        {
            case EVENT_BLOCKS -> !plan.restored.containsKey(row.key());
            case FILLED_BUCKETS -> !isBucketOfFork(row);
            case ORDERS, TRAILING_STOPS -> OrderRestorer.isOfLostOrder(row, fork);
            case ORDER_UPDATES -> PageRestorer.isOfLostOrder(row, fork);
            default -> !WriteTimestamps.isNumbered(row.table());
        };
    }
}
