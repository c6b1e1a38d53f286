package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.order.OrderChangeRecord;
import io.lockstep.projection.OrderInfo;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;

/** Reads an account's closed orders from the store, sorted by id or by the time of their last change. Stateless. */
final class StoredOrderReader
{
    private static final int ORDERS_PER_BATCH = 100;
    private static final String ACCEPTED = "ACCEPTED";
    private static final String PENDING = "PENDING";
    /** WRITETIME of a column that every row has gives the event time in microseconds. */
    private static final String HISTORY_COLUMNS = "account_seq, order_id, event_seq, created_at, " +
        "WRITETIME(event_type), instrument_id, event_type FROM KS.order_history";
    private static final String FILL_COLUMNS =
        "account_seq, order_id, output_sequence, settled_at, WRITETIME(price), instrument_id FROM KS.user_trades";

    private final StoreSession store;

    /** An event in an order's history. {@code eventType} is null if the query does not need it. */
    private record Change(long accountSeq, long orderId, long eventSeq, long timeNs, String eventType)
    {
    }

    StoredOrderReader(final StoreSession store)
    {
        this.store = store;
    }

    List<OrderInfo> find(
        final long accountId, final HistoryQuery query, final Dropped dropped, final QueryTimeout timeout)
    {
        final PeekableChanges changes = new PeekableChanges(query.isByTime() ?
            lastChanges(accountId, query, dropped, timeout) : beginnings(accountId, query, dropped, timeout));
        final List<OrderInfo> found = new ArrayList<>();
        while (found.size() < query.limit() && changes.hasNext())
        {
            timeout.check();
            final List<Change> some = next(changes, query);
            final Map<Long, Row> orders = new HashMap<>();
            store.selectAll(
                "* FROM KS.orders WHERE order_id IN ?", some.stream().map(Change::orderId).distinct().toList())
                .forEach((row) -> orders.put(row.getLong("order_id"), row));
            final OrderRowDecoder decoder = new OrderRowDecoder(store, orders.values());
            for (final Change change : some)
            {
                final OrderInfo order = read(change, orders.get(change.orderId()), decoder, query, dropped);
                if (null != order && found.size() < query.limit())
                {
                    found.add(order);
                }
            }
        }
        return found;
    }

    /** Returns those of the given orders that had closed by {@code lastEventSeq}, keyed by id. */
    Map<Long, OrderInfo> closedOrders(final Collection<Long> orderIds, final long lastEventSeq)
    {
        final List<Row> rows = store.selectAll("* FROM KS.orders WHERE order_id IN ?", orderIds);
        final OrderRowDecoder decoder = new OrderRowDecoder(store, rows);
        final Map<Long, OrderInfo> closedOrders = new HashMap<>();
        for (final Row row : rows)
        {
            if (!OrderRowDecoder.isExpired(row) && row.getLong("event_seq") <= lastEventSeq &&
                OrderRowDecoder.isClosed(row))
            {
                closedOrders.put(row.getLong("order_id"), decoder.decode(row));
            }
        }
        return closedOrders;
    }

    /** Returns the latest order with this client order id in a market or in any, or null. */
    OrderInfo findByClientOrderId(
        final long accountId,
        final int instrumentId,
        final String clientOrderId,
        final Dropped dropped,
        final QueryTimeout timeout)
    {
        final HistoryCoverage coverage = HistoryCoverage.require(store, dropped.eventSeq());
        final Iterator<Row> names = store.select(
            "order_id, instrument_id FROM KS.orders_by_client_id WHERE user_id = ? AND client_order_id = ?",
            accountId, clientOrderId);
        final HistoryQuery market = HistoryQuery.newest(instrumentId, 1);
        Row name = null;
        while (names.hasNext())
        {
            final Row next = names.next();
            if (AccountEventScanner.isInMarket(next, market) && (null == name || next.getLong(0) > name.getLong(0)))
            {
                name = next;
            }
        }
        if (null == name && !coverage.isWhole())
        {
            name = scanForClientOrderId(accountId, market, clientOrderId, coverage, timeout);
        }
        final Row order = null == name ? null :
            store.select("* FROM KS.orders WHERE order_id = ?", name.getLong("order_id")).one();
        return OrderRowDecoder.isExpired(order) ? null : new OrderRowDecoder(store, List.of(order)).decode(order);
    }

