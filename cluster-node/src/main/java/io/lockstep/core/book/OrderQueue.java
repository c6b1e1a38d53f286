package io.lockstep.core.book;

/** A FIFO queue of orders that are in no price level. It links them through their records. */
final class OrderQueue
{
    private final Order neighbour;
    private int first = Order.NONE;
    private int last = Order.NONE;

    OrderQueue(final BookAllocator memory)
    {
        neighbour = memory.newView();
    }

    boolean isEmpty()
    {
        return Order.NONE == first;
    }

    /** Returns the oldest order, or 0. {@link Order#next} leads to the rest. */
    int first()
    {
        return first;
    }

    void add(final Order order)
    {
        if (isEmpty())
        {
            first = order.ref();
        }
        else
        {
            neighbour.at(last).next(order.ref());
        }
        order.link(last, Order.NONE);
        last = order.ref();
    }

    /** Ignores an order that is not linked. */
    void remove(final Order order)
    {
        if (order.ref() == first)
        {
            first = order.next();
        }
        else if (Order.NONE != order.previous())
        {
            neighbour.at(order.previous()).next(order.next());
        }
        else
        {
            return;
        }

        if (order.ref() == last)
        {
            last = order.previous();
        }
        else
        {
            neighbour.at(order.next()).link(order.previous(), neighbour.next());
        }
    }
}
