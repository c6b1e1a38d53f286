package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.compact.CompactKey;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.projection.compact.CompactRow;
import io.lockstep.sbe.event.ClosureChangedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.concurrent.UnsafeBuffer;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Takes a lost history out of the rows of the compact layout. The store must have all events up to the fork. The work
 * depends on the lost events and on the rows that they have changed.
 * <p>
 * {@link #plan} only reads. {@link #apply} may stop anywhere: a new instance then finishes the undo, because plans rest
 * on shared rows and on rows that are not undone yet. Single-threaded.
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
    private Instant forkTime;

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
     * @throws UndoRejectedException if the store has more than the known lost events.
     */
    WriteTimestamps.Stamp plan(final long furthestSeq, final SettlementEvent next, final WriteTimestamps timestamps)
    {
        final StateRestorer state = new StateRestorer(fork, plan);
        final StatisticsRestorer statistics = new StatisticsRestorer(store, plan, fork.sharedSeq());
        final PageRestorer pages = new PageRestorer(fork, store, plan);
        final RowMapper records = mapper(EnumSet.of(TableGroup.RECORDS));
        final Set<RowKey> buckets = new HashSet<>();
        final boolean isClosure = ClosureChangedDecoder.TEMPLATE_ID == view.wrap(next.buffer(), 0).templateId();
        lastTradeId = isClosure ? view.closure().lastTradeId() : 0;
        forEachLost((batch) ->
        {
            batch.forEach(this::noteLost);
            state.onLost(batch);
            statistics.onLost(batch);
            pages.onLost(batch);
            records.map(batch).stream().filter(this::isBucketOfFork).forEach((row) -> buckets.add(row.key()));
        });
        requireKnown(furthestSeq);

        final List<SettlementEvent> last = shared(pages.block(CompactLayout.blockOf(fork.sharedSeq())));
        forkTime = RowBatch.timeOfLast(last);
        if (statistics.needsLastMinute())
        {
            readLastMinute(pages, statistics);
        }
        state.finish(forkTime);
        statistics.finish(forkTime);
        pages.finish();
        buckets.stream().filter(this::hasNoSharedRow).forEach(plan.deleted::add);

        // Rows are written before the progress that covers them.
        plan.readLost(List.of(RowKey.of(Table.SETTLED_TRADES, lastTradeId + 1),
            CompactProjection.keyOf(CompactKey.ofBlock(CompactLayout.blockOf(lastLost.eventSeq() + 1)))));
        requireKnown(plan.newestSeq());

        final WriteTimestamps.Stamp stamp = timestamps.next(fork.sharedSeq(), lastLost);
        if (TimeUnit.NANOSECONDS.toMicros(Mark.after(next).timeNs()) <= stamp.floorMicros())
        {
            throw new UndoRejectedException("the cluster's event " + next.eventSeq() +
                " is not later than the last lost event, so tombstones would shadow its rows");
        }

        return stamp;
    }

    Instant forkTime()
    {
        return forkTime;
    }

    private void noteLost(final SettlementEvent event)
    {
        lastLost = Mark.after(event);
        if (TradeDecoder.TEMPLATE_ID == view.wrap(event.buffer(), 0).templateId())
        {
            lastTradeId = view.trade().tradeId();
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

    private List<SettlementEvent> shared(final CompactRow block)
    {
        return block.events().stream().map((bytes) ->
            new SettlementEvent(view.wrap(new UnsafeBuffer(bytes), 0).header().eventSeq(), 0, 0, 0, bytes))
            .filter((event) -> event.eventSeq() <= fork.sharedSeq()).toList();
    }

    /** A missing block ends the search. The candles' count of trades then shows whether it mattered. */
    private void readLastMinute(final PageRestorer pages, final StatisticsRestorer statistics)
    {
        final Instant begin = forkTime.truncatedTo(ChronoUnit.MINUTES);
        final long lastBlock = CompactLayout.blockOf(fork.sharedSeq());
        long first = lastBlock;
        CompactRow block = pages.block(first);
        while (!RowBatch.timeOf(block.timeNs()).isBefore(begin) && null != (block = pages.block(first - 1)))
        {
            first--;
        }
        for (long number = first; number <= lastBlock; number++)
        {
            statistics.onLastMinute(shared(pages.block(number)).stream()
                .filter((event) -> !RowBatch.timeOf(Mark.after(event).timeNs()).isBefore(begin)).toList());
        }
    }

    /** The buckets of the group records count events. */
    private boolean isBucketOfFork(final Row row)
    {
        return Table.FILLED_BUCKETS == row.table() &&
            UndoPlan.number(row, "bucket") == fork.sharedSeq() / RowMapper.ROWS_PER_BUCKET;
    }

    private boolean hasNoSharedRow(final RowKey bucket)
    {
        final List<Object> values = bucket.values();
        final Table table = Table.valueOf(((String)values.get(0)).toUpperCase(Locale.ROOT));

        return store.read(List.of(RowKey.of(table, values.get(1), values.get(3)))).stream()
            .allMatch((row) -> UndoPlan.lastSeqOf(row) > fork.sharedSeq());
    }

    void apply(final WriteTimestamps.Stamp stamp, final Target target)
    {
        final Consumer<RowKey> delete = (key) -> target.delete(key, stamp.undoMicros(key.table()));
        plan.restored.values().forEach((row) -> target.restore(row, stamp.undoMicros(row.table())));
        plan.deleted.forEach(delete);
        target.await();

        // The keys of a copy of client ids follow from the rows that were copied, so those are deleted later.
        final NavigableMap<Long, List<RowKey>> clientIds = new TreeMap<>();
        final RowMapper rows = mapper(EnumSet.complementOf(EnumSet.of(TableGroup.COMPACT)));
        final Projection pages = new CompactProjection(System::currentTimeMillis, store, (eventSeq) -> false, false);
        forEachLost((batch) ->
        {
            for (final Row row : Stream.concat(rows.map(batch).stream(), pages.map(batch, Instant.MIN).stream())
                .filter(this::isWhollyLost).toList())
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

    /** The plan has the other rows. */
    private boolean isWhollyLost(final Row row)
    {
        return switch (row.table())
        {
            case EVENT_BLOCKS -> !plan.restored.containsKey(row.key());
            case FILLED_BUCKETS -> !isBucketOfFork(row);
            case ORDER_UPDATES -> PageRestorer.isOfLostOrder(row, fork);
            default -> !WriteTimestamps.isNumbered(row.table());
        };
    }
}
