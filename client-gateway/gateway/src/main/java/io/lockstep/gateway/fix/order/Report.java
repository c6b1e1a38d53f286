package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.model.order.PreventedMatch;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.projection.ReferenceData;

/** An event of an account, which each of its sessions encodes for its own profile. Immutable. */
sealed interface Report
{
    long accountId();

    /** Identifies the request that this report acknowledges, see {@link ReportQueue#await}; null if there is none. */
    String ackKey();

    static String orderKey(final String clientOrderId)
    {
        return "order " + clientOrderId;
    }

    static String cancelKey(final String cancelId)
    {
        return "cancel " + cancelId;
    }

    static String listKey(final String clientListId)
    {
        return "list " + clientListId;
    }

    /**
     * A change or a fill of an order.
     *
     * @param order a copy, as it was after the event.
     * @param change null for a fill, but COMPLETED for the last fill of an order by quote quantity.
     * @param fill null unless the event is a trade.
     * @param preventedMatch null unless self-trade prevention caused the change.
     * @param replacedClientOrderId null unless the order is accepted as the replacement of this one.
     * @param trailingOrder a copy with the order's trailing distance and time.
     */
    record OfOrder(
        OrderInfo order,
        OrderChange change,
        AccountTrade fill,
        PreventedMatch preventedMatch,
        String replacedClientOrderId,
        long eventSeq,
        long timeNs,
        ReferenceData data,
        OrderInfo trailingOrder) implements Report
    {
        OfOrder(
            final OrderInfo order,
            final OrderChange change,
            final AccountTrade fill,
            final PreventedMatch preventedMatch,
            final String replacedClientOrderId,
            final long eventSeq,
            final long timeNs,
            final ReferenceData data)
        {
            this(order, change, fill, preventedMatch, replacedClientOrderId, eventSeq, timeNs, data, order);
        }

        @Override
        public long accountId()
        {
            return order.accountId();
        }

        @Override
        public String ackKey()
        {
            return OrderChange.ACCEPTED == change || OrderChange.AMENDED == change ? orderKey(order.clientOrderId()) :
                CloseReason.REDUCED_TO_FILLED == order.closeReason() ? orderKey(order.cancelClientOrderId()) :
                order.cancelClientOrderId().isEmpty() ? null : cancelKey(order.cancelClientOrderId());
        }

        /** An event changes an order at most once. */
        String execId()
        {
            return eventSeq + "-" + order.orderId();
        }

        OfOrder trailingAs(final OrderInfo later)
        {
            return new OfOrder(
                order, change, fill, preventedMatch, replacedClientOrderId, eventSeq, timeNs, data, later);
        }

        OfOrder completed()
        {
            return new OfOrder(order, OrderChange.COMPLETED, fill, null, null, eventSeq, timeNs, data);
        }
    }

    /**
     * A list has started or finished, or an order of it was amended.
     *
     * @param list a copy.
     */
    record OfList(OrderListView list, boolean isUpdate, long timeNs, ReferenceData data) implements Report
    {
        @Override
        public long accountId()
        {
            return list.accountId();
        }

        @Override
        public String ackKey()
        {
            return listKey(list.clientListId());
        }
    }
}
