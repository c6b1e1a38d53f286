package io.lockstep.core.book;

import io.lockstep.core.ubs.Account;

/** Keeps each account's open orders in an intrusive linked list, sorted by order id. */
public final class AccountOrders
{
    private final Order neighbour;

    public AccountOrders(final BookAllocator memory)
    {
        neighbour = memory.newView();
    }

    /** Appends an order to its account's list. Its id must be higher than all ids in the list. */
    public void append(final Account owner, final Order order)
    {
        assert owner.accountIndex() == order.accountIndex();
        final int last = owner.lastOrder();
        order.previousOfAccount(last);
        order.nextOfAccount(Order.NONE);
        owner.lastOrder(order.ref());
        owner.addOpenOrders(1);
        if (Order.NONE == last)
        {
            owner.firstOrder(order.ref());
        }
        else
        {
            neighbour.at(last).nextOfAccount(order.ref());
        }
    }

    public void remove(final Account owner, final Order order)
    {
        assert owner.accountIndex() == order.accountIndex();
        final int previous = order.previousOfAccount();
        final int next = order.nextOfAccount();
        owner.addOpenOrders(-1);
        if (Order.NONE == previous)
        {
            owner.firstOrder(next);
        }
        else
        {
            neighbour.at(previous).nextOfAccount(next);
        }
        if (Order.NONE == next)
        {
            owner.lastOrder(previous);
        }
        else
        {
            neighbour.at(next).previousOfAccount(previous);
        }
    }
}
