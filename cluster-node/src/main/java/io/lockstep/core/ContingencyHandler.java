package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.order.OrderLists;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderStatus;

/**
 * Applies the OCO and OTO rules: when one order of a list fills, triggers or closes, this class expires or activates
 * the others.
 */
final class ContingencyHandler
{
    private final ExchangeState state;
    private final MatchingEngine engine;
    private final Order other;

    ContingencyHandler(final ExchangeState state, final MatchingEngine engine)
    {
        this.state = state;
        this.engine = engine;
        other = state.memory.newView();
    }

    /** Called when a resting order was partly or fully filled, or lost quantity to self-trade prevention. */
    void onExecuted(final Order order)
    {
        if (!isWorking(order.orderId()))
        {
            closeOthers(order.orderId(), OrderStatus.EXPIRED);
        }
    }

    /** Holds the proceeds of a fill for the pending orders, if the buyer is the working order of an OPO list. */
    void onBought(final Trade trade)
    {
        final long orderId = trade.buyer.orderId();
        final int list = state.lists.find(orderId);
        if (OrderLists.NONE != list && state.lists.contingencyType(list).isSizedByProceeds())
        {
            engine.changeHold(other.at(state.orders.open(orderId + 1)), trade.baseAmount - trade.buyerFee);
        }
    }

    /** Whether this is the working order of a list, whose fill activates the pending orders. */
    private boolean isWorking(final long orderId)
    {
        final int list = state.lists.find(orderId);
        return OrderLists.NONE != list && state.lists.contingencyType(list).hasWorkingOrder();
    }

    /** Called when an order of a list closes. A filled working order makes the pending orders due for activation. */
    void onClosed(final Order order, final OrderStatus status)
    {
        final long orderId = order.orderId();
        if (OrderStatus.FILLED == status && isWorking(orderId))
        {
            state.books.waiting(order.instrumentId()).due(other.at(state.orders.open(orderId + 1)));
        }
        state.lists.onOrderClosed(orderId);
    }

    /** Expires the rest of a triggered order's list, and raises the order's shared hold to the full amount. */
    void onTriggered(final Order order)
    {
        final long releasedAmount = closeOthers(order.orderId(), OrderStatus.EXPIRED);
        // A trailing market buy has no fixed cost, so it takes over the funds that the list's other orders have just
        // released.
        final long missingAmount = 0 != order.trailingBps() && !order.hasLimit() ? releasedAmount :
            OrderRules.fullHold(order) - order.heldAmount();
        if (missingAmount > 0)
        {
            engine.changeHold(order, missingAmount);
        }
    }

    /** Closes the other open orders of the list. Returns the amount that they held. */
    long closeOthers(final long orderId, final OrderStatus status)
    {
        final OrderLists lists = state.lists;
        final int list = lists.listOf(orderId);
        if (OrderLists.NONE == list)
        {
            return 0;
        }
        long releasedAmount = 0;
        final long firstId = lists.listId(list);
        final long endId = firstId + lists.contingencyType(list).orderCount();
        for (long otherId = firstId; otherId < endId; otherId++)
        {
            final int open = otherId == orderId ? Order.NONE : state.orders.open(otherId);
            if (Order.NONE != open)
            {
                releasedAmount += other.at(open).heldAmount();
                engine.cancel(other, status, CloseReason.ORDER_LIST);
            }
        }
        return releasedAmount;
    }
}
