package io.lockstep.gateway.store;

import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.projection.compact.CompactKey;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.projection.compact.CompactRow;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.projection.compact.EventKeys;
import org.agrona.collections.MutableLong;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Scans the events of the compact layout as of one position: the pages of closed windows, and the blocks of the open
 * one. An instance serves one query.
 */
final class PageScanner
{
    private static final int PAGES_PER_REQUEST = 24;
    private static final long MS_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long US_NS = TimeUnit.MICROSECONDS.toNanos(1);

    private final PageStore pages;
    private final OpenWindowCache cache;
    private final long lastSeq;
    private final long windowSeq;
    private final EventKeys keys = new EventKeys();
    private List<OpenWindowCache.Entry> openWindow;

    enum Reports
    {
        FILLS, ORDERS, ALL
    }

    /** @param lastSeq the event up to which the layout is complete. */
    PageScanner(final PageStore pages, final OpenWindowCache cache, final long lastSeq)
    {
        this.pages = pages;
        this.cache = cache;
        this.lastSeq = lastSeq;
        this.windowSeq = OpenWindowCache.windowSeq(pages, lastSeq);
    }

    /** The wide tables keep microseconds of most times, and both layouts must give the same answers. */
    static long storedNs(final long timeNs)
    {
        return timeNs - timeNs % US_NS;
    }

    PageStore pages()
    {
        return pages;
    }

    /** The first event of the open window. Pages from there on may be incomplete, and must be ignored. */
    long windowSeq()
    {
        return windowSeq;
    }

    List<byte[]> openWindow(final Predicate<OpenWindowCache.Entry> filter)
    {
        if (null == openWindow)
        {
            openWindow = cache.events(pages, windowSeq, lastSeq);
        }
        return openWindow.stream().filter(filter).map(OpenWindowCache.Entry::event).toList();
    }

    /**
     * Iterates over an account's reports in the query's market and direction. The range of time is inclusive, and is
     * widened to whole milliseconds.
     *
     * @param neededSeq later events may be left out.
     */
    Iterator<byte[]> reports(
        final long accountId,
        final HistoryQuery query,
        final Reports wanted,
        final long startNs,
        final long endNs,
        final long neededSeq)
    {
        final Scan scan = new Scan(accountId, query.instrumentId(), wanted, query.isOldestFirst(),
            Math.max(0, startNs) / MS_NS * MS_NS, Math.min(endNs / MS_NS + 1, Long.MAX_VALUE / MS_NS) * MS_NS - 1);
        final List<Supplier<Iterator<byte[]>>> parts = List.of(
            () -> firstBucket(scan), () -> laterBuckets(scan), () -> openWindow(neededSeq, scan.isAscending,
            (entry) -> (accountId == entry.accountId() || accountId == entry.otherAccountId()) &&
            scan.has(entry.isTrade())));

        return once(scan.isAscending, Iterators.filter(
            Iterators.flatMap(Iterators.inOrder(parts, scan.isAscending), Supplier::get),
            (event) -> scan.has(keys.wrap(event))));
    }

    private record Scan(long accountId, int instrumentId, Reports wanted, boolean isAscending, long startNs, long endNs)
    {
        private boolean has(final EventKeys event)
        {
            return event.isReportTo(accountId) && event.timeNs() >= startNs && event.timeNs() <= endNs &&
                (isEverywhere() || instrumentId == event.instrumentId()) && has(event.isTrade());
        }

        private boolean has(final boolean isFill)
        {
            return (isFill ? Reports.ORDERS : Reports.FILLS) != wanted;
        }

        private boolean isEverywhere()
        {
            return HistoryQuery.EVERYWHERE == instrumentId;
        }
    }

    private Iterator<byte[]> firstBucket(final Scan scan)
    {
        final List<Long> lanes = scan.isEverywhere() ?
            pages.distinct(CompactKey.of(CompactTable.ACCOUNT_PAGES, scan.accountId, 0)) :
            List.of((long)scan.instrumentId);
        return merged(scan, lanes.stream().map((lane) -> lane(scan, 0, lane, lanes.size())).toList());
    }

    private Iterator<byte[]> laterBuckets(final Scan scan)
    {
        final List<Long> lanes = (scan.isEverywhere() ?
            pages.distinct(CompactKey.of(CompactTable.PAGE_BUCKETS, scan.accountId, CompactLayout.ALL_ERAS)).stream() :
            Stream.of((long)scan.instrumentId, (long)-scan.instrumentId))
            .filter((lane) -> CompactLayout.MARKET_LANE != lane && scan.has(lane < 0)).toList();
        return merged(scan, lanes.stream().map((lane) -> Iterators.flatMap(
            pages.bucketsWithin(scan.accountId, lane, scan.startNs, scan.endNs, scan.isAscending),
            (bucket) -> lane(scan, bucket, lane, lanes.size()))).toList());
    }

