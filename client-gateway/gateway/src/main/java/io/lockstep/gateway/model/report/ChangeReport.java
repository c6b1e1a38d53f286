package io.lockstep.gateway.model.report;

import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.order.PreventedMatch;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.OrderStatus;

/**
 * One change or fill of an order, with all the data that any protocol reports about it.
 *
 * @param accountSeq {@link #UNNUMBERED} for the close of an order whose replacement is accepted in the same event.
 * @param order the order after the event. At the acceptance of a trailing stop, it already includes the trailing terms.
 * @param change null for a fill, but COMPLETED for a fill after which the remaining quote quantity is too small to buy
 *     anything.
 * @param fill null unless the event is a trade.
 * @param preventedMatch null unless self-trade prevention caused the change. The journal does not keep it.
 * @param replacedClientOrderId the client order id of the replaced order; empty unless this is the acceptance of a
 *     replacement.
 * @param replacedOrderId the id of the replaced order; {@link OrderInfo#NONE} if there is none, or if release 0.7.0
 *     stored the report.
 * @param finalCumQuantity for an order by quote quantity, its filled quantity at the end of the command; {@link
 *     OrderInfo#NONE} for other orders. The journal does not keep it.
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