    List<OrderChangeRecord> changesOf(final OrderInfo order, final Dropped last, final QueryTimeout timeout)
    {
        final AccountEventScanner scanner = new AccountEventScanner(store, order.accountId(), true);
        scanner.within(order.createTimeNs(), last.timeNs());
        final List<OrderChangeRecord> changes = new ArrayList<>();
        scanner.rows(
            "order_id, event_seq, event_type, price, last_price, quantity, close_reason, created_at, " +
            "WRITETIME(event_type) AS written_at FROM KS.order_history",
            (row) -> order.orderId() == row.getLong("order_id") && row.getLong("event_seq") <= last.eventSeq() &&
            !isBeginning(row.getString("event_type")) && !"CLOSED".equals(row.getString("event_type")), timeout)
            .forEachRemaining((row) -> changes.add(changeOf(row)));

        return changes;
    }

    private static OrderChangeRecord changeOf(final Row row)
    {
        final OrderChangeRecord.Kind kind = OrderChangeRecord.Kind.valueOf(row.getString("event_type"));

        return new OrderChangeRecord(
            row.getLong("event_seq"),
            AccountEventScanner.timeNs(row.getInstant("created_at"), row.getLong("written_at")), kind,
            OrderRowDecoder.number(row, OrderChangeRecord.Kind.TRIGGERED == kind ? "last_price" : "price"),
            OrderRowDecoder.number(row, "quantity"), row.getString("close_reason"));
    }

    /** Scans the order history, since an earlier release did not index orders by client order id. */
    private Row scanForClientOrderId(
        final long accountId,
        final HistoryQuery market,
        final String clientOrderId,
        final HistoryCoverage coverage,
        final QueryTimeout timeout)
    {
        final AccountEventScanner scanner = new AccountEventScanner(store, accountId, false);
        scanner.within(0, TimeUnit.MILLISECONDS.toNanos(coverage.since().toEpochMilli()));
        final Iterator<Row> rows = scanner.rows(
            "order_id, instrument_id, client_order_id, event_type FROM KS.order_history",
            (row) -> ACCEPTED.equals(row.getString("event_type")) && AccountEventScanner.isInMarket(row, market) &&
            clientOrderId.equals(row.getString("client_order_id")), timeout);
        return rows.hasNext() ? rows.next() : null;
    }

    /**
     * Takes the next batch. In a query by time, changes with equal times stay in one batch and are sorted by order id.
     */
    private static List<Change> next(final PeekableChanges changes, final HistoryQuery query)
    {
        final List<Change> some = new ArrayList<>();
        while (changes.hasNext() && (some.size() < ORDERS_PER_BATCH ||
            query.isByTime() && changes.peek().timeNs() == some.getLast().timeNs()))
        {
            some.add(changes.next());
        }
        if (query.isByTime())
        {
            final Comparator<Change> order =
                Comparator.comparingLong(Change::timeNs).thenComparingLong(Change::orderId);
            some.sort(query.isOldestFirst() ? order : order.reversed());
        }
        return some;
    }

    private Iterator<Change> beginnings(
        final long accountId, final HistoryQuery query, final Dropped dropped, final QueryTimeout timeout)
    {
        final AccountEventScanner scanner = new AccountEventScanner(store, accountId, query.isOldestFirst());
        scanner.within(
            Math.max(beginNs(query), query.isByCreation() ? query.startNs() : 0),
            Math.min(query.endNs(), dropped.timeNs()));
        return changes(scanner.rows(
            HISTORY_COLUMNS,
            (row) -> isBeginning(row.getString("event_type")) && AccountEventScanner.isInMarket(row, query),
            timeout), true);
    }

    /** The creation time of the order {@code fromId}, as a lower bound for the scan; 0 if unknown. */
    long beginNs(final HistoryQuery query)
    {
        final Row order = query.fromId() <= 0 ? null :
            store.select("created_at FROM KS.orders WHERE order_id = ?", query.fromId()).one();
        if (null == order || order.isNull(0))
        {
            return 0;
        }
        final long pendingSinceNs = new OrderListLookup(store, List.of(query.fromId())).pendingSinceNs(query.fromId());
        return OrderInfo.NONE == pendingSinceNs ? OrderRowDecoder.timeNs(order, "created_at") : pendingSinceNs;
    }

