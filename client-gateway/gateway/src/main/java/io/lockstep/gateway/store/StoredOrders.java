package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.model.HistoryQuery;
import io.lockstep.gateway.model.OlderHistory.Dropped;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;

/**
 * Looks up orders of an account that have ended: by id in the order in which they came, by time in the order of their
 * last changes. Stateless.
 */
final class StoredOrders
{
    private static final int ORDERS_AT_ONCE = 100;
    private static final String ACCEPTED = "ACCEPTED";
    private static final String PENDING = "PENDING";

    private final StoreSession store;

    /** An event of an order. Its type is null where any will do. */
    private record Change(long accountSeq, long orderId, long eventSeq, long timeNs, String eventType)
    {
    }

    StoredOrders(final StoreSession store)
    {
        this.store = store;
    }

    List<OrderState> find(
        final long accountId, final HistoryQuery query, final Dropped dropped, final Patience patience)
    {
        final PeekableChanges changes = new PeekableChanges(query.isByTime() ?
            lastChanges(accountId, query, dropped) : beginnings(accountId, query, dropped));
        final List<OrderState> found = new ArrayList<>();
        while (found.size() < query.limit() && changes.hasNext())
        {
            patience.check();
            final List<Change> some = next(changes, query);
            final Map<Long, Row> orders = new HashMap<>();
            store.selectAll(
                "* FROM KS.orders WHERE order_id IN ?", some.stream().map(Change::orderId).distinct().toList())
                .forEach((row) -> orders.put(row.getLong("order_id"), row));
            final StoredLists lists = new StoredLists(store, orders.keySet());
            final Map<Long, Integer> trailingDeltas = trailingDeltas(orders.values());
            for (final Change change : some)
            {
                final OrderState order = read(
                    change, orders.get(change.orderId()), lists, trailingDeltas, query, dropped);
                if (null != order && found.size() < query.limit())
                {
                    found.add(order);
                }
            }
        }
        return found;
    }

    /** Those of some orders that have ended, by id. */
    Map<Long, OrderState> ended(final Collection<Long> orderIds, final Dropped dropped)
    {
        final StoredLists lists = new StoredLists(store, orderIds);
        final Map<Long, OrderState> ended = new HashMap<>();
        final List<Row> rows = store.selectAll("* FROM KS.orders WHERE order_id IN ?", orderIds);
        final Map<Long, Integer> trailingDeltas = trailingDeltas(rows);
        for (final Row row : rows)
        {
            if (!isGone(row) && row.getLong("event_seq") <= dropped.eventSeq() && hasEnded(row))
            {
                ended.put(row.getLong("order_id"), report(row, lists, trailingDeltas, timeNs(row, "updated_at")));
            }
        }
        return ended;
    }

    /** The newest order that has this client order id in a market; null when there was none. */
    OrderState named(
        final long accountId,
        final int instrumentId,
        final String clientOrderId,
        final Dropped dropped,
        final Patience patience)
    {
        final Coverage coverage = Coverage.require(store, dropped.eventSeq());
        Row name = store.select(
            "order_id FROM KS.orders_by_client_id WHERE user_id = ? AND client_order_id = ? AND instrument_id = ?",
            accountId, clientOrderId, instrumentId).one();
        if (null == name && !coverage.isWhole())
        {
            name = earlier(accountId, instrumentId, clientOrderId, coverage, patience);
        }
        final Row order = null == name ? null :
            store.select("* FROM KS.orders WHERE order_id = ?", name.getLong("order_id")).one();
        return isGone(order) ? null : report(
            order, new StoredLists(store, List.of(order.getLong("order_id"))), trailingDeltas(List.of(order)),
            timeNs(order, "updated_at"));
    }

    /** By how much the price must come back, for the orders that followed it. */
    private Map<Long, Integer> trailingDeltas(final Collection<Row> orders)
    {
        final Map<Long, Integer> deltas = new HashMap<>();
        store.selectAll(
            "order_id, trailing_delta FROM KS.trailing_stops WHERE order_id IN ?",
            orders.stream().filter((order) -> !isGone(order) && OrderState.isConditional(typeOf(order)))
                .map((order) -> order.getLong("order_id")).toList())
            .forEach((row) -> deltas.put(row.getLong(0), row.getInt(1)));
        return deltas;
    }

