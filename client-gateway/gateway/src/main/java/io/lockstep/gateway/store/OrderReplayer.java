package io.lockstep.gateway.store;

import io.lockstep.projection.EventDispatcher;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderExtras;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderListener;
import io.lockstep.projection.OrderProgress;
import io.lockstep.projection.OrderProjection;
import io.lockstep.projection.OrderTerms;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.projection.compact.EventKeys;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.event.OrderListCreatedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds orders and lists by id in the compact layout. It rebuilds an order by replaying the events of the order and of
 * its list through the projection that also builds the read model. An instance serves one query.
 */
final class OrderReplayer
{
    private final PageScanner scanner;
    private final EventKeys keys = new EventKeys();

    /** @param events the order's own, oldest first. Earlier fills and moves may be absent. */
    record Replayed(OrderView order, long placedSeq, List<byte[]> events)
    {
        boolean isClosedBy(final long eventSeq)
        {
            return !order.isOpen() && order.updateEventSeq() <= eventSeq;
        }
    }

    record Listed(long id, long accountId, int orderCount, ContingencyType type, String clientId, long timeNs,
        byte[] event)
    {
        List<Long> orderIds()
        {
            return LongStream.range(id, id + orderCount).boxed().toList();
        }
    }

    OrderReplayer(final PageScanner scanner)
    {
        this.scanner = scanner;
    }

    /**
     * Returns the list of each order that has one.
     *
     * @param neededSeq later lists may be left out.
     */
    Map<Long, Listed> lists(final Collection<Long> orderIds, final long neededSeq)
    {
        final Set<Long> wanted = new HashSet<>(orderIds);
        final Map<Long, Listed> lists = new HashMap<>();
        final Consumer<byte[]> reader = (event) ->
        {
            if (keys.wrap(event).isList())
            {
                final OrderListCreatedDecoder created = keys.view().orderList();
                final Listed list = new Listed(
                    created.orderListId(), created.accountId(), created.orderCount(), created.contingencyType(),
                    created.clientListId(), PageScanner.storedNs(keys.timeNs()), event);
                list.orderIds().stream().filter(wanted::contains).forEach((orderId) -> lists.put(orderId, list));
            }
        };
        scanner.pages().buckets(
            CompactTable.LIST_PAGES, wanted.stream().map(CompactLayout::listBucketOfOrder).distinct().toList())
            .forEach((page) -> page.events().forEach(reader));
        if (neededSeq >= scanner.windowSeq() && !wanted.isEmpty())
        {
            scanner.openWindow(OpenWindowCache.Entry::isList).forEach(reader);
        }
        return lists;
    }

    /** Returns null if the order is unknown, or its placement has expired. */
    Replayed order(final long orderId)
    {
        return orders(List.of(orderId)).get(orderId);
    }

    Map<Long, Replayed> orders(final Collection<Long> orderIds)
    {
        final Map<Long, Listed> lists = lists(orderIds, Long.MAX_VALUE);
        final Long2ObjectHashMap<TreeMap<Long, byte[]>> events = new Long2ObjectHashMap<>();
        Stream.concat(orderIds.stream(), lists.values().stream().flatMap((list) -> list.orderIds().stream()))
            .forEach((orderId) -> events.put(orderId, new TreeMap<>()));
        read(events);
        final Map<Long, Replayed> orders = new HashMap<>();
        for (final long orderId : orderIds)
        {
            final TreeMap<Long, byte[]> all = new TreeMap<>(events.get(orderId));
            final Listed list = lists.get(orderId);
            if (null != list)
            {
                all.put(keys.wrap(list.event).eventSeq(), list.event);
                list.orderIds().forEach((id) -> all.putAll(events.get(id)));
            }
            final Replay replay = new Replay(orderId);
            final OrderProjection projection = new OrderProjection(replay);
            all.values().forEach((event) -> EventDispatcher.dispatch(keys.wrap(event).view(), projection));
            if (null != replay.order)
            {
                orders.put(orderId, new Replayed(
                    replay.stored(), replay.placedSeq, List.copyOf(events.get(orderId).values())));
            }
        }
        return orders;
    }

