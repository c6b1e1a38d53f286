package io.lockstep.settlement.cql;

import io.lockstep.client.OrderTypes;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderPeggedDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderRenamedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.sbe.snapshot.ClosedOrderRecordDecoder;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.source.SettlementEvent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Plans the undo of the wide layout's orders that were open at the fork. Most values follow from an order's first lost
 * events. The price before a move, and the terms of a pending order, come from order_history. A cell whose earlier
 * value cannot be derived is cleared.
 */
final class OrderRestorer
{
    private static final int REPORTS_PER_READ = 256;

    private final Fork fork;
    private final RowReader store;
    private final UndoPlan plan;
    private final EventView view = new EventView();
    private final Map<Long, Change> changes = new HashMap<>();
    /** By account: its first lost report. */
    private final Map<Object, Long> firstReports = new HashMap<>();
    private final Set<RowKey> trailingStops = new HashSet<>();
    private final Set<RowKey> lostClientIds = new HashSet<>();

    /** What the lost history has done to one order. */
    private static final class Change
    {
        /** The cells as they were at the fork. */
        private final Map<String, Object> cells = new HashMap<>();
        private boolean isRepriced;
        private boolean isActivated;

        private Change was(final String column, final Object value)
        {
            cells.putIfAbsent(column, value);
            return this;
        }

        private void clear(final String... columns)
        {
            Stream.of(columns).forEach((column) -> cells.put(column, null));
        }
    }

    OrderRestorer(final Fork fork, final RowReader store, final UndoPlan plan)
    {
        this.fork = fork;
        this.store = store;
        this.plan = plan;
    }

    /** Whether this is a row of orders or trailing_stops whose order the lost history has placed. */
    static boolean isOfLostOrder(final Row row, final Fork fork)
    {
        return UndoPlan.number(row, "order_id") > fork.highestOrderId();
    }

    /** @param rows those that the events yield. */
    void onLost(final List<SettlementEvent> events, final List<Row> rows)
    {
        for (final Row row : rows)
        {
            if (Table.ORDER_HISTORY == row.table())
            {
                firstReports.putIfAbsent(row.get("user_id"), UndoPlan.number(row, "account_seq"));
            }
            else if (Table.TRAILING_STOPS == row.table() && !isOfLostOrder(row, fork))
            {
                trailingStops.add(row.key());
            }
            else if (Table.ORDERS_BY_CLIENT_ID == row.table())
            {
                lostClientIds.add(row.key());
            }
            else if (Table.ORDERS == row.table())
            {
                changeOf(UndoPlan.number(row, "order_id"));
            }
        }
        events.forEach((event) -> onEvent(view.wrap(event.buffer(), 0).templateId()));
    }

    private Change changeOf(final long orderId)
    {
        return orderId > fork.highestOrderId() ? new Change() : changes.computeIfAbsent(orderId, (id) -> new Change());
    }

    private void onEvent(final int templateId)
    {
        switch (templateId)
        {
            case TradeDecoder.TEMPLATE_ID ->
            {
                final TradeDecoder it = view.trade();
                changeOf(it.buyerOrderId()).was("cum_quantity", it.buyerCumQuantity() - it.quantity())
                    .was("cum_quote_amount", it.buyerCumQuoteAmount() - it.quoteAmount());
                changeOf(it.sellerOrderId()).was("cum_quantity", it.sellerCumQuantity() - it.quantity())
                    .was("cum_quote_amount", it.sellerCumQuoteAmount() - it.quoteAmount());
            }
            case OrderReducedDecoder.TEMPLATE_ID -> changeOf(view.reduced().orderId())
                .was("quantity", view.reduced().quantity() + view.reduced().reducedQuantity());
            case OrderRenamedDecoder.TEMPLATE_ID ->
                changeOf(view.renamed().orderId()).was("client_order_id", view.renamed().oldClientOrderId());
            case OrderTriggeredDecoder.TEMPLATE_ID ->
                changeOf(view.triggered().orderId()).clear("triggered_at", "triggered_at_ns");
            case OrderMovedDecoder.TEMPLATE_ID -> changeOf(view.moved().orderId()).isRepriced = true;
            case OrderPeggedDecoder.TEMPLATE_ID -> changeOf(view.pegged().orderId()).isRepriced = true;
            case OrderAcceptedDecoder.TEMPLATE_ID ->
            {
                final Change pending = changeOf(view.accepted().orderId());
                pending.isActivated = true;
                pending.clear("hold_asset_id", "hold_amount", "expire_at", "expire_at_ns", "created_at_ns");
            }
            default ->
            {
                // The other events only set cells that are null while an order is open.
            }
        }
    }

    void finish()
    {
        final List<Row> orders =
            plan.readLost(changes.keySet().stream().map((id) -> RowKey.of(Table.ORDERS, id)).toList());
        final Map<Object, Map<Long, Row>> searches = new HashMap<>();
        for (final Row order : orders)
        {
            final Change change = changes.get(UndoPlan.number(order, "order_id"));
            change.cells.forEach(order::set);
            if (change.isRepriced || change.isActivated)
            {
                searches.computeIfAbsent(order.get("user_id"), (id) -> new HashMap<>())
                    .put(UndoPlan.number(order, "order_id"), order.set("price", null));
            }
        }
        searches.forEach(this::findTerms);
        orders.forEach(this::reopen);

        for (final Row stop : plan.readLost(trailingStops))
        {
            final Change change = changes.get(UndoPlan.number(stop, "order_id"));
            if (null != change && change.isActivated)
            {
                plan.deleted.add(stop.key());
            }
            else
            {
                plan.restore(stamped(stop).set("from_price", null));
            }
        }
        restoreClientIds();
    }

