package io.lockstep.gateway.model.order;

import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the orders of a mass cancel while the read model applies it, because the history may evict them before
 * they are reported. Closed orders and done lists never change, so the result can be read on any thread.
 */
public final class MassCancelCollector
{
    /** Bounds the response to about 40 MB. */
    public static final int MAX_ORDERS = 100_000;

    private final List<OrderView> orders = new ArrayList<>();
    private final Map<Long, OrderListView> lists = new HashMap<>();

    public void onClosed(final OrderView order, final OrderListView doneList)
    {
        // Cancelling one order of a list closes the others with the reason ORDER_LIST.
        if (!isFull() &&
            (CloseReason.MASS_CANCEL == order.closeReason() || CloseReason.ORDER_LIST == order.closeReason()))
        {
            orders.add(order);
            if (null != doneList)
            {
                lists.put(doneList.orderListId(), doneList);
            }
        }
    }

    /** Whether the limit is reached, so that further orders are dropped. */
    public boolean isFull()
    {
        return MAX_ORDERS == orders.size();
    }

    /** Returns the orders closed within a command's inclusive event range, sorted by id. */
    public List<OrderInfo> orders(final long beginEventSeq, final long endEventSeq)
    {
        return orders.stream()
            .filter((order) -> order.updateEventSeq() >= beginEventSeq && order.updateEventSeq() <= endEventSeq)
            .sorted(Comparator.comparingLong(OrderView::orderId))
            .map(OrderInfo.class::cast)
            .toList();
    }

    /** Returns the list of a collected order, or null. */
    public OrderListView list(final long orderListId)
    {
        return lists.get(orderListId);
    }
}
