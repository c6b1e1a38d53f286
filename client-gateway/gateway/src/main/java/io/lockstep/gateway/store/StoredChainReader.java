package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.order.OrderField;

import java.util.Iterator;

/** Follows a chain of replacements through the stored orders, one row at a time. An instance serves one query. */
final class StoredChainReader
{
    static final String TOO_LONG = "the chain is too long; send the order id in the ExecID (17) of its last report";

    private static final String CHAIN_ORDER_ID = OrderField.CHAIN_ORDER_ID.column;

    private final StoreSession store;
    private final QueryTimeout timeout;

    StoredChainReader(final StoreSession store, final QueryTimeout timeout)
    {
        this.store = store;
        this.timeout = timeout;
    }

    /** Returns the argument unless it is the id of a chain's first order. */
    long lastOrderId(final long chainOrderId)
    {
        long lastId = chainOrderId;
        Row last = row(lastId);
        while (null != last && CloseReason.REPLACED.name().equals(last.getString("close_reason")))
        {
            timeout.check();
            final Row next = replacementOf(last);
            // A replacement through another API than FIX begins a chain of its own.
            if (null == next || !OrderRowDecoder.has(next, CHAIN_ORDER_ID) ||
                chainOrderId != next.getLong(CHAIN_ORDER_ID))
            {
                break;
            }
            last = next;
            lastId = next.getLong("order_id");
        }
        return lastId;
    }

    private Row replacementOf(final Row order)
    {
        if (!order.isNull("replaced_by_order_id"))
        {
            return row(order.getLong("replaced_by_order_id"));
        }
        // An iceberg or a GTD order is closed, and the account's next event accepts its replacement.
        final long closedNs = OrderRowDecoder.timeNs(order, "updated_at");
        final AccountEventScanner scanner = new AccountEventScanner(store, order.getLong("user_id"), true);
        scanner.within(closedNs, closedNs);
        final Iterator<Row> accepted = scanner.rows(
            "order_id, event_seq, event_type FROM KS.order_history",
            (event) -> event.getLong("event_seq") > order.getLong("event_seq") &&
            StoredOrderReader.isBeginning(event.getString("event_type")), timeout);

        return accepted.hasNext() ? row(accepted.next().getLong("order_id")) : null;
    }

    /** Null if the row is absent or has expired. */
    private Row row(final long orderId)
    {
        final Row row = store.select("* FROM KS.orders WHERE order_id = ?", orderId).one();
        return OrderRowDecoder.isExpired(row) ? null : row;
    }
}
