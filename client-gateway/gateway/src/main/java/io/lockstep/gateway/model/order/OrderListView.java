package io.lockstep.gateway.model.order;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.file.OrderCodec;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.event.OrderListCreatedDecoder;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/** An order list: the linked orders of an OCO, OTO or OTOCO. Instances in the read model are confined to its thread. */
public final class OrderListView
{
    public static final OrderListView NONE = new OrderListView(0, 0, 0, ContingencyType.NULL_VAL, "", 0, 0);

    private final long orderListId;
    private final long accountId;
    private final int instrumentId;
    private final ContingencyType contingencyType;
    private final String clientListId;
    private final long createTimeNs;
    private final int orderCount;
    private final List<OrderInfo> orders = new ArrayList<>(2);
    private int closedCount;
    private long updateTimeNs;

    public OrderListView(final OrderListCreatedDecoder created, final long timeNs)
    {
        orderListId = created.orderListId();
        accountId = created.accountId();
        instrumentId = created.instrumentId();
        contingencyType = created.contingencyType();
        clientListId = created.clientListId();
        orderCount = created.orderCount();
        createTimeNs = timeNs;
        updateTimeNs = timeNs;
    }

    public OrderListView(
        final long orderListId,
        final long accountId,
        final int instrumentId,
        final ContingencyType contingencyType,
        final String clientListId,
        final int orderCount,
        final long createTimeNs)
    {
        this.orderListId = orderListId;
        this.accountId = accountId;
        this.instrumentId = instrumentId;
        this.contingencyType = contingencyType;
        this.clientListId = clientListId;
        this.orderCount = orderCount;
        this.createTimeNs = createTimeNs;
        updateTimeNs = createTimeNs;
    }

    /**
     * Builds a closed list outside the read model, for example from stored rows.
     *
     * @param createTimeNs epoch time.
     * @param orders all orders of the list, sorted by id.
     */
    public static OrderListView ended(
        final long accountId,
        final ContingencyType contingencyType,
        final String clientListId,
        final long createTimeNs,
        final List<OrderInfo> orders)
    {
        final OrderInfo first = orders.get(0);
        final OrderListView list = new OrderListView(
            first.orderId(), accountId, first.instrumentId(), contingencyType, clientListId, orders.size(),
            createTimeNs);
        for (final OrderInfo order : orders)
        {
            list.add(order);
            list.onOrderClosed(Math.max(list.updateTimeNs, order.updateTimeNs()));
        }
        return list;
    }

    /** Returns a copy for another thread; {@code copier} copies each order. */
    public OrderListView copy(final UnaryOperator<OrderInfo> copier)
    {
        final OrderListView copy = new OrderListView(
            orderListId, accountId, instrumentId, contingencyType, clientListId, orderCount, createTimeNs);
        copy.closedCount = closedCount;
        copy.updateTimeNs = updateTimeNs;
        orders.forEach((order) -> copy.add(copier.apply(order)));
        return copy;
    }

    /**
     * Saves or loads a list. A loaded list shares the order objects that the model retains, and keeps its own copies of
     * the orders that the model has evicted.
     */
    public static OrderListView image(
        final ModelSerializer image, final OrderListView known, final LongFunction<OrderView> kept)
    {
        final OrderListView list = new OrderListView(
            image.value(known.orderListId), image.value(known.accountId), image.value(known.instrumentId),
            ContingencyType.get(image.code(known.contingencyType.value())), image.text(known.clientListId),
            image.value(known.orderCount), image.value(known.createTimeNs));
        list.closedCount = image.value(known.closedCount);
        list.updateTimeNs = image.value(known.updateTimeNs);
        list.orders.addAll(known.orders);
        image.each(list.orders, OrderCodec.BLANK, (order) ->
        {
            final OrderView own = OrderCodec.image(image, (OrderView)order);
            final OrderView same = kept.apply(own.orderId());
            return null == same ? own : same;
        });
        return list;
    }

    /** The last event that changed one of the list's orders. Only for lists in the read model. */
    public long eventSeq()
    {
        return orders.stream().mapToLong((order) -> ((OrderView)order).updateEventSeq()).max().orElse(0);
    }

    public int orderCount()
    {
        return orderCount;
    }

    public void add(final OrderInfo order)
    {
        orders.add(order);
    }

    public void onOrderClosed(final long timeNs)
    {
        closedCount++;
        updateTimeNs = timeNs;
    }

    public boolean isComplete()
    {
        return orders.size() == orderCount;
    }

    /** Equals the id of the list's first order. */
    public long orderListId()
    {
        return orderListId;
    }

    public long accountId()
    {
        return accountId;
    }

    public int instrumentId()
    {
        return instrumentId;
    }

    public ContingencyType contingencyType()
    {
        return contingencyType;
    }

    /** The Binance API's name for a list type. It reports every list with a working order as OTO. */
    public static String typeName(final ContingencyType type)
    {
        return ContingencyType.OCO == type ? "OCO" : "OTO";
    }

    /** The Binance API's name for the list's status; REJECT if its pending orders could not be placed. */
    public String statusName()
    {
        return !isDone() ? "EXECUTING" : orders.stream().anyMatch(OrderListView::isRejected) ? "REJECT" : "ALL_DONE";
    }

    /** Whether a pending order was rejected on activation. An order that was activated has a working time. */
    private static boolean isRejected(final OrderInfo order)
    {
        return switch (order.closeReason())
        {
            case INSUFFICIENT_BALANCE, WOULD_TAKE_LIQUIDITY, NOTIONAL -> true;
            case PRICE_BAND, NO_LIQUIDITY -> OrderInfo.NONE == order.workingTimeNs();
            default -> false;
        };
    }

    public String clientListId()
    {
        return clientListId;
    }

    /** Epoch time at which the list was accepted. */
    public long createTimeNs()
    {
        return createTimeNs;
    }

    /** Epoch time at which an order of the list last closed, else at which the list was accepted. */
    public long updateTimeNs()
    {
        return updateTimeNs;
    }

    /** The list's orders, sorted by id. */
    public List<OrderInfo> orders()
    {
        return Collections.unmodifiableList(orders);
    }

    /** The list's orders, optionally in Binance's order. */
    public List<OrderInfo> orders(final boolean isStopLossFirst)
    {
        return isStopLossFirst && isComplete() ? stopLossFirst(contingencyType, orders) : orders();
    }

    /** Binance lists the stop loss of an OCO pair before the take profit, which has the lower id here. */
    public static <T> List<T> stopLossFirst(final ContingencyType type, final List<T> allOrders)
    {
        final List<T> sorted = new ArrayList<>(allOrders);
        if (ContingencyType.OCO == type || 3 == sorted.size())
        {
            Collections.swap(sorted, sorted.size() - 2, sorted.size() - 1);
        }

        return sorted;
    }

    /** Whether all orders of the list are closed. */
    public boolean isDone()
    {
        return orderCount == closedCount;
    }
}
