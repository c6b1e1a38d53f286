package io.lockstep.gateway.model;

import io.lockstep.projection.OrderState;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.event.OrderListCreatedDecoder;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/** Orders that depend on each other. Mutable; only the read model's thread touches those of the model. */
public final class OrderListView
{
    static final OrderListView NONE = new OrderListView(0, 0, 0, ContingencyType.NULL_VAL, "", 0, 0);

    private final long orderListId;
    private final long accountId;
    private final int instrumentId;
    private final ContingencyType contingencyType;
    private final String clientListId;
    private final long createTimeNs;
    private final int orderCount;
    private final List<OrderState> orders = new ArrayList<>(2);
    private int endedCount;
    private long updateTimeNs;

    OrderListView(final OrderListCreatedDecoder created, final long timeNs)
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

    OrderListView(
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
     * A list whose orders have ended, as others than the model know it.
     *
     * @param accountId       whose.
     * @param contingencyType how its orders depended on each other.
     * @param clientListId    the client's id of it.
     * @param createTimeNs    when it was accepted, nanoseconds since the epoch.
     * @param orders          all of them, by id.
     * @return the list.
     */
    public static OrderListView ended(
        final long accountId,
        final ContingencyType contingencyType,
        final String clientListId,
        final long createTimeNs,
        final List<OrderState> orders)
    {
        final OrderState first = orders.get(0);
        final OrderListView list = new OrderListView(
            first.orderId(), accountId, first.instrumentId(), contingencyType, clientListId, orders.size(),
            createTimeNs);
        for (final OrderState order : orders)
        {
            list.add(order);
            list.onEnded(Math.max(list.updateTimeNs, order.updateTimeNs()));
        }
        return list;
    }

    /**
     * Copy it for another thread.
     *
     * @param copier of its orders.
     * @return the copy.
     */
    public OrderListView copy(final UnaryOperator<OrderState> copier)
    {
        final OrderListView copy = new OrderListView(
            orderListId, accountId, instrumentId, contingencyType, clientListId, orderCount, createTimeNs);
        copy.endedCount = endedCount;
        copy.updateTimeNs = updateTimeNs;
        orders.forEach((order) -> copy.add(copier.apply(order)));
        return copy;
    }

    /** Writes what is known, or makes another of the orders that are kept, and of those that only it still has. */
    static OrderListView image(final ModelImage image, final OrderListView known, final LongFunction<OrderView> kept)
    {
        final OrderListView list = new OrderListView(
            image.value(known.orderListId), image.value(known.accountId), image.value(known.instrumentId),
            ContingencyType.get(image.code(known.contingencyType.value())), image.text(known.clientListId),
            image.value(known.orderCount), image.value(known.createTimeNs));
        list.endedCount = image.value(known.endedCount);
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

    /** The event that last changed an order of the model's. */
    long eventSeq()
    {
        return orders.stream().mapToLong((order) -> ((OrderView)order).updateEventSeq()).max().orElse(0);
    }

    int orderCount()
    {
        return orderCount;
    }

    void add(final OrderState order)
    {
        orders.add(order);
    }

    void onEnded(final long timeNs)
    {
        endedCount++;
        updateTimeNs = timeNs;
    }

    boolean isComplete()
    {
        return orders.size() == orderCount;
    }

    /**
     * Id that the exchange gave it.
     *
     * @return the id, which is that of its first order.
     */
    public long orderListId()
    {
        return orderListId;
    }

    /**
     * Whose it is.
     *
     * @return the account id.
     */
    public long accountId()
    {
        return accountId;
    }

    /**
     * Where its orders trade.
     *
     * @return the instrument id.
     */
    public int instrumentId()
    {
        return instrumentId;
    }

    /**
     * How its orders depend on each other.
     *
     * @return the type.
     */
    public ContingencyType contingencyType()
    {
        return contingencyType;
    }

    /**
     * What the dialect calls a type.
     *
     * @param type of a list.
     * @return the name: both kinds of list with a working order have one.
     */
    public static String typeName(final ContingencyType type)
    {
        return ContingencyType.OTOCO == type ? "OTO" : type.name();
    }

    /**
     * What the dialect calls its status.
     *
     * @return REJECT when its pending orders could not be placed.
     */
    public String statusName()
    {
        return !isDone() ? "EXECUTING" : orders.stream().anyMatch(OrderListView::isRefused) ? "REJECT" : "ALL_DONE";
    }

    /** Whether a pending order was refused when its turn came. One that was placed, and traded, has a working time. */
    private static boolean isRefused(final OrderState order)
    {
        return switch (order.closeReason())
        {
            case INSUFFICIENT_BALANCE, WOULD_TAKE_LIQUIDITY, NOTIONAL -> true;
            case PRICE_BAND, NO_LIQUIDITY -> OrderState.NONE == order.workingTimeNs();
            default -> false;
        };
    }

    /**
     * The client's id of it.
     *
     * @return the id.
     */
    public String clientListId()
    {
        return clientListId;
    }

    /**
     * When it was accepted.
     *
     * @return nanoseconds since the epoch.
     */
    public long createTimeNs()
    {
        return createTimeNs;
    }

    /**
     * When it was accepted, or when an order of it last ended.
     *
     * @return nanoseconds since the epoch.
     */
    public long updateTimeNs()
    {
        return updateTimeNs;
    }

    /**
     * Its orders.
     *
     * @return them by id, as they are now.
     */
    public List<OrderState> orders()
    {
        return Collections.unmodifiableList(orders);
    }

    /**
     * Whether all of its orders have ended.
     *
     * @return true if so.
     */
    public boolean isDone()
    {
        return orderCount == endedCount;
    }
}
