package io.lockstep.settlement.cql;

import io.lockstep.projection.compact.CompactBuilder;
import io.lockstep.projection.compact.CompactKey;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.projection.compact.CompactRow;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.projection.compact.EventKeys;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.SettlementEvent;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Plans the undo of the compact layout's mutable rows. For each row, the pages show the last event before the fork that
 * wrote it. That event's window is then rebuilt from the blocks, which reproduces the row byte for byte.
 */
final class PageRestorer
{
    private final Fork fork;
    private final RowReader store;
    private final UndoPlan plan;
    private final EventKeys keys = new EventKeys();
    private final CompactBuilder lostBuilder;
    /** The first event of the window that is open at the fork. */
    private final long openSeq;
    private final Set<RowKey> changed = new HashSet<>();
    /**
     * By row of an order's update: the report at which the backward search starts. It is later than any report before
     * the fork.
     */
    private final Map<RowKey, Report> reports = new HashMap<>();

    private record Report(long accountId, int instrumentId, long bucket, boolean isMove)
    {
    }

    PageRestorer(final Fork fork, final RowReader store, final UndoPlan plan)
    {
        this.fork = fork;
        this.store = store;
        this.plan = plan;
        lostBuilder = resume(store, fork.sharedSeq());
        openSeq = lostBuilder.windowSeq();
    }

    static CompactBuilder resume(final RowReader store, final long eventSeq)
    {
        final CompactBuilder builder = builder(store);
        if (!builder.resume(eventSeq))
        {
            throw new UndoRejectedException("event_blocks lacks events of the window of event " + eventSeq);
        }

        return builder;
    }

    private static CompactBuilder builder(final RowReader store)
    {
        return new CompactBuilder((prefixes) -> store.read(prefixes.stream().map(CompactProjection::keyOf).toList())
            .stream().map(CompactProjection::read).toList());
    }

    private List<CompactRow> read(final CompactKey prefix)
    {
        return store.read(List.of(CompactProjection.keyOf(prefix))).stream().map(CompactProjection::read).toList();
    }

    /** Returns null if the block is absent. */
    CompactRow block(final long block)
    {
        return read(CompactKey.ofBlock(block)).stream().findFirst().orElse(null);
    }

    /** Returns whether the row is an update of an order that the lost history has placed. */
    static boolean isOfLostOrder(final Row row, final Fork fork)
    {
        return Table.ORDER_UPDATES == row.table() && orderIdOf(row.key()) > fork.highestOrderId();
    }

    private static long orderIdOf(final RowKey update)
    {
        return (Long)update.values().get(1) / 2;
    }

    void onLost(final List<SettlementEvent> events)
    {
        events.forEach((event) -> lostBuilder.add(event.bytes()));
        for (final CompactRow built : lostBuilder.take())
        {
            final Row row = CompactProjection.rowOf(built, Long.MAX_VALUE);
            if (WriteTimestamps.isNumbered(row.table()) && !isOfLostOrder(row, fork) && changed.add(row.key()) &&
                Table.ORDER_UPDATES == row.table())
            {
                keys.wrap(built.events().get(0));
                final int side = keys.orderId(0) == orderIdOf(row.key()) ? 0 : 1;
                reports.put(row.key(), new Report(keys.accountId(side), keys.instrumentId(),
                    CompactLayout.bucketOf(keys.accountSeq(side)), !keys.isTrade()));
            }
        }
    }

    void finish()
    {
        final Set<RowKey> lost = plan.readLost(changed).stream().map(Row::key).collect(Collectors.toSet());
        final NavigableSet<Long> eventSeqs = new TreeSet<>();
        lost.stream().filter(reports::containsKey).collect(Collectors.groupingBy(reports::get))
            .forEach((report, updates) -> findUpdates(report, updates, eventSeqs));
        lost.stream().filter((key) -> Table.PAGE_BUCKETS == key.table()).map(this::findLastPage)
            .filter((eventSeq) -> 0 != eventSeq).forEach(eventSeqs::add);
        rebuildWindows(eventSeqs, lost);
        lost.stream().filter((key) -> !plan.restored.containsKey(key)).forEach(plan.deleted::add);

        final CompactRow last = block(CompactLayout.blockOf(fork.sharedSeq()));
        final CompactBuilder builder = resume(store, fork.sharedSeq() - 1);
        last.events().stream().filter((event) -> keys.wrap(event).eventSeq() == fork.sharedSeq())
            .forEach(builder::add);
        builder.take().stream().filter((row) -> row.key().equals(last.key()))
            .forEach((row) -> plan.restore(CompactProjection.rowOf(row, Long.MAX_VALUE)));
    }

