package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.ContingencyType;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;

/** Reads an account's closed order lists from the store, in the order of their creation. Single use. */
final class StoredOrderListReader
{
    private static final int LISTS_PER_BATCH = 100;
    private static final int EVENTS_PER_BATCH = 1_000;

    private final StoreSession store;
    private final StoredOrderReader orders;
    private final long accountId;
    private final Dropped dropped;

    StoredOrderListReader(final StoreSession store, final long accountId, final Dropped dropped)
    {
        this.store = store;
        this.orders = new StoredOrderReader(store);
        this.accountId = accountId;
        this.dropped = dropped;
    }

    /** Finds the lists that match the query and, unless it is null, the client list id. */
    List<OrderListView> find(final HistoryQuery query, final String clientListId, final QueryTimeout timeout)
    {
        final AccountEventScanner scanner = new AccountEventScanner(store, accountId, query.isOldestFirst());
        scanner.within(
            Math.max(orders.beginNs(query), query.startNs()), Math.min(query.endNs(), dropped.timeNs()));
        final ListIdScanner beginnings = new ListIdScanner(scanner.rows(
            "order_id, created_at, event_type FROM KS.order_history", (row) -> true, timeout));
        final List<OrderListView> found = new ArrayList<>();
        while (found.size() < query.limit() && beginnings.hasNext())
        {
            found.addAll(read(beginnings.next(), query, clientListId));
        }
        return found.subList(0, Math.min(query.limit(), found.size()));
    }

    /**
     * Reads the matching closed lists among the candidate ids, in the order given. Ids that are not lists are skipped.
     */
    List<OrderListView> read(final Collection<Long> listIds, final HistoryQuery query, final String clientListId)
    {
        final Map<Long, Row> lists = new HashMap<>();
        for (final Row row : store.selectAll(
            "order_list_id, user_id, client_list_id, contingency_type, order_count, created_at, " +
            "WRITETIME(client_list_id) AS written_at FROM KS.order_lists WHERE order_list_id IN ?", listIds))
        {
            final long listId = row.getLong("order_list_id");
            if (accountId == row.getLong("user_id") && query.isWanted(listId, timeNs(row)) &&
                (null == clientListId || clientListId.equals(row.getString("client_list_id"))))
            {
                lists.put(listId, row);
            }
        }
        final Map<Long, OrderInfo> closed = orders.closedOrders(
            lists.values().stream().flatMap((list) -> orderIds(list).boxed()).toList(), dropped.eventSeq());
        final List<OrderListView> found = new ArrayList<>();
        for (final Row list : listIds.stream().map(lists::get).filter(Objects::nonNull).toList())
        {
            final List<OrderInfo> own = orderIds(list).mapToObj(closed::get).filter(Objects::nonNull).toList();
            if (own.size() == list.getInt("order_count"))
            {
                found.add(OrderListView.ended(
                    accountId, ContingencyType.valueOf(list.getString("contingency_type")),
                    list.getString("client_list_id"), timeNs(list), own));
            }
        }
        return found;
    }

    private static LongStream orderIds(final Row list)
    {
        final long first = list.getLong("order_list_id");
        return LongStream.range(first, first + list.getInt("order_count"));
    }

    private static long timeNs(final Row list)
    {
        return AccountEventScanner.timeNs(list.getInstant("created_at"), list.getLong("written_at"));
    }

    /**
     * Finds candidate list ids in the order history. The orders of a list have the same time and consecutive ids. This
     * test rules out most other orders without querying the table of lists.
     */
    private static final class ListIdScanner
    {
        private final Iterator<Row> history;
        private long lastId;
        private Instant lastTime;

        private ListIdScanner(final Iterator<Row> history)
        {
            this.history = history;
        }

        private boolean hasNext()
        {
            return history.hasNext();
        }

        /** Scans the next batch of events and returns the candidate list ids, possibly none. */
        private List<Long> next()
        {
            final List<Long> firstIds = new ArrayList<>();
            for (int i = 0; i < EVENTS_PER_BATCH && firstIds.size() < LISTS_PER_BATCH && history.hasNext(); i++)
            {
                final Row row = history.next();
                if (StoredOrderReader.isBeginning(row.getString("event_type")))
                {
                    final long orderId = row.getLong("order_id");
                    final Instant time = row.getInstant("created_at");
                    if (time.equals(lastTime) && 1 == Math.abs(orderId - lastId))
                    {
                        firstIds.add(Math.min(orderId, lastId));
                    }
                    lastId = orderId;
                    lastTime = time;
                }
            }
            return firstIds;
        }
    }
}
