package io.lockstep.gateway.model.report;

import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.order.PreventedMatch;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.OrderStatus;

/**
 * One change or fill of an order, with all that any protocol reports about it.
 *
 * @param accountSeq {@link #UNNUMBERED} for the close of an order whose replacement is accepted in the same event.
 * @param order as it was after the event. The acceptance of a trailing stop already has its trail.
 * @param change null for a fill, but COMPLETED for a fill after which the rest of a quote quantity buys nothing.
 * @param fill null unless the event is a trade.
 * @param preventedMatch null unless self-trade prevention caused the change. The journal does not keep it.
 * @param replacedClientOrderId empty unless the order is accepted as the replacement of this one.
 * @param replacedOrderId of that order; {@link OrderInfo#NONE} otherwise, and if release 0.7.0 has stored the report.
 * @param finalCumQuantity of an order by quote quantity, at the end of the command; {@link OrderInfo#NONE} for other
 *     orders. The journal does not keep it.
 */
public record ChangeReport(
    long accountSeq,
    long eventSeq,
    long timeNs,
    OrderInfo order,
    OrderChange change,
    AccountTrade fill,
    PreventedMatch preventedMatch,
    String replacedClientOrderId,
    long replacedOrderId,
    long finalCumQuantity)
{
    public static final long UNNUMBERED = 0;

    /** The acceptance of an order that replaces none. */
    public static ChangeReport ofAcceptance(final long accountSeq, final long eventSeq, final OrderInfo order)
    {
        return new ChangeReport(accountSeq, eventSeq, order.createTimeNs(), order, OrderChange.ACCEPTED, null, null, "",
            OrderInfo.NONE, OrderInfo.NONE);
    }

    /** Returns an immutable report, which later events do not change. */
    public ChangeReport copy()
    {
        return with(OrderView.snapshotOf(order), change, finalCumQuantity);
    }

    ChangeReport with(final OrderInfo newOrder, final OrderChange newChange, final long newFinalCumQuantity)
    {
        return new ChangeReport(accountSeq, eventSeq, timeNs, newOrder, newChange, fill, preventedMatch,
            replacedClientOrderId, replacedOrderId, newFinalCumQuantity);
    }

    public OrderStatus status()
    {
        return OrderChange.COMPLETED == change ? OrderStatus.FILLED : order.status();
    }

    public boolean isReplacement()
    {
        return !replacedClientOrderId.isEmpty();
    }

    /** Whether it only closes an order that a fill has reported as FILLED. Only SBE sends such a report. */
    public boolean isRelease()
    {
        return OrderChange.COMPLETED == change && null == fill;
    }
}
