package io.lockstep.projection.compact;

import io.lockstep.sbe.event.OrderMovedDecoder;
import org.agrona.collections.LongHashSet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Sorts the events of one window into pages. A page is passed on when it is full, or the window closes. */
final class Window
{
    private final long firstSeq;
    private final long intervalStartNs;
    private final EventPacker packer;
    private final Consumer<CompactRow> target;
    private final Map<CompactKey, Page> pages = new HashMap<>();
    private final Map<CompactKey, Page> updates = new HashMap<>();
    private final Map<CompactKey, Long> bucketTimes = new HashMap<>();
    /** By the first event of the window in each span of the index. */
    private final Map<Long, Map<ClientIdIndex.Name, Long>> ids = new HashMap<>();
    private final LongHashSet placedOrderIds = new LongHashSet();
    private long idsSeq;
    private long lastNs;

    private static final class Page
    {
        private final CompactKey key;
        private final List<byte[]> events = new ArrayList<>();
        private long lastNs;

        private Page(final CompactKey key)
        {
            this.key = key;
        }

        private Page add(final byte[] event, final long timeNs)
        {
            events.add(event);
            lastNs = timeNs;
            return this;
        }
    }

    Window(final EventKeys first, final EventPacker packer, final Consumer<CompactRow> target)
    {
        this.firstSeq = first.eventSeq();
        this.intervalStartNs = CompactLayout.intervalStartNs(first.timeNs());
        this.packer = packer;
        this.target = target;
        idsSeq = firstSeq;
    }

    long firstSeq()
    {
        return firstSeq;
    }

    long lastNs()
    {
        return lastNs;
    }

    boolean admits(final EventKeys event)
    {
        return event.eventSeq() - firstSeq < CompactLayout.WINDOW_EVENTS &&
            intervalStartNs == CompactLayout.intervalStartNs(event.timeNs());
    }

    void add(final EventKeys keys, final byte[] event)
    {
        lastNs = keys.timeNs();
        addToAccounts(keys, event);
        addToOrders(keys, event);
        if (keys.isTrade())
        {
            final long tradeId = keys.view().trade().tradeId();
            add(CompactKey.of(CompactTable.MARKET_PAGES, keys.instrumentId(), CompactLayout.bucketOf(tradeId)),
                keys, event);
        }
        if (keys.isList())
        {
            final long listId = keys.view().orderList().orderListId();
            final long lastBucket = CompactLayout.listBucketOfOrder(listId + keys.view().orderList().orderCount() - 1);
            for (long bucket = CompactLayout.listBucketOfOrder(listId); bucket <= lastBucket; bucket++)
            {
                add(CompactKey.of(CompactTable.LIST_PAGES, bucket), keys, event);
            }
        }
        addClientId(keys);
    }

    private void addToAccounts(final EventKeys keys, final byte[] event)
    {
        final int sides = keys.accountId(0) == keys.accountId(1) ? 1 : EventKeys.SIDES;
        for (int side = 0; side < sides; side++)
        {
            if (EventKeys.NONE != keys.accountSeq(side))
            {
                final long bucket = CompactLayout.bucketOf(keys.accountSeq(side));
                add(CompactKey.of(CompactTable.ACCOUNT_PAGES, keys.accountId(side), bucket,
                    CompactLayout.laneOf(keys.instrumentId(), bucket, keys.isTrade())), keys, event);
            }
        }
    }

    /**
     * An order can have any number of fills and moves. The latest fill and the latest move carry all the state that
     * matters, so each overwrites the previous one.
     */
    private void addToOrders(final EventKeys keys, final byte[] event)
    {
        if (keys.isPlacement())
        {
            placedOrderIds.add(keys.orderId(0));
        }
        final boolean isMove = OrderMovedDecoder.TEMPLATE_ID == keys.view().templateId();
        long addedBucket = -1;
        for (int side = 0; side < EventKeys.SIDES && EventKeys.NONE != keys.orderId(side); side++)
        {
            final long orderId = keys.orderId(side);
            final long bucket = CompactLayout.bucketOfOrder(orderId);
            if ((isMove || keys.isTrade() && !keys.isEnd(side)) && !placedOrderIds.contains(orderId))
            {
                final CompactKey key =
                    CompactKey.of(CompactTable.ORDER_UPDATES, bucket, 2 * orderId + (isMove ? 1 : 0));
                updates.put(key, new Page(key).add(event, lastNs));
            }
            else if (bucket != addedBucket)
            {
                add(CompactKey.of(CompactTable.ORDER_PAGES, bucket), keys, event);
                addedBucket = bucket;
            }
        }
    }

    private void addClientId(final EventKeys keys)
    {
        final String clientId = keys.clientId();
        if (null != clientId)
        {
            if (ClientIdIndex.spanOf(0, keys.eventSeq()) != ClientIdIndex.spanOf(0, idsSeq))
            {
                idsSeq = keys.eventSeq();
            }
            final long accountId = keys.accountId(0);
            ids.computeIfAbsent(idsSeq, (seq) -> new LinkedHashMap<>()).put(
                new ClientIdIndex.Name(
                ClientIdIndex.hash(accountId, clientId, keys.isList()), accountId, keys.instrumentId()),
                keys.isList() ? keys.view().orderList().orderListId() : keys.orderId(0));
        }
    }

    private void add(final CompactKey prefix, final EventKeys keys, final byte[] event)
    {
        Page page = pages.get(prefix);
        if (null == page)
        {
            page = new Page(switch (prefix.table())
            {
                case ACCOUNT_PAGES -> prefix.with(lastNs, keys.eventSeq());
                case MARKET_PAGES -> prefix.with(keys.view().trade().tradeId());
                default -> prefix.with(keys.eventSeq());
            });
            pages.put(prefix, page);
        }
        if (page.add(event, lastNs).events.size() == CompactLayout.PAGE_EVENTS)
        {
            write(pages.remove(prefix), keys.eventSeq());
        }
    }

    private void write(final Page page, final long eventSeq)
    {
        target.accept(packer.begin().put(page.events).row(page.key, eventSeq, page.lastNs));
        final long[] key = page.key.values();
        final boolean isOfAccount = CompactTable.ACCOUNT_PAGES == page.key.table();
        if ((isOfAccount || CompactTable.MARKET_PAGES == page.key.table()) && 0 != key[1])
        {
            final long lane = isOfAccount ? key[2] : CompactLayout.MARKET_LANE;
            final long era = CompactLayout.eraOf(key[1]);
            bucketTimes.merge(
                CompactKey.of(CompactTable.PAGE_BUCKETS, key[0], era, lane, key[1]), page.lastNs, Math::max);
            bucketTimes.merge(CompactKey.of(CompactTable.PAGE_BUCKETS, key[0], CompactLayout.ALL_ERAS, lane, era),
                page.lastNs, Math::max);
        }
    }

    /** @param eventSeq the first event of the next window. */
    void close(final long eventSeq)
    {
        pages.values().forEach((page) -> write(page, eventSeq));
        updates.values().forEach((page) -> write(page, eventSeq));
        bucketTimes.forEach((key, timeNs) -> target.accept(packer.begin().row(key, eventSeq, timeNs)));
        ids.forEach((seq, some) -> ClientIdIndex.write(0, seq, some, eventSeq, lastNs, target));
    }
}