    private Iterator<Change> lastChanges(
        final long accountId, final HistoryQuery query, final Dropped dropped, final QueryTimeout timeout)
    {
        final AccountEventScanner scanner = new AccountEventScanner(store, accountId, query.isOldestFirst());
        scanner.within(query.startNs(), Math.min(query.endNs(), dropped.timeNs()));
        return new MergedChanges(
            changes(scanner.rows(HISTORY_COLUMNS, (row) -> AccountEventScanner.isInMarket(row, query), timeout), false),
            changes(scanner.rows(FILL_COLUMNS, (row) -> AccountEventScanner.isInMarket(row, query), timeout), false),
            query.isOldestFirst());
    }

    private static Iterator<Change> changes(final Iterator<Row> rows, final boolean keepsType)
    {
        return new Iterator<>()
        {
            @Override
            public boolean hasNext()
            {
                return rows.hasNext();
            }

            @Override
            public Change next()
            {
                final Row row = rows.next();
                return new Change(row.getLong(0), row.getLong(1), row.getLong(2),
                    AccountEventScanner.timeNs(row.getInstant(3), row.getLong(4)),
                    keepsType ? row.getString("event_type") : null);
            }
        };
    }

    /** An iterator with one element of lookahead. */
    private static final class PeekableChanges
    {
        private final Iterator<Change> changes;
        private Change next;

        private PeekableChanges(final Iterator<Change> changes)
        {
            this.changes = changes;
        }

        private boolean hasNext()
        {
            next = null == next && changes.hasNext() ? changes.next() : next;
            return null != next;
        }

        private Change peek()
        {
            return next;
        }

        private Change next()
        {
            final Change taken = next;
            next = null;
            return taken;
        }
    }

    /** Merges two iterators that are sorted by account sequence. */
    private static final class MergedChanges implements Iterator<Change>
    {
        private final Iterator<Change> left;
        private final Iterator<Change> right;
        private final boolean isAscending;
        private Change nextLeft;
        private Change nextRight;

        private MergedChanges(final Iterator<Change> left, final Iterator<Change> right, final boolean isAscending)
        {
            this.left = left;
            this.right = right;
            this.isAscending = isAscending;
        }

        @Override
        public boolean hasNext()
        {
            nextLeft = null == nextLeft && left.hasNext() ? left.next() : nextLeft;
            nextRight = null == nextRight && right.hasNext() ? right.next() : nextRight;
            return null != nextLeft || null != nextRight;
        }

        @Override
        public Change next()
        {
            if (!hasNext())
            {
                throw new NoSuchElementException();
            }
            final boolean isLeft = null == nextRight ||
                null != nextLeft && nextLeft.accountSeq() < nextRight.accountSeq() == isAscending;
            final Change next = isLeft ? nextLeft : nextRight;
            nextLeft = isLeft ? null : nextLeft;
            nextRight = isLeft ? nextRight : null;
            return next;
        }
    }

    /**
     * Returns the order, or null if it does not match the query. An order has several changes but must appear once, so
     * this also returns null for all changes but one: the last in a query by time, and the first in a query by id.
     */
    private static OrderInfo read(
        final Change change, final Row row, final OrderRowDecoder decoder,
        final HistoryQuery query, final Dropped dropped)
    {
        if (OrderRowDecoder.isExpired(row) || row.getLong("event_seq") > dropped.eventSeq() ||
            change.orderId() < query.fromId() || query.isByTime() && row.getLong("event_seq") != change.eventSeq() ||
            ACCEPTED.equals(change.eventType()) && decoder.wasPending(change.orderId()))
        {
            return null;
        }
        // An order row from an earlier release has only milliseconds; the change has microseconds.
        final long updateTimeNs =
            Math.max(OrderRowDecoder.timeNs(row, "updated_at"), query.isByTime() ? change.timeNs() : 0);
        final OrderInfo order = OrderRowDecoder.isClosed(row) ? decoder.decode(row, updateTimeNs) : null;

        return null != order &&
            query.isWanted(order.orderId(), query.isByCreation() ? order.createTimeNs() : updateTimeNs) ? order : null;
    }

    /** Whether an event type can start an order's history. A pending order has both types: PENDING, then ACCEPTED. */
    static boolean isBeginning(final String eventType)
    {
        return ACCEPTED.equals(eventType) || PENDING.equals(eventType);
    }
}
