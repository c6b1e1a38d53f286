package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;

/**
 * What the read model knows of the order that a request names. Immutable.
 *
 * @param order the latest of its chain, or null.
 * @param isAmbiguous whether the request has two ids, and the client order id is not known to be of that chain.
 */
record FoundOrder(OrderInfo order, boolean isAmbiguous)
{
    static final FoundOrder NONE = new FoundOrder(null, false);

    static FoundOrder of(final OrderIdentifier name, final AccountView account)
    {
        final OrderInfo named = null == name.clientOrderId() ? null : account.latestOfChain(name.clientOrderId());
        final OrderInfo order = OrderInfo.NONE == name.orderId() ? named : account.latestOfChain(name.orderId());
        final boolean isAmbiguous =
            name.hasBoth() && null != order && (null == named || order.orderId() != named.orderId());
        return new FoundOrder(OrderView.snapshotOf(order), isAmbiguous);
    }

    /**
     * Whether the order's ids differ from the request's. An order with exactly the ids that were just rejected must
     * have been placed since, so the request did not refer to it.
     */
    boolean hasOtherIds(final OrderIdentifier name)
    {
        return !order.clientOrderId().equals(name.clientOrderId()) ||
            (name.hasBoth() && order.orderId() != name.orderId());
    }
}
