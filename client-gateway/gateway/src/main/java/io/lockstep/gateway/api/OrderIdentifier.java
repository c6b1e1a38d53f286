package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.RejectCode;

/**
 * Identifies an order by its order id, its client order id, or both.
 *
 * @param orderId {@link OrderInfo#NONE} if absent.
 * @param clientOrderId null if absent.
 */
public record OrderIdentifier(long orderId, String clientOrderId)
{
    public OrderInfo find(final AccountView account)
    {
        return OrderInfo.NONE == orderId ? account.order(clientOrderId) : account.order(orderId);
    }

    /** Whether both ids were sent, which must then name the same order. */
    public boolean hasBoth()
    {
        return OrderInfo.NONE != orderId && null != clientOrderId;
    }

    /** Rejects an order that matches only one of the two ids that were sent. */
    public void requireNames(final OrderInfo order, final RejectCodeMapper.Request request)
    {
        if (hasBoth() && !clientOrderId.equals(order.clientOrderId()))
        {
            final ApiException error = RejectCodeMapper.errorOf(
                RejectCode.UNKNOWN_ORDER, request,
                "the ids name two orders: the client order id of order " + orderId + " is " +
                order.clientOrderId() + ", not " + clientOrderId);

            throw RejectCodeMapper.Request.QUERY != request ? error :
                error.forBinanceKeys(-2039, "Client order ID is not correct for this order ID.");
        }
    }
}
