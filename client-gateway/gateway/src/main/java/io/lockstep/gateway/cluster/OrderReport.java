package io.lockstep.gateway.cluster;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.projection.OrderExtras;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.StatusTrailer;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.ChainRole;

/**
 * An immutable copy of an order, for use on any thread. The other components are those of {@link OrderInfo}.
 *
 * @param chainRole known only if the core has reported the status of a closed order.
 */
public record OrderReport(
    long orderId,
    long accountId,
    int instrumentId,
    String clientOrderId,
    long price,
    long quantity,
    long quoteQuantity,
    long stopPrice,
    long displayQuantity,
    long expireTimeNs,
    long cumQuantity,
    long cumQuoteAmount,
    OrderStatus status,
    CloseReason closeReason,
    Side side,
    OrderType orderType,
    TimeInForce timeInForce,
    SelfTradePrevention selfTradePrevention,
    long createTimeNs,
    long workingTimeNs,
    long updateTimeNs,
    long orderListId,
    int trailingDelta,
    OrderExtras extras,
    ChainRole chainRole) implements OrderInfo
{
    /**
     * Copies an execution report. Reports lack the stop price, display quantity, expiry and self-trade prevention mode.
     * These come from the command that placed the order, or else from the read model. Without either, a closed
     * order's {@link StatusTrailer} has the display quantity and the list.
     *
     * @param placed the command that placed this single order, or null.
     * @param known the order in the read model, which may lag; null if the model lacks it.
     */
    static OrderReport of(final ExecutionReportDecoder report, final NewOrder placed, final OrderInfo known)
    {
        final OrderRequest order = null == placed ? null : placed.terms();
        return new OrderReport(
            report.orderId(),
            report.accountId(),
            report.instrumentId(),
            report.clientOrderId(),
            report.price(),
            report.quantity(),
            report.quoteQuantity(),
            null != order ? order.stopPrice() : null != known ? known.stopPrice() : NONE,
            null != order ? order.displayQuantity() : displayQuantity(report, known),
            null != order ? order.expireTimeNs() : null != known ? known.expireTimeNs() : NONE,
            report.cumQuantity(),
            report.cumQuoteAmount(),
            report.orderStatus(),
            StatusTrailer.closeReason(report),
            report.side(),
            report.orderType(),
            report.timeInForce(),
            null != known ? known.selfTradePrevention() : null != order ? selfTradePrevention(order) : null,
            report.createTimeNs(),
            workingTimeNs(report, known),
            report.clusterTimeNs(),
            orderListId(report, known),
            null != placed ? placed.trailingDelta() : null != known ? known.trailingDelta() : 0,
            extras(report, order, known),
            StatusTrailer.chainRole(report));
    }

    private static long displayQuantity(final ExecutionReportDecoder report, final OrderInfo known)
    {
        return null == known ? StatusTrailer.displayQuantity(report) : known.displayQuantity();
    }

    private static long orderListId(final ExecutionReportDecoder report, final OrderInfo known)
    {
        if (null != known)
        {
            return known.orderListId();
        }
        final long reportedId = StatusTrailer.orderListId(report);
        return NONE == reportedId ? NO_LIST : reportedId;
    }

    private static OrderExtras extras(
        final ExecutionReportDecoder report, final OrderRequest placed, final OrderInfo known)
    {
        if (null == placed || ExecType.STATUS == report.execType())
        {
            return null == known ? OrderExtras.NONE : known.extras();
        }

        return new OrderExtras(placed.fields(), placed.quantity() - report.quantity(), NONE, false);
    }

    private static long workingTimeNs(final ExecutionReportDecoder report, final OrderInfo known)
    {
        if (OrderStatus.PENDING_TRIGGER == report.orderStatus() || OrderStatus.PENDING_NEW == report.orderStatus())
        {
            return NONE;
        }
        if (null != known && NONE != known.workingTimeNs())
        {
            return known.workingTimeNs();
        }
        // A stop order that was cancelled without a fill is assumed never to have triggered.
        return OrderInfo.isConditional(report.orderType()) && OrderStatus.CANCELED == report.orderStatus() &&
            0 == report.cumQuantity() ? NONE : report.createTimeNs();
    }

    private static SelfTradePrevention selfTradePrevention(final OrderRequest order)
    {
        return SelfTradePrevention.NULL_VAL == order.selfTradePrevention() ?
            SelfTradePrevention.EXPIRE_TAKER : order.selfTradePrevention();
    }

    /** Whether an order that the cluster has reported has the terms which reports lack. */
    public static boolean hasTerms(final OrderInfo order)
    {
        return null != order.selfTradePrevention();
    }

    /** Copies an order of the read model, which is confined to the agent's thread. */
    public static OrderReport of(final OrderInfo order)
    {
        return of(order, order);
    }

    /** Copies a reported order, with the terms of another copy, which may be of a later event. */
    public static OrderReport of(final OrderInfo order, final OrderInfo terms)
    {
        return new OrderReport(
            order.orderId(),
            order.accountId(),
            order.instrumentId(),
            order.clientOrderId(),
            order.price(),
            order.quantity(),
            order.quoteQuantity(),
            terms.stopPrice(),
            terms.displayQuantity(),
            terms.expireTimeNs(),
            order.cumQuantity(),
            order.cumQuoteAmount(),
            order.status(),
            order.closeReason(),
            order.side(),
            order.orderType(),
            order.timeInForce(),
            terms.selfTradePrevention(),
            order.createTimeNs(),
            terms.workingTimeNs(),
            order.updateTimeNs(),
            terms.orderListId(),
            terms.trailingDelta(),
            terms.extras(),
            chainRoleOf(order));
    }

    public static ChainRole chainRoleOf(final OrderInfo order)
    {
        return order instanceof OrderReport report ? report.chainRole : ChainRole.UNKNOWN;
    }
}
