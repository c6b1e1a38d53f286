package io.lockstep.gateway.follow;

import io.lockstep.client.EventHandler;
import io.lockstep.client.event.EventType;
import io.lockstep.client.event.EventView;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.order.MassCancelCollector;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.model.order.OrderLists;
import io.lockstep.projection.EventDispatcher;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderListener;
import io.lockstep.projection.OrderProjection;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The orders and lists of a few accounts, ahead of the read model. It starts with copies of the model's open orders,
 * and ignores the events of all other accounts. Confined to the agent's thread.
 */
public final class AccountsProjection implements EventHandler, OrderListener
{
    /** The limit on the open orders that are copied, and separately on the closed orders that are retained. */
    private static final int MAX_ORDERS = MassCancelCollector.MAX_ORDERS;

    private final EventView view = new EventView();
    private final LongHashSet accountIds = new LongHashSet();
    private final OrderProjection orders = new OrderProjection(this);
    private final OrderLists lists = new OrderLists(MAX_ORDERS);
    private final Map<Long, OrderView> closed = new LinkedHashMap<>();
    private final ReadModel model;
    private long eventSeq;
    private boolean isAtCommandBoundary = true;

    /** The model must be between commands, and stay there while accounts are added. */
    public AccountsProjection(final ReadModel model)
    {
        this.model = model;
        this.eventSeq = model.eventSeq();
    }

    /** Whether the account alone exceeds the limit. */
    static boolean isOversized(final AccountView account)
    {
        return null != account && account.openOrderCount() > MAX_ORDERS;
    }

    /** Does nothing if the account's orders would exceed the limit. */
    public void add(final long accountId)
    {
        final AccountView account = model.account(accountId);
        if (null != account && orders.size() + account.openOrderCount() > MAX_ORDERS || !accountIds.add(accountId) ||
            null == account)
        {
            return;
        }
        account.openOrders((order) -> true).forEach((order) -> orders.restore((OrderView)OrderView.snapshotOf(order)));
        for (final OrderListView list : model.orderLists().lists(accountId, (list) -> !list.isDone()))
        {
            lists.restore(list.copy((order) -> Objects.requireNonNullElse(orders.order(order.orderId()), order)));
        }
    }

    boolean has(final long accountId)
    {
        return accountIds.contains(accountId);
    }

    long eventSeq()
    {
        return eventSeq;
    }

    /** Null unless it has the account, and the whole command of the event. */
    public AccountOrders ordersOf(final long accountId, final long minEventSeq)
    {
        return has(accountId) && isAtCommandBoundary && eventSeq >= minEventSeq ?
            new Ahead(accountId, AccountOrders.of(model, accountId)) : null;
    }

    @Override
    public void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long seq,
        final long endPosition,
        final long chainHash)
    {
        final EventHeaderDecoder header = view.wrap(buffer, offset).requireKnownOrSkippable().header();
        final long timeNs = header.clusterTimeNs();
        eventSeq = seq;
        isAtCommandBoundary = 0 != header.lastOfCommand();
        // Only events that create an order or a list need a filter. The projection itself ignores later events of
        // orders that it does not hold.
        final boolean isWanted = switch (view.type())
        {
            case ORDER_ACCEPTED -> has(view.accepted().accountId());
            case ORDER_PENDING -> has(view.pending().accountId());
            case ORDER_REPLACED -> has(view.replaced().accountId());
            case ORDER_LIST_CREATED -> has(view.orderList().accountId());
            default -> true;
        };
        if (isWanted)
        {
            if (EventType.ORDER_LIST_CREATED == view.type())
            {
                lists.created(view.orderList(), timeNs);
            }
            EventDispatcher.dispatch(view, orders);
        }
    }

    @Override
    public void onOpened(final OrderView order)
    {
        lists.accepted(order);
    }

    @Override
    public void onClosed(final OrderView order)
    {
        lists.ended(order.orderId(), order.updateTimeNs());
        closed.put(order.orderId(), order);
        if (closed.size() > MAX_ORDERS)
        {
            closed.remove(closed.keySet().iterator().next());
        }
    }

    @Override
    public void onDisplayed(final OrderView order, final long quantityBefore, final long quantityAfter)
    {
    }

    @Override
    public void onChanged(final OrderView order, final OrderChange change)
    {
    }

    @Override
    public void onFill(final OrderView order, final TradeDecoder trade)
    {
    }

    /**
     * Orders and lists that closed before this projection started are read from the model, because they never change
     * again.
     */
    private final class Ahead implements AccountOrders
    {
        private final long accountId;
        private final AccountOrders earlier;

        private Ahead(final long accountId, final AccountOrders earlier)
        {
            this.accountId = accountId;
            this.earlier = earlier;
        }

        @Override
        public OrderInfo order(final long orderId)
        {
            final OrderView order = closed.getOrDefault(orderId, orders.order(orderId));
            if (null != order)
            {
                return accountId == order.accountId() ? order : null;
            }
            return earlier.order(orderId) instanceof OrderView old && !old.isOpen() ? old : null;
        }

        @Override
        public OrderListView list(final long orderListId)
        {
            final OrderListView old = earlier.list(orderListId);
            return null != old && old.isDone() ? old : lists.find(accountId, orderListId);
        }

        @Override
        public List<OrderInfo> closedOrders(
            final Set<CloseReason> reasons, final long beginEventSeq, final long endEventSeq)
        {
            // The model has moved on since the start, so both may have an order.
            final Map<Long, OrderInfo> byId = new TreeMap<>();
            earlier.closedOrders(reasons, beginEventSeq, endEventSeq)
                .forEach((order) -> byId.put(order.orderId(), order));
            closed.values().stream()
                .filter((order) -> accountId == order.accountId() && reasons.contains(order.closeReason()) &&
                    order.updateEventSeq() >= beginEventSeq && order.updateEventSeq() <= endEventSeq)
                .forEach((order) -> byId.put(order.orderId(), order));
            return List.copyOf(byId.values());
        }
    }
}
