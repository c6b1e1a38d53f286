package io.lockstep.gateway.follow;

import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;

import java.util.List;
import java.util.Set;

/** One account's open and recently closed orders and lists. The results are live views, for the agent's thread. */
public interface AccountOrders
{
    /** Null for an order that is unknown or evicted. */
    OrderInfo order(long orderId);

    /** Null for a list that is unknown or evicted. */
    OrderListView list(long orderListId);

    /** See {@link AccountView#closedOrders}. */
    List<OrderInfo> closedOrders(Set<CloseReason> reasons, long beginEventSeq, long endEventSeq);

    /** The order that the given one has replaced, or null. */
    default OrderInfo replacedBy(final long orderId)
    {
        return order(orderId) instanceof OrderView order ? order(order.replacedOrderId()) : null;
    }

    static AccountOrders of(final ReadModel model, final long accountId)
    {
        final AccountView account = model.account(accountId);

        return new AccountOrders()
        {
            @Override
            public OrderInfo order(final long orderId)
            {
                return null == account ? null : account.order(orderId);
            }

            @Override
            public OrderListView list(final long orderListId)
            {
                return model.orderLists().find(accountId, orderListId);
            }

            @Override
            public List<OrderInfo> closedOrders(
                final Set<CloseReason> reasons, final long beginEventSeq, final long endEventSeq)
            {
                return null == account ? List.of() : account.closedOrders(reasons, beginEventSeq, endEventSeq);
            }
        };
    }
}
