package io.lockstep.gateway.cluster;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

/**
 * An order as the cluster reported it; immutable copy, for any thread. The components are those of {@link OrderState}.
 *
 * @param orderId             see {@link OrderState#orderId()}.
 * @param accountId           see {@link OrderState#accountId()}.
 * @param instrumentId        see {@link OrderState#instrumentId()}.
 * @param clientOrderId       see {@link OrderState#clientOrderId()}.
 * @param price               see {@link OrderState#price()}.
 * @param quantity            see {@link OrderState#quantity()}.
 * @param quoteQuantity       see {@link OrderState#quoteQuantity()}.
 * @param stopPrice           see {@link OrderState#stopPrice()}.
 * @param displayQuantity     see {@link OrderState#displayQuantity()}.
 * @param expireTimeNs        see {@link OrderState#expireTimeNs()}.
 * @param cumQuantity         see {@link OrderState#cumQuantity()}.
 * @param cumQuoteAmount      see {@link OrderState#cumQuoteAmount()}.
 * @param status              see {@link OrderState#status()}.
 * @param closeReason         see {@link OrderState#closeReason()}.
 * @param side                see {@link OrderState#side()}.
 * @param orderType           see {@link OrderState#orderType()}.
 * @param timeInForce         see {@link OrderState#timeInForce()}.
 * @param selfTradePrevention see {@link OrderState#selfTradePrevention()}.
 * @param createTimeNs        see {@link OrderState#createTimeNs()}.
 * @param workingTimeNs       see {@link OrderState#workingTimeNs()}.
 * @param updateTimeNs        see {@link OrderState#updateTimeNs()}.
 * @param orderListId         see {@link OrderState#orderListId()}.
 * @param trailingDelta       see {@link OrderState#trailingDelta()}.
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
    int trailingDelta) implements OrderState
{
    /**
     * Copy a report. Reports do not carry stop price, display quantity, expiry and self-trade prevention. Those come
     * from the command that placed the order, else from the read model.
     *
     * @param report of the cluster.
     * @param placed the order as it was placed; null when the command that is answered did not place it alone.
     * @param known  the order in the read model, which may be behind; null when it is not there.
     * @return the copy.
     */
    static OrderReport of(final ExecutionReportDecoder report, final NewOrder placed, final OrderState known)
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
            null != order ? order.displayQuantity() : null != known ? known.displayQuantity() : NONE,
            null != order ? order.expireTimeNs() : null != known ? known.expireTimeNs() : NONE,
            report.cumQuantity(),
            report.cumQuoteAmount(),
            report.orderStatus(),
            report.closeReason(),
            report.side(),
            report.orderType(),
            report.timeInForce(),
            null != known ? known.selfTradePrevention() : null != order ? selfTradePrevention(order) : null,
            report.createTimeNs(),
            workingTimeNs(report, known),
            report.clusterTimeNs(),
            null == known ? NO_LIST : known.orderListId(),
            null != placed ? placed.trailingDelta() : null != known ? known.trailingDelta() : 0);
    }

    private static long workingTimeNs(final ExecutionReportDecoder report, final OrderState known)
    {
        if (OrderStatus.PENDING_TRIGGER == report.orderStatus() || OrderStatus.PENDING_NEW == report.orderStatus())
        {
            return NONE;
        }
        if (null != known && NONE != known.workingTimeNs())
        {
            return known.workingTimeNs();
        }
        // A stop order that was cancelled without a fill is taken for one that never triggered.
        return OrderState.isConditional(report.orderType()) && OrderStatus.CANCELED == report.orderStatus() &&
            0 == report.cumQuantity() ? NONE : report.createTimeNs();
    }

    private static SelfTradePrevention selfTradePrevention(final OrderRequest order)
    {
        return SelfTradePrevention.NULL_VAL == order.selfTradePrevention() ?
            SelfTradePrevention.EXPIRE_TAKER : order.selfTradePrevention();
    }

    /**
     * Copy an order of the read model, which only one thread may touch.
     *
     * @param order to copy.
     * @return the copy.
     */
    public static OrderReport of(final OrderState order)
    {
        return new OrderReport(
            order.orderId(),
            order.accountId(),
            order.instrumentId(),
            order.clientOrderId(),
            order.price(),
            order.quantity(),
            order.quoteQuantity(),
            order.stopPrice(),
            order.displayQuantity(),
            order.expireTimeNs(),
            order.cumQuantity(),
            order.cumQuoteAmount(),
            order.status(),
            order.closeReason(),
            order.side(),
            order.orderType(),
            order.timeInForce(),
            order.selfTradePrevention(),
            order.createTimeNs(),
            order.workingTimeNs(),
            order.updateTimeNs(),
            order.orderListId(),
            order.trailingDelta());
    }
}