    private static OrderType typeOf(final Row order)
    {
        return OrderType.valueOf(order.getString("order_type"));
    }

    /** Orders that an earlier release has written can only be looked through. */
    private Row earlier(
        final long accountId,
        final int instrumentId,
        final String clientOrderId,
        final Coverage coverage,
        final Patience patience)
    {
        final Timeline timeline = new Timeline(store, accountId, false);
        timeline.within(0, TimeUnit.MILLISECONDS.toNanos(coverage.since().toEpochMilli()));
        final Iterator<Row> rows = timeline.rows(
            "order_id, instrument_id, client_order_id FROM KS.order_history", " AND event_type = ?", ACCEPTED);
        while (rows.hasNext())
        {
            patience.check();
            final Row row = rows.next();
            if (instrumentId == row.getInt("instrument_id") && clientOrderId.equals(row.getString("client_order_id")))
            {
                return row;
            }
        }
        return null;
    }

    /** Some changes, and all others of the last one's time: of those that happened at once the lower id comes first. */
    private static List<Change> next(final PeekableChanges changes, final HistoryQuery query)
    {
        final List<Change> some = new ArrayList<>();
        while (changes.hasNext() && (some.size() < ORDERS_AT_ONCE ||
            query.isByTime() && changes.peek().timeNs() == some.get(some.size() - 1).timeNs()))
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

    private Iterator<Change> beginnings(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        final Timeline timeline = new Timeline(store, accountId, query.isOldestFirst());
        timeline.within(beginNs(query), Math.min(query.endNs(), dropped.timeNs()));
        return new Merged(
            changes(timeline, "order_history", "event_seq", "created_at", "event_type", query, ACCEPTED),
            changes(timeline, "order_history", "event_seq", "created_at", "event_type", query, PENDING),
            query.isOldestFirst());
    }

    /** When the first order was made that is asked for. */
    long beginNs(final HistoryQuery query)
    {
        final Row order = query.fromId() <= 0 ? null :
            store.select("created_at FROM KS.orders WHERE order_id = ?", query.fromId()).one();
        if (null == order || order.isNull(0))
        {
            return 0;
        }
        final Instant pendingSince = new StoredLists(store, List.of(query.fromId())).pendingSince(query.fromId());
        return TimeUnit.MILLISECONDS.toNanos(
            (null == pendingSince ? order.getInstant(0) : pendingSince).toEpochMilli());
    }

    private Iterator<Change> lastChanges(final long accountId, final HistoryQuery query, final Dropped dropped)
    {
        final Timeline timeline = new Timeline(store, accountId, query.isOldestFirst());
        timeline.within(query.startNs(), Math.min(query.endNs(), dropped.timeNs()));
        return new Merged(
            changes(timeline, "order_history", "event_seq", "created_at", "event_type", query, null),
            changes(timeline, "user_trades", "output_sequence", "settled_at", "price", query, null),
            query.isOldestFirst());
    }

    /** The immutable column is one that every row has: its time stamp is the exact time of the event. */
    private static Iterator<Change> changes(
        final Timeline timeline,
        final String table,
        final String eventSeqColumn,
        final String timeColumn,
        final String immutableColumn,
        final HistoryQuery query,
        final String eventType)
    {
        final List<Object> values = new ArrayList<>();
        String filter = "";
        if (HistoryQuery.EVERYWHERE != query.instrumentId())
        {
            filter += " AND instrument_id = ?";
            values.add(query.instrumentId());
        }
        if (null != eventType)
        {
            filter += " AND event_type = ?";
            values.add(eventType);
        }
        final Iterator<Row> rows = timeline.rows(
            "account_seq, order_id, " + eventSeqColumn + ", " + timeColumn + ", WRITETIME(" + immutableColumn +
            ") FROM KS." + table, filter, values.toArray());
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
                    Timeline.timeNs(row.getInstant(3), row.getLong(4)), eventType);
            }
        };
    }

    /** Lets one look at the next change without taking it. */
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

    /** Two lists of changes as one, by their numbers. */
    private static final class Merged implements Iterator<Change>
    {
        private final Iterator<Change> left;
        private final Iterator<Change> right;
        private final boolean isAscending;
        private Change nextLeft;
        private Change nextRight;

        private Merged(final Iterator<Change> left, final Iterator<Change> right, final boolean isAscending)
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

    /** Null when the order is not wanted, or not here: by time only its last change counts. */
    private static OrderState read(
        final Change change,
        final Row row,
        final StoredLists lists,
        final Map<Long, Integer> trailingDeltas,
        final HistoryQuery query,
        final Dropped dropped)
    {
        if (isGone(row) || row.getLong("event_seq") > dropped.eventSeq() || change.orderId() < query.fromId() ||
            query.isByTime() && row.getLong("event_seq") != change.eventSeq() ||
            ACCEPTED.equals(change.eventType()) && null != lists.pendingSince(change.orderId()))
        {
            return null;
        }
        final long updateTimeNs = query.isByTime() ? change.timeNs() : timeNs(row, "updated_at");
        if (!hasEnded(row) || updateTimeNs < query.startNs() || updateTimeNs > query.endNs())
        {
            return null;
        }
        return report(row, lists, trailingDeltas, updateTimeNs);
    }

    /** Whether an event of the order's history is the first: one that was pending is accepted later. */
    static boolean isBeginning(final String eventType)
    {
        return ACCEPTED.equals(eventType) || PENDING.equals(eventType);
    }

    private static boolean hasEnded(final Row order)
    {
        final OrderStatus status = OrderStatus.valueOf(order.getString("status"));
        return OrderStatus.FILLED == status || OrderStatus.CANCELED == status || OrderStatus.EXPIRED == status;
    }

    /** Of an order that was open for long the first columns expire before the others. */
    private static boolean isGone(final Row order)
    {
        return null == order || order.isNull("order_type");
    }

    private static OrderState report(
        final Row row, final StoredLists lists, final Map<Long, Integer> trailingDeltas, final long updateTimeNs)
    {
        final long orderId = row.getLong("order_id");
        final Instant pendingSince = lists.pendingSince(orderId);
        final OrderType type = typeOf(row);
        final String reason = row.getString("close_reason");
        return new OrderReport(
            orderId, row.getLong("user_id"), row.getInt("instrument_id"),
            row.getString("client_order_id"), number(row, "price"), number(row, "quantity"),
            number(row, "quote_quantity"), number(row, "stop_price"), number(row, "display_quantity"),
            timeNs(row, "expire_at"), row.getLong("cum_quantity"), row.getLong("cum_quote_amount"),
            OrderStatus.valueOf(row.getString("status")),
            null == reason ? CloseReason.NONE : CloseReason.valueOf(reason), Side.valueOf(row.getString("side")), type,
            TimeInForce.valueOf(row.getString("time_in_force")), null,
            null == pendingSince ?
                timeNs(row, "created_at") : TimeUnit.MILLISECONDS.toNanos(pendingSince.toEpochMilli()),
            workingTimeNs(row, type), updateTimeNs, lists.idOf(orderId),
            trailingDeltas.getOrDefault(orderId, 0));
    }

    private static long workingTimeNs(final Row row, final OrderType type)
    {
        if (OrderState.isConditional(type))
        {
            return timeNs(row, "triggered_at");
        }
        // An order has no hold while it is pending.
        return row.isNull("hold_asset_id") ? OrderState.NONE : timeNs(row, "created_at");
    }

    private static long number(final Row row, final String column)
    {
        return row.isNull(column) ? OrderState.NONE : row.getLong(column);
    }

    private static long timeNs(final Row row, final String column)
    {
        return row.isNull(column) ? OrderState.NONE :
            TimeUnit.MILLISECONDS.toNanos(row.getInstant(column).toEpochMilli());
    }
}
