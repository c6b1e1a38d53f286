package io.lockstep.gateway.model.order;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.HistoryGap;
import io.lockstep.gateway.model.history.HistoryPage;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.event.OrderListCreatedDecoder;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** The open and recently closed order lists of all accounts. Confined to the read model's thread. */
public final class OrderLists
{
    /** Closed lists retained across all accounts. */
    public static final int MAX_CLOSED_LISTS = 100_000;

    private static final NavigableMap<Long, OrderListView> NO_LISTS = new TreeMap<>();
    private static final HistoryGap NOTHING = new HistoryGap(0, 0, 0, 0);
    /** The first format version that stores the bounds of evicted lists. */
    private static final int SINCE_BOUNDS = 4;

    private final Map<Long, NavigableMap<Long, OrderListView>> byAccount = new HashMap<>();
    private final Long2ObjectHashMap<OrderListView> openByOrderId = new Long2ObjectHashMap<>();
    /** Closed lists in eviction order. A priority queue, since a saved model loads them by account and not by time. */
    private final Queue<OrderListView> ended = new PriorityQueue<>(
        Comparator.comparingLong(OrderListView::updateTimeNs).thenComparingLong(OrderListView::orderListId));
    /** By account id: the upper bounds of its evicted lists. The time is when a list was placed. */
    private final Long2ObjectHashMap<HistoryGap> missing = new Long2ObjectHashMap<>();
    private final int maxClosedLists;
    private OrderListView arriving;
    private int count;

    public OrderLists(final int maxClosedLists)
    {
        this.maxClosedLists = maxClosedLists;
    }

    public void created(final OrderListCreatedDecoder event, final long timeNs)
    {
        arriving = new OrderListView(event, timeNs);
        count++;
        byAccount.computeIfAbsent(event.accountId(), (id) -> new TreeMap<>()).put(event.orderListId(), arriving);
    }

    /** Adds an accepted order to the list being created. Returns that list, or null if there is none. */
    public OrderListView accepted(final OrderInfo order)
    {
        if (null == arriving)
        {
            return null;
        }
        final OrderListView list = arriving;
        list.add(order);
        openByOrderId.put(order.orderId(), list);
        arriving = list.isComplete() ? null : list;
        return list;
    }

    /** Records that an order closed. Returns its list if this was the list's last open order, else null. */
    public OrderListView ended(final long orderId, final long timeNs)
    {
        final OrderListView list = openByOrderId.remove(orderId);
        if (null == list)
        {
            return null;
        }
        list.onOrderClosed(timeNs);
        if (!list.isDone())
        {
            return null;
        }
        ended.add(list);
        if (ended.size() > maxClosedLists)
        {
            drop(ended.remove());
        }
        return list;
    }

    public int count()
    {
        return count;
    }

    /** Returns the list's own instance of an open order; null if the order is in no list. */
    public OrderView openOrder(final long orderId)
    {
        final OrderListView list = openByOrderId.get(orderId);
        return null == list ? null :
            (OrderView)list.orders().stream().filter((order) -> orderId == order.orderId()).findFirst().orElseThrow();
    }

    private void drop(final OrderListView list)
    {
        final NavigableMap<Long, OrderListView> own = byAccount.get(list.accountId());
        own.remove(list.orderListId());
        if (own.isEmpty())
        {
            byAccount.remove(list.accountId());
        }
        count--;
        final HistoryGap before = missing.getOrDefault(list.accountId(), NOTHING);
        missing.put(list.accountId(), new HistoryGap(
            Math.max(before.orderId(), list.orderListId()), 0, Math.max(before.timeNs(), list.createTimeNs()),
            Math.max(before.eventSeq(), list.eventSeq())));
    }

    private NavigableMap<Long, OrderListView> of(final long accountId)
    {
        return byAccount.getOrDefault(accountId, NO_LISTS);
    }

    /** Returns an account's list, or null. */
    public OrderListView find(final long accountId, final long orderListId)
    {
        return of(accountId).get(orderListId);
    }

    /** Returns an account's latest list with this client id, or null. */
    public OrderListView find(final long accountId, final String clientListId)
    {
        return of(accountId).descendingMap().values().stream()
            .filter((list) -> list.clientListId().equals(clientListId)).findFirst().orElse(null);
    }

    /** Returns an account's matching lists, sorted by id. */
    public List<OrderListView> lists(final long accountId, final Predicate<OrderListView> filter)
    {
        final List<OrderListView> found = new ArrayList<>();
        of(accountId).values().stream().filter(filter).forEach(found::add);
        found.sort(Comparator.comparingLong(OrderListView::orderListId));
        return found;
    }

    /** Returns a page of an account's lists, sorted by id. The query's times apply to the placing of a list. */
    public HistoryPage<OrderListView> page(final long accountId, final HistoryQuery query)
    {
        final List<OrderListView> wanted =
            lists(accountId, (list) -> query.isWanted(list.orderListId(), list.createTimeNs()));
        final int size = Math.min(query.limit(), wanted.size());
        final int first = query.isOldestFirst() ? 0 : wanted.size() - size;
        final List<OrderListView> page = wanted.subList(first, first + size);
        final HistoryGap bound = missing.getOrDefault(accountId, NOTHING);
        final boolean isLacking = missing.containsKey(accountId) &&
            query.isWanted(bound.orderId(), Math.min(bound.timeNs(), query.endNs())) &&
            (query.isOldestFirst() || size < query.limit() || bound.orderId() > page.get(0).orderListId());
        return new HistoryPage<>(page, !isLacking, bound.orderId(), bound.timeNs(), bound.eventSeq());
    }

    /**
     * Saves or loads an account's lists. Older formats store only whether lists were evicted, and not up to which id
     * and time. {@code untilImage} then supplies these bounds.
     */
    public void image(
        final ModelSerializer image,
        final long accountId,
        final HistoryGap untilImage,
        final LongFunction<OrderView> kept)
    {
        final List<OrderListView> lists = new ArrayList<>(of(accountId).values());
        image.each(lists, OrderListView.NONE, (list) -> OrderListView.image(image, list, kept));
        final HistoryGap known = missing.get(accountId);
        final HistoryGap bound = image.isSince(SINCE_BOUNDS) ? HistoryGap.image(image, known) :
            image.value(null != known) ? untilImage : null;
        if (image.isReading() && null != bound)
        {
            markMissing(accountId, bound);
        }
        if (image.isReading())
        {
            lists.forEach(this::restore);
        }
    }

    /** Adds a list from a saved model or node snapshot. */
    public void restore(final OrderListView list)
    {
        byAccount.computeIfAbsent(list.accountId(), (id) -> new TreeMap<>()).put(list.orderListId(), list);
        count++;
        if (list.isDone())
        {
            ended.add(list);
        }
        for (final OrderInfo order : list.orders())
        {
            if (order instanceof final OrderView known && known.isOpen())
            {
                openByOrderId.put(order.orderId(), list);
            }
        }
    }

    /** Marks an account's lists up to the given bounds as unavailable. */
    public void markMissing(final long accountId, final HistoryGap history)
    {
        missing.put(accountId, history);
    }
}
