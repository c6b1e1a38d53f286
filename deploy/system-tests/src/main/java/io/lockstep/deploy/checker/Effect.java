package io.lockstep.deploy.checker;

import java.util.List;

/**
 * An action as the events record it.
 *
 * @param orders the orders that it placed or changed.
 */
record Effect(Action action, RecordedCommand command, List<RecordedOrder> orders)
{
    boolean concerns(final long orderId)
    {
        return orders.stream().anyMatch((order) -> order.orderId == orderId);
    }

    @Override
    public String toString()
    {
        return "effect in " + command + (orders.isEmpty() ? "" : " on " + orders.stream().map(
            (order) -> order.orderId + " (at last " + order.facts().status() + ", " + order.facts().filled() +
            " filled)").toList());
    }
}