    private Iterator<byte[]> merged(final Scan scan, final List<Iterator<byte[]>> lanes)
    {
        return Iterators.merge(lanes, (event) -> scan.isAscending ? seqOf(event) : -seqOf(event));
    }

    private Iterator<byte[]> lane(final Scan scan, final long bucket, final long lane, final int laneCount)
    {
        return eventsOf(scan.isAscending, pages.range(
            CompactKey.of(CompactTable.ACCOUNT_PAGES, scan.accountId, bucket, lane),
            CompactLayout.intervalStartNs(scan.startNs), scan.endNs, scan.isAscending,
            Math.max(2, PAGES_PER_REQUEST / laneCount)));
    }

    /** Iterates over a market's trades in an inclusive range of ids. */
    Iterator<byte[]> trades(
        final int instrumentId, final long firstId, final long lastId, final boolean isAscending, final long neededSeq)
    {
        final long firstBucket = CompactLayout.bucketOf(Math.max(0, firstId));
        final long lastBucket = CompactLayout.bucketOf(lastId);
        final List<Supplier<Iterator<byte[]>>> parts = List.of(
            () -> 0 == firstBucket ?
            trades(instrumentId, 0, firstId, lastId, isAscending) : Collections.emptyIterator(),
            () -> Iterators.flatMap(
            Iterators.flatMap(
            listed(instrumentId, CompactLayout.ALL_ERAS, CompactLayout.eraOf(firstBucket),
            CompactLayout.eraOf(lastBucket), isAscending),
            (era) -> listed(instrumentId, era, firstBucket, lastBucket, isAscending)),
            (bucket) -> trades(instrumentId, bucket, firstId, lastId, isAscending)),
            () -> openWindow(
            neededSeq, isAscending, (entry) -> entry.isTrade() && instrumentId == entry.instrumentId()));

        return once(isAscending, Iterators.filter(
            Iterators.flatMap(Iterators.inOrder(parts, isAscending), Supplier::get),
            (event) -> keys.wrap(event).isTrade() && instrumentId == keys.instrumentId() &&
            keys.view().trade().tradeId() >= firstId && keys.view().trade().tradeId() <= lastId));
    }

    private Iterator<Long> listed(
        final int instrumentId, final long era, final long from, final long to, final boolean isAscending)
    {
        return Iterators.map(pages.range(
            CompactKey.of(CompactTable.PAGE_BUCKETS, instrumentId, era, CompactLayout.MARKET_LANE),
            from, to, isAscending, PAGES_PER_REQUEST), (row) -> row.key().last());
    }

    private Iterator<byte[]> trades(
        final int instrumentId, final long bucket, final long firstId, final long lastId, final boolean isAscending)
    {
        final CompactKey partition = CompactKey.of(CompactTable.MARKET_PAGES, instrumentId, bucket);
        final Iterator<CompactRow> straddling = pages.range(partition, 0, firstId, false, 1);
        final long fromId = straddling.hasNext() ? straddling.next().key().last() : firstId;
        return eventsOf(isAscending, pages.range(partition, fromId, lastId, isAscending, PAGES_PER_REQUEST / 4));
    }

    private Iterator<byte[]> eventsOf(final boolean isAscending, final Iterator<CompactRow> rows)
    {
        return Iterators.filter(
            Iterators.flatMap(rows, (row) -> Iterators.inOrder(row.events(), isAscending)),
            (event) -> seqOf(event) < windowSeq);
    }

    private Iterator<byte[]> openWindow(
        final long neededSeq, final boolean isAscending, final Predicate<OpenWindowCache.Entry> filter)
    {
        return Iterators.inOrder(neededSeq < windowSeq ? List.of() : openWindow(filter), isAscending);
    }

    /**
     * Removes duplicate events. Pages can overlap if a skipped event was written later, because that shifts the
     * boundaries of full pages.
     */
    private Iterator<byte[]> once(final boolean isAscending, final Iterator<byte[]> events)
    {
        final MutableLong last = new MutableLong(Long.MIN_VALUE);
        return Iterators.filter(events, (event) ->
        {
            final long rank = isAscending ? seqOf(event) : -seqOf(event);
            final boolean isNew = rank > last.get();
            last.set(Math.max(rank, last.get()));
            return isNew;
        });
    }

    private long seqOf(final byte[] event)
    {
        return keys.wrap(event).eventSeq();
    }
}