    /** Reads an account's shared reports backwards, until each order has had its last move or its placement. */
    private void findTerms(final Object accountId, final Map<Long, Row> orders)
    {
        final Set<Long> priced = new HashSet<>();
        final Set<Long> sized = new HashSet<>();
        for (long end = firstReports.getOrDefault(accountId, 0L); end > 0 && !orders.isEmpty(); end -= REPORTS_PER_READ)
        {
            final List<Row> reports = new ArrayList<>(store.read(
                LongStream.range(Math.max(0, end - REPORTS_PER_READ), end).mapToObj((seq) ->
                RowKey.of(Table.ORDER_HISTORY, accountId, seq / RowMapper.ROWS_PER_BUCKET, seq)).toList()));
            reports.sort(Comparator.comparingLong((report) -> -UndoPlan.number(report, "account_seq")));
            for (final Row report : reports)
            {
                final long orderId = UndoPlan.number(report, "order_id");
                final Row order = orders.get(orderId);
                if (null != order && UndoPlan.lastSeqOf(report) <= fork.sharedSeq() &&
                    takeTerms(order, report, priced, sized))
                {
                    orders.remove(orderId);
                }
            }
        }
    }

    /** Returns whether no earlier report matters. */
    private boolean takeTerms(final Row order, final Row report, final Set<Long> priced, final Set<Long> sized)
    {
        final long orderId = UndoPlan.number(order, "order_id");
        final boolean isPending = changes.get(orderId).isActivated;
        final Object type = report.get("event_type");
        final boolean isPlacement = "ACCEPTED".equals(type) || "PENDING".equals(type);
        // A pegged stop gets its price when it triggers, and no report has that.
        final boolean isPegging = "TRIGGERED".equals(type) && null != order.get("peg_price_type");
        if ((isPlacement || isPegging || "MOVED".equals(type)) && priced.add(orderId))
        {
            order.set("price", report.get("price"));
        }
        if (isPending && null != report.get("quantity") && sized.add(orderId))
        {
            order.set("quantity", report.get("quantity"));
        }
        if (isPending && isPlacement)
        {
            Stream.of("stop_price", "display_quantity", "time_in_force", "quote_quantity", "created_at")
                .forEach((column) -> order.set(column, report.get(column)));
        }
        return isPlacement || !isPending && priced.contains(orderId);
    }

    private void reopen(final Row order)
    {
        final long cumQuantity = UndoPlan.number(order, "cum_quantity");
        final OrderStatus status;
        if (null != order.get("order_type") && null == order.get("hold_amount"))
        {
            status = OrderStatus.PENDING_NEW;
        }
        else if (0 != cumQuantity)
        {
            status = OrderStatus.PARTIALLY_FILLED;
        }
        else
        {
            status = null == order.get("triggered_at") && order.get("order_type") instanceof String type ?
                OrderTypes.acceptedStatus(OrderType.valueOf(type)) : OrderStatus.NEW;
        }
        if (UndoPlan.number(order, "prevented_match_id") > fork.sharedSeq())
        {
            order.set("prevented_match_id", null);
        }
        if (null != order.get("decremented") &&
            store.read(List.of(RowKey.of(Table.ORDER_DECREMENTS, order.get("order_id"))))
            .stream().allMatch((row) -> UndoPlan.lastSeqOf(row) > fork.sharedSeq()))
        {
            order.set("decremented", null);
        }
        plan.restore(stamped(order).set("status", status.name())
            .set("leaves_quantity", order.get("quantity") instanceof Long quantity ? quantity - cumQuantity : null)
            .set("close_reason", null).set("exact_close_reason", null).set("replaced_by_order_id", null));
    }

    private Row stamped(final Row row)
    {
        return row.set("event_seq", fork.sharedSeq()).set("updated_at", RowBatch.timeOf(fork.sharedTimeNs()))
            .set("updated_at_ns", fork.sharedTimeNs());
    }

    /** Returns the last closed order of each client id that a lost order has taken, if the core remembers one. */
    private Map<RowKey, Object> closedOwners()
    {
        final Map<RowKey, Object> owners = new HashMap<>();
        if (lostClientIds.isEmpty())
        {
            return owners;
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final ClosedOrderRecordDecoder order = new ClosedOrderRecordDecoder();
        fork.state().accept((buffer, offset) ->
        {
            if (ClosedOrderRecordDecoder.TEMPLATE_ID == header.wrap(buffer, offset).templateId() &&
                order.wrapAndApplyHeader(buffer, offset, header).orderId() <= fork.highestOrderId())
            {
                final RowKey key = RowKey.of(
                    Table.ORDERS_BY_CLIENT_ID, order.accountId(), order.clientOrderId(), order.instrumentId());
                if (lostClientIds.contains(key))
                {
                    owners.put(key, order.orderId());
                }
            }
        });
        return owners;
    }

    /**
     * Restores orders_by_client_id, where a lost order may have taken the client order id of an earlier order. An
     * interrupted undo may already have restored some of these rows.
     */
    private void restoreClientIds()
    {
        final Map<RowKey, Object> owners = closedOwners();
        for (final Row stored : store.read(changes.keySet().stream().map((id) -> RowKey.of(Table.ORDERS, id)).toList()))
        {
            final Row order = plan.restored.getOrDefault(stored.key(), stored);
            if (null != order.get("user_id") && null != order.get("client_order_id"))
            {
                owners.put(RowKey.of(Table.ORDERS_BY_CLIENT_ID,
                    order.get("user_id"), order.get("client_order_id"), order.get("instrument_id")),
                    order.get("order_id"));
            }
        }
        plan.readLost(owners.keySet()).forEach(
            (row) -> plan.restore(row.set("order_id", owners.get(row.key())).set("event_seq", fork.sharedSeq())));
    }
}
