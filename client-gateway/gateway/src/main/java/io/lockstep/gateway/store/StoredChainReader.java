package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.order.OrderField;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Follows a chain of replacements through the stored orders, one row at a time. All accounts share the history threads,
 * so a query's reads are bounded, and the next query of that chain continues where it stopped. Thread-safe.
 */
final class StoredChainReader
{
    static final String TOO_LONG =
        "repeat the query to continue, or send the order id in the ExecID (17) of the chain's last report";
    static final int MAX_READS = 100;
    static final int MAX_CHAINS = 10_000;

    /**
     * The reads that are charged for one search of an account's events by time, including the row that it finds. Beyond
     * 100,000 events the search needs more.
     */
    private static final int SEARCH_READS = 20;
    private static final String CHAIN_ORDER_ID = OrderField.CHAIN_ORDER_ID.column;

    private final StoreSession store;
    /** In order of access. */
    private final Map<Long, Progress> progressByChain = new LinkedHashMap<>(16, 0.75f, true);

    /** @param isLast whether the order's replacement is known to be outside the chain. */
    private record Progress(long orderId, boolean isLast)
    {
    }

    /**
     * An order's place in a chain. Absent ids are {@link OrderInfo#NONE}.
     *
     * @param replacementId absent for an iceberg or a GTD order, which is closed before its replacement is placed.
     */
    record Link(long chainOrderId, boolean isReplaced, long replacementId)
    {
    }

    /** The orders of one layout. */
    interface Orders<T>
    {
        /** Null if the order is absent or has expired. */
        T read(long orderId);

        Link linkOf(T order);

        /** The order that the account placed right after this one closed, or {@link OrderInfo#NONE}. */
        long nextPlacedId(T closed, QueryTimeout timeout);
    }

    StoredChainReader(final StoreSession store)
    {
        this.store = store;
    }

    /**
     * Returns the id of the chain's last order, or the argument itself if that is not the id of a chain's first order.
     * Throws a busy error if the query's read budget runs out.
     */
    long lastOrderId(final long chainOrderId, final QueryTimeout timeout)
    {
        return lastOrderId(new WideOrders(), chainOrderId, timeout);
    }

    <T> long lastOrderId(final Orders<T> orders, final long chainOrderId, final QueryTimeout timeout)
    {
        Progress reached = progressOf(chainOrderId);
        T last = orders.read(reached.orderId());
        int reads = 1;
        if (chainOrderId != reached.orderId() && (null == last || chainOrderId != orders.linkOf(last).chainOrderId()))
        {
            // The row has expired, or the store has been rebuilt.
            reached = new Progress(chainOrderId, false);
            last = orders.read(chainOrderId);
            reads++;
        }
        while (!reached.isLast() && null != last && orders.linkOf(last).isReplaced())
        {
            timeout.check();
            final long namedId = orders.linkOf(last).replacementId();
            reads += OrderInfo.NONE == namedId ? SEARCH_READS : 1;
            if (reads > MAX_READS)
            {
                throw ApiErrors.busy("orderId: the chain of order " + chainOrderId + " takes more than " + MAX_READS +
                    " reads of the store; " + TOO_LONG);
            }
            final long nextId = OrderInfo.NONE == namedId ? orders.nextPlacedId(last, timeout) : namedId;
            last = OrderInfo.NONE == nextId ? null : orders.read(nextId);
            if (null == last)
            {
                break;
            }
            // A replacement made through an API other than FIX begins a new chain, so this chain ends before it.
            reached = chainOrderId == orders.linkOf(last).chainOrderId() ?
                new Progress(nextId, false) : new Progress(reached.orderId(), true);
            remember(chainOrderId, reached);
        }
        return reached.orderId();
    }

    private synchronized Progress progressOf(final long chainOrderId)
    {
        return progressByChain.getOrDefault(chainOrderId, new Progress(chainOrderId, false));
    }

    private synchronized void remember(final long chainOrderId, final Progress progress)
    {
        progressByChain.put(chainOrderId, progress);
        if (progressByChain.size() > MAX_CHAINS)
        {
            progressByChain.remove(progressByChain.keySet().iterator().next());
        }
    }

    private final class WideOrders implements Orders<Row>
    {
        @Override
        public Row read(final long orderId)
        {
            final Row row = store.select("* FROM KS.orders WHERE order_id = ?", orderId).one();
            return OrderRowDecoder.isExpired(row) ? null : row;
        }

        @Override
        public Link linkOf(final Row order)
        {
            return new Link(
                OrderRowDecoder.has(order, CHAIN_ORDER_ID) ? order.getLong(CHAIN_ORDER_ID) : OrderInfo.NONE,
                CloseReason.REPLACED.name().equals(order.getString("close_reason")),
                OrderRowDecoder.number(order, "replaced_by_order_id"));
        }

        @Override
        public long nextPlacedId(final Row order, final QueryTimeout timeout)
        {
            final long closedNs = OrderRowDecoder.timeNs(order, "updated_at");
            final AccountEventScanner scanner = new AccountEventScanner(store, order.getLong("user_id"), true);
            scanner.within(closedNs, closedNs);
            final Iterator<Row> accepted = scanner.rows(
                "order_id, event_seq, event_type FROM KS.order_history",
                (event) -> event.getLong("event_seq") > order.getLong("event_seq") &&
                StoredOrderReader.isBeginning(event.getString("event_type")), timeout);

            return accepted.hasNext() ? accepted.next().getLong("order_id") : OrderInfo.NONE;
        }
    }
}
