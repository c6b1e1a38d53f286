package io.lockstep.gateway.cluster;

import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Supplies the order terms that an execution report lacks, even while the read model lags. It caches the orders that
 * this gateway has placed or changed, until the model has their events. Confined to the agent's thread.
 * <p>
 * Only a trigger and a decrement by self-trade prevention can change those terms. A trigger shows in the report's
 * status, and a decrement in its quantity. A cached copy that differs from the report in either is not used.
 */
final class OrderTermsCache
{
    private static final int CAPACITY = 65_536;

    /** In the order of their events. */
    private final Map<Long, Entry> entries = new LinkedHashMap<>();
    private final ReadModel model;

    private record Entry(OrderReport order, long eventSeq, long accountSeq)
    {
    }

    OrderTermsCache(final ReadModel model)
    {
        this.model = model;
    }

    /** Call it for the first report of a new order. The core adds to the terms of a chain and of a trailing stop. */
    void onPlaced(final NewOrder placed, final OrderReport order, final ExecutionReportDecoder report)
    {
        final OrderFieldValues fields = placed.terms().fields();
        if (0 == placed.trailingDelta() && !fields.has(OrderField.CHAIN_ORDER_ID) &&
            !fields.has(OrderField.CHAIN_FILLED_QUANTITY))
        {
            put(order, report);
        }
    }

    /** Completes the report of a cancel, an amendment or a query. The terms are missing if no copy is current. */
    OrderReport complete(final ExecutionReportDecoder report)
    {
        evict();
        final Entry entry = entries.get(report.orderId());
        final OrderInfo known = null == entry ? model.order(report.orderId()) : entry.order();
        final boolean isAmended = ExecType.REPLACED == report.execType();
        final boolean isCurrent = null != known && !hasStartedToWork(known, report) &&
            (isAmended || known.quantity() == report.quantity());
        final OrderReport order = OrderReport.of(report, null, isCurrent ? known : null);
        // An amendment overwrites the quantity, and so could hide a decrement. Cache the result only if the account has
        // had no other report since the cached copy.
        final boolean isProven = !isAmended || null != entry && entry.accountSeq() + 1 == report.accountSeq();
        if (isCurrent && isProven && 0 == order.trailingDelta())
        {
            put(order, report);
        }
        return order;
    }

    private static boolean hasStartedToWork(final OrderInfo known, final ExecutionReportDecoder report)
    {
        return OrderInfo.NONE == known.workingTimeNs() &&
            (OrderStatus.NEW == report.orderStatus() || OrderStatus.PARTIALLY_FILLED == report.orderStatus());
    }

    private void put(final OrderReport order, final ExecutionReportDecoder report)
    {
        entries.remove(order.orderId());
        entries.put(order.orderId(), new Entry(order, report.eventSeq(), report.accountSeq()));
        evict();
    }

    private void evict()
    {
        final Iterator<Entry> oldest = entries.values().iterator();
        while (oldest.hasNext() && (oldest.next().eventSeq() <= model.eventSeq() || entries.size() > CAPACITY))
        {
            oldest.remove();
        }
    }
}