    /** Passes on the events of a partition that belong to a window which had closed before the fork. */
    private void forEachClosed(final CompactKey prefix, final Runnable onKeys)
    {
        read(prefix).forEach((page) -> page.events().stream()
            .filter((event) -> keys.wrap(event).eventSeq() < openSeq).forEach((event) -> onKeys.run()));
    }

    /** Reads the account's reports backwards, no further than to the placement of its oldest order. */
    private void findUpdates(final Report report, final List<RowKey> updates, final Set<Long> eventSeqs)
    {
        final Map<Long, Long> firstBuckets = new HashMap<>();
        for (final RowKey update : updates)
        {
            final long orderId = orderIdOf(update);
            forEachClosed(CompactKey.of(CompactTable.ORDER_PAGES, CompactLayout.bucketOfOrder(orderId)), () ->
            {
                if (keys.isPlacement() && orderId == keys.orderId(0))
                {
                    firstBuckets.merge(orderId, CompactLayout.bucketOf(keys.accountSeq(0)), Math::min);
                }
            });
        }
        for (long bucket = report.bucket; !firstBuckets.isEmpty(); bucket--)
        {
            final Map<Long, Long> found = new HashMap<>();
            forEachClosed(CompactKey.of(CompactTable.ACCOUNT_PAGES, report.accountId, bucket,
                CompactLayout.laneOf(report.instrumentId, bucket, !report.isMove)), () ->
            {
                final boolean isMove = OrderMovedDecoder.TEMPLATE_ID == keys.view().templateId();
                for (int side = 0; side < EventKeys.SIDES && (report.isMove ? isMove : keys.isTrade()); side++)
                {
                    if (firstBuckets.containsKey(keys.orderId(side)))
                    {
                        found.merge(keys.orderId(side), keys.eventSeq(), Math::max);
                    }
                }
            });
            eventSeqs.addAll(found.values());
            final long readBucket = bucket;
            firstBuckets.entrySet().removeIf((it) -> found.containsKey(it.getKey()) || it.getValue() >= readBucket);
        }
    }

    /** Returns the last event of the closed pages that a row of page_buckets stands for, or 0. */
    private long findLastPage(final RowKey key)
    {
        final long[] values = key.values().stream().mapToLong((value) -> (Long)value).toArray();
        final long ownerId = values[0];
        final long lane = values[2];
        final List<Long> buckets = CompactLayout.ALL_ERAS != values[1] ? List.of(values[3]) :
            read(CompactKey.of(CompactTable.PAGE_BUCKETS, ownerId, values[3], lane)).stream()
            .map((row) -> row.key().last()).sorted(Comparator.reverseOrder()).toList();
        final long[] lastSeq = {0};
        for (int i = 0; i < buckets.size() && 0 == lastSeq[0]; i++)
        {
            forEachClosed(CompactLayout.MARKET_LANE == lane ?
                CompactKey.of(CompactTable.MARKET_PAGES, ownerId, buckets.get(i)) :
                CompactKey.of(CompactTable.ACCOUNT_PAGES, ownerId, buckets.get(i), lane),
                () -> lastSeq[0] = Math.max(lastSeq[0], keys.eventSeq()));
        }

        return lastSeq[0];
    }

    private void rebuildWindows(final NavigableSet<Long> eventSeqs, final Set<RowKey> wanted)
    {
        CompactBuilder builder = null;
        for (final long eventSeq : eventSeqs)
        {
            if (null == builder || builder.lastSeq() < eventSeq)
            {
                builder = resume(store, eventSeq);
            }
            while (builder.windowSeq() <= eventSeq)
            {
                addBlock(builder);
                builder.take().stream().map((row) -> CompactProjection.rowOf(row, Long.MAX_VALUE))
                    .filter((row) -> wanted.contains(row.key())).forEach(plan::restore);
            }
        }
    }

    private void addBlock(final CompactBuilder builder)
    {
        final long lastSeq = builder.lastSeq();
        final CompactRow block = block(CompactLayout.blockOf(lastSeq + 1));
        if (null != block)
        {
            block.events().stream()
                .filter((event) -> keys.wrap(event).eventSeq() > lastSeq && keys.eventSeq() <= fork.sharedSeq())
                .forEach(builder::add);
        }
        if (lastSeq == builder.lastSeq())
        {
            throw new UndoRejectedException("event_blocks lacks event " + (lastSeq + 1));
        }
    }
}
