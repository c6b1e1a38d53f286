package io.lockstep.projection;

import java.util.function.Consumer;

/**
 * An intrusive doubly linked list of orders, in insertion order. An order is in at most one list. Adding and removing
 * take constant time and do not allocate. Not thread-safe.
 */
public final class LinkedOrders
{
    private OrderView first;
    private OrderView last;
    private int size;

    public int size()
    {
        return size;
    }

    /** The oldest order, or null. */
    public OrderView first()
    {
        return first;
    }

    /** The successor of an order in its list, or null. */
    public static OrderView next(final OrderView order)
    {
        return order.next;
    }

    public void forEach(final Consumer<OrderView> consumer)
    {
        for (OrderView order = first; null != order; order = order.next)
        {
            consumer.accept(order);
        }
    }

    public void add(final OrderView order)
    {
        order.previous = last;
        if (null == last)
        {
            first = order;
        }
        else
        {
            last.next = order;
        }
        last = order;
        size++;
    }

    /** Removes an order that is in this list. */
    public void remove(final OrderView order)
    {
        if (null == order.previous)
        {
            first = order.next;
        }
        else
        {
            order.previous.next = order.next;
        }
        if (null == order.next)
        {
            last = order.previous;
        }
        else
        {
            order.next.previous = order.previous;
        }
        order.previous = null;
        order.next = null;
        size--;
    }
}
