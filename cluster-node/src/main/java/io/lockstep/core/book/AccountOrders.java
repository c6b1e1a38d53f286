package io.lockstep.core.book;

import io.lockstep.core.ubs.Account;

/**
 * Lists the open orders of each account by order id. The links of a list are fields of the orders' records.
 */
public final class AccountOrders
{
    private final Order neighbour;

    /** @param memory records of orders. */
    public AccountOrders(final BookMemory memory)
    {
        neighbour = memory.newView();
    }

    /**
     * Add an order to the end of its owner's list.
     *
     * @param order open order. Its id must be higher than those of its owner's other orders in the list.
     */
    public void append(final Order order)
    {
        final Account account = order.owner();
        final int last = account.lastOrder();
        order.previousOfAccount(last);
        order.nextOfAccount(Order.NONE);
        account.lastOrder(order.place());
        account.addOpenOrders(1);
        if (Order.NONE == last)
        {
            account.firstOrder(order.place());
        }
        else
        {
            neighbour.at(last).nextOfAccount(order.place());
        }
    }

    /**
     * Take an order out of its owner's list.
     *
     * @param order that is in the list.
     */
    public void remove(final Order order)
    {
        final Account account = order.owner();
        final int previous = order.previousOfAccount();
        final int next = order.nextOfAccount();
        account.addOpenOrders(-1);
        if (Order.NONE == previous)
        {
            account.firstOrder(next);
        }
        else
        {
            neighbour.at(previous).nextOfAccount(next);
        }
        if (Order.NONE == next)
        {
            account.lastOrder(previous);
        }
        else
        {
            neighbour.at(next).previousOfAccount(previous);
        }
    }
}
