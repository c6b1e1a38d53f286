package io.lockstep.client.feed;

import io.lockstep.sbe.common.Side;

/**
 * The queue of orders at one price. It is never empty. The object is reused, so it is valid only until the keeper's
 * next packet.
 */
public final class BookLevel
{
    Side side;
    long price;
    long quantity;
    BookLevel next;
    private int orderCount;
    private BookOrder first;
    private BookOrder last;

    BookLevel()
    {
    }

    public long price()
    {
        return price;
    }

    /** The sum of the displayed quantities. */
    public long quantity()
    {
        return quantity;
    }

    public int orderCount()
    {
        return orderCount;
    }

    /** The order that trades first. */
    public BookOrder first()
    {
        return first;
    }

    /** The level with the next worse price, or null. */
    public BookLevel next()
    {
        return next;
    }

    void add(final BookOrder order, final boolean isAtFront)
    {
        final BookOrder behind = isAtFront ? first : null;
        link(isAtFront ? null : last, order);
        link(order, behind);
        order.level = this;
        quantity += order.quantity;
        orderCount++;
    }

    void remove(final BookOrder order)
    {
        link(order.previous, order.next);
        quantity -= order.quantity;
        orderCount--;
    }

    private void link(final BookOrder ahead, final BookOrder behind)
    {
        if (null == ahead)
        {
            first = behind;
        }
        else
        {
            ahead.next = behind;
        }
        if (null == behind)
        {
            last = ahead;
        }
        else
        {
            behind.previous = ahead;
        }
    }
}
