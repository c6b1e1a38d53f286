package io.lockstep.gateway.http;

import io.lockstep.gateway.RejectTable;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.RejectCode;

/**
 * Identifies an order by its order id, its client order id, or both.
 *
 * @param orderId {@link OrderState#NONE} if absent.
 * @param clientOrderId null if absent.
 */
record OrderName(long orderId, String clientOrderId)
{
    OrderState find(final AccountView account)
    {
        return OrderState.NONE == orderId ? account.order(clientOrderId) : account.order(orderId);
    }

    /** Whether both ids were sent, which must then name the same order. */
    boolean hasBoth()
    {
        return OrderState.NONE != orderId && null != clientOrderId;
    }

    /** Rejects an order that matches only one of the two ids that were sent. */
    void requireNames(final OrderState order, final RejectTable.Request request)
    {
        if (hasBoth() && !clientOrderId.equals(order.clientOrderId()))
        {
            throw RejectTable.errorOf(
                RejectCode.UNKNOWN_ORDER, request,
                "the ids name two orders: the client order id of order " + orderId + " is " +
                order.clientOrderId() + ", not " + clientOrderId);
        }
    }
}