    private void read(final Long2ObjectHashMap<TreeMap<Long, byte[]>> events)
    {
        final List<Long> buckets = events.keySet().stream().map(CompactLayout::bucketOfOrder).distinct().toList();
        final Consumer<byte[]> reader = (event) ->
        {
            keys.wrap(event);
            for (int side = 0; side < EventKeys.SIDES && EventKeys.NONE != keys.orderId(side); side++)
            {
                add(events.get(keys.orderId(side)), event);
            }
        };
        scanner.pages().buckets(CompactTable.ORDER_PAGES, buckets).stream()
            .filter((page) -> page.key().last() < scanner.windowSeq()).forEach((page) -> page.events().forEach(reader));
        // A later window may have overwritten an update row. Its order was then still open, so no closed order is
        // affected.
        scanner.pages().buckets(CompactTable.ORDER_UPDATES, buckets)
            .forEach((update) -> add(events.get(update.key().last() / 2), update.events().get(0)));
        scanner.openWindow((entry) -> events.containsKey(entry.orderId()) || events.containsKey(entry.otherOrderId()))
            .forEach(reader);
    }

    private void add(final TreeMap<Long, byte[]> events, final byte[] event)
    {
        if (null != events)
        {
            events.put(keys.wrap(event).eventSeq(), event);
        }
    }

    /**
     * Returns a time before which no order from this id on was placed; 0 if none is known. A client that polls names
     * the id after its last order, which may not exist yet.
     */
    long beginNs(final long orderId)
    {
        return orderId <= 0 ? 0 : orders(List.of(orderId - 1, orderId)).values().stream()
            .mapToLong((found) -> found.order.createTimeNs()).max().orElse(0);
    }

    private final class Replay implements OrderListener
    {
        private final long orderId;
        private OrderView order;
        private long placedSeq;
        private boolean wasPending;

        private Replay(final long orderId)
        {
            this.orderId = orderId;
        }

        /**
         * Returns the order without the data that the wide tables lack: its state in the book, its session, and the
         * nanoseconds of a pending order's start.
         */
        private OrderView stored()
        {
            final OrderTerms terms = order.terms();
            final OrderProgress state = order.progress();
            final OrderExtras extras = order.extras();
            return new OrderView(
                new OrderTerms(
                orderId, terms.accountId(), terms.instrumentId(), terms.clientOrderId(), terms.price(),
                terms.quantity(), terms.quoteQuantity(), terms.stopPrice(), terms.displayQuantity(),
                terms.expireTimeNs(), terms.side(), terms.orderType(), terms.timeInForce(),
                terms.selfTradePrevention(),
                wasPending ? PageScanner.storedNs(terms.createTimeNs()) : terms.createTimeNs(),
                terms.replacedOrderId()),
                new OrderProgress(
                state.leavesQuantity(), 0, state.cumQuantity(), state.cumQuoteAmount(), state.workingTimeNs(),
                state.updateTimeNs(), state.updateEventSeq(), state.status(), state.closeReason(), state.isOpen(),
                state.orderListId(), state.trailingDelta(), state.trailingTimeNs()),
                new OrderExtras(
                new OrderFieldValues().set(extras.fields())
                .set(OrderField.CONNECTION_ID, OrderInfo.NONE).set(OrderField.SESSION_ID, OrderInfo.NONE),
                extras.decrementedQuantity(), extras.preventedMatchId(), extras.isClosedWhilePending()));
        }

        @Override
        public void onOpened(final OrderView opened)
        {
            if (orderId == opened.orderId())
            {
                order = opened;
                placedSeq = keys.eventSeq();
                wasPending = OrderStatus.PENDING_NEW == opened.status();
            }
        }

        @Override
        public void onDisplayed(final OrderView any, final long quantityBefore, final long quantityAfter)
        {
        }

        @Override
        public void onChanged(final OrderView any, final OrderChange change)
        {
        }

        @Override
        public void onFill(final OrderView any, final TradeDecoder trade)
        {
        }

        @Override
        public void onClosed(final OrderView any)
        {
        }
    }
}
