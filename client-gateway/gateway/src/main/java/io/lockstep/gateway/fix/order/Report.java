package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.model.report.ChangeReport;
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

    /** @param report a copy. */
    record OfOrder(ChangeReport report, ReferenceData data) implements Report
    {
        @Override
        public long accountId()
        {
            return report.order().accountId();
        }

        @Override
        public String ackKey()
        {
            final OrderInfo order = report.order();
            if (OrderChange.ACCEPTED == report.change() || OrderChange.AMENDED == report.change())
            {
                return orderKey(order.clientOrderId());
            }
            if (CloseReason.REDUCED_TO_FILLED == order.closeReason())
            {
                return orderKey(order.cancelClientOrderId());
            }
            return order.cancelClientOrderId().isEmpty() ? null : cancelKey(order.cancelClientOrderId());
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
