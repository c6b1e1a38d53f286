package io.lockstep.gateway.store;

import io.lockstep.projection.compact.CompactKey;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.projection.compact.CompactRow;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.projection.compact.EventKeys;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * The latest stored events, which are in blocks but not yet in pages. They are kept between queries while memory
 * allows, so that a query reads only the new blocks. Thread-safe.
 */
final class OpenWindowCache
{
    private static final int BLOCKS_PER_REQUEST = 128;

    private SoftReference<List<Entry>> cached = new SoftReference<>(null);

    /** An event together with the fields that queries filter on, so that a query need not decode the whole window. */
    record Entry(
        byte[] event,
        long eventSeq,
        long accountId,
        long otherAccountId,
        long orderId,
        long otherOrderId,
        int instrumentId,
        boolean isTrade,
        boolean isList)
    {
        private static Entry of(final byte[] event, final EventKeys keys)
        {
            keys.wrap(event);
            return new Entry(event, keys.eventSeq(), keys.accountId(0), keys.accountId(1), keys.orderId(0),
                keys.orderId(1), keys.instrumentId(), keys.isTrade(), keys.isList());
        }
    }

    /** Returns the first event that pages may lack, if the store is complete up to {@code lastSeq}. */
    static long windowSeq(final PageStore pages, final long lastSeq)
    {
        final CompactKey key = CompactKey.ofBlock(CompactLayout.blockOf(lastSeq));
        return pages.read(List.of(key)).stream().findAny()
            .orElseThrow(() -> PageStore.damaged(key + " is missing")).windowSeq();
    }

    /** Returns the events of an inclusive range that begins with a window. */
    synchronized List<Entry> events(final PageStore pages, final long windowSeq, final long lastSeq)
    {
        final List<Entry> known = cached.get();
        final boolean isSameWindow = null != known && windowSeq == known.get(0).eventSeq;
        int count = isSameWindow ? known.size() : 0;
        while (count > 0 && known.get(count - 1).eventSeq > lastSeq)
        {
            count--;
        }
        if (count > 0)
        {
            final Entry last = known.get(count - 1);
            final List<Entry> more = read(pages, last.eventSeq, lastSeq);
            // Each event ends with the chain hash of all earlier events. If the bytes differ, a restore has replaced
            // the cached events.
            if (Arrays.equals(last.event, more.get(0).event))
            {
                final List<Entry> events = new ArrayList<>(count + more.size());
                events.addAll(known.subList(0, count - 1));
                events.addAll(more);
                cached = count < known.size() ? cached : new SoftReference<>(events);
                return events;
            }
        }
        cached.clear();
        final List<Entry> all = read(pages, windowSeq, lastSeq);
        cached = new SoftReference<>(all);
        return all;
    }

    private static List<Entry> read(final PageStore pages, final long firstSeq, final long lastSeq)
    {
        final EventKeys keys = new EventKeys();
        final List<Entry> events = new ArrayList<>();
        final long lastBlock = CompactLayout.blockOf(lastSeq);
        long block = CompactLayout.blockOf(firstSeq);
        for (long bucket = CompactLayout.bucketOfBlock(block); bucket <= CompactLayout.bucketOfBlock(lastBlock);
            bucket++)
        {
            final Iterator<CompactRow> rows = pages.range(
                CompactKey.of(CompactTable.EVENT_BLOCKS, bucket), block, lastBlock, true, BLOCKS_PER_REQUEST);
            for (; rows.hasNext(); block++)
            {
                final CompactRow row = rows.next();
                if (block != row.key().last())
                {
                    throw PageStore.damaged(CompactKey.ofBlock(block) + " is missing");
                }
                row.events().stream().map((event) -> Entry.of(event, keys))
                    .filter((entry) -> entry.eventSeq >= firstSeq && entry.eventSeq <= lastSeq).forEach(events::add);
            }
        }
        if (block <= lastBlock || events.isEmpty())
        {
            throw PageStore.damaged(CompactKey.ofBlock(block) + " is missing");
        }
        return events;
    }
}
