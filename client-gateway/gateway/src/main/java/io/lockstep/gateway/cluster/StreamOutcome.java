package io.lockstep.gateway.cluster;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrderList;
import io.lockstep.gateway.cluster.ClusterCommand.ReplaceOrder;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.OrderStatus;

import java.util.List;

/** What became of a command that was not answered, as far as the event stream shows it. Stateless. */
final class StreamOutcome
{
    private StreamOutcome()
    {
    }

    /**
     * Look for the order that the command was to place.
     *
     * @param command that was not answered.
     * @param model   fed by the stream.
     * @return applied when the order is there as it was wanted, else unknown.
     */
    static Outcome of(final ClusterCommand command, final ReadModel model)
    {
        final NewOrder wanted = command instanceof NewOrderList list ? list.orders().get(0) : command.newOrder();
        if (null != wanted && model.isAtCommandBoundary())
        {
            final AccountView account = model.account(wanted.accountId());
            final OrderState order = null == account ? null : account.order(wanted.requestId());
            if (null != order && isSame(order, wanted.terms()) && isOf(command, order, account))
            {
                return Outcome.ofOrder(OrderReport.of(order), List.of(), model.eventSeq(), order.updateTimeNs(), true);
            }
        }
        return Outcome.of(Outcome.Kind.UNKNOWN, null);
    }

    /** Whether an order with the right terms came by the command, and not by another one before. */
    private static boolean isOf(final ClusterCommand command, final OrderState order, final AccountView account)
    {
        if (command instanceof ReplaceOrder replace)
        {
            final OrderState old = account.replacedBy(order.orderId());
            return null != old && (OrderState.NONE == replace.orderId() ?
                old.clientOrderId().equals(replace.origClientOrderId()) : old.orderId() == replace.orderId());
        }
        // A cancelled order with an id that is used again may be the one before.
        return command instanceof NewOrder single ?
            !(single.mayReuseId() && OrderStatus.CANCELED == order.status()) :
            OrderState.NO_LIST != order.orderListId();
    }

    private static boolean isSame(final OrderState order, final OrderRequest wanted)
    {
        return order.instrumentId() == wanted.instrumentId() &&
            order.side() == wanted.side() &&
            order.orderType() == wanted.orderType() &&
            order.timeInForce() == wanted.timeInForce() &&
            order.price() == wanted.price() &&
            order.quantity() == wanted.quantity() &&
            order.quoteQuantity() == wanted.quoteQuantity() &&
            order.stopPrice() == wanted.stopPrice() &&
            order.displayQuantity() == wanted.displayQuantity() &&
            order.expireTimeNs() == wanted.expireTimeNs();
    }
}
