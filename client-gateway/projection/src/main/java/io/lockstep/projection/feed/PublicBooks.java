package io.lockstep.projection.feed;

import io.lockstep.projection.KeyedSet;
import io.lockstep.projection.OrderView;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * The orders that the feed shows, with their public ids. It needs no price levels: the orders of an instrument are in
 * one list, in which those of one side and price are in queue order.
 */
final class PublicBooks
{
    private static final Comparator<ShownOrder> BY_LEVEL =
        Comparator.<ShownOrder>comparingInt((shown) -> shown.order.instrumentId())
        .thenComparingInt((shown) -> shown.order.side().value())
        .thenComparingLong((shown) -> shown.price);

    private final KeyedSet<ShownOrder> byOrderId = new KeyedSet<>((shown) -> shown.order.orderId());
    private final Int2ObjectHashMap<ShownOrder> sentinels = new Int2ObjectHashMap<>();
    private long lastPublicOrderId;

    int size()
    {
        return byOrderId.size();
    }

    long lastPublicOrderId()
    {
        return lastPublicOrderId;
    }

    void lastPublicOrderId(final long publicOrderId)
    {
        lastPublicOrderId = publicOrderId;
    }

    /** Returns null unless the order is shown. */
    ShownOrder find(final long orderId)
    {
        return byOrderId.get(orderId);
    }

    /** Shows an order under a new public id. */
    ShownOrder add(final OrderView order, final boolean isAtFront)
    {
        return insert(new ShownOrder(order, ++lastPublicOrderId), isAtFront);
    }

    ShownOrder insert(final ShownOrder shown, final boolean isAtFront)
    {
        final ShownOrder sentinel = sentinels.computeIfAbsent(shown.order.instrumentId(), (id) -> new ShownOrder());
        shown.previous = isAtFront ? sentinel : sentinel.previous;
        shown.next = shown.previous.next;
        shown.previous.next = shown;
        shown.next.previous = shown;
        byOrderId.add(shown);

        return shown;
    }

    void remove(final ShownOrder shown)
    {
        shown.previous.next = shown.next;
        shown.next.previous = shown.previous;
        byOrderId.remove(shown);
    }

    void forEach(final int instrumentId, final Consumer<ShownOrder> consumer)
    {
        final ShownOrder sentinel = sentinels.get(instrumentId);
        if (null != sentinel)
        {
            for (ShownOrder shown = sentinel.next; sentinel != shown; shown = shown.next)
            {
                consumer.accept(shown);
            }
        }
    }

    /** All orders, by instrument id and then in list order. */
    List<ShownOrder> all()
    {
        final List<ShownOrder> all = new ArrayList<>(size());
        sentinels.keySet().stream().sorted().forEach((instrumentId) -> forEach(instrumentId, all::add));

        return all;
    }

    /** Numbers the orders from 1 again. The result depends on the books alone, not on how they came about. */
    void renumber()
    {
        final List<ShownOrder> all = all();
        // The sort is stable, so each level keeps its queue order.
        all.sort(BY_LEVEL);
        lastPublicOrderId = 0;
        for (final ShownOrder shown : all)
        {
            remove(shown);
            add(shown.order, false);
        }
    }
}
