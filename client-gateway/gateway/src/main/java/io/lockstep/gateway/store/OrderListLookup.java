package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.ContingencyType;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Maps a batch of stored orders to their order lists. A list's orders have consecutive ids, starting at the list id.
 * Immutable.
 */
final class OrderListLookup
{
    /** The size of the largest list type, OTOCO. */
    private static final int MAX_ORDERS = 3;

    private final Map<Long, Row> lists = new HashMap<>();

    OrderListLookup(final StoreSession store, final Collection<Long> orderIds)
    {
        final List<Long> listIds = orderIds.stream()
            .flatMap((id) -> LongStream.rangeClosed(id - MAX_ORDERS + 1, id).boxed()).distinct().toList();
        store.selectAll(
            "order_list_id, order_count, contingency_type, created_at, WRITETIME(order_count) AS written_at " +
            "FROM KS.order_lists WHERE order_list_id IN ?",
            listIds).forEach((list) -> lists.put(list.getLong("order_list_id"), list));
    }

    /** The id of an order's list, or NO_LIST. */
    long idOf(final long orderId)
    {
        final Row list = listOf(orderId);
        return null == list ? OrderInfo.NO_LIST : list.getLong("order_list_id");
    }

    /** The time at which an order became pending on its list's working order; NONE if it was never pending. */
    long pendingSinceNs(final long orderId)
    {
        final Row list = listOf(orderId);
        return null == list || orderId == list.getLong("order_list_id") ||
            ContingencyType.OCO.name().equals(list.getString("contingency_type")) ? OrderInfo.NONE :
            AccountEventScanner.timeNs(list.getInstant("created_at"), list.getLong("written_at"));
    }

    private Row listOf(final long orderId)
    {
        for (int place = 0; place < MAX_ORDERS; place++)
        {
            final Row list = lists.get(orderId - place);
            if (null != list && place < list.getInt("order_count"))
            {
                return list;
            }
        }
        return null;
    }
}
