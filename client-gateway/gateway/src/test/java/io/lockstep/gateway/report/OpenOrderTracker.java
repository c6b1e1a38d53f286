package io.lockstep.gateway.report;

import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.ReplacementTrailer;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.OrderStatus;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Rebuilds open orders from reports and snapshots, by the rule that sbe.md gives to clients. */
public final class OpenOrderTracker
{
    private static final Set<OrderStatus> CLOSED =
        Set.of(OrderStatus.FILLED, OrderStatus.CANCELED, OrderStatus.EXPIRED);

    private final Map<Long, String> orders = new TreeMap<>();

    public void onReport(final ExecutionReportDecoder report)
    {
        orders.remove(ReplacementTrailer.replacedOrderId(report));
        if (CLOSED.contains(report.orderStatus()))
        {
            orders.remove(report.orderId());
        }
        else
        {
            orders.put(report.orderId(), Stream.of(report.clientOrderId(), report.instrumentId(), report.side(),
                report.orderType(), report.timeInForce(), report.orderStatus(), report.price(), report.quantity(),
                report.quoteQuantity(), report.cumQuantity(), report.cumQuoteAmount(), report.leavesQuantity())
                .toList().toString());
        }
    }

    /** Returns the terms and the state of each open order, by its id. */
    public Map<Long, String> orders()
    {
        return orders;
    }

    /** Returns what a snapshot of the account would give. */
    public static Map<Long, String> ordersIn(final ReadModel model, final long accountId)
    {
        final OpenOrderTracker tracker = new OpenOrderTracker();
        final AccountSnapshot snapshot = AccountSnapshot.of(model, accountId, 0);
        final ReplayEncoder encoder = new ReplayEncoder(1, 1);
        snapshot.orders().forEach((order) -> tracker.onReport(new ExecutionReportDecoder().wrapAndApplyHeader(
            new UnsafeBuffer(encoder.status((OrderView)order, snapshot)), ReplayEncoder.ENTRY_OFFSET,
            new MessageHeaderDecoder())));
        return tracker.orders;
    }
}
